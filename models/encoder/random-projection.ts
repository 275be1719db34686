/**
 * Sparse random projection of an encoder's vectors to another dimension. Each output component is a signed sum of a random third of the
 * inputs. Angles are preserved up to noise, which falls as the dimension grows; no information is added.
 * Source: D. Achlioptas, "Database-friendly random projections", Journal of Computer and System Sciences 66(4), 2003.
 */

import { bits32, type RngKey, streamKey } from "../base/random.ts";
import { totalWork } from "../base/work.ts";
import { WorkCounter } from "./kernels/counted-kernels.ts";
import { multiplyTernary, TernaryMatrix } from "./kernels/ternary-matrix.ts";
import { quantiseToInt8 } from "./quantise.ts";
import type { CostedVector } from "./text-encoder.ts";

/** All nodes of all networks share one projection. */
const KEY = streamKey("projection", "encoder");

/** This is also the limit of codewords. */
export const MAX_PROJECTED_DIMENSIONS = 65_536;

/** The runs of a sweep project the same vectors, which takes longer than many of those runs. */
const lastProjections = new WeakMap<Float32Array, CostedVector>();

/** Projects vectors, and adds that to their cost. Without `dimensions`, they stay as they are. */
export function project(inputs: readonly CostedVector[], dimensions: number | undefined): readonly CostedVector[] {
  if (dimensions === undefined) return inputs;
  let matrix: TernaryMatrix | undefined;
  return inputs.map(({ vector, work }) => {
    if (lastProjections.get(vector)?.vector.length !== dimensions) {
      matrix ??= new TernaryMatrix(randomTrits(KEY, dimensions * vector.length), dimensions, vector.length);
      const output = new Int32Array(dimensions);
      const counter = new WorkCounter();
      // Integer sums are exact in any order.
      multiplyTernary(matrix, quantiseToInt8(vector), output, counter);
      lastProjections.set(vector, {
        vector: Float32Array.from(output),
        work: { ...counter.work, modelBytes: matrix.bytes },
      });
    }
    const projected = lastProjections.get(vector)!;
    return { vector: projected.vector, work: totalWork(work, projected.work) };
  });
}

/** −1 and 1 with probability 1/6 each, otherwise 0. */
function randomTrits(key: RngKey, count: number): Int8Array {
  return Int8Array.from({ length: count }, (_, i) => {
    const draw = bits32(key, i) % 6;
    return draw === 0 ? -1 : draw === 1 ? 1 : 0;
  });
}
