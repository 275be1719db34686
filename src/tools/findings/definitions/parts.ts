/** What each part of the stack costs and saves, at fixed settings. */
import { findArm, meanOf, ratioOf } from "../contest.ts";
import type { Studies } from "../definition.ts";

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
  ablation: {
    file: "scenarios/studies/ablation.yaml",
    measure(study) {
      const full = findArm(study, "full");
      const effectOf = (part: string) => {
        const without = findArm(study, `no-${part}`);
        return { lifetime: ratioOf(full, without), bytes: ratioOf(full, without, "bytesOnAir") };
      };
      return {
        parts: {
          filter: effectOf("filter"),
          gossip: effectOf("gossip"),
          "V-Frames": effectOf("v-frames"),
          alignment: effectOf("alignment"),
          "phase locking": effectOf("phase-locking"),
          accelerator: effectOf("accelerator"),
        },
        startupS: meanOf(full, "startupS"),
        unalignedStartupS: meanOf(findArm(study, "no-alignment"), "startupS"),
      };
    },
  },
} satisfies Studies;
