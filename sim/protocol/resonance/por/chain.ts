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
    throw new RangeError(`${noise.length} values of noise for a chain of ${chain.length}`);
  return lockChain(
    chain.map((value, i) => value + noise[i]),
    strength,
  );
}

/** A chain with its own noise source. */
export class ResonanceChain {
  readonly settings: ChainSettings;
  #values: Float64Array;
  #before: Float64Array | undefined;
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
  static createRandom(settings: ChainSettings, length: number, uniform: () => number, normal: () => number): ResonanceChain {
    return new ResonanceChain(
      settings,
      normal,
      Float64Array.from({ length }, () => 2 * uniform() - 1),
    );
  }

  /** The current values; do not modify. */
  get values(): Float64Array {
    return this.#values;
  }

  /** The values before the last step; initially the current ones. */
  get before(): Float64Array {
    return this.#before ?? this.#values;
  }

  step(): void {
    const { noise, strength } = this.settings;
    const drawn = this.#values.map(() => noise * this.#normal());
    this.#before = this.#values;
    this.#values = stepChain(this.#values, drawn, strength);
  }
}
