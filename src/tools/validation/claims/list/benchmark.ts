/** Claims about the published benchmark of Resonance against MQTT, and about energy. */
import { publishedSamples } from "../../../../../models/sensor/published-vibration.ts";
import type { Chapter, Claim, Trial } from "../claim.ts";
import { arithmetic, simulation } from "../trials.ts";
import {
  ALWAYS_ON,
  CHECKING,
  firstDead,
  LINKS,
  lifeRatio,
  MQTT_BYTES,
  mqttMah,
  REPORTED_PACKETS,
  resonanceMah,
  SAMPLES,
  SLEEPING,
  savedPercent,
  TABLE_PACKETS,
  VECTOR_BYTES,
} from "./published-hour.ts";
import { SOURCES } from "./published-sources.ts";
import { readingCases } from "./readings.ts";

/** The number of anomalies with no adjacent anomaly; each costs a packet unless it is missed. */
function separateAnomalies(): number {
  const { labels } = publishedSamples(SAMPLES);
  return labels.filter((label, i) => label === 1 && labels[i - 1] !== 1).length;
}

const energySaved: Trial = {
  what: "energy saved",
  unit: "%",
  claimed: { is: "at least", printed: "90.4" },
  cases: [
    arithmetic("the published formula is given the 1,095 packets of the published result file", () =>
      savedPercent(resonanceMah(REPORTED_PACKETS), mqttMah),
    ),
    arithmetic("the published formula is given 120 packets", () => savedPercent(resonanceMah(TABLE_PACKETS), mqttMah), {
      isBeside: true,
    }),
    ...(
      [
        ["a real radio always listens", ALWAYS_ON, "energyJ"],
        ["a real radio listens every 125 ms", CHECKING, "energyJ"],
        ["a real radio listens every 125 ms, and that costs nothing", CHECKING, "energyWithoutIdleListeningJ"],
      ] as const
    ).map(([when, setting, energy]) =>
      simulation(when, [setting], (found) => savedPercent(found["resonance-oracle"][energy], found.mqtt[energy]), {
        isBeside: true,
      }),
    ),
  ],
};

const FILTERS = [
  ["the filter is told which samples are anomalies, as published", "resonance-oracle"],
  ["the filter knows the readings alone, and θ is tuned for its encoder", "resonance"],
] as const;

const claims: readonly Claim[] = [
  {
    number: 6,
    says: "Semantic filtering saves 90 % and more of the transmissions in benchmarks.",
    source: SOURCES.resonance,
    conditions: "the published benchmark: 12,000 samples in an hour, 5 % of them anomalies, θ = 0.35",
    trials: [
      {
        what: "messages saved",
        unit: "%",
        claimed: { is: "at least", printed: "90" },
        cases: FILTERS.map(([when, name]) =>
          simulation(when, [LINKS], (found) => savedPercent(found[name].transmissions, found.mqtt.transmissions)),
        ).concat(readingCases("savedPercent")),
      },
      {
        what: "anomalies that nobody hears of",
        unit: "%",
        // The findings' limit on missed alarms. Without one, a filter that sends nothing would meet the claim.
        claimed: { is: "at most", printed: "5", isReading: true },
        cases: FILTERS.map(([when, name]) =>
          simulation(when, [LINKS], (found) => {
            const { missedAnomalousWindows, anomalousWindows } = found[name];
            return (100 * missedAnomalousWindows!) / anomalousWindows!;
          }),
        ).concat(readingCases("missedPercent")),
      },
    ],
  },
  {
    number: 7,
    says: "12,000 packets become about 120, which is 99 % less.",
    source: SOURCES.benchmark,
    conditions: "an hour of 12,000 samples, 5 % of them anomalies, θ = 0.35",
    trials: [
      {
        what: "packets",
        unit: "",
        claimed: { is: "at most", printed: "120" },
        cases: [
          arithmetic("each separate anomaly of the published data takes one packet", separateAnomalies),
          simulation(
            "the filter is told which samples are anomalies",
            [LINKS],
            (found) => found["resonance-oracle"].transmissions,
          ),
        ],
        // n p (1 − p) separate anomalies among n samples.
        turn: {
          at: "anomalies among all samples, if each takes one packet",
          unit: "%",
          find: () => 50 * (1 - Math.sqrt(1 - (4 * TABLE_PACKETS) / SAMPLES)),
        },
      },
    ],
    remark: "The published result file reports 1,095 packets.",
  },
  {
    number: 8,
    says: "1,500 KB become about 180 KB, which is 88 % less.",
    source: SOURCES.benchmark,
    conditions:
      "128 bytes a packet of MQTT, 1,536 of Resonance; the same text says that so large vectors may save nothing, and smaller ones will",
    trials: [
      {
        what: "bytes saved",
        unit: "%",
        claimed: { is: "at least", printed: "88" },
        cases: [
          arithmetic("1,095 packets are sent, as the published result file reports", () =>
            savedPercent(REPORTED_PACKETS * VECTOR_BYTES, SAMPLES * MQTT_BYTES),
          ),
          arithmetic("120 packets are sent", () => savedPercent(TABLE_PACKETS * VECTOR_BYTES, SAMPLES * MQTT_BYTES), {
            isBeside: true,
          }),
          simulation(
            "vectors travel as trits, in 77 bytes, and all headers count",
            [LINKS],
            (found) => savedPercent(found["resonance-oracle"].bytesOnAir, found.mqtt.bytesOnAir),
            { isBeside: true },
          ),
        ],
        turn: {
          at: "bytes a packet of Resonance, if 1,095 are sent",
          unit: "",
          find: () => (SAMPLES * MQTT_BYTES * (1 - 0.88)) / REPORTED_PACKETS,
        },
      },
    ],
  },
  {
    number: 9,
    says: "75 mAh become 7.2 mAh, which is 90.4 % less.",
    source: SOURCES.benchmark,
    conditions: "50 mAh for each KB sent, 0.001 mAh for each silent sample",
    trials: [energySaved],
  },
  {
    number: 10,
    says: "1.1 days of battery life become 11.6, which is 10.5 times as long.",
    source: SOURCES.benchmark,
    conditions: "2,000 mAh and the same formula",
    trials: [
      {
        what: "battery life with Resonance, as a multiple of that with MQTT",
        unit: "×",
        claimed: { is: "at least", printed: "10.5" },
        cases: [
          arithmetic(
            "the published formula is given the 1,095 packets of the published result file",
            () => mqttMah / resonanceMah(REPORTED_PACKETS),
          ),
          ...(
            [
              ["a real radio always listens", ALWAYS_ON],
              ["a real radio listens every 125 ms", CHECKING],
              ["a real radio sleeps, and polls every 10 min", SLEEPING],
            ] as const
          ).map(([when, setting]) =>
            simulation(when, [setting], (found) => lifeRatio(found, "mqtt"), { isBeside: true }),
          ),
          simulation(
            "a real radio listens every 125 ms with Resonance, and always with MQTT",
            [CHECKING, ALWAYS_ON],
            (checking, always) => firstDead(checking["resonance-oracle"]) / firstDead(always.mqtt),
            { isBeside: true },
          ),
        ],
      },
    ],
  },
  {
    number: 11,
    says: "88 to 99 % less bandwidth than polling, 90 to 95 % less energy than always-on.",
    source: SOURCES.earlyReference,
    conditions: "none",
    later: "Versions from 2 December 2025 on leave this out.",
    trials: [
      {
        what: "bytes saved in the published hour",
        unit: "%",
        claimed: { is: "at least", printed: "88" },
        cases: [
          arithmetic("vectors take 1,536 bytes", () =>
            savedPercent(REPORTED_PACKETS * VECTOR_BYTES, SAMPLES * MQTT_BYTES),
          ),
          simulation("vectors travel as trits, in 77 bytes", [CHECKING], (found) =>
            savedPercent(found["resonance-oracle"].bytesOnAir, found.mqtt.bytesOnAir),
          ),
        ],
      },
      {
        what: "energy saved in the published hour",
        unit: "%",
        claimed: { is: "at least", printed: "90" },
        cases: [
          simulation("both receivers are always on", [ALWAYS_ON], (found) =>
            savedPercent(found["resonance-oracle"].energyJ, found.mqtt.energyJ),
          ),
          simulation(
            "Resonance's receiver is on every 125 ms, and the other one always",
            [CHECKING, ALWAYS_ON],
            (checking, always) => savedPercent(checking["resonance-oracle"].energyJ, always.mqtt.energyJ),
          ),
        ],
      },
    ],
  },
  {
    number: 12,
    says: "Energy savings were measured on edge devices.",
    source: SOURCES.earlyResonance,
    conditions: "none",
    later: "Versions from 4 December 2025 on say “simulated energy savings”.",
    untried: {
      because: "cannot be tested here",
      reason: "A simulation cannot repeat a measurement, and the repository has no record of one.",
    },
  },
  {
    number: 13,
    says: "Training a model of GPT-4's class costs some $100M, 70 % of it for computing.",
    source: SOURCES.resonance,
    conditions: "none",
    untried: { because: "cannot be tested here", reason: "Nothing here tells what training costs." },
  },
];

export const benchmark: Chapter = { title: "The published benchmark, and energy", claims };
