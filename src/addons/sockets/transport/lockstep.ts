/**
 * Lockstep execution makes a mesh of processes deterministic. A coordinator advances all clocks to one instant, waits for all sent frames
 * to arrive, and moves on to the next instant at which any node has work. Frames are delivered one latency after the instant of sending,
 * lowest sender address first.
 */
import type { Address } from "../../../../sim/host.ts";
import type { SteppedClock } from "./clock/stepped-clock.ts";

interface PendingFrame {
  readonly from: Address;
  readonly deliver: () => void;
}

export class Lockstep {
  readonly #clock: SteppedClock;
  readonly #latencyUs: number;
  /** In arrival order. */
  #pending: PendingFrame[] = [];
  #arrivedCount = 0;

  /** @param latencyUs delay from sending to delivery */
  constructor(clock: SteppedClock, latencyUs: number) {
    this.#clock = clock;
    this.#latencyUs = latencyUs;
  }

  /** Run time of this node's next event; `undefined` if there is none. */
  get nextUs(): number | undefined {
    const deliveryUs = this.#clock.runUs() + this.#latencyUs;
    const { nextUs } = this.#clock;
    if (this.#pending.length === 0) return nextUs;
    return nextUs === undefined ? deliveryUs : Math.min(nextUs, deliveryUs);
  }

  /** Queues a frame for a later step. */
  enqueue(frame: Uint8Array, from: Address, receive: (frame: Uint8Array, from: Address) => void): void {
    this.#arrivedCount++;
    this.#pending.push({ from, deliver: () => receive(frame, from) });
  }

  /**
   * Advances to an instant.
   * @param framesBefore total frames received when the mesh was last quiescent; later ones come from neighbours that have already made this
   * step
   * @throws StepError if the instant is past or not an integer
   */
  stepTo(runUs: number, framesBefore = this.#arrivedCount): void {
    const deliveryUs = this.#clock.runUs() + this.#latencyUs;
    const early = Math.max(0, this.#arrivedCount - framesBefore);
    const due = this.#pending.splice(0, this.#pending.length - early).sort((a, b) => a.from - b.from);
    for (const { deliver } of due) this.#clock.at(deliveryUs, deliver);
    this.#clock.stepTo(runUs);
  }
}
