/** Counts each link's frames within the current instant, so that each gets its own random draw. */
import type { Kernel } from "../kernel/kernel.ts";

export class LinkFrameCounter {
  private readonly clock: Pick<Kernel, "nowUs">;
  private readonly nodes: number;
  private readonly arrived = new Map<number, number>();
  private arrivedUs = -1;

  constructor(clock: Pick<Kernel, "nowUs">, nodes: number) {
    this.clock = clock;
    this.nodes = nodes;
  }

  /** Counts a frame and returns the previous count. */
  add(from: number, to: number): number {
    const { nowUs } = this.clock;
    if (this.arrivedUs !== nowUs) this.arrived.clear();
    this.arrivedUs = nowUs;
    const link = from * this.nodes + to;
    const before = this.arrived.get(link) ?? 0;
    this.arrived.set(link, before + 1);
    return before;
  }
}
