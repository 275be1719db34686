/**
 * The Proof-of-Resonance chain and its metrics: a line of values perturbed by noise and smoothed by local averaging.
 * Source: SemeAIPletinnya/proof-of-resonance-online, por_core/phase_lock.py and simulator.py. Operations run in the reference's order, so
 * equal inputs give identical doubles. The ends are never averaged: they random-walk, and only the deviation from the chord between them
 * settles.
 */
export interface ChainSettings {
  /** Fraction s of the distance to the local mean moved per step. */
  readonly strength: number;
  /** Standard deviation of the noise that each value gets in each step. */
  readonly noise: number;
}

/** The reference's settings (por_core/config.py), for chains of {@link REFERENCE_LENGTH}. */
export const REFERENCE_CHAIN_SETTINGS: ChainSettings = { strength: 0.15, noise: 0.03 };
export const REFERENCE_LENGTH = 64;

/** Moves each interior value towards its three-point mean, all simultaneously; the ends stay fixed. */
export function lockChain(chain: Float64Array, strength: number): Float64Array {
  const locked = chain.slice();
  for (let i = 1; i < chain.length - 1; i++) {
    const localMean = (chain[i - 1] + chain[i] + chain[i + 1]) / 3;
    locked[i] = chain[i] + strength * (localMean - chain[i]);
  }
  return locked;
}

/**
 * One step: adds noise, then smooths.
 * @throws RangeError if `noise` and `chain` differ in length
 */
export function stepChain(chain: Float64Array, noise: ArrayLike<number>, strength: number): Float64Array {
  if (noise.length !== chain.length)
    throw new RangeError(`${noise.length} noise values for a chain of ${chain.length}`);
  const perturbed = chain.map((value, i) => value + noise[i]);
  return lockChain(perturbed, strength);
}

/** A chain with its own noise source. */
export class ResonanceChain {
  readonly settings: ChainSettings;
  #values: Float64Array;
  #previous: Float64Array | undefined;
  readonly #normal: () => number;

  /**
   * @param normal standard normal generator
   * @param values initial values
   */
  constructor(settings: ChainSettings, normal: () => number, values: Float64Array) {
    this.settings = settings;
    this.#normal = normal;
    this.#values = values.slice();
  }

  /**
   * A chain of `length` values, uniform in [−1, 1).
   * @param uniform generator in [0, 1)
   */
  static createRandom(
    settings: ChainSettings,
    length: number,
    uniform: () => number,
    normal: () => number,
  ): ResonanceChain {
    const values = Float64Array.from({ length }, () => 2 * uniform() - 1);
    return new ResonanceChain(settings, normal, values);
  }

  /** The current values; do not modify. */
  get values(): Float64Array {
    return this.#values;
  }

  /** The values before the last step; initially the current ones. */
  get before(): Float64Array {
    return this.#previous ?? this.#values;
  }

  step(): void {
    const { noise, strength } = this.settings;
    const perturbation = this.#values.map(() => noise * this.#normal());
    this.#previous = this.#values;
    this.#values = stepChain(this.#values, perturbation, strength);
  }
}

// The published engine's chain metrics (por_core/metrics.py) and score. The reference sums in another order, so results agree to about
// twelve digits.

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
  let lag0 = 0;
  let lag1 = 0;
  for (let i = 0; i < chain.length; i++) {
    const deviation = chain[i] - mean;
    lag0 += deviation * deviation;
    if (i > 0) lag1 += deviation * (chain[i - 1] - mean);
  }
  return lag0 === 0 ? 0 : Math.abs(lag1 / lag0);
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
  const [w1, w2, w3] = SCORE_WEIGHTS;
  const steadiness = Math.max(0, 1 - phaseDrift(before, after));
  return w1 * stability(after) + w2 * coherence(after) + w3 * steadiness;
}
