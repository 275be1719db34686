/**
 * Measures how well one text encoder's vectors map into another's space.
 * The spaces are aligned by Procrustes analysis, as gateways do, on half of the pairs and tested on the other half. The split is random
 * because files may be ordered. The published error below 1e-5 holds for a space and a rotated copy of it.
 */
import { EigenvalueDecomposition, Matrix } from "ml-matrix";
import { type RngKey, streamKey, uniform } from "../../../../models/base/random.ts";
import {
  type Alignment,
  AlignmentError,
  alignmentResidual,
  applyAlignment,
  centroid,
  type PointSet,
  procrustes,
  subtractFromAll,
} from "../../../../sim/protocol/resonance/alignment/procrustes.ts";
import type { AlignmentResult } from "./encoder-results.ts";
import { correlation, correlationInterval } from "./filter-error-rates.ts";
import { type TextPair, uniqueTexts } from "./text-pair.ts";
import { embeddingDistance } from "./vector-formats.ts";

/** An encoder's vectors, by text. */
export interface EmbeddingSpace {
  readonly name: string;
  readonly dimensions: number;
  readonly vectors: ReadonlyMap<string, Float32Array>;
}

/**
 * Our choice: on the STS Benchmark, 14 % of texts are recognised with 100 directions, 27 % with 256 and 32 % with all 512, which is slow.
 * The correlation stays at 0.1.
 */
const MAX_DIRECTIONS = 256;
/** Minimum. Our choice: fewer anchors overfit. */
const ANCHORS_PER_DIRECTION = 2;
/** Applies if the spaces have that many. Our choice: fewer carry too little information. */
const MIN_DIRECTIONS = 100;

/** The comparison is quadratic in the texts. Our choice; more pairs change the result by less than the sampling error. */
const MAX_PAIRS = 2000;

/** Aligns two embedding spaces and tests the fit; `undefined` if there are too few texts. */
export function alignSpaces(
  from: EmbeddingSpace,
  to: EmbeddingSpace,
  all: readonly TextPair[],
  seed = "alignment",
): AlignmentResult | undefined {
  const pairs = shuffleByKey(all, streamKey(seed, "encoder")).slice(0, MAX_PAIRS);
  const half = Math.ceil(pairs.length / 2);
  const anchors = uniqueTexts(pairs.slice(0, half));
  const testPairs = pairs.slice(half).filter(({ first, second }) => !anchors.has(first) && !anchors.has(second));
  const maxDirections = Math.floor(anchors.size / ANCHORS_PER_DIRECTION);
  const dimensions = Math.min(from.dimensions, to.dimensions);
  const directions = Math.min(dimensions, maxDirections, MAX_DIRECTIONS);
  if (directions < Math.min(dimensions, MIN_DIRECTIONS) || testPairs.length === 0) return undefined;
  const texts = [...uniqueTexts(testPairs)];
  const [source, target] = [from, to].map((space) =>
    reduceDimensions(space, [...anchors], [...anchors, ...texts], directions),
  );
  const alignment = fitAlignment([...anchors], source!, target!);
  if (alignment === undefined) return undefined;
  const aligned = new Map(texts.map((text) => [text, applyAlignment(alignment, source!.get(text)!)]));
  const scores = testPairs.map(({ score }) => score);
  const similarities = (vectors: Vectors) =>
    testPairs.map(({ first, second }) => 1 - embeddingDistance(vectors.get(first)!, target!.get(second)!));
  const r = correlation(scores, similarities(aligned));
  return {
    from: from.name,
    to: to.name,
    anchors: anchors.size,
    residual: alignmentResidual(alignment, toPointSet(texts, source!), toPointSet(texts, target!)),
    pairs: testPairs.length,
    correlation: r,
    correlationInterval: correlationInterval(r, testPairs.length),
    correlationWithin: correlation(scores, similarities(target!)),
    recognised: texts.filter((text) => nearest(aligned.get(text)!, texts, target!) === text).length / texts.length,
    texts: texts.length,
  };
}

/** Returns a shuffled copy, deterministic for a key. */
export function shuffleByKey<T>(list: readonly T[], key: RngKey): readonly T[] {
  const drawn = list.map((one, i) => ({ one, draw: uniform(key, i) }));
  return drawn.sort((a, b) => a.draw - b.draw).map(({ one }) => one);
}

type Vectors = ReadonlyMap<string, Float64Array>;

/** Projects the texts' vectors onto the principal axes of the anchors. */
function reduceDimensions(
  { vectors }: EmbeddingSpace,
  anchors: readonly string[],
  texts: readonly string[],
  directions: number,
): Vectors {
  const units = new Map(texts.map((text) => [text, toUnitVector(vectors.get(text)!)]));
  const reduce = principalAxes(toPointSet(anchors, units), directions);
  return new Map(texts.map((text) => [text, reduce(units.get(text)!)]));
}

/** `undefined` if the anchors are too similar to span all directions. */
function fitAlignment(anchors: readonly string[], from: Vectors, to: Vectors): Alignment | undefined {
  try {
    return procrustes(toPointSet(anchors, from), toPointSet(anchors, to), { scaling: true });
  } catch (error) {
    if (error instanceof AlignmentError) return undefined;
    throw error;
  }
}

function toPointSet(texts: readonly string[], vectors: Vectors): PointSet {
  const dimensions = vectors.get(texts[0]!)!.length;
  const values = new Float64Array(texts.length * dimensions);
  for (const [row, text] of texts.entries()) values.set(vectors.get(text)!, row * dimensions);
  return { count: texts.length, dimensions, values };
}

/** Normalises a vector to length 1; a zero vector stays zero. */
export function toUnitVector(vector: Float32Array): Float64Array {
  const length = Math.sqrt(vector.reduce((sum, component) => sum + component * component, 0));
  return Float64Array.from(vector, (component) => (length === 0 ? 0 : component / length));
}

/** The test text with the nearest vector. */
function nearest(vector: Float64Array, texts: readonly string[], vectors: Vectors): string | undefined {
  let [best, minDistance] = [undefined as string | undefined, Number.POSITIVE_INFINITY];
  for (const text of texts) {
    const distance = embeddingDistance(vector, vectors.get(text)!);
    if (distance < minDistance) [best, minDistance] = [text, distance];
  }
  return best;
}

/**
 * Returns a projection onto the first `count` principal axes.
 * Principal component analysis (H. Hotelling, Journal of Educational Psychology 24, 1933) makes spaces of any size comparable and drops
 * directions in which the anchors do not vary.
 */
function principalAxes(points: PointSet, count: number): (vector: ArrayLike<number>) => Float64Array {
  const { dimensions } = points;
  const centre = centroid(points);
  const decomposition = new EigenvalueDecomposition(covariance(subtractFromAll(points, centre)), {
    assumeSymmetric: true,
  });
  const vectors = decomposition.eigenvectorMatrix;
  // Eigenvalues ascend. Each direction is a column.
  const axes = Array.from({ length: count }, (_, i) => vectors.getColumn(dimensions - 1 - i));
  return (vector) =>
    Float64Array.from(axes, (axis) => {
      let sum = 0;
      for (let i = 0; i < dimensions; i++) sum += axis[i]! * (vector[i]! - centre[i]!);
      return sum;
    });
}

/** Unnormalised; the scale does not affect the eigenvectors. */
function covariance({ count, dimensions, values }: PointSet): Matrix {
  const sums = new Float64Array(dimensions * dimensions);
  for (let row = 0; row < count; row++) {
    const vector = Float64Array.from({ length: dimensions }, (_, i) => values[row * dimensions + i]!);
    for (let i = 0; i < dimensions; i++)
      for (let j = 0; j <= i; j++) sums[i * dimensions + j]! += vector[i]! * vector[j]!;
  }
  for (let i = 0; i < dimensions; i++) for (let j = 0; j < i; j++) sums[j * dimensions + i] = sums[i * dimensions + j]!;
  return Matrix.from1DArray(dimensions, dimensions, sums);
}
