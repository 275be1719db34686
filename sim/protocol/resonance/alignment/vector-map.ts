/** Maps single vectors between two encoders, each in its own dimensions. Runs and the command `encoders` share these maps. */
import { applyAlignment, centroid, type PointSet, subtractFromAll } from "./procrustes.ts";
import { fitSpaceMap, type MapKind, mapBack, resized } from "./space-map.ts";

export interface VectorMap {
  /** At the anchors: 0 is perfect, about 1.4 is random. */
  readonly residual: number;
  forward(vector: ArrayLike<number>): Float64Array;
  back(vector: ArrayLike<number>): Float64Array;
}

/** Fits a map that keeps the origin. The rows of both sets are the same anchors. */
export function fitPlainMap(kind: MapKind, source: PointSet, target: PointSet): VectorMap {
  const map = fitSpaceMap(kind, source, target);
  return {
    residual: map.residual,
    forward: (vector) => resized(applyAlignment(map, resized(vector, map.dimensions)), target.dimensions),
    back: (vector) => resized(mapBack(map, resized(vector, map.dimensions)), source.dimensions),
  };
}

/**
 * Fits a map between anchors of length 1, after centring each set and scaling it to the same spread. Some text models keep all vectors in a
 * narrow cone, which no rotation can widen. Only the direction of a mapped vector matters.
 */
export function fitCentredMap(kind: MapKind, source: PointSet, target: PointSet): VectorMap {
  const from = standardise(source);
  const to = standardise(target);
  const map = fitPlainMap(kind, from.anchors, to.anchors);
  return {
    // If the target's anchors are all equal, the shift alone fits them.
    residual: to.hasSpread ? map.residual : 0,
    forward: (vector) => to.restore(map.forward(from.reduce(vector))),
    back: (vector) => from.restore(map.back(to.reduce(vector))),
  };
}

/** A smaller spread is the rounding error of equal anchors. */
const SPREAD_MIN = 1e-9;

function standardise(points: PointSet) {
  const mean = centroid(points);
  const centred = new Float64Array(subtractFromAll(points, mean).values);
  const spread = norm(centred) / Math.sqrt(points.count);
  const hasSpread = spread > SPREAD_MIN;
  const scale = hasSpread ? spread : 1;
  return {
    hasSpread,
    anchors: { ...points, values: centred.map((component) => component / scale) },
    reduce: (vector: ArrayLike<number>) => toUnitVector(vector).map((component, i) => (component - mean[i]) / scale),
    restore: (vector: Float64Array) => vector.map((component, i) => component * scale + mean[i]),
  };
}

function norm(vector: Float64Array): number {
  return Math.sqrt(vector.reduce((sum, component) => sum + component * component, 0));
}

/** Scales a vector to length 1; a zero vector stays zero. */
export function toUnitVector(vector: ArrayLike<number>): Float64Array {
  const copy = new Float64Array(vector);
  const length = norm(copy) || 1;
  return copy.map((component) => component / length);
}

/** The first `dimensions` components of each row, scaled to length 1. */
export function unitRows(
  count: number,
  dimensions: number,
  rowOf: (row: number) => ArrayLike<number>,
): PointSet & { values: Float64Array } {
  const values = new Float64Array(count * dimensions);
  for (let row = 0; row < count; row++) values.set(toUnitVector(resized(rowOf(row), dimensions)), row * dimensions);
  return { count, dimensions, values };
}
