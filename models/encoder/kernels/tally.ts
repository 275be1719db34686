/**
 * Counts the operations and memory traffic of a kernel (an encoder's inner loop on a node), so that an encoder's work is measured and not
 * estimated. Loop counters and address arithmetic are excluded: processors handle them in parallel.
 */
import type { Work } from "../../../sim/host.ts";

export class WorkCounter {
  /** Arithmetic operations; a multiply-accumulate is two. */
  operations = 0;
  /** Bytes loaded from and stored to memory. */
  bytes = 0;

  get work(): Work {
    return { operations: this.operations, bytes: this.bytes, forAccelerator: true };
  }
}

/** A typed array or an equivalent. */
export interface NumericArray {
  readonly length: number;
  readonly BYTES_PER_ELEMENT: number;
  [index: number]: number;
}
