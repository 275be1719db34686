/** Energy accounting for windows widened by clock drift. Charged at each resynchronisation, because empty windows have no events. */
import type { Kernel } from "../../kernel/kernel.ts";
import type { WirelessChannel } from "../../net/air/air.ts";
import { RADIO_MODE } from "../../net/air/air-contract.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import * as csl from "./csl.ts";
import type { WakeSchedule, ListeningPolicy } from "./listening.ts";

type CslLeafPolicy = Extract<ListeningPolicy, { readonly kind: "csl" }>;

interface WindowWideningOptions {
  readonly kernel: Pick<Kernel, "nowUs">;
  readonly air: Pick<WirelessChannel, "mode">;
  readonly listening: WakeSchedule;
  readonly listener: Pick<RadioListener, "book">;
}

export class WindowWidening {
  /** Per leaf: total window time beyond the shortest window. */
  readonly widenedUs: Float64Array;
  private readonly parts: WindowWideningOptions;
  private readonly lastSyncUs: Float64Array;
  /** Per leaf: window time cut off by frames since the last synchronisation. */
  private readonly unspentUs: Float64Array;

  constructor(parts: WindowWideningOptions) {
    const { length } = parts.listening.policies;
    this.parts = parts;
    this.widenedUs = new Float64Array(length);
    this.lastSyncUs = new Float64Array(length);
    this.unspentUs = new Float64Array(length);
  }

  start(leaf: number): void {
    this.lastSyncUs[leaf] = this.parts.kernel.nowUs;
    this.unspentUs[leaf] = 0;
  }

  /** Corrects for a window cut short by a frame. It is charged like any other window, so the time spent in it would count twice. */
  cut(leaf: number, spentUs: number, leftUs: number): void {
    this.bookListening(leaf, -spentUs);
    this.unspentUs[leaf] += leftUs - spentUs;
  }

  /** Charges the widening since the last synchronisation, and resynchronises. */
  settle(leaf: number): void {
    const { kernel, air, listening } = this.parts;
    if (air.mode[leaf] === RADIO_MODE.down) return;
    const { periodUs, clockTolerancePpm } = this.policyOf(leaf);
    const fromUs = this.lastSyncUs[leaf];
    const firstUs = listening.nextWindowUs(leaf, fromUs + 1) - fromUs;
    const windows = Math.max(0, Math.floor((kernel.nowUs - fromUs - firstUs) / periodUs) + 1);
    const agesUs = windows * firstUs + (periodUs * windows * (windows - 1)) / 2;
    const mostUs = windows * (periodUs - csl.SHORTEST_WINDOW_US);
    const widerUs = Math.min(2 * csl.driftUs(clockTolerancePpm, agesUs), mostUs) - this.unspentUs[leaf];
    const longerUs = Math.max(0, Math.round(widerUs));
    this.lastSyncUs[leaf] = kernel.nowUs;
    this.unspentUs[leaf] = 0;
    if (longerUs === 0) return;
    this.widenedUs[leaf] += longerUs;
    this.bookListening(leaf, longerUs);
  }

  /** Charges listening in place of sampling. */
  private bookListening(leaf: number, durationUs: number): void {
    const { air, listener } = this.parts;
    listener.book(leaf, "listen", durationUs);
    // For a sleeping radio, the link layer subtracts the sampling time itself.
    if (air.mode[leaf] !== RADIO_MODE.asleep) listener.book(leaf, "sampling", -durationUs);
  }

  /** Widening of the current window on each side. */
  driftUs(leaf: number): number {
    const { periodUs, clockTolerancePpm } = this.policyOf(leaf);
    const drift = csl.driftUs(clockTolerancePpm, this.parts.kernel.nowUs - this.lastSyncUs[leaf]);
    return Math.min(drift, (periodUs - csl.SHORTEST_WINDOW_US) / 2);
  }

  private policyOf(leaf: number): CslLeafPolicy {
    return this.parts.listening.policies[leaf] as CslLeafPolicy;
  }
}
