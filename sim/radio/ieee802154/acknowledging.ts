/**
 * Acknowledgements: sent one turnaround time after a unicast frame, without CCA (IEEE Std 802.15.4-2006, 7.5.6.4.2). Also detects
 * duplicates caused by a lost ACK.
 */

import type { Kernel } from "../../kernel/kernel.ts";
import type { WirelessChannel } from "../../net/air/air.ts";
import { RADIO_MODE } from "../../net/air/air-contract.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import type { FrameQueue } from "./frame-queue.ts";
import type { MacState } from "./service.ts";
import * as phy from "./standard.ts";
import type { Strobing } from "./strobing.ts";
import type { Transmitter } from "./transmissions.ts";

const NO_PAYLOAD = new Uint8Array(0);

export interface AckSenderOptions {
  readonly kernel: Kernel;
  readonly air: WirelessChannel;
  readonly transmissions: Transmitter;
  readonly strobing: Strobing;
  readonly listener: RadioListener;
  readonly queue: FrameQueue;
  readonly service: MacState;
  /** Switches a node to receive after transmitting. */
  turnToListening(node: number): void;
  /** Puts a duty-cycled radio back to sleep if it is idle. */
  rest(node: number): void;
}

export class AckSender {
  /** Per node: whether an ACK is pending or on the air. */
  readonly active: Uint8Array;
  private readonly parts: AckSenderOptions;
  /** Per node: ordinal of the frame most recently acknowledged. */
  private readonly ordinal: Int32Array;
  private readonly sendKind: number;
  private readonly endKind: number;

  constructor(parts: AckSenderOptions) {
    const { nodes } = parts.air.rows;
    this.parts = parts;
    this.active = new Uint8Array(nodes);
    this.ordinal = new Int32Array(nodes);
    this.sendKind = parts.kernel.register("acknowledge", (node, to) => this.send(node, to));
    this.endKind = parts.kernel.register("acknowledgement ends", (node) => this.end(node));
  }

  /** Schedules the ACK for a received unicast frame. Returns false for a duplicate. */
  begin(node: number, from: number): boolean {
    const { air, kernel, queue, service } = this.parts;
    this.active[node] = 1;
    this.ordinal[node] = service.ordinal[from];
    air.mode[node] = RADIO_MODE.turning;
    kernel.after(phy.TURNAROUND_US, node, this.sendKind, from);
    return queue.deliver(service.slot[from]);
  }

  /** Whether a node's ACK is for the sender's current frame. */
  isFor(node: number, sender: number): boolean {
    return this.ordinal[node] === this.parts.service.ordinal[sender];
  }

  /**
   * Cancels the ACK on node failure; `Air` aborts any transmission. Stale events are harmless: they fire before the restarted node can
   * receive a whole frame.
   */
  stop(node: number): void {
    this.active[node] = 0;
  }

  private send(node: number, to: number): void {
    if (this.active[node] === 0) return;
    const { kernel, transmissions, listener } = this.parts;
    const airtimeUs = phy.airtimeUs(phy.ACK_MPDU_BYTES);
    listener.radioState(node, "transmit");
    listener.frameOnAir(node, airtimeUs, phy.ACK_MPDU_BYTES + phy.PHY_OVERHEAD_BYTES, to, NO_PAYLOAD);
    if (transmissions.begin(node, phy.ACK_MPDU_BYTES, to)) this.end(node);
    else kernel.after(airtimeUs, node, this.endKind);
  }

  private end(node: number): void {
    if (this.active[node] === 0) return;
    const { air, strobing, turnToListening, rest } = this.parts;
    const to = air.destination[node];
    turnToListening(node);
    air.end(node, true);
    this.active[node] = 0;
    rest(node);
    strobing.onAckSent(node, to);
  }
}
