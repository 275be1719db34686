/** The inner loops of `linear-algebra.ts`, in plain code. `simd-kernels.ts` computes the same bits several times faster. */

/** Operations within one workspace. A matrix or vector is given by its first index there; a stride is the distance between rows. */
export interface MatrixKernels {
  /** Returns the workspace, with at least this length and arbitrary content. Earlier ones become invalid. */
  reserve(length: number): Float64Array;
  /** C += A B, where A is `rows` × `inner` and B is `inner` × `columns`. Each element adds its terms in order. */
  multiplyAdd(
    c: number,
    cStride: number,
    a: number,
    aStride: number,
    b: number,
    bStride: number,
    rows: number,
    inner: number,
    columns: number,
  ): void;
  /** The Givens rotation (x, y) ← (cos x + sin y, cos y − sin x). */
  rotate(x: number, y: number, length: number, cos: number, sin: number): void;
}

let workspace = new Float64Array(0);

export const plainKernels: MatrixKernels = {
  reserve(length) {
    if (workspace.length < length) workspace = new Float64Array(length);
    return workspace;
  },
  multiplyAdd(c, cStride, a, aStride, b, bStride, rows, inner, columns) {
    const m = workspace;
    for (let i = 0; i < rows; i++)
      for (let k = 0; k < inner; k++) {
        const factor = m[a + i * aStride + k];
        const to = c + i * cStride;
        const from = b + k * bStride;
        for (let j = 0; j < columns; j++) m[to + j] += factor * m[from + j];
      }
  },
  rotate(x, y, length, cos, sin) {
    const m = workspace;
    for (let i = 0; i < length; i++) {
      const first = m[x + i];
      const second = m[y + i];
      m[x + i] = cos * first + sin * second;
      m[y + i] = cos * second - sin * first;
    }
  },
};
