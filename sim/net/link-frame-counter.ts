/** Counts each link's frames within the current instant, so that each gets its own random draw. */
import type { Kernel } from "../kernel/kernel.ts";

export class LinkFrameCounter {
  private readonly clock: Pick<Kernel, "nowUs">;
  private readonly nodes: number;
  private readonly counts = new Map<number, number>();
  private instantUs = -1;

  constructor(clock: Pick<Kernel, "nowUs">, nodes: number) {
    this.clock = clock;
    this.nodes = nodes;
  }

  /** Counts a frame and returns the previous count. */
  add(from: number, to: number): number {
    const { nowUs } = this.clock;
    if (this.instantUs !== nowUs) this.counts.clear();
    this.instantUs = nowUs;
    const link = from * this.nodes + to;
    const count = this.counts.get(link) ?? 0;
    this.counts.set(link, count + 1);
    return count;
  }
}
