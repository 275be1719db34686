/** Claims about meshes: coverage, latency and failures. */
import { MS_PER_S } from "../../../../../models/base/units.ts";
import type { Metrics } from "../../../../run/result/result.ts";
import type { Case, Chapter, Claim } from "../claim.ts";
import { type Setting, simulation } from "../trials.ts";
import { SOURCES } from "./published-sources.ts";

/** The mesh of the published demonstration, with all nodes up from the start. */
const byLinks = (ttl: number): Setting => ({
  file: "line-of-ten.yaml",
  set: [`protocols={ resonance: { threshold: 0.35, ttl: ${ttl}, vector: trit5 } }`],
});

const FLOOD = "resonance: { threshold: 0.1, ttl: 6, vector: trit5 }";
/** The control: a broker on the gateway, among the nodes. */
const LOCAL_BROKER = "mqtt-sn: { qos: 0, delta: 6 Hz }";

/** Ten nodes, 25 m apart, on one radio channel. */
const byRadio = (listening: string, protocol = FLOOD, ...more: readonly string[]): Setting => ({
  file: "por-locking.yaml",
  set: [
    "nodes.count=10",
    "faults=null",
    "show=null",
    // A broker's clients are slow while they connect.
    "warmup=10 min",
    "nodes.placement.columns=5",
    `radio.listening=${listening}`,
    `protocols={ ${protocol} }`,
    ...more,
  ],
});

const byListening = (value: (metrics: Metrics) => number): readonly Case[] => [
  simulation("they talk by radio, and receivers are always on", [byRadio("always-on")], (found) =>
    value(found.resonance),
  ),
  simulation(
    "they talk by radio, and receivers are on every 125 ms",
    [byRadio("{ kind: lpl, interval: 125 ms, phase: steered, afterCorruptCopy: listen }")],
    (found) => value(found.resonance),
  ),
];

const latencyMs = ({ latencyS }: Metrics): number => MS_PER_S * latencyS!.mean;
const spreadMs = ({ spreadS }: Metrics): number => MS_PER_S * spreadS!.mean;

const claims: readonly Claim[] = [
  {
    number: 14,
    says: "The entire mesh is informed in less than 100 ms.",
    source: SOURCES.resonance,
    conditions: "none; the program that goes with it has ten nodes, and lets messages travel three hops",
    trials: [
      {
        what: "share of the other nodes that learn of an event",
        unit: "%",
        within: [0, 100],
        claimed: { is: "at least", printed: "100", isReading: true },
        cases: [3, 5, 9].map((ttl) =>
          simulation(
            `messages travel up to ${ttl} hops`,
            [byLinks(ttl)],
            (found) => 100 * found.resonance.deliveryRatio!,
          ),
        ),
      },
      {
        what: "mean time until an event has reached its last receiver",
        unit: "ms",
        claimed: { is: "at most", printed: "100" },
        cases: [
          simulation("each hop takes 1 to 10 ms", [byLinks(9)], (found) => spreadMs(found.resonance)),
          ...byListening(spreadMs),
        ],
      },
    ],
  },
  {
    number: 15,
    says: "Latency is less than 10 ms in the local mesh, instead of 500 ms by the cloud.",
    source: SOURCES.resonance,
    conditions: "none",
    trials: [
      {
        what: "mean latency in a mesh of ten",
        unit: "ms",
        claimed: { is: "at most", printed: "10" },
        cases: byListening(latencyMs),
      },
      {
        what: "mean latency among the same nodes, by MQTT-SN through a local broker",
        unit: "ms",
        cases: [
          simulation("receivers are always on", [byRadio("always-on", LOCAL_BROKER)], (found) =>
            latencyMs(found["mqtt-sn"]),
          ),
          simulation(
            "receivers are on every 125 ms",
            [byRadio("{ kind: lpl, interval: 125 ms, afterCorruptCopy: listen }", LOCAL_BROKER)],
            (found) => latencyMs(found["mqtt-sn"]),
          ),
        ],
      },
    ],
    remark: "No cloud is modelled, since its round trip would be an input and not a result.",
  },
  {
    number: 16,
    says: "Tested with 10 nodes, 3 LLMs, zero latency.",
    source: SOURCES.earlyResonance,
    conditions: "November 2025",
    later: "Versions from 4 December 2025 on say “10-node simulated mesh with 3 embedding backends”.",
    trials: [
      {
        what: "mean latency in a mesh of ten",
        unit: "ms",
        claimed: { is: "at most", printed: "0", isReading: true },
        cases: byListening(latencyMs),
      },
      {
        what: "time until a gateway understands three sensors with an encoder each",
        unit: "s",
        cases: [
          simulation(
            "they align by 192 anchors of 96 dimensions",
            [
              {
                file: "alignment.yaml",
                set: [
                  "nodes.count=3",
                  "radio.listening.afterCorruptCopy=listen",
                  "warmup=0 s",
                  "show=null",
                  "duration=1 h",
                  "protocols={ resonance-aligned: { threshold: 0.1, alignment: { anchors: 192 } } }",
                ],
              },
            ],
            (found) => found["resonance-aligned"].alignmentS!.max,
          ),
        ],
      },
    ],
    remark: "Zero is read as less than half a millisecond.",
  },
];

export const mesh: Chapter = { title: "Mesh and latency", claims };

/** The failed gateway still counts as one of a message's ten subscribers. */
const LIVING_SHARE = 9 / 10;

/** The PDR among the remaining nodes, in percent. The gateway fails for good in the warm-up. */
function withoutGateway(when: string, protocol: string, ...more: readonly string[]): Case {
  const failure = "faults=[{ who: gateways, at: 5 min }]";
  const setting = byRadio("always-on", protocol, failure, ...more);
  return simulation(when, [setting], (found) => (100 * Object.values(found)[0].deliveryRatio!) / LIVING_SHARE);
}

const CHAIN_POSITIONS = [-5, -4, -3, -2, -1, 1, 2, 3, 4, 5].map((step) => `[${70 * step} m, 0 m]`);
/** Each node hears only the next, so the gateway in the middle is the only path between the halves. */
const CHAIN = [
  `nodes.placement={ kind: points, gateways: [[0 m, 0 m]], nodes: [${CHAIN_POSITIONS.join(", ")}] }`,
  "channel={ pathLoss: { exponent: 3, shadowing: 0 dB } }",
  "protocols.resonance.ttl=10",
];

export const failures: Chapter = {
  title: "Failures",
  claims: [
    {
      number: 51,
      says: "The mesh has no server, and no single point of failure.",
      source: SOURCES.earlyReference,
      conditions: "none",
      later: "The sentence was removed on 2 December 2025. ROADMAP.md has it as a long-term aim.",
      trials: [
        {
          what: "PDR among ten nodes after their gateway has failed",
          unit: "%",
          within: [0, 100],
          claimed: { is: "at least", printed: "95", isReading: true },
          cases: [
            withoutGateway("other paths exist", FLOOD),
            withoutGateway("it stood in the middle of a chain", FLOOD, ...CHAIN),
          ],
        },
        {
          what: "the same by MQTT-SN, whose only broker ran on that gateway",
          unit: "%",
          within: [0, 100],
          cases: [withoutGateway("other paths exist", LOCAL_BROKER)],
        },
      ],
      remark: "The nodes subscribe to each other. Readings for a gateway are lost with it, under any protocol.",
    },
  ],
};
