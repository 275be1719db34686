/**
 * The orthogonal Procrustes problem: the rotation (or reflection) R that minimises ‖A R − B‖ in the Frobenius norm is U Vᵀ,
 * where U Σ Vᵀ is the singular value decomposition of Aᵀ B.
 *
 * Source: P. Schönemann, "A generalized solution of the orthogonal Procrustes problem", Psychometrika 31(1), 1966; with
 * scale: J. Gower, "Generalized Procrustes analysis", Psychometrika 40(1), 1975.
 */
import { CodedError } from "../../../../models/base/codec-errors.ts";
import { xxh3Hex } from "../../../../models/base/hashes.ts";
import { sumOf } from "../../../../models/base/sums.ts";
import { multiply, singularValueDecomposition, transposeMultiply } from "./linear-algebra.ts";
import { rotateVector } from "./rotation.ts";

export type AlignmentErrorCode =
  | "wrong-shape" // the two sets differ in size, or are empty
  | "too-few-anchors" // fewer than the dimensions, so underdetermined
  | "not-finite" // an anchor is infinite or not a number
  | "rank-deficient" // the anchors do not span the space
  | "bad-plan"; // no anchors, or frames too short for any data

/** The only error that alignment throws. */
export class AlignmentError extends CodedError<AlignmentErrorCode> {
  override readonly name = "AlignmentError";
}

/** `count` vectors of `dimensions` components each, row after row. */
export interface PointSet {
  readonly count: number;
  readonly dimensions: number;
  readonly values: ArrayLike<number>;
}

/** The mean of every component. */
export function centroid({ count, dimensions, values }: PointSet): Float64Array {
  const mean = new Float64Array(dimensions);
  for (let row = 0; row < count; row++)
    for (let i = 0; i < dimensions; i++) mean[i] += values[row * dimensions + i] / count;
  return mean;
}

/** Subtracts `shift` from every vector. */
export function subtractFromAll({ count, dimensions, values }: PointSet, shift: Float64Array): PointSet {
  const shifted = new Float64Array(count * dimensions);
  for (let i = 0; i < shifted.length; i++) shifted[i] = values[i] - shift[i % dimensions];
  return { count, dimensions, values: shifted };
}

/** Sum of the squares of all components. */
function sumOfSquares({ values }: PointSet): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += values[i] * values[i];
  return sum;
}

/** @throws AlignmentError `wrong-shape`, `too-few-anchors` or `not-finite` */
function requireMatchingSets(from: PointSet, to: PointSet, countMin: number): void {
  const { count, dimensions } = from;
  const isConsistent = [from, to].every((set) => set.values.length === set.count * set.dimensions);
  if (!isConsistent || dimensions < 1 || to.count !== count || to.dimensions !== dimensions)
    throw new AlignmentError(
      "wrong-shape",
      `${count} × ${dimensions} anchors cannot be paired with ${to.count} × ${to.dimensions}.`,
    );
  if (count < countMin)
    throw new AlignmentError(
      "too-few-anchors",
      `${count} anchors are too few for ${dimensions} dimensions; at least ${countMin} are needed.`,
    );
  for (const { values } of [from, to])
    for (let i = 0; i < values.length; i++)
      if (!Number.isFinite(values[i]))
        throw new AlignmentError(
          "not-finite",
          `Component ${i % dimensions} of anchor ${Math.floor(i / dimensions)} is ${values[i]}.`,
        );
}

/** Unit roundoff of float64 and float16. */
export const DOUBLE_PRECISION = Number.EPSILON / 2;
export const HALF_PRECISION = 1 / 2048;

interface ProcrustesOptions {
  /** Whether to also fit a uniform scale. Default: false. */
  readonly scaling?: boolean;
  /** Relative error of the anchors' components, for the rank test. Default: float64. */
  readonly precision?: number;
}

/** A map between spaces: v · scale · R. */
export interface Alignment {
  readonly dimensions: number;
  /** R, row-major. */
  readonly rotation: Float64Array;
  readonly scale: number;
  /** The map back, where R is not orthogonal. */
  readonly inverse?: Float64Array;
  /** RMS error of the mapped anchors, relative to their RMS size. 0 is perfect; unrelated spaces give about √2 before rotation. */
  readonly residual: number;
}

/**
 * Aligns the space of `source` with that of `target`; row i of both is the same anchor.
 * @throws AlignmentError `wrong-shape`, `too-few-anchors`, `not-finite` or `rank-deficient`
 */
export function procrustes(source: PointSet, target: PointSet, options: ProcrustesOptions = {}): Alignment {
  const { scaling = false, precision = DOUBLE_PRECISION } = options;
  const { dimensions } = source;
  requireMatchingSets(source, target, dimensions);
  const crossProduct = transposeMultiply(source.values, target.values, dimensions);
  const { u, values: diagonal, vTransposed } = singularValueDecomposition(crossProduct, dimensions);
  requireFullRank(diagonal, Math.max(source.count, dimensions) * 2 * DOUBLE_PRECISION + precision * precision);
  const trace = sumOf(diagonal);
  const sourceSquares = sumOfSquares(source);
  const targetSquares = sumOfSquares(target);
  const scale = scaling ? trace / sourceSquares : 1;
  // ‖s A R − B‖² = s²‖A‖² − 2 s tr Σ + ‖B‖² saves N d² operations, but cannot resolve residuals below 1e-8.
  const squaredError = Math.max(0, scale * scale * sourceSquares - 2 * scale * trace + targetSquares);
  return {
    dimensions,
    rotation: multiply(u, vTransposed, dimensions),
    scale,
    residual: Math.sqrt(squaredError / targetSquares),
  };
}

/** Maps a vector into the other space, as a new array. */
export function applyAlignment({ dimensions, rotation, scale }: Alignment, vector: ArrayLike<number>): Float64Array {
  if (vector.length !== dimensions)
    throw new AlignmentError("wrong-shape", `A vector of ${vector.length} components in a space of ${dimensions}.`);
  const scaled = scale === 1 ? vector : Float64Array.from(vector, (component) => component * scale);
  return rotateVector(scaled, rotation);
}

/**
 * The residual on held-out anchors, which rises when a space drifts.
 * @throws AlignmentError `wrong-shape`, `too-few-anchors` (none) or `not-finite`
 */
export function alignmentResidual(alignment: Alignment, source: PointSet, target: PointSet): number {
  requireMatchingSets(source, target, 1);
  const { dimensions } = source;
  let squaredError = 0;
  let size = 0;
  for (let row = 0; row < source.count; row++) {
    const point = Array.from({ length: dimensions }, (_, i) => source.values[row * dimensions + i]);
    const mapped = applyAlignment(alignment, point);
    for (let i = 0; i < dimensions; i++) {
      const expected = target.values[row * dimensions + i];
      squaredError += (mapped[i] - expected) * (mapped[i] - expected);
      size += expected * expected;
    }
  }
  return Math.sqrt(squaredError / size);
}

/** @param values the singular values, the largest first */
function requireFullRank(values: readonly number[], tolerance: number): void {
  const rank = values.filter((value) => value > tolerance * values[0]).length;
  if (rank < values.length)
    throw new AlignmentError(
      "rank-deficient",
      `The anchors span ${rank} of ${values.length} dimensions; the rotation of the others is undetermined.`,
    );
}

// Process-wide cache of Procrustes solutions: 1000 anchors of 384 dimensions take half a second or more. It is keyed by the content
// of both anchor sets, so results are unchanged. Each node is still charged the simulated work.

/** LRU capacity; a 384-dimensional solution takes 1.2 MB. */
const CACHE_SIZE = 64;
const cache = new Map<string, Alignment>();

/**
 * {@link procrustes}, cached.
 * @throws AlignmentError
 */
export function cachedProcrustes(source: PointSet, target: PointSet, options: ProcrustesOptions): Alignment {
  const key = cacheKey(source, target, options);
  const alignment = cache.get(key) ?? procrustes(source, target, options);
  cache.delete(key);
  cache.set(key, alignment);
  if (cache.size > CACHE_SIZE) cache.delete(cache.keys().next().value!);
  return alignment;
}

function cacheKey(source: PointSet, target: PointSet, { scaling, precision }: ProcrustesOptions): string {
  const hashes = [source, target].map(({ values }) => xxh3Hex([new Uint8Array(new Float64Array(values).buffer)]));
  return `${source.count}x${source.dimensions}/${target.count}x${target.dimensions}/${hashes}/${scaling}/${precision}`;
}
