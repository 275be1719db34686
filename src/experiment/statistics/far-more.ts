/** Early elimination: a cost difference so large that more seeds would not reverse it. */
import { ln } from "../../../sim/base/maths.ts";

/**
 * 1.5 times the cost in every seed. With two seeds, under 1 % of truly equal pairs look so, even if outliers triple the cost in a tenth of
 * the seeds (`npm run check:errors`). Our choice.
 */
const ELIMINATION_LOG_RATIO = ln(1.5);
/** A single seed may be an outlier. */
export const ELIMINATION_MIN_SEEDS = 2;

/**
 * Whether the first costs far more than the second in every seed.
 * @param logRatios ln(first / second) per seed
 * @param worlds minimum number of seeds
 */
export function isClearlyWorse(logRatios: readonly number[], worlds: number = ELIMINATION_MIN_SEEDS): boolean {
  return logRatios.length >= worlds && logRatios.every((ratio) => ratio >= ELIMINATION_LOG_RATIO);
}
