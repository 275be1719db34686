/** How the error of the estimates changes during the measured time. */

import type { UpdateAfterMiss } from "../recorders/estimate-record.ts";
import type { EvaluationInput } from "../truth/evaluation-rules.ts";
import type { EvaluationTotals } from "./evaluation-totals.ts";
import { heartbeatGuarantee } from "./failure-detection.ts";
import { UNKNOWN_SHARE_MAX } from "./reading-errors.ts";

/** The wait for first estimates after the warm-up. */
export interface FirstEstimates {
  /** When it ends, or is expected to. */
  readonly endUs: number;
  /** The relative change in `overallNrmse` that it causes; without one, its share of the time. */
  readonly effect: number;
  readonly isShareOfTime: boolean;
  /** When the last first estimate of the run arrived. */
  readonly lastUs: number;
  /** Set if its subscriber had missed an earlier update. */
  readonly miss: UpdateAfterMiss | undefined;
}

/** Whether comparisons count the time without an estimate as error. */
function countsUnknownTime({ errors }: EvaluationTotals): boolean {
  return 1 - errors.estimatedUs / errors.evaluatedUs > UNKNOWN_SHARE_MAX;
}

/** The error that comparisons use, in one half: 1 − `accuracy`, `overallNrmse` or `nrmse`. */
export function errorInHalf(totals: EvaluationTotals, half: 0 | 1): number | null {
  const { readingErrors: all } = totals;
  const part = (key: keyof typeof all.early) => (half === 0 ? all.early[key] : all[key] - all.early[key]);
  if (!totals.isReadable || part("evaluatedUs") === 0) return null;
  if (totals.isOfStates) return 1 - part("exactUs") / part("evaluatedUs");
  const unknownUs = countsUnknownTime(totals) ? part("evaluatedUs") - part("estimatedUs") : 0;
  return all.readings?.nrmse(part("estimatedUs"), unknownUs, half) ?? null;
}

/** Assesses the wait, unless it is negligible. Pairs that never get an estimate add nothing to it: no warm-up may help them. */
export function assessFirstEstimates(
  totals: EvaluationTotals,
  input: EvaluationInput,
  miss: UpdateAfterMiss | undefined,
): FirstEstimates | undefined {
  const { readings, evaluatedUs, estimatedUs, waitedUs, firstEstimatesUs, uninformed } = totals.readingErrors;
  if (waitedUs === 0 || !countsUnknownTime(totals)) return undefined;
  // Texts have neither an error nor an accuracy that the wait could change.
  if (!readings && !totals.isOfStates) return undefined;
  const unknownUs = evaluatedUs - estimatedUs;
  const reported = readings?.nrmse(estimatedUs, unknownUs);
  const steady = readings?.nrmse(estimatedUs, unknownUs - waitedUs);
  // Pairs that still wait get their next chance with the first heartbeat.
  const heartbeat = uninformed > 0 ? heartbeatGuarantee(input.heartbeats, input.samplePeriodUs, false) : undefined;
  const lastUs = firstEstimatesUs.quantiles()!.max;
  return {
    lastUs,
    miss: miss?.atUs === lastUs ? miss : undefined,
    isShareOfTime: !(reported && steady),
    endUs: Math.max(lastUs, heartbeat?.everyUs ?? 0),
    effect: reported && steady ? reported / steady - 1 : waitedUs / evaluatedUs,
  };
}
