/** Trickle timers (RFC 6206), one per node. */
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import { RPL_DEFAULTS, type TrickleSettings } from "./settings.ts";

/** Called once per interval; `isRedundant` if the node has received enough consistent messages to suppress its own. */
type Transmit = (node: number, isRedundant: boolean) => void;

export class Trickle {
  private readonly kernel: Kernel;
  private readonly random: (node: number) => number;
  private readonly transmit: Transmit;
  private readonly settings: TrickleSettings;
  /** Each node's current interval; 0 if stopped. */
  private readonly intervalUs: Float64Array;
  /** Rest of the interval after the pending transmission; 0 once it is sent. */
  private readonly remainingUs: Float64Array;
  /** Consistent messages received in the interval. */
  private readonly received: Uint32Array;
  private readonly pending: Float64Array;
  private readonly kind: number;

  constructor(
    kernel: Kernel,
    nodes: number,
    random: (node: number) => number,
    transmit: Transmit,
    settings: TrickleSettings = RPL_DEFAULTS.trickle,
  ) {
    this.kernel = kernel;
    this.random = random;
    this.transmit = transmit;
    this.settings = settings;
    this.received = new Uint32Array(nodes);
    this.intervalUs = new Float64Array(nodes);
    this.remainingUs = new Float64Array(nodes);
    this.pending = new Float64Array(nodes).fill(NO_EVENT);
    this.kind = kernel.register("rpl information", (node) => this.onTimer(node));
  }

  isRunning(node: number): boolean {
    return this.intervalUs[node] > 0;
  }

  /** 0 if stopped. */
  currentIntervalUs(node: number): number {
    return this.intervalUs[node];
  }

  /** Starts the minimum interval, unless it is already running. */
  reset(node: number): void {
    const { minIntervalUs } = this.settings;
    if (this.intervalUs[node] !== minIntervalUs) this.beginInterval(node, minIntervalUs);
  }

  /** Stays silent until a reset, but counts as running. */
  rest(node: number): void {
    this.kernel.cancelIn(this.pending, node);
    this.intervalUs[node] = Infinity;
  }

  countConsistent(node: number): void {
    this.received[node]++;
  }

  stop(node: number): void {
    this.kernel.cancelIn(this.pending, node);
    this.intervalUs[node] = 0;
  }

  private beginInterval(node: number, intervalUs: number): void {
    const transmitUs = Math.floor((intervalUs / 2) * (1 + this.random(node)));
    this.intervalUs[node] = intervalUs;
    this.received[node] = 0;
    this.remainingUs[node] = intervalUs - transmitUs;
    this.wait(node, transmitUs);
  }

  private onTimer(node: number): void {
    const { minIntervalUs, doublings, redundancy, rests } = this.settings;
    const remainingUs = this.remainingUs[node];
    if (remainingUs === 0) {
      const maxIntervalUs = minIntervalUs * (1 << doublings);
      if (rests && this.intervalUs[node] === maxIntervalUs) this.rest(node);
      else this.beginInterval(node, Math.min(maxIntervalUs, 2 * this.intervalUs[node]));
      return;
    }
    this.remainingUs[node] = 0;
    this.wait(node, remainingUs);
    this.transmit(node, redundancy > 0 && this.received[node] >= redundancy);
  }

  private wait(node: number, delayUs: number): void {
    this.kernel.cancelIn(this.pending, node);
    this.kernel.afterInto(this.pending, node, delayUs, node, this.kind);
  }
}
