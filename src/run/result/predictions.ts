/** A measurement replaces its prediction. */

import { type Diagnostic, definitionOf } from "../../../models/base/diagnostics/diagnostic.ts";
import { metricValue } from "../metrics/metric-value.ts";

/**
 * Turns a warning that predicts a metric into a note if a run has measured that metric. Other diagnostics stay as they are.
 * @param runs the metrics of the runs that the diagnostic concerns
 */
export function withLevelAfterRuns(diagnostic: Diagnostic, runs: readonly object[]): Diagnostic {
  const { predicts } = definitionOf(diagnostic.code);
  const isMeasured = predicts !== undefined && runs.some((run) => metricValue(run, predicts) !== undefined);
  return isMeasured ? { ...diagnostic, level: "note" } : diagnostic;
}
