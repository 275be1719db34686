/**
 * Processing cost of alignment. Aᵀ B takes 2 N d² operations. The Golub-Reinsch SVD of an m × n matrix takes 4 m² n + 8 m n² + 9 n³ (G.
 * Golub, C. Van Loan, "Matrix Computations", 4th edition, Figure 8.6.1), or 21 d³ for m = n = d. U Vᵀ takes 2 d³.
 * Bytes are a lower bound: both anchor sets once as float32, three d × d matrices once as float64.
 */
import type { Work } from "../../../host.ts";

const SINGLE_BYTES = 4;
const DOUBLE_BYTES = 8;

/** Cost of solving for the rotation. */
export function solvingWork(anchors: number, dimensions: number): Work {
  const square = dimensions * dimensions;
  return {
    operations: 2 * anchors * square + 23 * square * dimensions,
    bytes: 2 * anchors * dimensions * SINGLE_BYTES + solvingMemoryBytes(dimensions),
  };
}

/** The solver's working memory: Aᵀ B, U and V. */
export function solvingMemoryBytes(dimensions: number): number {
  return 3 * dimensions * dimensions * DOUBLE_BYTES;
}

/** Cost of rotating vectors; the matrix is read once per vector. */
export function rotationWork(vectors: number, dimensions: number): Work {
  const square = dimensions * dimensions;
  return { operations: 2 * vectors * square, bytes: vectors * (square + 2 * dimensions) * SINGLE_BYTES };
}

/** Cost of encoding anchors at `each` per anchor. */
export function encodingWork(anchors: number, each: Work): Work {
  return { ...each, operations: anchors * each.operations, bytes: anchors * each.bytes };
}
