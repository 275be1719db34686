/**
 * Sparse random projection of an encoder's vectors to another dimension. Each output component is a signed sum of a random third of the
 * inputs. Angles are preserved up to noise, which falls as the dimension grows; no information is added.
 * Source: D. Achlioptas, "Database-friendly random projections", Journal of Computer and System Sciences 66(4), 2003.
 */

import { bits32, type RngKey, streamKey } from "../../../../../models/base/random.ts";
import type { Work } from "../../../../../models/base/work.ts";
import { WorkCounter } from "../../../../../models/encoder/kernels/counted-kernels.ts";
import { multiplyTernary, TernaryMatrix } from "../../../../../models/encoder/kernels/ternary-matrix.ts";
import { quantiseToInt8 } from "../../../../../models/encoder/quantise.ts";
import type { Backend, MeaningEncoder } from "../../../../../models/encoder/text-encoder.ts";

/** All nodes of all networks share one projection. */
const KEY = streamKey("projection", "encoder");

export class ProjectedEncoder implements MeaningEncoder {
  readonly name: string;
  readonly backend: Backend | undefined;
  readonly dimensions: number;
  readonly #encoder: MeaningEncoder;
  readonly #matrix: TernaryMatrix;
  readonly #work: Work;

  constructor(encoder: MeaningEncoder, dimensions: number) {
    this.name = `${encoder.name}:${dimensions}`;
    this.backend = encoder.backend;
    this.dimensions = dimensions;
    this.#encoder = encoder;
    this.#matrix = new TernaryMatrix(randomTrits(KEY, dimensions * encoder.dimensions), dimensions, encoder.dimensions);
    const counter = new WorkCounter();
    this.#project(new Float32Array(encoder.dimensions), counter);
    this.#work = counter.work;
  }

  async vectorsOf(texts: readonly string[]): Promise<readonly Float32Array[]> {
    const vectors = await this.#encoder.vectorsOf(texts);
    return vectors.map((vector) => this.#project(vector, new WorkCounter()));
  }

  workOf(text: string): Work {
    const { operations, bytes, modelBytes = 0 } = this.#encoder.workOf(text);
    return {
      operations: operations + this.#work.operations,
      bytes: bytes + this.#work.bytes,
      modelBytes: modelBytes + this.#matrix.bytes,
      forAccelerator: true,
    };
  }

  /** Quantises first, because integer sums are exact in any order. */
  #project(vector: Float32Array, counter: WorkCounter): Float32Array {
    const output = new Int32Array(this.dimensions);
    multiplyTernary(this.#matrix, quantiseToInt8(vector), output, counter);
    return Float32Array.from(output);
  }
}

/** −1 and 1 with probability 1/6 each, otherwise 0. */
function randomTrits(key: RngKey, count: number): Int8Array {
  return Int8Array.from({ length: count }, (_, i) => {
    const draw = bits32(key, i) % 6;
    return draw === 0 ? -1 : draw === 1 ? 1 : 0;
  });
}
