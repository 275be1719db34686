/** The distilled encoder's computation: a text's vector is the integer sum of the weighted ternary rows of its word pieces. */
import { BITS_PER_BYTE } from "../../base/units.ts";
import { BITS_PER_WEIGHT, totalWork, type Work } from "../../base/work.ts";
import { WorkCounter } from "../kernels/counted-kernels.ts";
import { modelWork } from "../model-cost.ts";
import { PIECE_HASH_BYTES, WordPieces } from "./word-pieces.ts";

/** A row's weight has eight bits. */
export const MAX_ROW_WEIGHT = 255;
const WEIGHT_BYTES = 1;
/**
 * A node finds the sum's deviation, compares each component with it, and packs the trit. Our estimate, from plain C for a Cortex-M4, in
 * which that and the filter's comparison took 7,500 instructions for 384 components.
 */
const OPERATIONS_PER_ROUNDING = 17;

/** A word piece adds its trits, times its weight, to the vector of a text. */
export interface PieceRow {
  readonly piece: string;
  readonly weight: number;
  readonly trits: Int8Array;
}

/** Encodes any text with a table of word pieces. */
export class PieceTable {
  readonly dimensions: number;
  /** The table's size on a node. */
  readonly bytes: number;
  readonly #rows: readonly PieceRow[];
  readonly #rowBytes: number;
  readonly #pieces: WordPieces;

  /** @param erasesWords see {@link WordPieces} */
  constructor(rows: readonly PieceRow[], erasesWords = false) {
    this.#rows = rows;
    this.#pieces = new WordPieces(
      rows.map(({ piece }) => piece),
      erasesWords,
    );
    this.dimensions = rows[0].trits.length;
    this.#rowBytes = Math.ceil((this.dimensions * BITS_PER_WEIGHT.ternary) / BITS_PER_BYTE) + WEIGHT_BYTES;
    this.bytes = rows.length * (this.#rowBytes + PIECE_HASH_BYTES);
  }

  /** Returns a text's vector, which is zero if it has no words. */
  vectorOf(text: string): Float32Array {
    const sum = new Int32Array(this.dimensions);
    for (const index of this.#pieces.split(text)) {
      const { weight, trits } = this.#rows[index];
      for (let i = 0; i < sum.length; i++) sum[i] += weight * trits[i];
    }
    return new Float32Array(sum);
  }

  /** Whether the table has pieces for every character of a word. */
  spells(word: string): boolean {
    return this.#pieces.spells(word);
  }

  /** Returns a node's cost of finding a text's rows, of one multiply-accumulate for each of their trits, and of rounding the sum. */
  workOf(text: string): Work {
    const search = new WorkCounter();
    const rows = this.#pieces.split(text, search).length;
    search.operations += OPERATIONS_PER_ROUNDING * this.dimensions;
    const sum = modelWork({ operations: 2 * this.dimensions * rows, weights: "ternary", size: this.#rowBytes * rows });
    return { ...totalWork(sum, search.work), tableBytes: this.bytes };
  }
}
