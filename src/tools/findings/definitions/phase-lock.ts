/** How soon and how closely the nodes agree on a phase, by coupling and by FTSP. */
import { medianOf } from "../../../../models/base/median.ts";
import { valuesBySeed } from "../../../study/estimate.ts";
import { type Arm, parametersOf } from "../../../study/study.ts";
import type { Studies } from "../definition.ts";

/** The median over the seeds, in which a time that is not reached is endless; `null` if the median is too. */
function medianBySeed(arm: Arm, metric: string): number | null {
  const median = medianOf(valuesBySeed(arm, metric).map((value) => value ?? Number.POSITIVE_INFINITY));
  return Number.isFinite(median) ? median : null;
}

export const PHASE_LOCK_STUDIES = {
  coupling: {
    file: "src/tools/findings/scenarios/phase-lock.yaml",
    measure: ({ arms }) => ({
      points: arms.map((arm) => ({
        clocks: String(parametersOf(arm)["variants.clocks"]),
        /** `null` for FTSP. */
        strength: arm.protocol === "por" ? Number(parametersOf(arm)["protocols.por.strength"]) : null,
        lockS: medianBySeed(arm, "lockTimeS")!,
        settlingS: medianBySeed(arm, "settlingTimeS"),
        jitterUs: medianBySeed(arm, "residualJitterUs")!,
        offsetUs: medianBySeed(arm, "neighbourOffsetUs")!,
        bytes: medianBySeed(arm, "bytesOnAir")!,
      })),
    }),
  },
} satisfies Studies;
