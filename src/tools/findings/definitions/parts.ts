/** The studies of alignment and of accelerators, at fixed settings. */
import { valuesBySeed } from "../../../study/estimate.ts";
import { listWarnings } from "../conclusion-summary.ts";
import { findArm, meanOf } from "../contest.ts";
import type { Studies } from "../definition.ts";
import { recordedWindows } from "./encoders.ts";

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
