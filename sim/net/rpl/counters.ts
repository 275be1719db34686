/** Counts what RPL does, for the metrics. Nothing in a run depends on it. */

import type { Kernel } from "../../kernel/kernel.ts";

export class RplCounters {
  /** False until RPL has run, which with `routing: repaired` it may never do. */
  hasRun = false;
  /** Since the warm-up. Messages count once, at their origin. */
  readonly counts = { dis: 0, dio: 0, unicastDio: 0, dao: 0, parentChanges: 0 };
  /** For each boot without a parent, the time until the node had one; includes the warm-up. */
  readonly joinUs: number[] = [];
  /** When each node that booted without a parent first had one. */
  readonly joinedUs = new Map<number, number>();
  /** By node: the rank and cost, in ETX, of its latest DIO with a route, if their sum was above the rank limit. */
  readonly refusals = new Map<number, { readonly rank: number; readonly cost: number }>();
  private readonly kernel: Kernel;
  private readonly warmupUs: number;

  constructor(kernel: Kernel, warmupUs = 0) {
    this.kernel = kernel;
    this.warmupUs = warmupUs;
  }

  recordJoin(node: number, bootUs: number): void {
    this.joinUs.push(this.kernel.nowUs - bootUs);
    if (!this.joinedUs.has(node)) this.joinedUs.set(node, this.kernel.nowUs);
  }

  count(event: keyof RplCounters["counts"]): void {
    if (this.kernel.nowUs >= this.warmupUs) this.counts[event]++;
  }
}
