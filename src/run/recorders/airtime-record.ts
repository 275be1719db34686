/** Records the airtime from which the channel's throughput follows. */

import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../sim/observer.ts";

/** Sums the airtime of the data frames that begin after the warm-up, and of those among them that were received. */
export class AirtimeRecord implements Observer {
  sentUs = 0;
  receivedUs = 0;
  /** Of each node's latest frame: its destination, and its airtime until it is received. */
  private readonly destination: Int32Array;
  private readonly unreceivedUs: Float64Array;
  private readonly warmupUs: number;

  constructor(nodes: number, warmupUs = 0) {
    this.destination = new Int32Array(nodes);
    this.unreceivedUs = new Float64Array(nodes);
    this.warmupUs = warmupUs;
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number, _bytes: number, to: number, frame: Uint8Array): void {
    const isCounted = frame.length > 0 && startUs >= this.warmupUs;
    this.destination[node] = to;
    this.unreceivedUs[node] = isCounted ? airtimeUs : 0;
    this.sentUs += this.unreceivedUs[node];
  }

  frameOutcome(receiver: number, transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    const to = this.destination[transmitter];
    if (outcome !== "received" || (to >= 0 && to !== receiver)) return;
    this.receivedUs += this.unreceivedUs[transmitter];
    this.unreceivedUs[transmitter] = 0;
  }
}
