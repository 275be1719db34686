/**
 * The back-off procedure of DCF (IEEE Std 802.11-2016, 10.3.4.3). A station's counter runs once the medium has been idle for DIFS, is frozen
 * while the medium is busy, and resumes where it stopped.
 * A slot is the time that a station needs to detect a frame and hold back its own (10.3.7), so a counter that expires less than a slot after
 * another frame began is not frozen, and the two frames collide.
 */

import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import type { WirelessChannel } from "../../net/air/wireless-channel.ts";
import { SIFS_US } from "./standard.ts";

const NOT_CONTENDING = -1;

export class Contention {
  private readonly kernel: Kernel;
  private readonly air: WirelessChannel;
  private readonly slotUs: number;
  private readonly difsUs: number;
  /** The stations in back-off, unordered, and each node's index among them. */
  private readonly contenders: number[] = [];
  private readonly indices: Int32Array;
  /** Per station: its counter, and when that began or begins to run. */
  private readonly slotsLeft: Int32Array;
  private readonly countsFromUs: Float64Array;
  /** Per station: the event at which its counter expires; {@link NO_EVENT} while it is frozen. */
  private readonly expiries: Float64Array;
  /** Per node: the end of its network allocation vector (NAV). */
  private readonly reservedUntilUs: Float64Array;
  private readonly expiryKind: number;

  /** @param onAccess called when a station's counter expires */
  constructor(kernel: Kernel, air: WirelessChannel, slotUs: number, onAccess: (node: number) => void) {
    const { nodes } = air.rows;
    this.kernel = kernel;
    this.air = air;
    this.slotUs = slotUs;
    this.difsUs = SIFS_US + 2 * slotUs;
    this.indices = new Int32Array(nodes).fill(NOT_CONTENDING);
    this.slotsLeft = new Int32Array(nodes);
    this.countsFromUs = new Float64Array(nodes);
    this.expiries = new Float64Array(nodes).fill(NO_EVENT);
    this.reservedUntilUs = new Float64Array(nodes);
    this.expiryKind = kernel.register("back-off ends", (node) => {
      this.expiries[node] = NO_EVENT;
      this.cancel(node);
      onAccess(node);
    });
  }

  /** Starts the back-off of a station that has none. */
  start(node: number, slots: number): void {
    this.indices[node] = this.contenders.push(node) - 1;
    this.slotsLeft[node] = slots;
    this.sense(node);
  }

  /** Whether a station is in its back-off. */
  has(node: number): boolean {
    return this.indices[node] !== NOT_CONTENDING;
  }

  /** Ends a station's back-off, if it has one. */
  cancel(node: number): void {
    const { contenders, indices } = this;
    const index = indices[node];
    if (index === NOT_CONTENDING) return;
    const last = contenders.pop()!;
    if (last !== node) contenders[index] = last;
    indices[last] = index;
    indices[node] = NOT_CONTENDING;
    this.kernel.cancelIn(this.expiries, node);
  }

  /** Virtual carrier sense: a node whose reception ends now treats the medium as busy for `durationUs` more. */
  reserve(node: number, durationUs: number): void {
    this.reservedUntilUs[node] = this.kernel.nowUs + durationUs;
  }

  /** Freezes or resumes the counters around a transmitter. Call it after its frame has begun or ended. */
  senseAround(transmitter: number): void {
    const { contenders, indices } = this;
    const { start, end, receiver } = this.air.rows;
    const from = start[transmitter];
    const to = end[transmitter];
    if (contenders.length <= to - from) for (let i = 0; i < contenders.length; i++) this.sense(contenders[i]);
    else
      for (let link = from; link < to; link++)
        if (indices[receiver[link]] !== NOT_CONTENDING) this.sense(receiver[link]);
  }

  private sense(node: number): void {
    this.air.beginCca(node, 0);
    const isBusy = this.air.endCca(node);
    const isFrozen = this.expiries[node] === NO_EVENT;
    if (isBusy && !isFrozen) this.freeze(node);
    else if (!isBusy && isFrozen) this.resume(node);
  }

  private freeze(node: number): void {
    // The slot in which the frame begins still counts as idle.
    const idleSlots = Math.ceil((this.kernel.nowUs - this.countsFromUs[node]) / this.slotUs);
    if (idleSlots >= this.slotsLeft[node]) return;
    this.slotsLeft[node] -= Math.max(0, idleSlots);
    this.kernel.cancelIn(this.expiries, node);
  }

  private resume(node: number): void {
    const { kernel } = this;
    const deferUs = Math.max(0, this.reservedUntilUs[node] - kernel.nowUs) + this.difsUs;
    this.countsFromUs[node] = kernel.nowUs + deferUs;
    kernel.afterInto(this.expiries, node, deferUs + this.slotUs * this.slotsLeft[node], node, this.expiryKind);
  }
}
