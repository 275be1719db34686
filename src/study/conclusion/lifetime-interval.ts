/** The interval of a lifetime that holds however often it is looked at. */

import { anytimeValidInterval, type Interval, summarizeSample } from "../../run/statistics/confidence-sequence.ts";
import type { Arm } from "../study.ts";
import { STUDY_ALPHA } from "./conclusion.ts";
import { EQUIVALENCE_MARGIN, LIFE_HORIZON_YEARS, lifeYears } from "./cost-metric.ts";

/**
 * Confidence interval of the typical lifetime in years, unbounded above if it reaches the planning horizon; `undefined` with too few runs.
 */
export function lifetimeInterval(arm: Arm, seedIndices: readonly number[], getYears = lifeYears): Interval | undefined {
  const runs = seedIndices.flatMap((seedIndex) => arm.worlds[seedIndex] ?? []);
  const years = runs.flatMap((run) => getYears(run) ?? []).map((life) => Math.min(life, LIFE_HORIZON_YEARS));
  const { low, high } = widenForLogs(anytimeValidInterval(summarizeSample(years), STUDY_ALPHA), arm);
  if (years.length === 0 || !Number.isFinite(high)) return undefined;
  return { low: Math.max(0, low), high: high >= LIFE_HORIZON_YEARS ? Number.POSITIVE_INFINITY : high };
}

/** All runs replay the same log but future data will differ, so widen by the margin. */
function widenForLogs({ low, high }: Interval, arm: Arm): Interval {
  const margin = arm.fates === undefined ? 0 : EQUIVALENCE_MARGIN;
  return { low: low * (1 - margin), high: high * (1 + margin) };
}
