/** Protocol timers of all nodes. A timer has a small integer ID chosen by the node and runs on its local clock. */
import { type Kernel, NO_EVENT } from "../kernel/kernel.ts";
import type { Clocks } from "./clocks.ts";

/** Our choice: the built-in protocols seldom run more timers at once. */
const MAX_COLUMNS = 4;

/** The event and ID of one timer per node. */
interface TimerColumn {
  readonly events: Float64Array;
  readonly timerIds: Int32Array;
}

export class Timers {
  private readonly kernel: Kernel;
  private readonly clocks: Clocks;
  private readonly nodes: number;
  /** Allocated on first use: many protocols set no timer, or one at a time. */
  private readonly columns: TimerColumn[] = [];
  /** Events of any further timers. */
  private readonly overflow: (Map<number, number> | undefined)[] = [];
  private readonly kind: number;

  /** @param onExpire called after the expired timer has been cleared */
  constructor(nodes: number, kernel: Kernel, clocks: Clocks, onExpire: (node: number, timer: number) => void) {
    this.kernel = kernel;
    this.clocks = clocks;
    this.nodes = nodes;
    this.kind = kernel.register("timer", (node, timer) => {
      const column = this.columnOf(node, timer);
      if (column !== undefined) column.events[node] = NO_EVENT;
      else this.overflow[node]?.delete(timer);
      onExpire(node, timer);
    });
  }

  /**
   * (Re)starts a timer.
   * @param delayUs on the local clock
   */
  set(node: number, timer: number, delayUs: number, name?: string): void {
    this.cancel(node, timer);
    this.kernel.nameNextEvent(name);
    const afterUs = Math.ceil(delayUs / this.clocks.rate(node));
    const column = this.freeColumn(node);
    if (column !== undefined) {
      column.timerIds[node] = timer;
      this.kernel.afterInto(column.events, node, afterUs, node, this.kind, timer);
      return;
    }
    this.overflow[node] ??= new Map();
    this.overflow[node].set(timer, this.kernel.schedule(this.kernel.nowUs + afterUs, node, this.kind, timer));
  }

  cancel(node: number, timer: number): void {
    const column = this.columnOf(node, timer);
    if (column !== undefined) this.kernel.cancelIn(column.events, node);
    else {
      const others = this.overflow[node];
      this.kernel.cancel(others?.get(timer) ?? NO_EVENT);
      others?.delete(timer);
    }
  }

  /** Cancels all timers of a node that goes down. */
  cancelAll(node: number): void {
    for (const { events } of this.columns) this.kernel.cancelIn(events, node);
    for (const event of this.overflow[node]?.values() ?? []) this.kernel.cancel(event);
    this.overflow[node]?.clear();
  }

  /** The longest wait for a pending timer, of those below `limitUs`; 0 without one. */
  longestPendingUs(limitUs: number): number {
    const { kernel } = this;
    const lists = [
      ...this.columns.map(({ events }) => events),
      ...this.overflow.flatMap((timers) => timers?.values() ?? []),
    ];
    let longestUs = 0;
    for (const events of lists)
      for (const event of events) {
        const waitUs = event === NO_EVENT ? 0 : kernel.timeOfUs(event) - kernel.nowUs;
        if (waitUs < limitUs) longestUs = Math.max(longestUs, waitUs);
      }
    return longestUs;
  }

  private columnOf(node: number, timer: number): TimerColumn | undefined {
    for (const column of this.columns)
      if (column.timerIds[node] === timer && column.events[node] !== NO_EVENT) return column;
    return undefined;
  }

  private freeColumn(node: number): TimerColumn | undefined {
    const { columns, nodes } = this;
    for (const column of columns) if (column.events[node] === NO_EVENT) return column;
    if (columns.length === MAX_COLUMNS) return undefined;
    columns.push({ events: new Float64Array(nodes).fill(NO_EVENT), timerIds: new Int32Array(nodes) });
    return columns.at(-1);
  }
}
