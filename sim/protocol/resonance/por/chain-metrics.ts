/**
 * The published engine's chain metrics (por_core/metrics.py) and score. The reference sums in another order, so results agree to about
 * twelve digits.
 */

/** Weights of the score: stability, coherence, and the absence of drift (benchmarks/configs: w1, w2, w3). */
export const SCORE_WEIGHTS = [0.4, 0.3, 0.3] as const;

/** 1 minus the population variance of neighbour differences, at least 0. */
export function stability(chain: ArrayLike<number>): number {
  const count = chain.length - 1;
  if (count < 1) return 1;
  let sum = 0;
  for (let i = 0; i < count; i++) sum += chain[i + 1] - chain[i];
  const mean = sum / count;
  let squares = 0;
  for (let i = 0; i < count; i++) {
    const deviation = chain[i + 1] - chain[i] - mean;
    squares += deviation * deviation;
  }
  return Math.max(0, 1 - squares / count);
}

/** Magnitude of the normalised lag-1 autocorrelation; 0 for a constant chain. */
export function coherence(chain: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < chain.length; i++) sum += chain[i];
  const mean = sum / chain.length;
  let atZero = 0;
  let atOne = 0;
  for (let i = 0; i < chain.length; i++) {
    const deviation = chain[i] - mean;
    atZero += deviation * deviation;
    if (i > 0) atOne += deviation * (chain[i - 1] - mean);
  }
  return atZero === 0 ? 0 : Math.abs(atOne / atZero);
}

/** RMS change in one step. Our definition: the published texts name phase drift but do not define it. */
export function phaseDrift(before: ArrayLike<number>, after: ArrayLike<number>): number {
  let squares = 0;
  for (let i = 0; i < after.length; i++) {
    const change = after[i] - before[i];
    squares += change * change;
  }
  return after.length === 0 ? 0 : Math.sqrt(squares / after.length);
}

/** The score of a chain after a step, in [0, 1]. */
export function porScore(before: ArrayLike<number>, after: ArrayLike<number>): number {
  const [ofStability, ofCoherence, ofDrift] = SCORE_WEIGHTS;
  const steadiness = Math.max(0, 1 - phaseDrift(before, after));
  return ofStability * stability(after) + ofCoherence * coherence(after) + ofDrift * steadiness;
}
