/**
 * Small sites with explicit positions, for the laws of fair radios. Unlike the rows of `scenarios.ts`, they vary what a hidden rule of a MAC
 * needs to show: leaves, check intervals, heavy losses, fragments and the order of the nodes.
 */
import { hash } from "node:crypto";
import * as fc from "fast-check";
import { writeInput } from "./scenarios.ts";

const DELTA = { delta: "3 Hz", payload: "binary" };
const RESONANCE = { kind: "resonance", threshold: 0.05, vector: "binary" };
const FLOOD = { ...RESONANCE, route: "flood", ttl: 8 };

/** By name: the protocol for generated traffic, and the one for readings. Resonance sends only readings. */
const PROTOCOLS = {
  "sn-bare": [{ kind: "mqtt-sn", qos: -1 }, DELTA],
  sn0: [{ kind: "mqtt-sn", qos: 0 }, DELTA],
  sn1: [{ kind: "mqtt-sn", qos: 1 }, DELTA],
  mqtt0: [
    { kind: "mqtt", qos: 0 },
    { kind: "mqtt-deadband", ...DELTA },
  ],
  mqtt1: [
    { kind: "mqtt", qos: 1 },
    { kind: "mqtt-deadband", ...DELTA },
  ],
  coap: [{ kind: "coap" }, DELTA],
  "coap-confirmed": [{ kind: "coap", confirmable: true }, DELTA],
  udp: [{ kind: "send-all", route: "tree" }, {}],
  tree: [undefined, { ...RESONANCE, route: "tree" }],
  flood: [undefined, FLOOD],
  counter: [undefined, { ...FLOOD, forward: { kind: "counter", threshold: 2 } }],
};

/** The first level of each factor is the plain one, towards which a violation shrinks. */
export const FACTORS = {
  protocol: Object.keys(PROTOCOLS),
  listening: ["always-on", "lpl", "locked", "tsch", "minimal"],
  leaves: ["none", "sleepy-leaf", "csl", "lpl"],
  intervalMs: [125, 500, 1000],
  layout: ["star", "line", "grid"],
  count: [3, 4, 6, 8, 12],
  routing: ["known", "rpl"],
  lossPercent: [0, 10, 20, 30, 40],
  workload: ["periodic", "poisson", "readings"],
  everyS: [60, 20],
  sizeBytes: [12, 60, 200, 400],
  direction: ["up", "down", "all"],
  fault: ["none", "node", "gateway"],
  fading: ["none", "rician"],
  gateways: [1, 2],
  moving: ["none", "outermost", "all"],
};
export type Site = { readonly [factor in keyof typeof FACTORS]: (typeof FACTORS)[factor][number] };
export const PLAIN = Object.fromEntries(Object.entries(FACTORS).map(([name, levels]) => [name, levels[0]])) as Site;

export const floods = ({ protocol }: Site) => protocol === "flood" || protocol === "counter";
export const hasSlots = ({ listening }: Site) => listening === "tsch" || listening === "minimal";

/** Replaces the levels that contradict others. */
function reconcile(site: Site): Site {
  const needsReadings = PROTOCOLS[site.protocol][0] === undefined;
  return {
    ...site,
    ...(hasSlots(site) && { leaves: "none" }),
    // A CSL leaf needs an always-on parent.
    ...(!hasSlots(site) && site.leaves === "csl" && site.layout !== "star" && { listening: "always-on" }),
    ...(site.layout === "line" && { count: Math.min(site.count, 6) }),
    ...(needsReadings && { workload: "readings" }),
    ...((needsReadings || site.workload === "readings") && site.direction === "down" && { direction: "up" }),
    ...(floods(site) && { everyS: 60, sizeBytes: 12 }),
  };
}

export function arbitrarySite(levels: Partial<typeof FACTORS> = {}): fc.Arbitrary<Site> {
  const factors = Object.entries({ ...FACTORS, ...levels }).map(([name, all]) => [name, fc.constantFrom(...all)]);
  return fc.noBias(fc.record<Site>(Object.fromEntries(factors))).map(reconcile);
}

/** The distance of a node that is in nobody's range. */
export const FAR_M = 9000;

/** The nodes' positions in metres. The first gateway stands at the origin. */
export function pointsOf({ layout, count }: Site): number[][] {
  return Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count;
    if (layout === "star") return [10 * Math.cos(angle), 10 * Math.sin(angle)];
    return layout === "line" ? [50 * (i + 1), 0] : [45 * (1 + Math.floor(i / 3)), 25 * ((i % 3) - 1)];
  });
}

const inMetres = (points: number[][]) => points.map((point) => point.map((length) => `${length.toFixed(6)} m`));

function radioOf({ listening, leaves, intervalMs }: Site) {
  const lpl = { kind: "lpl", interval: `${intervalMs} ms` };
  const modes = {
    lpl,
    locked: { ...lpl, phase: "locked" },
    minimal: { kind: "tsch", schedule: "minimal" },
    csl: { kind: "csl", period: `${Math.max(240, intervalMs)} ms` },
  };
  return {
    kind: "ieee802154",
    listening: modes[listening] ?? listening,
    ...(leaves !== "none" && { leaves: modes[leaves] ?? leaves }),
  };
}

function workloadOf({ workload, everyS, sizeBytes, direction, count }: Site) {
  const every = `${everyS} s`;
  const names = Array.from({ length: count }, (_, i) => `node-${i + 1}`);
  if (workload !== "readings") {
    const ends = direction === "down" ? { from: "gateways", to: names.slice(-2) } : { from: names };
    return { traffic: { kind: workload, every, size: `${sizeBytes} B`, ...ends } };
  }
  return {
    sensor: { kind: "episodes", every, baseline: "50 Hz", noise: "4 Hz", episode: { every: "2 h", lasts: "5 min" } },
    encoder: { kind: "level-hdc", dimensions: 8 * sizeBytes, range: ["20 Hz", "80 Hz"] },
  };
}

/**
 * The settings under `nodes` with which the outermost nodes, or all, walk 4 m in ten minutes. A track belongs to a position, so the order of
 * the nodes does not change it. Precomputed routes allow only leaves to move.
 */
function movementOf(site: Site, points: number[][]) {
  const outermostM = Math.max(...points.map(([x]) => x).filter((x) => x < FAR_M));
  const allMove = site.moving === "all" && (site.routing === "rpl" || floods(site));
  const nodes = points.map(([x, y], index) => ({ name: `node-${index + 1}`, x, y }));
  const walkers = nodes.filter(({ x }) => (allMove ? x < FAR_M : x === outermostM));
  const rows = walkers.flatMap(({ name, x, y }) => [`0,${name},${x},${y}`, `600,${name},${x},${y + 4}`]);
  const text = ["time,node,x,y", ...rows].join("\n");
  const relays = nodes.filter((node) => !walkers.includes(node)).map(({ name }) => name);
  return {
    mobility: { kind: "file", path: writeInput(`tracks-${hash("md5", text)}.csv`, text) },
    ...(site.routing === "known" && !floods(site) && { relays }),
  };
}

/** The scenario of a site, which measures for `periods` sampling periods. */
export function scenarioOf(site: Site, periods = 40, points = pointsOf(site)) {
  const time = (count: number) => `${count * site.everyS} s`;
  const [forTraffic, forReadings] = PROTOCOLS[site.protocol];
  const gateways = [
    [0, 0],
    [30, 60],
  ].slice(0, site.gateways);
  const failing = site.fault === "node" ? "node-1" : "gateways";
  return {
    duration: time(10 + periods),
    warmup: time(10),
    outOfRange: "simulate",
    nodes: {
      count: points.length,
      gateways: site.gateways,
      placement: { kind: "points", nodes: inMetres(points), gateways: inMetres(gateways) },
      ...(site.moving !== "none" && movementOf(site, points)),
    },
    radio: radioOf(site),
    routing: site.routing,
    channel: {
      environment: "ideal",
      loss: site.lossPercent === 0 ? "none" : `${site.lossPercent} %`,
      ...(site.fading === "rician" && { fading: { kind: "rician", kFactor: "10 dB" } }),
    },
    audience: site.direction === "all" ? "all" : "sink",
    ...workloadOf(site),
    ...(site.fault !== "none" && { faults: [{ who: failing, at: time(14), for: time(1) }] }),
    protocols: { subject: { ...forTraffic, ...(site.workload === "readings" && forReadings) } },
  };
}
