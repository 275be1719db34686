/** The metric in which the quality of the subscribers' estimates is compared, and when two values count as equal. */
import { UNKNOWN_SHARE_MAX } from "../run/evaluation/reading-errors.ts";
import { parseExpectations } from "../run/expect/parse-expectation.ts";
import { parseObjective } from "../run/expect/parse-verdict.ts";
import { ABSOLUTE_ERRORS, findErrorShare, isAbsoluteError } from "../run/metrics/registry.ts";
import { type Estimate, estimateMetric } from "./estimate.ts";
import type { Arm, Study } from "./study.ts";

/** Errors within this factor count as equal. Our choice. */
export const EQUAL_ERROR_FACTOR = 1.1;

/** Whether a metric measures the quality of the subscribers' estimates. */
export function isErrorMetric(metric: string): boolean {
  return ABSOLUTE_ERRORS.has(metric) || isAbsoluteError(metric) || metric === "accuracy";
}

/** Whether a metric is an error that leaves out the time without an estimate. */
export const omitsUninformedTime = (metric: string): boolean => toNormalisedError(metric) === "nrmse";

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

type ErrorStudy = Pick<Study, "arms"> & Partial<Pick<Study, "verdict" | "show">>;

const isMeasured = ({ arms }: ErrorStudy, metric: string): boolean =>
  arms.some((arm) => estimateMetric(arm, metric, "none") !== undefined);

/**
 * The form in which a study shows a normalised error: in the readings' unit, since one wild reading changes their range. The share stays
 * for several quantities, and where the scenario names it.
 */
export function toShownError(study: ErrorStudy, metric: string): string {
  const { verdict, show = [] } = study;
  const limited = parseExpectations(verdict?.require).flatMap((limit) => limit.metric.paths);
  const namesShare = [parseObjective(verdict?.by)?.metric ?? "", ...limited, ...show].some((path) =>
    ABSOLUTE_ERRORS.has(path),
  );
  const absolute = ABSOLUTE_ERRORS.get(metric);
  return absolute !== undefined && !namesShare && isMeasured(study, metric) && isMeasured(study, absolute)
    ? absolute
    : metric;
}

/** For the names "error" and "overall error", the metric that a study's tables show under that heading. */
export function findShownError(study: ErrorStudy, name: string | undefined): string | undefined {
  const share = name === undefined ? undefined : findErrorShare(name);
  return share && toShownError(study, share);
}

/** The normalised twin of an error in the readings' unit, for thresholds that no unit may move. Any other metric stays. */
export function toNormalisedError(metric: string): string {
  return [...ABSOLUTE_ERRORS].find(([, absolute]) => absolute === metric)?.[0] ?? metric;
}

/** The metric in which the errors of these arms are compared; time without an estimate counts once it is long. */
export function chooseErrorMetric(study: ErrorStudy): string | undefined {
  const candidates = ["accuracy", ...(findUninformedArms(study).length > 0 ? ["overallNrmse"] : []), "nrmse"];
  const measured = candidates.find((metric) => isMeasured(study, metric));
  return measured && toShownError(study, measured);
}
