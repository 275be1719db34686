import fc from "fast-check";
import { Matrix, QrDecomposition, SingularValueDecomposition } from "ml-matrix";
import { describe, expect, it } from "vitest";
import { normals } from "../../../../../models/base/random.ts";
import {
  multiply,
  qrDecomposition,
  singularValueDecomposition,
} from "../../../../../sim/protocol/resonance/alignment/linear-algebra.ts";

const gaussian = (seed: number, count: number) => normals({ k0: seed, k1: 1 }, 0, count);
const flat = (matrix: Matrix) => matrix.to1DArray();

/** Sparse matrices of small integers have zero columns, repeated singular values and low rank. */
const squares = fc.integer({ min: 1, max: 9 }).chain((n) =>
  fc.record({
    n: fc.constant(n),
    values: fc.oneof(
      fc.integer().map((seed) => gaussian(seed, n * n)),
      fc
        .array(fc.constantFrom(0, 0, 0, 0, 1, -1, 2), { minLength: n * n, maxLength: n * n })
        .map((values) => Float64Array.from(values)),
    ),
  }),
);
const options = { seed: 45, numRuns: 500, examples: [[{ n: 96, values: gaussian(1, 96 * 96) }]] as never };

describe("linear algebra equals ml-matrix bit for bit", () => {
  it("multiplies matrices of any shape", () => {
    const size = fc.integer({ min: 1, max: 8 });
    fc.assert(
      fc.property(size, size, size, (rows, inner, columns) => {
        const [a, b] = [gaussian(1, rows * inner), gaussian(2, inner * columns)];
        const expected = Matrix.from1DArray(rows, inner, a).mmul(Matrix.from1DArray(inner, columns, b));
        expect([...multiply(a, b, columns)]).toEqual(flat(expected));
      }),
      { seed: 45 },
    );
  });

  it("decomposes into Q R", () => {
    fc.assert(
      fc.property(squares, ({ n, values }) => {
        const expected = new QrDecomposition(Matrix.from1DArray(n, n, values));
        const { q, diagonal } = qrDecomposition(values, n);
        expect([...q]).toEqual(flat(expected.orthogonalMatrix));
        expect([...diagonal]).toEqual(expected.upperTriangularMatrix.diag());
      }),
      options,
    );
  });

  it("decomposes into U Σ Vᵀ", () => {
    fc.assert(
      fc.property(squares, ({ n, values }) => {
        const expected = new SingularValueDecomposition(Matrix.from1DArray(n, n, values));
        const found = singularValueDecomposition(values, n);
        expect(found.values).toEqual(expected.diagonal);
        expect([...found.u]).toEqual(flat(expected.leftSingularVectors));
        expect([...found.vTransposed]).toEqual(flat(expected.rightSingularVectors.transpose()));
      }),
      options,
    );
  });
});
