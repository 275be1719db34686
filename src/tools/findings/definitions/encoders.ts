/** Trained encoders and their accelerators. */
import { valuesBySeed } from "../../../study/estimate.ts";
import { findArm, meanOf } from "../contest.ts";
import {
  LOOSE_LATENCY,
  type QuestionDefinition,
  type Questions,
  type Row,
  type Studies,
  TIGHT_LATENCY,
} from "../definition.ts";

/** The worst cases of docs/models/energy.md. */
const AWAKE = { "64 ms awake per message": { set: ["nodes.awake=64 ms"] } };
const LORA_AWAKE = { "2 s awake per message": { set: ["nodes.awake=2 s"] } };

const NETWORK_VARIATIONS = {
  "a latency limit of 1 s": { limit: TIGHT_LATENCY },
  "a latency limit of 10 s": { limit: LOOSE_LATENCY },
  "an office's channel": { set: ["channel.environment=office"] },
};

const accuracyLimits = (...percents: number[]) =>
  Object.fromEntries(percents.map((one) => [`an accuracy of ${one} %`, { limit: `accuracy >= ${one} %` }]));

/** Fresh seeds replay the machines on which the filters were tuned. This adds 48, and keeps the encoder's 24 training machines. */
const heldOutMachines = Array.from({ length: 84 }, (_, i) =>
  i % 3 === 0 || i >= 36 ? [`machine-${i + 1}`] : [],
).flat();
const MORE_MACHINES = ["sensor.machines=84", `sensor.heldOut=[${heldOutMachines.join(", ")}]`];

const bearingRow = (set: readonly string[], variations: Row["variations"]): Row => ({
  set,
  seeds: 8,
  variations: {
    "a doubled warm-up": { set: ["warmup=2 h", "duration=10 h"] },
    ...NETWORK_VARIATIONS,
    ...accuracyLimits(85, 95),
    "48 more machines": { set: MORE_MACHINES },
    ...variations,
  },
});

const recordingQuestion = (name: string, variations: Row["variations"]): QuestionDefinition => ({
  file: `src/tools/findings/scenarios/${name}.yaml`,
  recording: `windows/${name}.csv.gz`,
  rows: {
    [name]: {
      only: ["resonance", "features", "labels", "feature-labels"],
      seeds: 5,
      variations: { "a doubled warm-up": { set: ["warmup=2 min"] }, ...NETWORK_VARIATIONS, ...AWAKE, ...variations },
    },
  },
});

export const ENCODER_QUESTIONS = {
  bearings: {
    file: "scenarios/findings/bearings.yaml",
    // On LoRa, labels come near the cell's shelf life, which caps the lifetime.
    metrics: ["energyJ"],
    rows: {
      ieee802154: bearingRow([], AWAKE),
      // An advertisement has no room for 8-bit vectors.
      ble: bearingRow(["radio={ kind: ble }", "protocols.resonance.vector=trit5"], AWAKE),
      wifi: bearingRow(["radio={ kind: wifi }", "nodes.board=esp32", "battery=li-ion-18650"], {
        ...AWAKE,
        "light sleep": { set: ["radio.sleep=light"] },
      }),
      lora: bearingRow(["radio={ kind: lora, preset: DR5, region: eu868 }", "nodes.board=rak4631", "battery=ls14500"], {
        ...LORA_AWAKE,
        "the slower data rate DR3": { set: ["radio.preset=DR3"] },
      }),
    },
  },
  hapt: recordingQuestion("hapt", accuracyLimits(80)),
  skab: recordingQuestion("skab", accuracyLimits(76, 78)),
} satisfies Questions;

export const ENCODER_STUDIES = {
  accelerator: {
    file: "scenarios/findings/accelerator.yaml",
    measure: ({ arms }) => ({
      points: arms.map((arm) => ({
        processor: String(arm.circumstances["nodes.accelerator"]),
        every: String(arm.circumstances["sensor.machine.every"]),
        operations: Number(arm.circumstances["encoder.operations"]),
        modelBytes: Number.parseInt(String(arm.circumstances["encoder.size"]), 10),
        lifeDays: meanOf(arm).mean,
        latencyS: meanOf(arm, "latencyS.p50").mean,
      })),
    }),
  },
  "no-server": {
    file: "scenarios/no-server.yaml",
    measure(study) {
      const resultOf = (name: string) => {
        // One seed, so there are no intervals.
        const value = (metric: string) => valuesBySeed(findArm(study, name), metric)[0] ?? null;
        return {
          accuracy: value("accuracy"),
          pdr: value("deliveryRatio"),
          p90LatencyS: value("latencyS.p90"),
          highestLoad: value("channelLoad.max"),
          lifeDays: value("lifeDays.firstDead"),
          startupS: value("startupS"),
          subscribersPerMessage: value("expectedDeliveries")! / value("transmissions")!,
        };
      };
      const warnings = (study.diagnostics ?? []).flatMap(({ level, code }) => (level === "note" ? [] : code));
      return {
        shared: resultOf("shared-encoder"),
        aligned: resultOf("aligned"),
        unaligned: resultOf("not-aligned"),
        warnings: [...new Set(warnings)],
      };
    },
  },
  "hapt-anchors": {
    file: "src/tools/findings/scenarios/hapt-anchors.yaml",
    recording: "windows/hapt.csv.gz",
    measure(study) {
      const accuracyOf = (name: string) => meanOf(findArm(study, name), "accuracy");
      return { noise: accuracyOf("noise"), recordings: accuracyOf("recordings"), linear: accuracyOf("linear") };
    },
  },
} satisfies Studies;
