/** Protocol timers of all nodes. A timer has a small integer ID chosen by the node and runs on its local clock. */
import { type Kernel, NO_EVENT } from "../kernel/kernel.ts";
import type { Clocks } from "./clocks.ts";

export class Timers {
  private readonly kernel: Kernel;
  private readonly clocks: Clocks;
  private readonly nodes: number;
  /** Event and ID of one inline timer per node, since most nodes set one at a time. Allocated on first use: many protocols set none. */
  private events = new Float64Array(0);
  private timerIds = new Int32Array(0);
  /** Events of any further timers. */
  private readonly overflow: (Map<number, number> | undefined)[] = [];
  private readonly kind: number;

  /** @param onExpire called after the expired timer has been cleared */
  constructor(nodes: number, kernel: Kernel, clocks: Clocks, onExpire: (node: number, timer: number) => void) {
    this.kernel = kernel;
    this.clocks = clocks;
    this.nodes = nodes;
    this.kind = kernel.register("timer", (node, timer) => {
      if (this.isInlineTimer(node, timer)) this.events[node] = NO_EVENT;
      else this.overflow[node]?.delete(timer);
      onExpire(node, timer);
    });
  }

  /**
   * (Re)starts a timer.
   * @param delayUs on the local clock
   */
  set(node: number, timer: number, delayUs: number): void {
    this.cancel(node, timer);
    const afterUs = Math.ceil(delayUs / this.clocks.rate(node));
    if (this.events.length === 0) {
      this.events = new Float64Array(this.nodes).fill(NO_EVENT);
      this.timerIds = new Int32Array(this.nodes);
    }
    if (this.events[node] === NO_EVENT) {
      this.timerIds[node] = timer;
      this.kernel.afterInto(this.events, node, afterUs, node, this.kind, timer);
      return;
    }
    this.overflow[node] ??= new Map();
    this.overflow[node].set(timer, this.kernel.schedule(this.kernel.nowUs + afterUs, node, this.kind, timer));
  }

  cancel(node: number, timer: number): void {
    if (this.isInlineTimer(node, timer)) this.kernel.cancelIn(this.events, node);
    else {
      const others = this.overflow[node];
      this.kernel.cancel(others?.get(timer) ?? NO_EVENT);
      others?.delete(timer);
    }
  }

  /** Cancels all timers of a node that goes down. */
  cancelAll(node: number): void {
    if (this.events.length === 0) return;
    this.kernel.cancelIn(this.events, node);
    for (const event of this.overflow[node]?.values() ?? []) this.kernel.cancel(event);
    this.overflow[node] = undefined;
  }

  private isInlineTimer(node: number, timer: number): boolean {
    return this.timerIds[node] === timer && this.events[node] !== NO_EVENT;
  }
}
