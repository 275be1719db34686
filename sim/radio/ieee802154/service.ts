/** Per-node MAC state: the current frame, its phase and its pending events. */
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import { type FrameQueue, NO_FRAME } from "./frame-queue.ts";

/**
 * Phases of the current frame. `waiting`: for the receiver's wake-up or a retry; another frame may overtake it. From `turning` on, a
 * duty-cycled radio stays on.
 */
export const PHASE = { idle: 0, waiting: 1, contending: 2, turning: 3, sending: 4, awaiting: 5 } as const;

export class MacState {
  readonly phase: Uint8Array;
  /** Queue slot of the current frame, or {@link NO_FRAME}. */
  readonly slot: Int32Array;
  /** Its ordinal, used to detect duplicates. */
  readonly ordinal: Int32Array;
  /** Generation counter; events with an older value are stale. */
  readonly serial: Int32Array;
  /** Pending timeout, usually cancelled: the end of a strobe or of the ACK wait. */
  readonly step: Float64Array;
  private readonly kernel: Kernel;
  private readonly queue: FrameQueue;

  constructor(nodes: number, kernel: Kernel, queue: FrameQueue) {
    this.kernel = kernel;
    this.queue = queue;
    this.phase = new Uint8Array(nodes);
    this.slot = new Int32Array(nodes).fill(NO_FRAME);
    this.ordinal = new Int32Array(nodes);
    this.serial = new Int32Array(nodes);
    this.step = new Float64Array(nodes).fill(NO_EVENT);
  }

  /** Registers an event handler that ignores stale events. */
  register(name: string, take: (node: number) => void): number {
    return this.kernel.register(name, (node, serial) => {
      if (serial === this.serial[node]) take(node);
    });
  }

  schedule(node: number, kind: number, afterUs: number): void {
    this.kernel.after(afterUs, node, kind, this.serial[node]);
  }

  cancelPending(node: number): void {
    this.serial[node]++;
    this.kernel.cancelIn(this.step, node);
  }

  setCurrent(node: number, slot: number): void {
    this.slot[node] = slot;
    this.ordinal[node] = this.queue.ordinalOf(slot);
  }

  clear(node: number): void {
    this.slot[node] = NO_FRAME;
    this.phase[node] = PHASE.idle;
  }
}
