/**
 * Matrix product, QR and SVD on flat row-major arrays.
 * The decompositions follow JAMA (MathWorks and NIST, public domain) as ported by ml-matrix, and equal ml-matrix's bit for bit, except for
 * the sign of zeros. Run digests depend on those bits, so no sum may be reordered. Only `+ - * /` and square roots are used, which round
 * alike on every machine.
 */
import { type MatrixKernels, plainKernels } from "./matrix-kernels.ts";
import { createSimdKernels } from "./simd-kernels.ts";

let compiledKernels: MatrixKernels | undefined;

function fastestKernels(): MatrixKernels {
  compiledKernels ??= createSimdKernels() ?? plainKernels;
  return compiledKernels;
}

/** Transposes a matrix with the given number of columns. */
export function transpose(matrix: ArrayLike<number>, columns: number): Float64Array {
  const rows = (matrix.length / columns) | 0;
  const result = new Float64Array(matrix.length);
  for (let i = 0; i < rows; i++) for (let j = 0; j < columns; j++) result[j * rows + i] = matrix[i * columns + j];
  return result;
}

/** A B, where B has the given number of columns. */
export function multiply(
  a: ArrayLike<number>,
  b: ArrayLike<number>,
  columns: number,
  kernels = fastestKernels(),
): Float64Array {
  const inner = b.length / columns;
  const rows = a.length / inner;
  const product = a.length + b.length;
  const end = product + rows * columns;
  const m = kernels.reserve(end).fill(0, product, end);
  m.set(a);
  m.set(b, a.length);
  kernels.multiplyAdd(product, columns, 0, inner, a.length, columns, rows, inner, columns);
  return m.slice(product, end);
}

/** The n × n identity matrix. */
export function identity(n: number): Float64Array {
  const matrix = new Float64Array(n * n);
  for (let i = 0; i < n; i++) matrix[i * n + i] = 1;
  return matrix;
}

/** Q and the diagonal of R of an n × n matrix. */
export function qrDecomposition(
  matrix: Float64Array,
  n: number,
  kernels = fastestKernels(),
): { q: Float64Array; diagonal: Float64Array } {
  const reduction = new HouseholderReduction(kernels, matrix, n);
  const diagonal = Float64Array.from({ length: n }, (_, k) => reduction.reduceColumn(k));
  return { q: reduction.accumulate("left").slice(), diagonal };
}

/** U Σ Vᵀ of an n × n matrix, the largest singular value first (G. Golub, C. Reinsch, Numerische Mathematik 14, 1970). */
export function singularValueDecomposition(
  matrix: Float64Array,
  n: number,
  kernels = fastestKernels(),
): { u: Float64Array; values: number[]; vTransposed: Float64Array } {
  const reduction = new HouseholderReduction(kernels, matrix, n);
  const { m } = reduction;
  const s = new Float64Array(n);
  const e = new Float64Array(n);
  for (let k = 0; k < n; k++) {
    s[k] = k < n - 1 ? reduction.reduceColumn(k) : m[k * n + k];
    if (k < n - 1) e[k] = k < n - 2 ? reduction.reduceRow(k) : m[k * n + k + 1];
  }
  // U and V replace their reflectors, transposed so that the vectors to rotate are contiguous.
  const uAt = n * n;
  const vAt = 2 * n * n;
  m.set(transpose(reduction.accumulate("left"), n), uAt);
  m.set(transpose(reduction.accumulate("right"), n), vAt);
  const rotator =
    (at: number): Rotator =>
    (i, j, cos, sin) =>
      kernels.rotate(at + i * n, at + j * n, n, cos, sin);
  diagonalise({ s, e, rotateU: rotator(uAt), rotateV: rotator(vAt) });
  const order = Array.from(s.keys()).sort((i, j) => Math.abs(s[j]) - Math.abs(s[i]));
  const u = new Float64Array(n * n);
  const vTransposed = new Float64Array(n * n);
  for (let to = 0; to < n; to++) {
    const from = order[to];
    const sign = s[from] <= 0 ? -1 : 1;
    for (let i = 0; i < n; i++) {
      u[i * n + to] = m[uAt + from * n + i];
      vTransposed[to * n + i] = sign * m[vAt + from * n + i];
    }
  }
  return { u, values: order.map((k) => Math.abs(s[k])), vTransposed };
}

/**
 * Reduces an n × n matrix at the start of the workspace by reflections. The vectors of those from the left and from the right follow in
 * a matrix each: the one that acts on components k … n − 1 is in row k, from the diagonal on. Two scratch vectors come last.
 */
class HouseholderReduction {
  readonly m: Float64Array;
  readonly #kernels: MatrixKernels;
  readonly #n: number;

  constructor(kernels: MatrixKernels, matrix: Float64Array, n: number) {
    this.m = kernels.reserve(3 * n * n + 2 * n).fill(0, n * n, 3 * n * n);
    this.m.set(matrix);
    this.#kernels = kernels;
    this.#n = n;
  }

  /** Eliminates column k below the diagonal, and returns the diagonal element. */
  reduceColumn(k: number): number {
    const n = this.#n;
    const vector = this.#vectorAt("left", k);
    const element = this.#makeReflector(vector, k * n + k, n, n - k);
    if (element !== 0) this.#reflect(vector, k, k + 1);
    return element;
  }

  /** Eliminates row k beyond the superdiagonal, and returns the superdiagonal element. */
  reduceRow(k: number): number {
    const { m } = this;
    const n = this.#n;
    const length = n - k - 1;
    const vector = this.#vectorAt("right", k + 1);
    const element = this.#makeReflector(vector, k * n + k + 1, 1, length);
    if (element === 0) return element;
    const corner = (k + 1) * (n + 1);
    const dots = 3 * n * n;
    const scaled = 3 * n * n + n;
    m.fill(0, dots, scaled);
    for (let j = 0; j < length; j++) m[scaled + j] = -m[vector + j] / m[vector];
    this.#kernels.multiplyAdd(dots, 1, corner, n, vector, 1, length, length, 1);
    this.#kernels.multiplyAdd(corner, n, dots, 1, scaled, 0, length, 1, length);
    return element;
  }

  /** Replaces the matrix with the product of one side's reflections, and returns a view of it. */
  accumulate(side: "left" | "right"): Float64Array {
    const n = this.#n;
    this.m.set(identity(n));
    for (let k = n - 1; k >= 0; k--) {
      const vector = this.#vectorAt(side, k);
      if (this.m[vector] !== 0) this.#reflect(vector, k, k);
    }
    return this.m.subarray(0, n * n);
  }

  #vectorAt(side: "left" | "right", k: number): number {
    return (side === "left" ? 1 : 2) * this.#n * this.#n + k * (this.#n + 1);
  }

  /** Writes the Householder vector that reflects x onto its first axis, and returns x's coordinate there. */
  #makeReflector(vector: number, x: number, stride: number, length: number): number {
    const { m } = this;
    let norm = 0;
    for (let i = 0; i < length; i++) norm = hypotenuse(norm, m[x + i * stride]);
    if (norm === 0) return 0;
    if (m[x] < 0) norm = -norm;
    for (let i = 0; i < length; i++) m[vector + i] = m[x + i * stride] / norm;
    m[vector] += 1;
    return -norm;
  }

  /** Reflects, from the left, the part of the matrix that begins at a row and a column. */
  #reflect(vector: number, row: number, column: number): void {
    const { m } = this;
    const n = this.#n;
    const corner = row * n + column;
    const dots = 3 * n * n;
    m.fill(0, dots, dots + n);
    this.#kernels.multiplyAdd(dots, 0, vector, 0, corner, n, 1, n - row, n - column);
    for (let j = 0; j < n - column; j++) m[dots + j] /= -m[vector];
    this.#kernels.multiplyAdd(corner, n, vector, 1, dots, 0, n - row, 1, n - column);
  }
}

/** Applies a Givens rotation to columns i and j. */
type Rotator = (i: number, j: number, cos: number, sin: number) => void;

/** U B Vᵀ, where B has the diagonal `s` and the superdiagonal `e`. */
interface Bidiagonal {
  readonly s: Float64Array;
  readonly e: Float64Array;
  readonly rotateU: Rotator;
  readonly rotateV: Rotator;
}

/** Drives the superdiagonal to zero, from the last row up. */
function diagonalise(bidiagonal: Bidiagonal): void {
  const { s, e } = bidiagonal;
  for (let last = s.length - 1; last > 0; ) {
    let first = last;
    for (; first > 0; first--) {
      const negligible = Number.MIN_VALUE + Number.EPSILON * Math.abs(s[first - 1] + Math.abs(s[first]));
      if (Math.abs(e[first - 1]) <= negligible || Number.isNaN(e[first - 1])) break;
    }
    if (first > 0) e[first - 1] = 0;
    let zero = last;
    for (; zero >= first; zero--)
      if (Math.abs(s[zero]) <= Number.EPSILON * (Math.abs(e[zero]) + (zero > first ? Math.abs(e[zero - 1]) : 0))) break;
    if (first === last) last--;
    else if (zero === last) chaseZero(bidiagonal, zero, first, -1);
    else if (zero >= first) chaseZero(bidiagonal, zero, last, 1);
    else qrStep(bidiagonal, first, last);
  }
}

/** Splits B at a negligible diagonal element, by chasing its neighbour in `e` up or down to row `end`. */
function chaseZero({ s, e, rotateU, rotateV }: Bidiagonal, zero: number, end: number, step: 1 | -1): void {
  const side = Math.min(0, step);
  let f = e[zero + side];
  e[zero + side] = 0;
  s[zero] = 0;
  for (let j = zero + step; j !== end + step; j += step) {
    const length = hypotenuse(s[j], f);
    const cos = s[j] / length;
    const sin = f / length;
    s[j] = length;
    (step < 0 ? rotateV : rotateU)(j, zero, cos, sin);
    if (j === end) break;
    f = -sin * e[j + side];
    e[j + side] *= cos;
  }
}

/** One implicitly shifted QR step on rows `first` to `last` of B. */
function qrStep({ s, e, rotateU, rotateV }: Bidiagonal, first: number, last: number): void {
  const corners = [s[last], s[last - 1], e[last - 1], s[first], e[first]];
  const scale = Math.max(...corners.map(Math.abs));
  const [sLast, sBefore, eBefore, sFirst, eFirst] = corners.map((value) => value / scale);
  const b = ((sBefore + sLast) * (sBefore - sLast) + eBefore * eBefore) / 2;
  const c = sLast * eBefore * (sLast * eBefore);
  const shift = b === 0 && c === 0 ? 0 : c / (b + (b < 0 ? -1 : 1) * Math.sqrt(b * b + c));
  let f = (sFirst + sLast) * (sFirst - sLast) + shift;
  let g = sFirst * eFirst;
  for (let j = first; j < last; j++) {
    let length = hypotenuse(f, g) || Number.MIN_VALUE;
    let cos = f / length;
    let sin = g / length;
    rotateV(j, j + 1, cos, sin);
    if (j !== first) e[j - 1] = length;
    f = cos * s[j] + sin * e[j];
    e[j] = cos * e[j] - sin * s[j];
    g = sin * s[j + 1];
    s[j + 1] *= cos;
    length = hypotenuse(f, g) || Number.MIN_VALUE;
    cos = f / length;
    sin = g / length;
    rotateU(j, j + 1, cos, sin);
    s[j] = length;
    f = cos * e[j] + sin * s[j + 1];
    s[j + 1] = cos * s[j + 1] - sin * e[j];
    g = sin * e[j + 1];
    e[j + 1] *= cos;
  }
  e[last - 1] = f;
}

/** √(a² + b²) without overflow. */
function hypotenuse(a: number, b: number): number {
  const x = Math.abs(a);
  const y = Math.abs(b);
  if (x > y) return x * Math.sqrt(1 + (y / x) * (y / x));
  return y === 0 ? 0 : y * Math.sqrt(1 + (x / y) * (x / y));
}
