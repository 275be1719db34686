/** Derives ground truth for unlabelled series by detecting changes of state. */
import type { TimeWindow } from "../windows.ts";

/** Times are in log time. */
export interface ChangeRule {
  /** Threshold for a new state, in sensor units. */
  readonly change: number;
  /** Time for which the threshold must stay exceeded. */
  readonly holdUs: number;
  /** A longer gap between samples counts as sensor absence. */
  readonly absentAfterUs: number;
}

/**
 * Detects the state changes of a series.
 * The state h starts as the first sample. A departure begins at a sample x with |x − h| > change and continues while samples exceed the
 * threshold on the same side. A sample beyond the opposite threshold starts a new departure; any other ends it. The first sample at least
 * `hold` after the start confirms the change and becomes the new h. A gap restarts the departure. With `hold` 0, every departing sample is
 * a change.
 * A change's window spans the first to the confirming sample, inclusive; staying in the new state is not an alarm.
 * @returns windows [start, end) in time order, each ending 1 µs after the confirming sample
 */
export function detectStateChanges(timesUs: Float64Array, values: Float64Array, rule: ChangeRule): TimeWindow[] {
  const { change, holdUs, absentAfterUs } = rule;
  const windows: TimeWindow[] = [];
  let held = values[0] ?? 0;
  let side = 0;
  let beganUs = 0;
  for (let k = 0; k < values.length; k++) {
    const timeUs = timesUs[k]!;
    const moved = values[k]! - held;
    const newSide = Math.abs(moved) > change ? Math.sign(moved) : 0;
    const wasAbsent = k > 0 && timeUs - timesUs[k - 1]! > absentAfterUs;
    if (newSide !== side || wasAbsent) beganUs = timeUs;
    side = newSide;
    if (side !== 0 && timeUs - beganUs >= holdUs) {
      windows.push([beganUs, timeUs + 1]);
      held = values[k]!;
      side = 0;
    }
  }
  return windows;
}
