/** The metric in which the quality of the subscribers' estimates is compared, and when two values count as equal. */
import { UNKNOWN_SHARE_MAX } from "../run/evaluation/reading-errors.ts";
import { type Estimate, estimateMetric } from "./estimate.ts";
import type { Arm, Study } from "./study.ts";

/** Errors within this factor count as equal. Our choice. */
export const EQUAL_ERROR_FACTOR = 1.1;

/** Whether a metric measures the quality of the subscribers' estimates. */
export function isErrorMetric(metric: string): boolean {
  return metric === "nrmse" || metric === "overallNrmse" || metric === "accuracy";
}

/** The value of such a metric as an error: lower is better. */
export function toError(metric: string | undefined, value: number): number {
  return metric === "accuracy" ? 1 - value : value;
}

/** Whether two values of such a metric count as equal; so do unknown ones. */
export function isEqualError(
  metric: string | undefined,
  a: Pick<Estimate, "mean"> | undefined,
  b: Pick<Estimate, "mean"> | undefined,
): boolean {
  if (a === undefined || b === undefined) return true;
  const errors = [a, b].map(({ mean }) => toError(metric, mean));
  return Math.max(...errors) <= EQUAL_ERROR_FACTOR * Math.min(...errors);
}

/** The arms whose subscribers lack an estimate for too much of the time, with that share. */
export function findUninformedArms({ arms }: Pick<Study, "arms">): readonly { arm: Arm; share: number }[] {
  // Messages that carry no value give no estimate, and no error either.
  const hasError = (arm: Arm) => ["nrmse", "overallNrmse"].some((metric) => estimateMetric(arm, metric, "none"));
  return arms
    .filter(hasError)
    .map((arm) => ({ arm, share: estimateMetric(arm, "unknownShare", "none")?.mean ?? 0 }))
    .filter(({ share }) => share > UNKNOWN_SHARE_MAX);
}

/** The metric in which the errors of these arms are compared; time without an estimate counts once it is long. */
export function chooseErrorMetric(study: Pick<Study, "arms">): string | undefined {
  const candidates = ["accuracy", ...(findUninformedArms(study).length > 0 ? ["overallNrmse"] : []), "nrmse"];
  return candidates.find((metric) => study.arms.some((arm) => estimateMetric(arm, metric, "none") !== undefined));
}
