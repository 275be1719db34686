/** Some diagnostics can mislead about one kind of result only, so their level depends on what the scenario asks. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { parseLimits, parseObjective } from "../expect/parse-verdict.ts";
import type { VerdictSettings } from "../result.ts";

const DELIVERY_METRICS = ["deliveryRatio", "settledDeliveryRatio", "throughputBps", "normalisedThroughput"];
/** Two doubt the lifetime, and two report what a study of delivery measures anyway. */
const NOTES_IN_DELIVERY_STUDIES: readonly Diagnostic["code"][] = [
  "idle-listening",
  "uneven-arrivals",
  "low-pdr",
  "lost",
];

/** Sets the levels that depend on the question. Stored runs may have been made for another one. */
export function withLevelsForQuestion(
  diagnostics: readonly Diagnostic[],
  verdict: VerdictSettings | undefined,
): Diagnostic[] {
  const limited = parseLimits(verdict?.require).flatMap(({ metric }) => metric.paths);
  const asked = [parseObjective(verdict?.by)?.metric ?? "", ...limited];
  const level = asked.every((metric) => DELIVERY_METRICS.includes(metric)) ? "note" : "warning";
  return diagnostics.map((one) => (NOTES_IN_DELIVERY_STUDIES.includes(one.code) ? { ...one, level } : one));
}
