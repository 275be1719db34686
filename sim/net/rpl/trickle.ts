/**
 * Trickle timers (RFC 6206) with Contiki-NG's parameters (rpl-conf.h): a minimum interval of 2^12 ms, 8 doublings, and no suppression
 * (RPL_DIO_REDUNDANCY = 0).
 */
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";

const INTERVAL_MIN_US = 4_096_000;
const INTERVAL_MAX_US = INTERVAL_MIN_US * 256;

export class Trickle {
  private readonly kernel: Kernel;
  private readonly random: (node: number) => number;
  private readonly transmit: (node: number) => void;
  /** Each node's current interval; 0 if stopped. */
  private readonly intervalUs: Float64Array;
  /** Rest of the interval after the pending transmission; 0 once it is sent. */
  private readonly remainingUs: Float64Array;
  private readonly pending: Float64Array;
  private readonly kind: number;

  constructor(kernel: Kernel, nodes: number, random: (node: number) => number, transmit: (node: number) => void) {
    this.kernel = kernel;
    this.random = random;
    this.transmit = transmit;
    this.intervalUs = new Float64Array(nodes);
    this.remainingUs = new Float64Array(nodes);
    this.pending = new Float64Array(nodes).fill(NO_EVENT);
    this.kind = kernel.register("rpl information", (node) => this.onTimer(node));
  }

  isRunning(node: number): boolean {
    return this.intervalUs[node] > 0;
  }

  /** Starts the minimum interval, unless it is already running. */
  reset(node: number): void {
    if (this.intervalUs[node] !== INTERVAL_MIN_US) this.beginInterval(node, INTERVAL_MIN_US);
  }

  stop(node: number): void {
    this.kernel.cancelIn(this.pending, node);
    this.intervalUs[node] = 0;
  }

  private beginInterval(node: number, intervalUs: number): void {
    const transmitUs = Math.floor((intervalUs / 2) * (1 + this.random(node)));
    this.intervalUs[node] = intervalUs;
    this.remainingUs[node] = intervalUs - transmitUs;
    this.wait(node, transmitUs);
  }

  private onTimer(node: number): void {
    const remainingUs = this.remainingUs[node];
    if (remainingUs === 0) {
      this.beginInterval(node, Math.min(INTERVAL_MAX_US, 2 * this.intervalUs[node]));
      return;
    }
    this.remainingUs[node] = 0;
    this.wait(node, remainingUs);
    this.transmit(node);
  }

  private wait(node: number, delayUs: number): void {
    this.kernel.cancelIn(this.pending, node);
    this.kernel.afterInto(this.pending, node, delayUs, node, this.kind);
  }
}
