/** Warns where a row cannot have the filter that was written: for the board's RAM, or for the steps of a log. */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { count } from "../../../models/base/number-format.ts";
import type { Codeword } from "../../../models/base/sample-encoder.ts";
import { ReportRule } from "../../../sim/protocol/baseline/report-rule.ts";
import { exceedsThreshold, type SemanticFilterRule } from "../../../sim/protocol/semantic-filter/semantic-filter.ts";
import type { Scenario } from "../../scenario/resolved.ts";

export function coarserFilterWarnings({ vectors, settings }: Scenario): Diagnostic[] {
  return (vectors?.coarser ?? []).flatMap(({ protocol, dimensions, neededDimensions, isLimitedByRam, deadband }) => {
    if (!Object.hasOwn(settings.protocols, protocol)) return [];
    const limit = isLimitedByRam
      ? `the board's RAM can align ${dimensions}. ${settings.otherSensors ? "Its quantities share them, and wider deadbands need" : "A narrower encoder.range needs"} fewer`
      : `it has ${dimensions}, since its range must also cover the log's far events`;
    const text = `its encoder is too coarse for an equal filter at a deadband of ${deadband}. That needs ${neededDimensions} dimensions, and ${limit}.`;
    const values = { dimensions, neededDimensions };
    return aboutProtocol(protocol, [diagnose("coarser-filter", text, { path: "encoder.range", values })]);
  });
}

/** A filter equals a deadband on a log if its updates differ by at most this share, or by as much as chance explains. Our choice. */
const EQUAL_SHARE = 0.1;

/** Tries a threshold that was moved between two steps of a log against the deadband that it stands for. */
export function compareOnLog(
  readings: Iterable<number>,
  rule: SemanticFilterRule,
  deadband: number,
): { readonly equalDeadband?: number; readonly diagnostics: readonly Diagnostic[] } {
  const plain = new ReportRule(deadband);
  const updates = { plain: 0, own: 0 };
  let last: Codeword | undefined;
  for (const value of readings) {
    if (!Number.isFinite(value)) continue;
    const state = rule.encoder.encode(value, 0);
    if (exceedsThreshold(rule, state, last)) [last, updates.own] = [state, updates.own + 1];
    if (!plain.isDue(value)) continue;
    plain.published(value);
    updates.plain++;
  }
  if (Math.abs(updates.own - updates.plain) <= Math.max(EQUAL_SHARE * updates.plain, Math.sqrt(updates.plain)))
    return { equalDeadband: deadband, diagnostics: [] };
  const text = `its encoder is too coarse for an equal filter on this log, many of whose changes lie next to the deadband of ${deadband}. It passes ${count(updates.own)} readings, and the deadband ${count(updates.plain)}. Write a deadband between two of the log's steps.`;
  return { diagnostics: [diagnose("coarser-filter", text, { path: "protocols.*.threshold", values: updates })] };
}
