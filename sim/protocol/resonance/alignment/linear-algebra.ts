/**
 * Matrix product, QR and SVD on flat row-major arrays.
 * The decompositions follow JAMA (MathWorks and NIST, public domain) as ported by ml-matrix, and equal ml-matrix's bit for bit. Run digests
 * depend on those bits, so no sum may be reordered: the kernels gain their speed by computing several independent sums in one loop.
 * Only `+ - * /` and square roots are used, which round alike on every machine.
 */

/** Transposes a matrix with the given number of columns. */
export function transpose(matrix: ArrayLike<number>, columns: number): Float64Array {
  const rows = matrix.length / columns;
  const result = new Float64Array(matrix.length);
  for (let i = 0; i < rows; i++) for (let j = 0; j < columns; j++) result[j * rows + i] = matrix[i * columns + j];
  return result;
}

/** A B, where B has the given number of columns. Works in 3 × 3 blocks, which fit the registers; those at an edge repeat its line. */
export function multiply(a: Float64Array, b: Float64Array, columns: number): Float64Array {
  const inner = (b.length / columns) | 0;
  const rows = (a.length / inner) | 0;
  const product = new Float64Array(rows * columns);
  for (let i0 = 0; i0 < rows; i0 += 3) {
    const i1 = Math.min(i0 + 1, rows - 1);
    const i2 = Math.min(i0 + 2, rows - 1);
    const a0 = i0 * inner;
    const a1 = i1 * inner;
    const a2 = i2 * inner;
    for (let j0 = 0; j0 < columns; j0 += 3) {
      const j1 = Math.min(j0 + 1, columns - 1);
      const j2 = Math.min(j0 + 2, columns - 1);
      // biome-ignore format: a block of the product
      let s00 = 0, s01 = 0, s02 = 0, s10 = 0, s11 = 0, s12 = 0, s20 = 0, s21 = 0, s22 = 0;
      for (let k = 0, at = 0; k < inner; k++, at = (at + columns) | 0) {
        const y0 = b[(at + j0) | 0];
        const y1 = b[(at + j1) | 0];
        const y2 = b[(at + j2) | 0];
        let x = a[(a0 + k) | 0];
        s00 += x * y0;
        s01 += x * y1;
        s02 += x * y2;
        x = a[(a1 + k) | 0];
        s10 += x * y0;
        s11 += x * y1;
        s12 += x * y2;
        x = a[(a2 + k) | 0];
        s20 += x * y0;
        s21 += x * y1;
        s22 += x * y2;
      }
      product[i0 * columns + j0] = s00;
      product[i0 * columns + j1] = s01;
      product[i0 * columns + j2] = s02;
      product[i1 * columns + j0] = s10;
      product[i1 * columns + j1] = s11;
      product[i1 * columns + j2] = s12;
      product[i2 * columns + j0] = s20;
      product[i2 * columns + j1] = s21;
      product[i2 * columns + j2] = s22;
    }
  }
  return product;
}

/** The n × n identity matrix. */
export function identity(n: number): Float64Array {
  const matrix = new Float64Array(n * n);
  for (let i = 0; i < n; i++) matrix[i * n + i] = 1;
  return matrix;
}

// The decompositions work on transposed copies, in which a column is contiguous.

/** Q and the diagonal of R of an n × n matrix, by Householder reflections. */
export function qrDecomposition(matrix: Float64Array, n: number): { q: Float64Array; diagonal: Float64Array } {
  const a = transpose(matrix, n);
  const q = identity(n);
  const diagonal = new Float64Array(n);
  for (let k = 0; k < n; k++) {
    const reflector = columnTail(a, n, k, k);
    diagonal[k] = makeReflector(reflector);
    if (diagonal[k] !== 0) reflectColumns(a, n, k + 1, reflector);
  }
  for (let k = n - 1; k >= 0; k--) if (diagonal[k] !== 0) reflectColumns(q, n, k, columnTail(a, n, k, k));
  return { q: transpose(q, n), diagonal };
}

/** U Σ Vᵀ of an n × n matrix, the largest singular value first (G. Golub, C. Reinsch, Numerische Mathematik 14, 1970). */
export function singularValueDecomposition(
  matrix: Float64Array,
  n: number,
): { u: Float64Array; values: number[]; vTransposed: Float64Array } {
  const bidiagonal = bidiagonalise(matrix, n);
  diagonalise(bidiagonal, n);
  const { u, v, s } = bidiagonal;
  const order = Array.from(s.keys()).sort((i, j) => Math.abs(s[j]) - Math.abs(s[i]));
  const sortedU = new Float64Array(n * n);
  const vTransposed = new Float64Array(n * n);
  for (const [to, from] of order.entries())
    for (let i = 0; i < n; i++) {
      sortedU[i * n + to] = u[from * n + i];
      vTransposed[to * n + i] = s[from] <= 0 ? -v[from * n + i] : v[from * n + i];
    }
  return { u: sortedU, values: order.map((k) => Math.abs(s[k])), vTransposed };
}

/** U B Vᵀ, where B has the diagonal `s` and the superdiagonal `e`. */
type Bidiagonal = Readonly<Record<"u" | "v" | "s" | "e", Float64Array>>;

function bidiagonalise(matrix: Float64Array, n: number): Bidiagonal {
  const u = transpose(matrix, n);
  const rowReflectors = new Float64Array(n * n);
  const s = new Float64Array(n);
  const e = new Float64Array(n);
  const scaled = new Float64Array(n);
  for (let k = 0; k < n - 1; k++) {
    const column = columnTail(u, n, k, k);
    s[k] = makeReflector(column);
    if (s[k] !== 0) reflectColumns(u, n, k + 1, column);
    const row = columnTail(rowReflectors, n, k, k + 1);
    for (let j = 0; j < row.length; j++) row[j] = u[(k + 1 + j) * n + k];
    e[k] = k < n - 2 ? makeReflector(row) : row[0];
    if (k === n - 2 || e[k] === 0) continue;
    for (let j = 0; j < row.length; j++) scaled[j] = -row[j] / row[0];
    addProjections(u, (k + 1) * (n + 1), row.length, 1, n, row, scaled, 1);
  }
  s[n - 1] = u[n * n - 1];
  const v = identity(n);
  for (let k = n - 3; k >= 0; k--) if (e[k] !== 0) reflectColumns(v, n, k + 1, columnTail(rowReflectors, n, k, k + 1));
  // U replaces its reflectors, last column first.
  for (let k = n - 1; k >= 0; k--) {
    const column = columnTail(u, n, k, k);
    if (k < n - 1 && s[k] !== 0) {
      reflectColumns(u, n, k + 1, column);
      for (let i = 0; i < column.length; i++) column[i] = -column[i];
    } else column.fill(0);
    column[0] += 1;
    u.fill(0, k * n, k * n + k);
  }
  return { u, v, s, e };
}

/** Drives the superdiagonal to zero, from the last row up. */
function diagonalise(bidiagonal: Bidiagonal, n: number): void {
  const { u, v, s, e } = bidiagonal;
  const [left, right] = [new Float64Array(2 * n), new Float64Array(2 * n)];
  for (let last = n - 1; last > 0; ) {
    let first = last;
    for (; first > 0; first--) {
      const negligible = Number.MIN_VALUE + Number.EPSILON * Math.abs(s[first - 1] + Math.abs(s[first]));
      if (Math.abs(e[first - 1]) <= negligible || Number.isNaN(e[first - 1])) break;
    }
    if (first > 0) e[first - 1] = 0;
    if (first === last) {
      last--;
      continue;
    }
    let zero = last;
    for (; zero >= first; zero--)
      if (Math.abs(s[zero]) <= Number.EPSILON * (Math.abs(e[zero]) + (zero > first ? Math.abs(e[zero - 1]) : 0))) break;
    if (zero === last) chaseZero(bidiagonal, v, zero, first, -1);
    else if (zero >= first) chaseZero(bidiagonal, u, zero, last, 1);
    else {
      qrStep(bidiagonal, first, last, left, right);
      rotateAdjacentColumns(u, n, first, last, left);
      rotateAdjacentColumns(v, n, first, last, right);
    }
  }
}

/** Splits B at a negligible diagonal element, by chasing its neighbour in `e` up or down to row `end`. */
function chaseZero({ s, e }: Bidiagonal, vectors: Float64Array, zero: number, end: number, step: 1 | -1): void {
  const n = s.length;
  const side = Math.min(0, step);
  let f = e[zero + side];
  e[zero + side] = 0;
  s[zero] = 0;
  for (let j = zero + step; j !== end + step; j += step) {
    const length = hypotenuse(s[j], f);
    const cos = s[j] / length;
    const sin = f / length;
    s[j] = length;
    if (j !== end) {
      f = -sin * e[j + side];
      e[j + side] *= cos;
    }
    for (let i = 0; i < n; i++) {
      const x = vectors[j * n + i];
      const y = vectors[zero * n + i];
      vectors[j * n + i] = cos * x + sin * y;
      vectors[zero * n + i] = cos * y - sin * x;
    }
  }
}

/** One implicitly shifted QR step on rows `first` to `last` of B. Writes the cosine and sine of each rotation to `left` and `right`. */
function qrStep({ s, e }: Bidiagonal, first: number, last: number, left: Float64Array, right: Float64Array): void {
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
    right[2 * j] = cos;
    right[2 * j + 1] = sin;
    if (j !== first) e[j - 1] = length;
    f = cos * s[j] + sin * e[j];
    e[j] = cos * e[j] - sin * s[j];
    g = sin * s[j + 1];
    s[j + 1] *= cos;
    length = hypotenuse(f, g) || Number.MIN_VALUE;
    cos = f / length;
    sin = g / length;
    left[2 * j] = cos;
    left[2 * j + 1] = sin;
    s[j] = length;
    f = cos * e[j] + sin * s[j + 1];
    s[j + 1] = cos * s[j + 1] - sin * e[j];
    g = sin * e[j + 1];
    e[j + 1] *= cos;
  }
  e[last - 1] = f;
}

/** Applies a QR step's rotations to each pair of adjacent columns in turn, three rows at a time. */
function rotateAdjacentColumns(m: Float64Array, n: number, first: number, last: number, angles: Float64Array): void {
  for (let i0 = 0; i0 < n; i0 += 3) {
    const i1 = Math.min(i0 + 1, n - 1);
    const i2 = Math.min(i0 + 2, n - 1);
    let at = first * n;
    let x0 = m[at + i0];
    let x1 = m[at + i1];
    let x2 = m[at + i2];
    for (let j = first; j < last; j++) {
      const cos = angles[j << 1];
      const sin = angles[(j << 1) | 1];
      const next = (at + n) | 0;
      const y0 = m[(next + i0) | 0];
      const y1 = m[(next + i1) | 0];
      const y2 = m[(next + i2) | 0];
      m[(at + i0) | 0] = cos * x0 + sin * y0;
      m[(at + i1) | 0] = cos * x1 + sin * y1;
      m[(at + i2) | 0] = cos * x2 + sin * y2;
      x0 = cos * y0 - sin * x0;
      x1 = cos * y1 - sin * x1;
      x2 = cos * y2 - sin * x2;
      at = next;
    }
    m[at + i0] = x0;
    m[at + i1] = x1;
    m[at + i2] = x2;
  }
}

/** A view of a column, from a row to the last. */
function columnTail(m: Float64Array, n: number, column: number, row: number): Float64Array {
  return m.subarray(column * n + row, (column + 1) * n);
}

/** Replaces x with the Householder vector that reflects it onto the first axis, and returns its coordinate there. */
function makeReflector(x: Float64Array): number {
  let norm = 0;
  for (let i = 0; i < x.length; i++) norm = hypotenuse(norm, x[i]);
  if (norm === 0) return -0;
  if (x[0] < 0) norm = -norm;
  for (let i = 0; i < x.length; i++) x[i] /= norm;
  x[0] += 1;
  return -norm;
}

/** Reflects the tails of all columns from `first` on. */
function reflectColumns(m: Float64Array, n: number, first: number, reflector: Float64Array): void {
  addProjections(m, (first + 1) * n - reflector.length, n - first, n, 1, reflector, reflector, -reflector[0]);
}

/**
 * Adds (v · x / divisor) w to each of `count` vectors x within `m`, four at a time.
 * @param spacing distance between the vectors, of which the first begins at `start`
 * @param step distance between a vector's components
 */
function addProjections(
  m: Float64Array,
  start: number,
  count: number,
  spacing: number,
  step: number,
  v: Float64Array,
  w: Float64Array,
  divisor: number,
): void {
  const length = v.length | 0;
  const last = start + (count - 1) * spacing;
  for (let p0 = start; p0 <= last; p0 += 4 * spacing) {
    const p1 = Math.min(p0 + spacing, last);
    const p2 = Math.min(p1 + spacing, last);
    const p3 = Math.min(p2 + spacing, last);
    // biome-ignore format: one sum per vector
    let t0 = 0, t1 = 0, t2 = 0, t3 = 0;
    for (let i = 0, at = 0; i < length; i++, at = (at + step) | 0) {
      const factor = v[i];
      t0 += factor * m[(p0 + at) | 0];
      t1 += factor * m[(p1 + at) | 0];
      t2 += factor * m[(p2 + at) | 0];
      t3 += factor * m[(p3 + at) | 0];
    }
    t0 /= divisor;
    t1 /= divisor;
    t2 /= divisor;
    t3 /= divisor;
    for (let i = 0, at = 0; i < length; i++, at = (at + step) | 0) {
      // All reads precede the writes, since the last vector may be repeated.
      const factor = w[i];
      const x0 = m[(p0 + at) | 0] + t0 * factor;
      const x1 = m[(p1 + at) | 0] + t1 * factor;
      const x2 = m[(p2 + at) | 0] + t2 * factor;
      const x3 = m[(p3 + at) | 0] + t3 * factor;
      m[(p0 + at) | 0] = x0;
      m[(p1 + at) | 0] = x1;
      m[(p2 + at) | 0] = x2;
      m[(p3 + at) | 0] = x3;
    }
  }
}

/** √(a² + b²) without overflow. */
function hypotenuse(a: number, b: number): number {
  const larger = Math.max(Math.abs(a), Math.abs(b));
  if (larger === 0) return 0;
  const ratio = Math.min(Math.abs(a), Math.abs(b)) / larger;
  return larger * Math.sqrt(1 + ratio * ratio);
}
