/** Trained encoders and their accelerators. */
import { findArm, meanOf } from "../contest.ts";
import type { Questions, Studies } from "../definition.ts";

export const ENCODER_QUESTIONS = {} satisfies Questions;

export const ENCODER_STUDIES = {
  "hapt-anchors": {
    file: "src/tools/findings/scenarios/hapt-anchors.yaml",
    recording: "windows/hapt.csv.gz",
    measure(study) {
      const accuracyOf = (name: string) => meanOf(findArm(study, name), "accuracy");
      return { noise: accuracyOf("noise"), recordings: accuracyOf("recordings"), linear: accuracyOf("linear") };
    },
  },
} satisfies Studies;
