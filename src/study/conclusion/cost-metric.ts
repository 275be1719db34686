/** The cost metrics by which protocols are compared, and how they are read from a run's results. */
import { meanOf } from "../../../models/base/sums.ts";
import { logRatios } from "../../run/statistics/paired-comparison.ts";
import { isInference } from "../candidates.ts";
import { POLICIES } from "../comparison-policies.ts";
import { type Arm, completedRuns, type Measures, type Study } from "../study.ts";

/**
 * `firstBattery` and `batteries`: battery changes per year at the shortest-lived and the median node. `energy` if the scenario requests it,
 * `power` if nodes died during the run, `bytes` on air if links cost no energy, `tokenTime` for language models.
 */
export type CostMetric = "energy" | "power" | "bytes" | "firstBattery" | "batteries" | "tokenTime";

/** Costs within this share count as equal. */
export const EQUIVALENCE_MARGIN = POLICIES.conclusion.margin;

/** As in a scenario, so that a written shelf life or limit prints as it was written. */
export const DAYS_PER_YEAR = 365;

/** Longer lifetimes are reported and compared as this value. */
export const LIFE_HORIZON_YEARS = 10;

/** Chooses the cost metric for a study. */
export function chooseCostMetric({ arms, verdict }: Pick<Study, "arms" | "verdict">): CostMetric {
  if (arms.length > 0 && arms.every(isInference)) return "tokenTime";
  const runs = arms.flatMap(completedRuns);
  // Instantaneous transmissions cost no energy, so compare bytes.
  if (!runs.some(({ airtimeS, energyJ }) => airtimeS > 0 && energyJ > 0)) return "bytes";
  if (verdict?.by !== "energy" && runs.every(({ lifeDays }) => lifeDays !== null)) return "firstBattery";
  return runs.some(({ deaths, aliveS }) => deaths > 0 && aliveS > 0) ? "power" : "energy";
}

/** Returns a run's cost, in J, W, B, batteries per year or seconds per token. */
export function runCost(measures: Measures, kind: CostMetric): number {
  switch (kind) {
    case "bytes":
      return measures.bytesOnAir;
    case "firstBattery":
      return 1 / Math.min(LIFE_HORIZON_YEARS, lifeYears(measures) ?? Number.POSITIVE_INFINITY);
    case "batteries":
      return 1 / Math.min(LIFE_HORIZON_YEARS, halfLifeYears(measures) ?? Number.POSITIVE_INFINITY);
    case "tokenTime":
      return 1 / (measures.tokensPerS ?? 0);
    case "power":
      return powerW(measures, measures.energyJ);
    case "energy":
      return measures.energyJ;
  }
}

/** Returns an arm's mean cost over its runs. */
export function meanCost(arm: Arm, kind: CostMetric): number {
  return meanOf(completedRuns(arm).map((run) => runCost(run, kind)));
}

/** Returns a run's cost without its busiest tenth; `undefined` except for energy and power, and for older results. */
export function offPeakCost(measures: Measures, kind: CostMetric): number | undefined {
  const { energyJ, busiestTenthJ } = measures;
  if ((kind !== "energy" && kind !== "power") || typeof busiestTenthJ !== "number") return undefined;
  return runCost({ ...measures, energyJ: energyJ - busiestTenthJ }, kind);
}

/** Mean power while nodes were alive, so that dead nodes do not count as a saving. */
export function powerW({ aliveS }: Pick<Measures, "aliveS">, energyJ: number): number {
  return aliveS > 0 ? energyJ / aliveS : 0;
}

/** Time to first node death; Infinity if unlimited, `undefined` without batteries. */
export function lifeYears({ lifeDays }: Pick<Measures, "lifeDays">): number | undefined {
  return lifeDays === null ? undefined : daysToYears(lifeDays.firstDead);
}

/** The same under worst-case values of unspecified inputs; `undefined` also for older results. */
export function worstLifeYears({ lifeAtWorstDays }: Pick<Measures, "lifeAtWorstDays">): number | undefined {
  return lifeAtWorstDays ? daysToYears(lifeAtWorstDays.firstDead) : undefined;
}

/** Time until half the batteries are empty. */
export function halfLifeYears({ lifeDays }: Pick<Measures, "lifeDays">): number | undefined {
  return lifeDays === null ? undefined : daysToYears(lifeDays.median);
}

/** In JSON, `null` is an unlimited lifetime. */
function daysToYears(days: number | null): number {
  return (days ?? Number.POSITIVE_INFINITY) / DAYS_PER_YEAR;
}

/** Returns ln(cost of a / cost of b) for each seed that both have. */
export function logCostRatios(
  a: Arm,
  b: Arm,
  seedIndices: readonly number[],
  kind: CostMetric,
  cost: (run: Measures, kind: CostMetric) => number | undefined = runCost,
): readonly number[] {
  const costs = ({ worlds }: Arm) => seedIndices.map((seed) => worlds[seed] && cost(worlds[seed], kind));
  return logRatios(costs(a), costs(b));
}

/** All batteries reach their shelf life together, so the first death was there if it equals the median. */
export function endsAtShelfLife({ lifeDays }: Measures): boolean {
  return lifeDays?.atShelfLife === true && lifeDays.firstDead === lifeDays.median;
}
