/** Claims about meshes: coverage and latency. */
import { MS_PER_S } from "../../../../../models/base/units.ts";
import type { Metrics } from "../../../../run/result.ts";
import type { Case, Chapter, Claim } from "../claim.ts";
import { type Setting, simulation } from "../trials.ts";
import { SOURCES } from "./published-sources.ts";

/** The mesh of the published demonstration, with all nodes up from the start. */
const byLinks = (ttl: number): Setting => ({
  file: "line-of-ten.yaml",
  set: ["nodes.bootSpread=0 s", `protocols={ resonance: { threshold: 0.35, ttl: ${ttl} } }`],
});

/** Ten nodes, 25 m apart, on one radio channel. */
const byRadio = (listening: string): Setting => ({
  file: "por-locking.yaml",
  set: [
    "nodes.count=10",
    "nodes.placement.columns=5",
    `radio.listening=${listening}`,
    "protocols={ resonance: { threshold: 0.1, ttl: 6 } }",
  ],
});

const byListening = (value: (metrics: Metrics) => number): readonly Case[] => [
  simulation("they talk by radio, and receivers are always on", [byRadio("always-on")], (found) =>
    value(found.resonance!),
  ),
  simulation(
    "they talk by radio, and receivers are on every 125 ms",
    [byRadio("{ kind: lpl, interval: 125 ms, phase: steered }")],
    (found) => value(found.resonance!),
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
            (found) => 100 * found.resonance!.deliveryRatio!,
          ),
        ),
      },
      {
        what: "mean time until the last node that learns of an event has",
        unit: "ms",
        claimed: { is: "at most", printed: "100" },
        cases: [
          simulation("each hop takes 1 to 10 ms", [byLinks(9)], (found) => spreadMs(found.resonance!)),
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
    ],
    remark: "Only the local mesh is tried: no cloud is modelled.",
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
                  "duration=1 h",
                  "protocols={ resonance-aligned: { threshold: 0.1, alignment: { anchors: 192 } } }",
                ],
              },
            ],
            (found) => found["resonance-aligned"]!.alignmentS!.max,
          ),
        ],
      },
    ],
    remark: "Zero is read as less than half a millisecond.",
  },
];

export const mesh: Chapter = { title: "Mesh and latency", claims };
