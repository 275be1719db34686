/** Finds the loads for which one arm uses more energy than another, summed over the nodes. */

import { sumOf } from "../../../models/base/sums.ts";
import { estimateMetric } from "../estimate.ts";
import type { Arm } from "../study.ts";

/** The uses of energy. `board` is the processor's work and all sleep, apart from the accelerator's. */
export type Load = "transmit" | "receive" | "idleListening" | "parts" | "accelerator" | "board";

export interface ExtraEnergy {
  readonly load: Load;
  readonly energyJ: number;
}

/** The largest loads are listed until they cover this share of the extra energy. Our choice. */
const COVERED_SHARE = 0.75;

function energyByLoadJ(arm: Arm): { readonly [load in Load]: number } {
  const stateJ = (state: string): number => estimateMetric(arm, `energyByStateJ.${state}`, "none")?.mean ?? 0;
  const accelerator = estimateMetric(arm, "acceleratorJ", "none")?.mean ?? 0;
  return {
    transmit: stateJ("transmit"),
    receive: stateJ("receive"),
    idleListening: stateJ("idleListening"),
    parts: stateJ("parts"),
    accelerator,
    board: stateJ("cpu") + stateJ("sleep") - accelerator,
  };
}

/** The loads that make up most of what an arm uses beyond its rival, the largest first. */
export function findExtraEnergy(arm: Arm, rival: Arm): readonly ExtraEnergy[] {
  const [own, other] = [arm, rival].map(energyByLoadJ);
  const extras = (Object.keys(own) as Load[])
    .map((load) => ({ load, energyJ: own[load] - other[load] }))
    .filter(({ energyJ }) => energyJ > 0)
    .sort((a, b) => b.energyJ - a.energyJ);
  const energiesJ = extras.map(({ energyJ }) => energyJ);
  return extras.filter((_, i) => sumOf(energiesJ.slice(0, i)) < COVERED_SHARE * sumOf(energiesJ));
}
