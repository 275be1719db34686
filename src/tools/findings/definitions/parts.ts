/** The studies of alignment and of accelerators, at fixed settings. */
import { valuesBySeed } from "../../../study/estimate.ts";
import type { Arm } from "../../../study/study.ts";
import { listWarnings } from "../conclusion-summary.ts";
import { findArm, meanOf } from "../contest.ts";
import type { Studies } from "../definition.ts";
import { recordedWindows } from "./encoders.ts";

const shareOf = (arm: Arm) => valuesBySeed(arm, "understoodShare")[0]!;

export const PART_STUDIES = {
  anchors: {
    file: "scenarios/studies/anchors.yaml",
    measure(study) {
      const accuracyWith = (name: string, anchors: number) => ({
        anchors,
        accuracy: meanOf(findArm(study, name, { [`protocols.${name}.alignment.anchors`]: anchors }), "accuracy"),
      });
      return {
        unaligned: meanOf(findArm(study, "none"), "accuracy"),
        vectors: accuracyWith("vectors", 1000),
        noise: accuracyWith("noise", 64),
        recordings: accuracyWith("recordings", 8),
        curves: study.arms.flatMap((arm) => {
          const anchors = arm.choices[`protocols.${arm.protocol}.alignment.anchors`];
          return anchors === undefined ? [] : { kind: arm.protocol, ...accuracyWith(arm.protocol, Number(anchors)) };
        }),
      };
    },
  },
  "word-anchors": {
    file: "src/tools/findings/scenarios/word-anchors.yaml",
    measure(study) {
      const resultOf = (name: string) => {
        const arms = study.arms.filter(({ protocol }) => protocol === name);
        const byAnchors = Map.groupBy(arms, ({ choices }) => Number(choices[`protocols.${name}.alignment.anchors`]));
        return {
          unaligned: shareOf(findArm(study, `${name}-unaligned`)),
          curve: Array.from(byAnchors, ([anchors, draws]) => ({ anchors, shares: draws.map(shareOf) })),
        };
      };
      return { texts: valuesBySeed(study.arms[0], "siteTexts")[0]!, e5: resultOf("e5"), mpnet: resultOf("mpnet") };
    },
  },
  "vector-anchors": {
    file: "src/tools/findings/scenarios/word-anchors.yaml",
    // The published method, with its number of anchors.
    set: ["e5", "mpnet"].flatMap((name) =>
      ["from=vectors", "anchors=1000", "seed=null"].map((setting) => `protocols.${name}.alignment.${setting}`),
    ),
    only: ["e5", "mpnet"],
    measure: (study) => ({ e5: shareOf(findArm(study, "e5")), mpnet: shareOf(findArm(study, "mpnet")) }),
  },
  "word-cost": {
    file: "src/tools/findings/scenarios/word-cost.yaml",
    measure(study) {
      const value = (name: string, metric: string) => valuesBySeed(findArm(study, name), metric)[0]!;
      const added = (name: string, metric: string) => (value(name, metric) - value("unaligned", metric)) / study.nodes;
      return {
        computingJ: added("preloaded", "warmupEnergyJ"),
        totalJ: added("sent", "warmupEnergyJ"),
        bytesOnAir: added("sent", "warmupBytes"),
        alignmentS: value("sent", "alignmentS.max"),
        alignments: value("sent", "alignmentS.count"),
      };
    },
  },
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
      return {
        shared: resultOf("shared-encoder"),
        aligned: resultOf("aligned"),
        unaligned: resultOf("not-aligned"),
        warnings: listWarnings(study),
      };
    },
  },
  "hapt-anchors": {
    file: "src/tools/findings/scenarios/hapt-anchors.yaml",
    recording: recordedWindows("hapt"),
    training: ["labels", "reconstruction"].map(
      (objective, i) => `encoder[${i}].model=out/findings/models/hapt-${objective}.json`,
    ),
    measure(study) {
      const accuracyOf = (name: string) => meanOf(findArm(study, name), "accuracy");
      return { noise: accuracyOf("noise"), recordings: accuracyOf("recordings"), linear: accuracyOf("linear") };
    },
  },
} satisfies Studies;
