/**
 * A nearest-centroid classifier, after J. Rocchio, "Relevance feedback in information retrieval", 1971. If its capacity is too small, it
 * uses a subset of the components: T. K. Ho, "The random subspace method", IEEE PAMI 20(8), 1998.
 */
import type { Work } from "../../../host.ts";

export interface Example {
  readonly vector: ArrayLike<number>;
  readonly class: number;
}

export interface ModelRoom {
  /** Capacity; each class needs one weight per component. */
  readonly weights: number;
  /** Selects the subset of components if not all fit. */
  readonly part: number;
}

const WEIGHT_BYTES = 4;

export class LearntModel {
  /** Cost of one classification: a multiply-accumulate per weight. */
  readonly work: Work;
  /** Indices of the components used. */
  readonly #components: readonly number[];
  readonly #middles: readonly (readonly [name: number, middle: Float64Array])[];

  /** @throws RangeError where there are no examples, or no room for one component of each class */
  constructor(examples: readonly Example[], { weights, part }: ModelRoom) {
    const classes = [...new Set(examples.map((one) => one.class))];
    const dimensions = examples[0]?.vector.length ?? 0;
    const kept = Math.min(dimensions, Math.floor(weights / classes.length));
    if (!(kept >= 1)) throw new RangeError(`${weights} weights are too few for ${classes.length} classes.`);
    this.#components = Array.from({ length: kept }, (_, i) => (part * kept + i) % dimensions);
    this.#middles = classes.map((name) => [
      name,
      unit(sumOf(examples.filter((one) => one.class === name).map(({ vector }) => this.#seen(vector)))),
    ]);
    const used = kept * classes.length;
    this.work = { operations: 2 * used, bytes: WEIGHT_BYTES * used };
  }

  /** Each class with its centroid, a unit vector over the components used. */
  get middles(): readonly (readonly [name: number, middle: Float64Array])[] {
    return this.#middles;
  }

  /** The class with the most similar centroid; the first learned on a tie. */
  classOf(vector: ArrayLike<number>): number {
    const seen = this.#seen(vector);
    let [best, most] = [this.#middles[0][0], Number.NEGATIVE_INFINITY];
    for (const [name, middle] of this.#middles) {
      const likeness = dot(middle, seen);
      if (likeness > most) [best, most] = [name, likeness];
    }
    return best;
  }

  #seen(vector: ArrayLike<number>): Float64Array {
    return unit(Float64Array.from(this.#components, (component) => vector[component]));
  }
}

function sumOf(vectors: readonly Float64Array[]): Float64Array {
  const sum = new Float64Array(vectors[0].length);
  for (const vector of vectors) for (let i = 0; i < sum.length; i++) sum[i] += vector[i];
  return sum;
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i] * b[i];
  return sum;
}

/** Scales a vector to unit length. */
export function unit(vector: Float64Array): Float64Array {
  const length = Math.sqrt(dot(vector, vector));
  return length === 0 ? vector : vector.map((component) => component / length);
}
