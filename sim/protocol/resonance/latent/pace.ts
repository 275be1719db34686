/**
 * Adaptive precision: coarser when a state takes longer to transfer than the interval between states, finer when there is headroom.
 * Transfer time reflects loss, interference and link speed.
 */
import { GROUP_BYTES, PRECISIONS, type Precision } from "./precision.ts";

/** Our choice: the fraction of the interval that a finer state may take, for hysteresis. */
const UPGRADE_HEADROOM = 0.7;
/** TCP's RTT smoothing weight (RFC 6298, clause 2). */
const EWMA_WEIGHT = 1 / 8;

export type AdaptivePrecisionState = {
  /** Index into {@link PRECISIONS}. */
  readonly level: number;
  /** Smoothed transfer time and interval, µs; 0 until measured. */
  readonly takesUs: number;
  readonly everyUs: number;
  readonly lastUs: number;
};

export const INITIAL_ADAPTIVE_PRECISION: AdaptivePrecisionState = { level: 0, takesUs: 0, everyUs: 0, lastUs: 0 };

export function currentPrecision({ level }: AdaptivePrecisionState): Precision {
  return PRECISIONS[level];
}

/** Updates the mean interval when a state is queued. */
export function recordOffer(state: AdaptivePrecisionState, nowUs: number): AdaptivePrecisionState {
  const everyUs = state.lastUs === 0 ? 0 : ewma(state.everyUs, nowUs - state.lastUs);
  return { ...state, everyUs, lastUs: nowUs };
}

/** Updates the mean transfer time when a state arrives or is abandoned, and adapts the level. */
export function recordTransfer(state: AdaptivePrecisionState, tookUs: number): AdaptivePrecisionState {
  const now = { ...state, takesUs: ewma(state.takesUs, tookUs) };
  const { level, takesUs, everyUs } = now;
  if (everyUs === 0) return now;
  if (takesUs > everyUs && level < PRECISIONS.length - 1) return switchLevel(now, level + 1);
  const canUpgrade = level > 0 && switchLevel(now, level - 1).takesUs < UPGRADE_HEADROOM * everyUs;
  return canUpgrade ? switchLevel(now, level - 1) : now;
}

/** Rescales the expected transfer time by the new size. */
function switchLevel(state: AdaptivePrecisionState, level: number): AdaptivePrecisionState {
  const [from, to] = [state.level, level].map((one) => GROUP_BYTES[PRECISIONS[one]]);
  return { ...state, level, takesUs: (state.takesUs * to) / from };
}

function ewma(mean: number, newest: number): number {
  return mean === 0 ? newest : mean + EWMA_WEIGHT * (newest - mean);
}
