/** Networks in which all nodes subscribe, nodes move, or a gateway fails. */
import { LOOSE_LATENCY, type Questions, type Row, type Studies, TIGHT_LATENCY, type Variation } from "../definition.ts";

type Variations = { readonly [name: string]: Variation };

/** The usual variations and any further ones, for Resonance and the rivals that can lead the row. */
function listVariations(
  rivals: readonly string[],
  doubledWarmup: readonly string[],
  further: Variations = {},
): Variations {
  const changes: Variations = {
    "a doubled warm-up": { set: doubledWarmup },
    "a latency limit of 1 s": { limit: TIGHT_LATENCY },
    "a latency limit of 10 s": { limit: LOOSE_LATENCY },
    "the urban environment": { set: ["channel.environment=urban"] },
    // The worst case of docs/models/energy.md.
    "64 ms awake per message": { set: ["nodes.awake=64 ms"] },
    ...further,
  };
  const only = [...rivals, "resonance"];
  return Object.fromEntries(Object.entries(changes).map(([name, change]) => [name, { only, seeds: 4, ...change }]));
}

const listMobilityVariations = (rivals: readonly string[], further: Variations = {}) =>
  listVariations(rivals, ["warmup=48 h", "duration=60 h"], further);

function defineMovingRow(share: string, speed: string, rivals: readonly string[], further: Variations = {}): Row {
  return {
    set: [`nodes.mobility.share=${share}`, `nodes.mobility.speed=${speed}`],
    only: ["mqtt", "mqtt-sn", "resonance", "flood"],
    seeds: 8,
    variations: listMobilityVariations(rivals, {
      "a correlation distance of 1 m": { set: ["channel.correlationDistance=1 m"] },
      "a correlation distance of 100 m": { set: ["channel.correlationDistance=100 m"] },
      ...further,
    }),
  };
}

/** Standing nodes keep their parents, so leaves can sleep and less power may do. Both sides' grids double. */
const STANDING = [
  "nodes.mobility.share=0 %",
  ...["mqtt", "mqtt-sn"].flatMap((name) => [
    `protocols.${name}.rpl.objective=mrhof`,
    `protocols.${name}.radio.leaves={ kind: sleepy-leaf, pollInterval: 10 min }`,
    `protocols.${name}.radio.txPower=0 dBm,8 dBm`,
  ]),
  ...["resonance", "flood"].map((name) => `protocols.${name}.ttl=2,3`),
];

/** Needs more hops than the chosen settings allow, so each side has the longest-lived of two or three screened ones. */
const WIDE_FIELD: Variation = {
  set: [
    "nodes.placement.width=350 m",
    "nodes.placement.height=350 m",
    "protocols.mqtt-sn.radio.listening.interval=1 s",
    "protocols.mqtt-sn.rpl.minInterval=16 s",
    "protocols.resonance.radio.listening.interval=750 ms",
    "protocols.resonance.radio.ccaThreshold=0 dB",
    "protocols.resonance.ttl=3",
    "protocols.resonance.forward.backoff=6 s",
  ],
};

/** Frequent DIOs call for short strobes. */
const DEFAULT_RPL: Variation = {
  set: ["protocols.mqtt-sn.rpl={}", "protocols.mqtt-sn.radio.listening.interval=500 ms"],
};

const PARTITION = "{ kind: partition, who: { x: [60 m, 200 m], y: [-50 m, 200 m] }, at: 125 min, for: 10 min }";

export const MESH_QUESTIONS = {
  "all-subscribe": {
    file: "scenarios/findings/all-subscribe.yaml",
    freshSeed: "all-subscribe-b",
    metrics: ["startupS"],
    rows: {
      all: { seeds: 8, variations: listVariations(["mqtt-sn", "flood"], ["warmup=220 min", "duration=340 min"]) },
    },
  },
  mobility: {
    file: "scenarios/findings/mobility.yaml",
    freshSeed: "mobility-b",
    // The chosen Trickle timers take a day to slow down.
    freshSet: ["warmup=24 h", "duration=36 h"],
    metrics: ["parentChanges"],
    rows: {
      none: {
        set: STANDING,
        seeds: 8,
        variations: listMobilityVariations(["mqtt-sn"], { "Contiki-NG's default RPL timers": DEFAULT_RPL }),
      },
      "some-slow": defineMovingRow("20 %", "1 m/s", ["mqtt", "mqtt-sn"]),
      "some-fast": defineMovingRow("20 %", "10 m/s", ["mqtt-sn"]),
      "all-slow": defineMovingRow("100 %", "1 m/s", ["mqtt-sn"], { "a field of 350 m": WIDE_FIELD }),
      "all-fast": defineMovingRow("100 %", "10 m/s", ["mqtt", "mqtt-sn"]),
    },
  },
  failure: {
    file: "scenarios/findings/failure.yaml",
    freshSeed: "failure-b",
    rows: {
      spare: {
        seeds: 8,
        variations: listVariations(["mqtt", "mqtt-sn"], ["warmup=240 min", "duration=300 min", "faults.0.at=240 min"]),
      },
      intact: { settingsOf: "spare", set: ["faults=[]"], seeds: 5 },
      both: { settingsOf: "spare", set: ["faults.0.who=gateways"], seeds: 5 },
      partition: { settingsOf: "spare", set: [`faults=[${PARTITION}]`], seeds: 5 },
    },
  },
} satisfies Questions;

export const MESH_STUDIES = {} satisfies Studies;
