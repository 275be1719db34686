/**
 * Level codebook: bipolar vectors whose cosine distance is proportional to their difference in level.
 * Level 0 is pseudo-random. Each further level flips positions not flipped before, half of all positions in total. Vectors that differ in k
 * of D signs have dot product D − 2k and distance 2k/D, so levels i and j of L are |i − j|/(L − 1) apart and the first and last are
 * orthogonal.
 * Sources: A. Rahimi et al., "Hyperdimensional biosignal processing", ICRC 2016; P. Kanerva, "Hyperdimensional computing", Cognitive
 * Computation 1(2), 2009.
 */

import { cosineDistance } from "../base/cosine-distance.ts";
import type { Codeword } from "../base/encoder.ts";
import { bits32, deriveKey, type RngKey, uniformBelow } from "../base/random.ts";

/** An interned codeword: one object per level and codebook. */
export class LevelCodeword implements Codeword {
  readonly components: Int8Array;
  readonly level: number;
  readonly codebook: LevelCodebook;

  constructor(components: Int8Array, level: number, codebook: LevelCodebook) {
    this.components = components;
    this.level = level;
    this.codebook = codebook;
  }
}

export class LevelCodebook {
  readonly dimensions: number;
  readonly levels: number;
  readonly #base: Int8Array;
  /** Positions in the order in which they are flipped; only the first half is used. */
  readonly #order: Uint32Array;
  readonly #flipsPerLevel: number;
  /** Distance by difference of levels. */
  readonly #distances: Float64Array;
  /** Created lazily, since a large codebook is rarely used in full. */
  readonly #codewords: (LevelCodeword | undefined)[];

  /**
   * @param dimensions even
   * @param levels at least 2, with levels − 1 dividing dimensions / 2
   * @throws RangeError otherwise
   */
  constructor(key: RngKey, dimensions: number, levels: number) {
    this.#flipsPerLevel = dimensions / 2 / (levels - 1);
    if (!(levels >= 2 && Number.isInteger(this.#flipsPerLevel) && this.#flipsPerLevel >= 1 && dimensions % 2 === 0))
      throw new RangeError(`${dimensions} dimensions cannot be split evenly into ${levels} levels.`);
    this.dimensions = dimensions;
    this.levels = levels;
    this.#base = randomSigns(deriveKey(key, "base"), dimensions);
    this.#order = randomPermutation(deriveKey(key, "order"), dimensions);
    this.#distances = Float64Array.from({ length: levels }, (_, difference) => difference / (levels - 1));
    this.#codewords = new Array(levels).fill(undefined);
  }

  /** The codeword of a level in [0, levels). */
  codeword(level: number): LevelCodeword {
    return this.#codewords[level] ?? this.#createCodeword(level);
  }

  /** Cosine distance; a table lookup if both codewords belong to this codebook. */
  distance(a: Codeword, b: Codeword): number {
    if (a instanceof LevelCodeword && b instanceof LevelCodeword && a.codebook === this && b.codebook === this)
      return this.#distances[Math.abs(a.level - b.level)];
    return cosineDistance(a.components, b.components);
  }

  /**
   * Returns the level with the largest dot product (the lower level on ties), or −1 if none is positive. Takes one pass, regardless of the
   * number of levels.
   */
  nearestLevel(components: Int8Array): number {
    if (components.length !== this.dimensions) return -1;
    let dot = 0;
    for (let i = 0; i < components.length; i++) dot += components[i] * this.#base[i];
    let best = 0;
    let bestDot = dot;
    for (let level = 1; level < this.levels; level++) {
      for (let i = (level - 1) * this.#flipsPerLevel; i < level * this.#flipsPerLevel; i++) {
        const position = this.#order[i];
        dot -= 2 * components[position] * this.#base[position];
      }
      if (dot > bestDot) {
        best = level;
        bestDot = dot;
      }
    }
    return bestDot > 0 ? best : -1;
  }

  /** Returns the nearest codeword, or wraps the components in a new one if no level matches. */
  recognise(components: Int8Array): Codeword {
    const level = this.nearestLevel(components);
    return level < 0 ? { components } : this.codeword(level);
  }

  #createCodeword(level: number): LevelCodeword {
    if (!(Number.isInteger(level) && level >= 0 && level < this.levels))
      throw new RangeError(`Level ${level} is out of range (${this.levels} levels).`);
    const components = this.#base.slice();
    for (let i = 0; i < level * this.#flipsPerLevel; i++) components[this.#order[i]] *= -1;
    const codeword = new LevelCodeword(components, level, this);
    this.#codewords[level] = codeword;
    return codeword;
  }
}

function randomSigns(key: RngKey, dimensions: number): Int8Array {
  return Int8Array.from({ length: dimensions }, (_, i) => ((bits32(key, i) & 1) === 1 ? 1 : -1));
}

/** Fisher–Yates shuffle (Durstenfeld's form) of 0 … length − 1. */
function randomPermutation(key: RngKey, length: number): Uint32Array {
  const order = Uint32Array.from({ length }, (_, i) => i);
  for (let last = length - 1; last > 0; last--) {
    const other = uniformBelow(key, last, last + 1);
    const moved = order[last];
    order[last] = order[other];
    order[other] = moved;
  }
  return order;
}
