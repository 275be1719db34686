/**
 * A nearest-centroid classifier, after J. Rocchio, "Relevance feedback in information retrieval", 1971. If its capacity is too small, it
 * uses a subset of the components: T. K. Ho, "The random subspace method", IEEE PAMI 20(8), 1998.
 */
import type { Work } from "../../../../../sim/host.ts";

export interface Example {
  readonly vector: ArrayLike<number>;
  readonly class: number;
}

export interface ModelCapacity {
  /** Capacity; each class needs one weight per component. */
  readonly weights: number;
  /** Selects the subset of components if not all fit. */
  readonly subsetIndex: number;
}

const WEIGHT_BYTES = 4;

export class CentroidClassifier {
  /** Cost of one classification: a multiply-accumulate per weight. */
  readonly work: Work;
  /** Indices of the components used. */
  readonly #components: readonly number[];
  /** Each class with its centroid, a unit vector over the components used. */
  readonly centroids: readonly (readonly [name: number, middle: Float64Array])[];

  /** @throws RangeError where there are no examples, or no room for one component of each class */
  constructor(examples: readonly Example[], { weights, subsetIndex }: ModelCapacity) {
    const classes = [...new Set(examples.map((example) => example.class))];
    const dimensions = examples[0]?.vector.length ?? 0;
    const componentCount = Math.min(dimensions, Math.floor(weights / classes.length));
    if (!(componentCount >= 1)) throw new RangeError(`${weights} weights are too few for ${classes.length} classes.`);
    const first = subsetIndex * componentCount;
    this.#components = Array.from({ length: componentCount }, (_, i) => (first + i) % dimensions);
    this.centroids = classes.map((label) => [
      label,
      normalise(
        sumVectors(examples.filter((example) => example.class === label).map(({ vector }) => this.#project(vector))),
      ),
    ]);
    const weightCount = componentCount * classes.length;
    this.work = { operations: 2 * weightCount, bytes: WEIGHT_BYTES * weightCount };
  }

  /** The class with the most similar centroid; the first learned on a tie. */
  classify(vector: ArrayLike<number>): number {
    const projected = this.#project(vector);
    let best = this.centroids[0][0];
    let bestSimilarity = Number.NEGATIVE_INFINITY;
    for (const [label, centroid] of this.centroids) {
      const similarity = dot(centroid, projected);
      if (similarity > bestSimilarity) [best, bestSimilarity] = [label, similarity];
    }
    return best;
  }

  #project(vector: ArrayLike<number>): Float64Array {
    return normalise(Float64Array.from(this.#components, (component) => vector[component]));
  }
}

function sumVectors(vectors: readonly Float64Array[]): Float64Array {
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
export function normalise(vector: Float64Array): Float64Array {
  const length = Math.sqrt(dot(vector, vector));
  return length === 0 ? vector : vector.map((component) => component / length);
}
