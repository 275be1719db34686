/** Encodes several quantities as one vector, with one level-coded segment for each (see `level-codebook.ts`). */

import { cosineDistance } from "../base/cosine-distance.ts";
import type { Codeword, Encoder } from "../base/encoder.ts";
import type { Quantities } from "../base/quantities.ts";
import { sumBy } from "../base/sums.ts";
import type { Work } from "../base/work.ts";
import type { LevelCodebook } from "./level-codebook.ts";

/** The levels of one quantity. */
export interface Segment {
  readonly codebook: LevelCodebook;
  levelOf(reading: number): number;
  valueOf(level: number): number;
}

/** A sample stored as one level per quantity; the components are built lazily. */
class SegmentedCodeword implements Codeword {
  readonly levels: readonly number[];
  readonly #segments: readonly Segment[];
  #components: Int8Array | undefined;

  constructor(levels: readonly number[], segments: readonly Segment[]) {
    this.levels = levels;
    this.#segments = segments;
  }

  get components(): Int8Array {
    if (this.#components === undefined) {
      this.#components = new Int8Array(sumBy(this.#segments, ({ codebook }) => codebook.dimensions));
      let start = 0;
      for (const [i, { codebook }] of this.#segments.entries()) {
        this.#components.set(codebook.codeword(this.levels[i]).components, start);
        start += codebook.dimensions;
      }
    }
    return this.#components;
  }
}

export abstract class SegmentedEncoder implements Encoder {
  readonly dimensions: number;
  readonly work: Work;
  readonly #quantities: Quantities;
  readonly #segments: readonly Segment[];
  readonly #readings: Float64Array;

  constructor(quantities: Quantities, segments: readonly Segment[], work: Work) {
    this.#quantities = quantities;
    this.#segments = segments;
    this.#readings = new Float64Array(segments.length);
    this.dimensions = sumBy(segments, ({ codebook }) => codebook.dimensions);
    this.work = work;
  }

  /** The distance between two samples, given the level of each quantity. */
  protected abstract levelDistance(a: readonly number[], b: readonly number[]): number;

  abstract distanceInSensorUnits(distance: number): number;

  encode(value: number): Codeword {
    const readings = this.#quantities.readingsOf(value, this.#readings);
    const levels = this.#segments.map((segment, i) => segment.levelOf(readings[i]));
    return new SegmentedCodeword(levels, this.#segments);
  }

  distance(a: Codeword, b: Codeword): number {
    return a instanceof SegmentedCodeword && b instanceof SegmentedCodeword
      ? this.levelDistance(a.levels, b.levels)
      : cosineDistance(a.components, b.components);
  }

  decode(components: Int8Array): number {
    const levels = this.#nearestLevels(components);
    if (levels === undefined) return Number.NaN;
    return this.#quantities.numberOf(this.#segments.map((segment, i) => segment.valueOf(levels[i])));
  }

  recognise(components: Int8Array): Codeword {
    const levels = this.#nearestLevels(components);
    return levels === undefined ? { components } : new SegmentedCodeword(levels, this.#segments);
  }

  /** `undefined` if a segment matches no level, i.e. the vector is from another encoder. */
  #nearestLevels(components: Int8Array): readonly number[] | undefined {
    if (components.length !== this.dimensions) return undefined;
    let end = 0;
    const levels = this.#segments.map(({ codebook }) => {
      end += codebook.dimensions;
      return codebook.nearestLevel(components.subarray(end - codebook.dimensions, end));
    });
    return levels.includes(-1) ? undefined : levels;
  }
}
