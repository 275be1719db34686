/** Random ordinary sites, on which each of Resonance's parts is compared with the same site and seed without it. */
import * as fc from "fast-check";
import { metricValue } from "../../../src/run/metrics/metric-value.ts";
import { runText } from "../../support/scenarios.ts";
import { recordHeard, recordShares } from "./heard-nodes.ts";

const oneOf = fc.constantFrom;

/** Sites of 10 to 140 nodes, from a room to a long corridor. */
export const anySite = fc
  .noBias(
    fc.record({
      seed: fc.nat(),
      count: oneOf(10, 12, 14, 16, 20, 25, 32, 45, 70, 140),
      txPowerDbm: oneOf(0, 8),
      spacingAt0DbmM: oneOf(8, 16, 26, 36),
      aspect: oneOf(1, 4, 16, 64),
      isGrid: fc.boolean(),
      link: oneOf(...Array(6).fill("lpl"), "rpl", "leaves", "csl", "tsch"),
      intervalMs: oneOf(125, 250, 500, 1000, 2000),
      gateways: oneOf(0, 1, 1, 1, 3),
      lossPercent: oneOf(0, 0, 5, 10, 20),
      bootSpread: oneOf("0 s", "10 s", "10 s", "5 min"),
      hasPowerCut: oneOf(false, false, false, true),
      dimensions: oneOf(96, 96, 96, 384),
      coupling: oneOf("mean", "mean", "kuramoto", "pulse", "root"),
    }),
  )
  .map((site) => (site.link === "lpl" && site.coupling !== "root" ? site : { ...site, gateways: site.gateways || 1 }));

/** Ten points of PDR are noise on fewer messages. */
export const MESSAGES_MIN = 300;
const WARMUP_MIN = 60;
/** Alignment and locking must be complete by then, however long the run is. */
const DEADLINE_US = 100 * 60e6;

/** The measured minutes that give the messages with a margin: 0.7 changes a minute on any site, and some heartbeats of each node. */
const measuredMin = ({ count }) => Math.ceil((1.25 * MESSAGES_MIN) / (0.7 + count / 100));

const hasChecks = ({ link }) => link !== "csl" && link !== "tsch";

/** The scenario of one protocol on a site. The load is light: about one change a minute on the whole site. */
export function scenarioText(site, protocol) {
  const { seed, count, txPowerDbm, aspect, link, gateways, lossPercent, bootSpread, dimensions } = site;
  // CSL has no relays, so its sites stay near the gateway.
  const shrink = link === "csl" ? 2 / Math.sqrt(count * aspect) : 1;
  const spacingM = Math.ceil(site.spacingAt0DbmM * 10 ** (txPowerDbm / 30) * shrink);
  const [width, height] = [aspect, 1 / aspect].map((side) => `${Math.ceil(spacingM * Math.sqrt(count * side))} m`);
  const columns = Math.min(count, Math.ceil(Math.sqrt(count * aspect)));
  const placement = site.isGrid
    ? { kind: "grid", spacing: `${spacingM} m`, columns }
    : { kind: "random", width, height };
  const episode = { every: `${2 * count} min`, lasts: "3 min", magnitude: [15, 25] };
  return JSON.stringify({
    seed,
    duration: `${WARMUP_MIN + measuredMin(site)} min`,
    warmup: `${WARMUP_MIN} min`,
    nodes: { count, gateways, bootSpread, placement },
    channel: {
      environment: "office",
      ...(lossPercent && { loss: { kind: "gilbert-elliott", rate: `${lossPercent} %`, burst: "200 ms" } }),
    },
    radio: {
      kind: "ieee802154",
      txPower: `${txPowerDbm} dBm`,
      listening: hasChecks(site) ? { kind: "lpl", interval: `${site.intervalMs} ms` } : link,
      ...(link === "leaves" && { leaves: { kind: "sleepy-leaf", pollInterval: "5 min" } }),
    },
    routing: link === "rpl" ? "rpl" : "known",
    battery: "cr2032",
    sensor: { kind: "episodes", every: "60 s", baseline: 50, noise: 1, episode },
    encoder: { kind: "level-hdc", dimensions, range: [20, 80] },
    audience: { who: gateways ? "sink" : "all" },
    ...(site.hasPowerCut && { faults: [{ kind: "down", who: "all", at: "20 min", for: "1 min" }] }),
    protocols: { resonance: protocol },
  });
}

/** For each part that a site can have, the protocol with it and without it. */
export function partsOf(site) {
  const flood = { threshold: 0.15, route: "flood", ttl: 30 };
  const plain = site.gateways ? { threshold: 0.15 } : flood;
  const phase = hasChecks(site) && { phase: { coupling: site.coupling }, radio: { listening: { phase: "steered" } } };
  const alignment = { encoders: 3 };
  const adding = (off, part) => ({ off, on: { ...off, ...part } });
  return {
    ...(site.gateways && { flood: adding(plain, flood) }),
    counter: adding(flood, { forward: "counter" }),
    probabilistic: adding(flood, { forward: "probabilistic" }),
    "v-frame": adding(plain, { framing: "v-frame" }),
    ...(phase && { phase: adding(flood, phase) }),
    alignment: adding(plain, { alignment }),
    "published anchors": adding(plain, { alignment: { ...alignment, anchors: 1000 } }),
    ...(site.gateways && { "with gateway": adding(plain, { alignment: { ...alignment, with: "gateway" } }) }),
    "full stack": adding(flood, { framing: "v-frame", alignment, ...phase }),
  };
}

class EventLimitError extends Error {}

/**
 * Runs a protocol on a site; `undefined` if that takes more events.
 * @param control the result without the part. Only the nodes that it hears count in `aligned` and `locked`. Default: all nodes count.
 */
export function measure(site, protocol, eventsMax, control?) {
  const heard = new Set<number>();
  let shares!: ReturnType<typeof recordShares>;
  const observers = (_, { world: { nodes } }) => {
    shares = recordShares(nodes, (node) => control?.heard.has(node) ?? true, DEADLINE_US);
    return [shares.observer, recordHeard(nodes, heard)];
  };
  const sliceEnds = ({ kernel }) => {
    if (kernel.fired > eventsMax) throw new EventLimitError();
  };
  try {
    const { protocols, diagnostics } = runText(scenarioText(site, protocol), ["outOfRange=simulate"], {
      sliceEnds,
      observers,
    });
    const paths = ["deliveryRatio", "lifeDays.firstDead", "routeHops.max", "transmissions"];
    const [pdr = 0, days, hops, messages] = paths.map((path) => metricValue(protocols.resonance.metrics, path));
    const [aligned, locked] = [shares.alignment.share ?? 1, shares.coherence.lockedShare ?? 1];
    return {
      pdr,
      days,
      aligned,
      locked,
      hops,
      messages,
      heard,
      warnings: diagnostics.filter(({ level }) => level === "warning"),
    };
  } catch (error) {
    if (error instanceof EventLimitError) return undefined;
    throw error;
  }
}

/** The ways in which a part fails. A flood costs more than a tree by its nature. */
export function findFailures(part, on, off) {
  return [
    off.messages >= MESSAGES_MIN && on.pdr < off.pdr - 0.1 && "delivery",
    on.aligned < 0.9 && "alignment",
    on.locked < 0.9 && "lock",
    part !== "flood" && on.days < off.days / 2 && "lifetime",
  ].filter(Boolean);
}
