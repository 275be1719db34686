/** Claims about report suppression for a machine that is sampled every 100 ms. */
import type { Metrics } from "../../../../run/result/result.ts";
import type { Case, Chapter, Claim } from "../claim.ts";
import { arithmetic, type Setting, simulation } from "../trials.ts";
import { firstDead, lifeRatio, ORACLE, savedPercent } from "./published-hour.ts";
import { SOURCES } from "./published-sources.ts";

/** A machine that is sampled every 100 ms and has occasional events. */
const changing = (everyOther: string, more: readonly string[]): Setting => ({
  file: "studies/published-claims.yaml",
  set: [
    `sensor={ kind: episodes, every: 100 ms, episode: { every: ${everyOther}, lasts: 5 s } }`,
    "warmup=0 s",
    ...more,
  ],
});

/** Cases for one quantity over an hour, with rare and with frequent events. */
const byEvents = (value: (resonance: Metrics) => number): readonly Case[] =>
  [
    ["something happens about 12 times an hour", "5 min"] as const,
    ["something happens about 120 times an hour", "25 s"] as const,
  ].map(([when, everyOther]) =>
    simulation(when, [changing(everyOther, ["duration=1 h", `protocols={ ${ORACLE} }`])], (found) =>
      value(found["resonance-oracle"]),
    ),
  );

const besideAll = (listening: string): Setting =>
  changing("5 min", [`radio.listening=${listening}`, "duration=20 min", `protocols={ send-all: {}, ${ORACLE} }`]);
const BESIDE_ALL = besideAll("{ kind: lpl, interval: 125 ms }");
const BESIDE_ALL_ON = besideAll("always-on");

const claims: readonly Claim[] = [
  {
    number: 1,
    says: "The quick demo saves 67 % of the bandwidth.",
    source: SOURCES.demo,
    conditions: "six English texts, the first and two others labelled as events, three as synonyms; MiniLM, θ = 0.35",
    trials: [
      {
        what: "texts left out",
        unit: "%",
        claimed: { is: "at least", printed: "67" },
        cases: [arithmetic("all three events are sent", () => savedPercent(3, 6))],
        turn: { at: "synonyms among the six texts", unit: "", find: () => Math.ceil((6 * 66.5) / 100) },
      },
    ],
    remark:
      "We ran the published program with MiniLM, at commit 08bc97c. It counts a saving of 33 %, and then prints 67 % as fixed text. This command does not repeat that run.",
  },
  {
    number: 2,
    says: "36,000 packets an hour become 47, which is 99.9 % less.",
    source: SOURCES.resonance,
    conditions: "a sample every 100 ms; how often something happens is not said",
    trials: [
      {
        what: "messages an hour",
        unit: "",
        claimed: { is: "at most", printed: "47" },
        cases: byEvents(({ transmissions }) => transmissions),
        turn: { at: "events an hour, each with a beginning and an end", unit: "", find: () => (47 - 1) / 2 },
      },
    ],
  },
  {
    number: 3,
    says: "A duty cycle of 100 % becomes 0.1 %.",
    source: SOURCES.resonance,
    conditions: "a sample every 100 ms; how often something happens is not said",
    trials: [
      {
        what: "share of samples that are sent",
        unit: "%",
        claimed: { is: "at most", printed: "0.1" },
        cases: byEvents(({ transmissions, samples }) => (100 * transmissions) / samples),
      },
      {
        what: "share of time on the air",
        unit: "%",
        cases: [
          simulation("every sample is sent", [BESIDE_ALL], (found) => found["send-all"].airtimeS / 12),
          ...byEvents(({ airtimeS }) => airtimeS / 36),
        ],
      },
    ],
    remark: "The published benchmark calls the share of samples that are sent a duty cycle, and so does this row.",
  },
  {
    number: 4,
    says: "2.3 MB an hour become 18 KB.",
    source: SOURCES.resonance,
    conditions: "a sample every 100 ms; how often something happens is not said",
    trials: [
      {
        what: "bytes on the air in an hour",
        unit: "KB",
        claimed: { is: "at most", printed: "18" },
        cases: byEvents(({ bytesOnAir }) => bytesOnAir / 1000),
      },
      {
        what: "the same, to compare",
        unit: "KB",
        cases: [simulation("every sample is sent", [BESIDE_ALL], (found) => (3 * found["send-all"].bytesOnAir) / 1000)],
      },
    ],
  },
  {
    number: 5,
    says: "6 hours of battery life become 3 days.",
    source: SOURCES.resonance,
    conditions: "a sample every 100 ms; neither battery, board nor radio is named",
    trials: [
      {
        what: "battery life with Resonance, as a multiple of that with every sample sent",
        unit: "×",
        claimed: { is: "at least", printed: "12" },
        cases: [
          simulation("all receivers are always on", [BESIDE_ALL_ON], (found) => lifeRatio(found, "send-all")),
          simulation("all receivers are on every 125 ms", [BESIDE_ALL], (found) => lifeRatio(found, "send-all")),
          simulation(
            "Resonance's receiver is on every 125 ms, and the other one always",
            [BESIDE_ALL, BESIDE_ALL_ON],
            (checking, always) => firstDead(checking["resonance-oracle"]) / firstDead(always["send-all"]),
          ),
        ],
      },
    ],
  },
];

export const silence: Chapter = { title: "Silence", claims };
