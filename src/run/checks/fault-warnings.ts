/** Warnings on how a run's faults interact with logs and lifetimes. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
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

/**
 * Warns that lifetimes are projected as if the run's faults recurred. Applies only to temporary faults at fixed times (random ones occur at
 * their true rate), with a radio, and without a followed life.
 */
export function faultLifetimeWarnings(
  { faults = [], radio, warmup = 0, lifetime }: Settings,
  durationUs: number,
): readonly Diagnostic[] {
  const hasTemporaryFault = faults.some(
    (fault) =>
      fault.at !== undefined &&
      "for" in fault &&
      fault.for !== undefined &&
      (typeof fault.at !== "number" || fault.at + fault.for > warmup),
  );
  if (!hasTemporaryFault || radio.kind === "link" || lifetime?.kind === "followed") return [];
  const period = printQuantity("time", durationUs - warmup);
  const text = `Lifetimes assume that the faults of this run recur every ${period}, ${warmup > 0 ? "its length after the warm-up" : "its length"}: with a longer duration they are rarer.`;
  return [diagnose("faults-recur", text, { path: "duration", values: { periodUs: durationUs - warmup } })];
}
