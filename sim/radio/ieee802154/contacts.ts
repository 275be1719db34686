/**
 * Per link: time of the last ACK, and misses since. Most nodes send only to their parent, so the first receiver is stored in an array and
 * any others in a map.
 */
import { MISSES_MAX, MISSING_MAX_US } from "./low-power-listening.ts";

const NOBODY = -1;

export class AckHistory {
  private readonly clock: { readonly nowUs: number };
  private readonly first: Int32Array;
  private readonly firstUs: Float64Array;
  private readonly nodes: number;
  /** Keyed by transmitter · nodes + receiver. */
  private readonly further = new Map<number, number>();
  /** Missed ACKs since the last contact, keyed as above. Sparse. */
  private readonly misses = new Map<number, { count: number; readonly sinceUs: number }>();

  constructor(nodes: number, clock: { readonly nowUs: number }) {
    this.clock = clock;
    this.nodes = nodes;
    this.first = new Int32Array(nodes).fill(NOBODY);
    this.firstUs = new Float64Array(nodes);
  }

  /** Time since the last ACK; `undefined` if there was none or it has expired. */
  agoUs(transmitter: number, receiver: number): number | undefined {
    const { nowUs } = this.clock;
    if (this.first[transmitter] === receiver) return nowUs - this.firstUs[transmitter];
    const lastUs = this.further.get(transmitter * this.nodes + receiver);
    return lastUs === undefined ? undefined : nowUs - lastUs;
  }

  note(transmitter: number, receiver: number): void {
    const { first } = this;
    if (this.misses.size > 0) this.misses.delete(transmitter * this.nodes + receiver);
    const { nowUs } = this.clock;
    if (first[transmitter] === NOBODY) {
      first[transmitter] = receiver;
      this.further.delete(transmitter * this.nodes + receiver);
    }
    if (first[transmitter] === receiver) this.firstUs[transmitter] = nowUs;
    else this.further.set(transmitter * this.nodes + receiver, nowUs);
  }

  /** Forgets the contact after too many misses, or after missing for too long. */
  recordMiss(transmitter: number, receiver: number): void {
    if (this.agoUs(transmitter, receiver) === undefined) return;
    const pair = transmitter * this.nodes + receiver;
    const { nowUs } = this.clock;
    const misses = this.misses.get(pair) ?? { count: 0, sinceUs: nowUs };
    misses.count++;
    this.misses.set(pair, misses);
    if (misses.count >= MISSES_MAX || nowUs - misses.sinceUs >= MISSING_MAX_US) this.forget(transmitter, receiver);
  }

  private forget(transmitter: number, receiver: number): void {
    this.misses.delete(transmitter * this.nodes + receiver);
    if (this.first[transmitter] === receiver) this.first[transmitter] = NOBODY;
    else this.further.delete(transmitter * this.nodes + receiver);
  }
}
