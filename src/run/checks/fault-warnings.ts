/** Warnings on how a run's faults interact with logs and lifetimes. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { SINGLE_FAULTS_TEXT } from "../../../models/base/diagnostics/setup-codes.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { parseTimeUs, printQuantity } from "../../scenario/quantity.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { DrawnFault } from "../site/drawn-fault.ts";
import { formatClock } from "../text/time-format.ts";

/**
 * Warns about faults longer than a sampling period during which the log has no readings.
 * @param periodUs the sampling period in simulated time
 */
export function silentLogWarnings(
  faults: readonly DrawnFault[],
  { nodes, durationUs }: Pick<WorldSpec, "nodes" | "durationUs">,
  periodUs: number,
): readonly Diagnostic[] {
  const logs = nodes.flatMap(({ sensor }) => (sensor?.log === undefined ? [] : [sensor]));
  if (logs.length === 0) return [];
  const unobserved = faults.filter(({ at, for: lasts }) => {
    const fromUs = parseTimeUs(at);
    const untilUs = Math.min(durationUs, lasts === undefined ? durationUs : fromUs + parseTimeUs(lasts));
    return untilUs - fromUs > periodUs && logs.every((log) => log.countBefore(untilUs) === log.countBefore(fromUs));
  });
  const [first] = unobserved;
  if (first === undefined) return [];
  const rest = unobserved.length === 1 ? "" : `, nor during ${unobserved.length - 1} more`;
  const text = `The log has no readings during the fault at ${formatClock(parseTimeUs(first.at))}${rest}: this run does not show its effect on alarms. Move it to a time with readings.`;
  return [
    diagnose("fault-in-log-gap", text, {
      path: "faults",
      values: { count: unobserved.length, firstAtUs: parseTimeUs(first.at) },
    }),
  ];
}

export const SINGLE_FAULTS_NOTE = diagnose("faults-counted-once", SINGLE_FAULTS_TEXT, { path: "faults" });

/**
 * Warns of a random fault that has struck, although it is rarer than the measured time. A projection repeats it in each such stretch.
 * @param struckEntries the entries of `faults` that affected a node
 */
export function rareFaultWarnings(
  { faults = [], radio, lifetime }: Settings,
  { durationUs, warmupUs = 0 }: WorldSpec,
  struckEntries: ReadonlySet<number>,
): readonly Diagnostic[] {
  const periodUs = durationUs - warmupUs;
  const entry = faults.findIndex(({ every = 0 }, entry) => every > periodUs && struckEntries.has(entry));
  if (entry < 0 || radio.kind === "link" || lifetime?.kind === "followed") return [];
  const text = `faults[${entry}] has struck, but is rarer than this run is long. Lifetimes assume that it strikes as often in every ${printQuantity("time", periodUs)}, the measured time. Set lifetime: followed.`;
  return [diagnose("faults-recur", text, { path: `faults.${entry}`, values: { periodUs } })];
}
