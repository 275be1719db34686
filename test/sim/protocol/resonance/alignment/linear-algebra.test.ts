import fc from "fast-check";
import { Matrix, QrDecomposition, SingularValueDecomposition } from "ml-matrix";
import { describe, expect, it } from "vitest";
import { normals } from "../../../../../models/base/random.ts";
import {
  multiply,
  qrDecomposition,
  singularValueDecomposition,
} from "../../../../../sim/protocol/resonance/alignment/linear-algebra.ts";
import { plainKernels } from "../../../../../sim/protocol/resonance/alignment/matrix-kernels.ts";
import { createSimdKernels } from "../../../../../sim/protocol/resonance/alignment/simd-kernels.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const gaussian = (seed: number, count: number) => normals({ k0: seed, k1: 1 }, 0, count);
/** Adding 0 turns −0 into 0. */
const flat = (matrix: Matrix | Iterable<number>) =>
  Array.from(matrix instanceof Matrix ? matrix.to1DArray() : matrix, (x) => x + 0);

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
const options = { seed: 45, numRuns: 300, examples: [[{ n: 47, values: gaussian(1, 47 * 47) }]] as never };

it("compiles the SIMD kernels", () => expect(createSimdKernels()).toBeDefined());

describe.each([
  ["plain", plainKernels],
  ["SIMD", createSimdKernels()],
])("linear algebra on %s kernels equals ml-matrix bit for bit", (_, kernels) => {
  it("multiplies matrices of any shape", () => {
    const size = fc.integer({ min: 1, max: 35 });
    assertProperty(
      ["no side is a multiple of 4"],
      fc.property(size, size, size, (rows, inner, columns) => {
        reach(
          "no side is a multiple of 4",
          [rows, inner, columns].every((side) => side % 4 !== 0),
        );
        const [a, b] = [gaussian(1, rows * inner), gaussian(2, inner * columns)];
        const expected = Matrix.from1DArray(rows, inner, a).mmul(Matrix.from1DArray(inner, columns, b));
        expect(flat(multiply(a, b, columns, kernels))).toEqual(flat(expected));
      }),
      { seed: 45 },
    );
  });

  it("decomposes into Q R", () => {
    assertProperty(
      ["the matrix is singular", "the matrix is regular and has over 4 rows"],
      fc.property(squares, ({ n, values }) => {
        const expected = new QrDecomposition(Matrix.from1DArray(n, n, values));
        reach("the matrix is singular", !expected.isFullRank());
        reach("the matrix is regular and has over 4 rows", n > 4 && expected.isFullRank());
        const { q, diagonal } = qrDecomposition(values, n, kernels);
        expect(flat(q)).toEqual(flat(expected.orthogonalMatrix));
        expect(flat(diagonal)).toEqual(flat(expected.upperTriangularMatrix.diag()));
      }),
      options,
    );
  });

  it("decomposes into U Σ Vᵀ", () => {
    assertProperty(
      ["the matrix is singular", "the matrix is regular and has over 4 rows"],
      fc.property(squares, ({ n, values }) => {
        const expected = new SingularValueDecomposition(Matrix.from1DArray(n, n, values));
        reach("the matrix is singular", expected.rank < n);
        reach("the matrix is regular and has over 4 rows", n > 4 && expected.rank === n);
        const found = singularValueDecomposition(values, n, kernels);
        expect(found.values).toEqual(expected.diagonal);
        expect(flat(found.u)).toEqual(flat(expected.leftSingularVectors));
        expect(flat(found.vTransposed)).toEqual(flat(expected.rightSingularVectors.transpose()));
      }),
      options,
    );
  });
});
