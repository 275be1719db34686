/**
 * Adaptive precision: coarser when a state takes longer to transfer than the interval between states, finer when there is headroom.
 * Transfer time reflects loss, interference and link speed.
 */
import { GROUP_BYTES, PRECISIONS, type Precision } from "./precision.ts";

/** Our choice: the fraction of the interval that a finer state may take, for hysteresis. */
const SPARE = 0.7;
/** TCP's RTT smoothing weight (RFC 6298, clause 2). */
const NEWEST = 1 / 8;

export type PaceState = {
  /** Index into {@link PRECISIONS}. */
  readonly level: number;
  /** Smoothed transfer time and interval, µs; 0 until measured. */
  readonly takesUs: number;
  readonly everyUs: number;
  readonly lastUs: number;
};

export const FIRST_PACE: PaceState = { level: 0, takesUs: 0, everyUs: 0, lastUs: 0 };

export function precisionAt({ level }: PaceState): Precision {
  return PRECISIONS[level];
}

/** Updates the mean interval when a state is queued. */
export function offered(pace: PaceState, nowUs: number): PaceState {
  const everyUs = pace.lastUs === 0 ? 0 : blended(pace.everyUs, nowUs - pace.lastUs);
  return { ...pace, everyUs, lastUs: nowUs };
}

/** Updates the mean transfer time when a state arrives or is abandoned, and adapts the level. */
export function ended(pace: PaceState, tookUs: number): PaceState {
  const now = { ...pace, takesUs: blended(pace.takesUs, tookUs) };
  const { level, takesUs, everyUs } = now;
  if (everyUs === 0) return now;
  if (takesUs > everyUs && level < PRECISIONS.length - 1) return turned(now, level + 1);
  const isEasy = level > 0 && turned(now, level - 1).takesUs < SPARE * everyUs;
  return isEasy ? turned(now, level - 1) : now;
}

/** Rescales the expected transfer time by the new size. */
function turned(pace: PaceState, level: number): PaceState {
  const [from, to] = [pace.level, level].map((one) => GROUP_BYTES[PRECISIONS[one]]);
  return { ...pace, level, takesUs: (pace.takesUs * to) / from };
}

function blended(mean: number, newest: number): number {
  return mean === 0 ? newest : mean + NEWEST * (newest - mean);
}
