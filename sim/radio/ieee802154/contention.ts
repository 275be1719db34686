/**
 * Channel access: unslotted CSMA-CA (IEEE Std 802.15.4-2006, 7.5.1.4). Strobes use a longer CCA, timed to the receiver's wake-up.
 * Deferrable frames are never dropped for a busy channel.
 */

import type { WirelessChannel } from "../../net/air/air.ts";
import { RADIO_MODE } from "../../net/air/air-contract.ts";
import { FrameScheduler, type FrameSchedulerOptions } from "./agenda.ts";
import type { ListenTimeAccount } from "./awake-account.ts";
import { NO_FRAME } from "./frame-queue.ts";
import { SENDER_CHECK_US, SENDER_CHECKS } from "./low-power-listening.ts";
import { PHASE, type MacState } from "./service.ts";
import * as phy from "./standard.ts";

export interface CsmaCaOptions extends FrameSchedulerOptions {
  readonly air: WirelessChannel;
  readonly account: ListenTimeAccount;
  readonly service: MacState;
  /** `aloha` skips CCA and back-off, for validation against theory. */
  readonly access: "csma-ca" | "aloha";
  /** Whether a node has an ACK pending. */
  isAcknowledging(node: number): boolean;
  /** Whether a node is waiting for the next frame of a burst. */
  isExpecting(node: number): boolean;
  /** Transmits the current frame after `afterUs`. Must be the event's last action. */
  goAhead(node: number, afterUs: number): void;
  /** Reports a channel access failure. */
  giveUp(node: number): void;
}

export class CsmaCa {
  readonly scheduler: FrameScheduler;
  private readonly parts: CsmaCaOptions;
  private readonly ccaKind: number;
  private readonly alohaKind: number;

  constructor(parts: CsmaCaOptions) {
    this.parts = parts;
    this.scheduler = new FrameScheduler(parts.air.rows.nodes, parts);
    this.ccaKind = parts.service.register("clear channel assessment", (node) => this.performCca(node));
    this.alohaKind = parts.service.register("unchecked access", (node) => parts.goAhead(node, 0));
  }

  /** Starts on an idle node's next frame, if any. */
  next(node: number): void {
    const slot = this.scheduler.nextFrame(node);
    if (slot === NO_FRAME) this.parts.service.clear(node);
    else this.begin(node, slot);
  }

  /** Re-selects the frame of a waiting node after another has been queued. */
  reconsider(node: number): void {
    const { kernel, queue, air, service } = this.parts;
    const current = service.slot[node];
    const isLookingAlready = queue.attemptUs[current] <= kernel.nowUs;
    if (isLookingAlready) return;
    const slot = this.scheduler.nextFrame(node);
    if (slot === current && this.scheduler.hasToWait(node, slot)) return;
    service.cancelPending(node);
    air.endAssessment(node);
    this.begin(node, slot);
  }

  /** Retries the current frame. A deferrable frame is postponed, and others may overtake it. */
  retry(node: number): void {
    const { service } = this.parts;
    if (!this.scheduler.isDeferrable(node, service.slot[node])) {
      this.contend(node);
      return;
    }
    this.scheduler.postpone(node, service.slot[node]);
    this.next(node);
  }

  private isStrobe(slot: number, node: number): boolean {
    const { access, strobing, queue } = this.parts;
    return access === "csma-ca" && strobing.isNeeded(node, queue.addressee(slot));
  }

  private begin(node: number, slot: number): void {
    const { kernel, queue, air, service } = this.parts;
    service.setCurrent(node, slot);
    if (!this.scheduler.hasToWait(node, slot)) {
      this.contend(node);
      return;
    }
    service.phase[node] = PHASE.waiting;
    const waitUs = queue.attemptUs[slot] - kernel.nowUs;
    air.beginAssessment(node, waitUs);
    service.schedule(node, this.ccaKind, waitUs + (this.isStrobe(slot, node) ? SENDER_CHECK_US : phy.CCA_US));
  }

  private contend(node: number): void {
    const { air, access, queue, backoff, service } = this.parts;
    const readyUs = this.scheduler.spacingUs(node);
    service.phase[node] = PHASE.contending;
    if (access === "aloha") {
      service.schedule(node, this.alohaKind, readyUs);
      return;
    }
    const waitUs = readyUs + backoff.unslottedUs(node, queue.busyAttempts[service.slot[node]]);
    air.beginAssessment(node, waitUs);
    service.schedule(node, this.ccaKind, waitUs + phy.CCA_US);
  }

  private performCca(node: number): void {
    const { air, account, listening, queue, service, windows, isAcknowledging, isExpecting, goAhead, giveUp } =
      this.parts;
    const slot = service.slot[node];
    const isBusy = air.endAssessment(node) || isAcknowledging(node);
    if (air.mode[node] === RADIO_MODE.asleep) {
      if (this.isStrobe(slot, node)) account.book(node, SENDER_CHECK_US, 0, SENDER_CHECKS * listening.checkOnUs(node));
      else account.book(node, phy.CCA_US);
    }
    if (isExpecting(node)) this.retry(node);
    else if (!isBusy) {
      if (this.scheduler.isForWindow(node, slot)) windows!.open(queue.addressee(slot));
      goAhead(node, phy.TURNAROUND_US);
    } else if (this.scheduler.isDeferrable(node, slot) || ++queue.busyAttempts[slot] <= phy.MAX_CSMA_BACKOFFS)
      this.retry(node);
    else giveUp(node);
  }
}
