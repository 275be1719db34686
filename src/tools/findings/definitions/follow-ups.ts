/** The paper's studies beside the sites: the published benchmark, four figures, and a check of the tuner. */
import type { Study } from "../../../study/study.ts";
import { summariseConclusion } from "../conclusion-summary.ts";
import { findArm, ratioOf } from "../contest.ts";
import type { Studies } from "../definition.ts";
import { formatOverride } from "../study-command.ts";
import { summariseLivingNodes, summariseTunedStudy } from "../tuned-summary.ts";
import { COLUMNS, type SiteName, tunedFile } from "./map.ts";

/** The keys in the scenario of the published benchmark. */
export const PUBLISHED_PROTOCOLS = ["mqtt", "resonance", "mqtt-deadband", "mqtt-sn"] as const;

/** Each run measures this many days, which hold one outage. */
export const DAYS_PER_OUTAGE = [30, 7, 2, 1];
/** The gateway is down for 1 % of the time. */
const DOWN_S_PER_DAY = 864;
/** The warm-up outlasts RPL's slowest Trickle timer on the ladder. */
const WARMUP_H = 6;

const OUTAGES = {
  file: tunedFile("near"),
  set: [
    `warmup=${WARMUP_H} h`,
    formatOverride("faults", [{ who: "gateways", at: `${WARMUP_H + 1} h`, for: "1 h" }]),
    formatOverride("sweep.together", {
      duration: DAYS_PER_OUTAGE.map((days) => `${WARMUP_H + 24 * days} h`),
      "faults[0].for": DAYS_PER_OUTAGE.map((days) => `${DOWN_S_PER_DAY * days} s`),
    }),
  ],
  only: ["mqtt-sn", "flood"],
  seeds: 6,
  measure: (study: Study) => summariseConclusion(study),
};

/** The campus's own study gives the point at 2,000 nodes. */
const SIZES = [25, 100, 400];
const NODES_PER_GATEWAY = 25;

const GOSSIP = { route: "flood", ttl: 3, forward: { kind: "counter", threshold: 3, backoff: "300 ms" } };
const LOCKED = {
  radio: { listening: { interval: "800 ms", phase: "steered" } },
  phase: { search: "30 s", guard: "2 ms", beacon: "30 min" },
};
/** These settings for the neighbours were chosen by hand, before any search. Some of their timers are beyond the ladders. */
const NEIGHBOURS_BY_HAND = {
  "mqtt-sn": {
    ...{ kind: "mqtt-sn", qos: 0, delta: "8 Hz", keepAlive: "1 h", payload: "binary", retryAfter: "2 min" },
    radio: { retries: 15, listening: { interval: "112 ms", guard: "2 ms" } },
    rpl: { minInterval: "60 s", doublings: 10, redundancy: 1, probeInterval: "off" },
  },
  "unlocked-flood": { kind: "deadband", delta: "8 Hz", ...GOSSIP, radio: { listening: { interval: "280 ms" } } },
  flood: { kind: "deadband", delta: "8 Hz", ...GOSSIP, ...LOCKED },
  "full-stack": {
    ...{ kind: "resonance", threshold: 0.14, framing: "v-frame", ...GOSSIP, ...LOCKED },
    alignment: { anchors: 104, encoders: 3, with: "neighbour" },
  },
};
/** This setting was found after the search, on other seeds. All its values are on the ladders. */
const NEAR_BY_HAND = {
  "full-stack": {
    ...NEIGHBOURS_BY_HAND["full-stack"],
    ttl: 2,
    radio: { txPower: "0 dBm", listening: { interval: "1.4 s", phase: "steered" } },
    forward: { kind: "counter", threshold: 2, backoff: "9 s" },
    phase: { ...LOCKED.phase, beacon: "15 min" },
  },
};
/** This setting was also found after the search, and lies on the ladders. */
const MOVING_BY_HAND = {
  "mqtt-sn": {
    ...{ kind: "mqtt-sn", qos: -1, delta: "4 Hz", payload: "binary" },
    radio: { txPower: "8 dBm", ccaThreshold: "10 dB", retries: 15, listening: { interval: "500 ms", guard: "2 ms" } },
    rpl: {
      minInterval: "32768 ms",
      doublings: 9,
      redundancy: 1,
      probeInterval: "off",
      disInterval: "512 s",
      routeLifetime: "off",
      objective: "of0",
    },
  },
};

/** The sites at which the search is checked against settings by hand. */
export const HAND_SITES = ["near", "moving", "neighbours"] as const;

/** The name under which a protocol runs with the settings that were chosen by hand. */
export const byHand = (protocol: string): string => `${protocol}-by-hand`;

/** Runs some protocols twice at a site: as they were tuned there, and with the settings that were chosen by hand. */
function defineHandStudy(site: SiteName, protocols: { readonly [name: string]: object }) {
  return {
    file: tunedFile(site),
    set: Object.entries(protocols).map(([name, settings]) => formatOverride(`protocols.${byHand(name)}`, settings)),
    only: Object.keys(protocols).flatMap((name) => [name, byHand(name)]),
    seeds: 8,
    measure: (study: Study) => ({
      ...summariseConclusion(study),
      /** The tuned lifetime divided by that with the settings by hand. */
      shares: Object.fromEntries(
        Object.keys(protocols).map((name) => [name, ratioOf(findArm(study, name), findArm(study, byHand(name)))]),
      ),
    }),
  };
}

export const FOLLOW_UP_STUDIES = {
  published: {
    file: "scenarios/findings/published-hour.yaml",
    measure: summariseTunedStudy,
  },
  life: {
    file: tunedFile("near"),
    set: ["lifetime=followed"],
    only: COLUMNS,
    seeds: 6,
    measure: (study) => ({ ...summariseConclusion(study), livingNodes: summariseLivingNodes(study) }),
  },
  outages: OUTAGES,
  "outages-fixed-routes": {
    ...OUTAGES,
    set: [...OUTAGES.set, "routing=known", "protocols.mqtt-sn.rpl=null"],
    only: ["mqtt-sn"],
  },
  sizes: {
    file: tunedFile("campus"),
    set: [
      formatOverride("sweep.together", {
        "nodes.count": SIZES,
        "nodes.gateways": SIZES.map((count) => count / NODES_PER_GATEWAY),
      }),
    ],
    seeds: 6,
    measure: (study) => summariseConclusion(study),
  },
  filtering: {
    file: "src/tools/findings/scenarios/filtering.yaml",
    measure(study) {
      const summary = summariseConclusion(study);
      const points = summary.groups.flatMap(({ factors }) =>
        ["mqtt-sn", "tree"].map((protocol) => ({
          protocol,
          everyS: Number.parseInt(String(factors["sensor.every"]), 10),
          gain: ratioOf(findArm(study, protocol, factors), findArm(study, "every-sample", factors)),
        })),
      );
      return { ...summary, points };
    },
  },
  "neighbours-by-hand": defineHandStudy("neighbours", NEIGHBOURS_BY_HAND),
  "near-by-hand": defineHandStudy("near", NEAR_BY_HAND),
  // Rare repairs make these lifetimes vary widely.
  "moving-by-hand": { ...defineHandStudy("moving", MOVING_BY_HAND), seeds: 24 },
} satisfies Studies;
