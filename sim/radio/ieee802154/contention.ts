/**
 * Channel access: unslotted CSMA-CA (IEEE Std 802.15.4-2006, 7.5.1.4). Strobes use a longer CCA, timed to the receiver's wake-up.
 * Deferrable frames are never dropped for a busy channel.
 */

import type { Air } from "../../net/air/air.ts";
import { MODE } from "../../net/air/air-contract.ts";
import { Agenda, type AgendaParts } from "./agenda.ts";
import type { AwakeAccount } from "./awake-account.ts";
import { NO_FRAME } from "./frame-queue.ts";
import { SENDER_CHECK_US, SENDER_CHECKS } from "./low-power-listening.ts";
import { PHASE, type Service } from "./service.ts";
import * as phy from "./standard.ts";

export interface ContentionParts extends AgendaParts {
  readonly air: Air;
  readonly account: AwakeAccount;
  readonly service: Service;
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

export class Contention {
  readonly agenda: Agenda;
  private readonly parts: ContentionParts;
  private readonly assessKind: number;
  private readonly alohaKind: number;

  constructor(parts: ContentionParts) {
    this.parts = parts;
    this.agenda = new Agenda(parts.air.rows.nodes, parts);
    this.assessKind = parts.service.register("clear channel assessment", (node) => this.assess(node));
    this.alohaKind = parts.service.register("unchecked access", (node) => parts.goAhead(node, 0));
  }

  /** Starts on an idle node's next frame, if any. */
  next(node: number): void {
    const slot = this.agenda.choose(node);
    if (slot === NO_FRAME) this.parts.service.clear(node);
    else this.begin(node, slot);
  }

  /** Re-selects the frame of a waiting node after another has been queued. */
  reconsider(node: number): void {
    const { kernel, queue, air, service } = this.parts;
    const current = service.slot[node];
    const isLookingAlready = queue.attemptUs[current] <= kernel.nowUs;
    if (isLookingAlready) return;
    const slot = this.agenda.choose(node);
    if (slot === current && this.agenda.hasToWait(node, slot)) return;
    service.callOff(node);
    air.endAssessment(node);
    this.begin(node, slot);
  }

  /** Retries the current frame. A deferrable frame is postponed, and others may overtake it. */
  again(node: number): void {
    const { service } = this.parts;
    if (!this.agenda.isPatient(node, service.slot[node])) {
      this.contend(node);
      return;
    }
    this.agenda.postpone(node, service.slot[node]);
    this.next(node);
  }

  private isStrobe(slot: number, node: number): boolean {
    const { access, strobing, queue } = this.parts;
    return access === "csma-ca" && strobing.isNeeded(node, queue.addressee(slot));
  }

  private begin(node: number, slot: number): void {
    const { kernel, queue, air, service } = this.parts;
    service.take(node, slot);
    if (!this.agenda.hasToWait(node, slot)) {
      this.contend(node);
      return;
    }
    service.phase[node] = PHASE.waiting;
    const waitUs = queue.attemptUs[slot] - kernel.nowUs;
    air.beginAssessment(node, waitUs);
    service.plan(node, this.assessKind, waitUs + (this.isStrobe(slot, node) ? SENDER_CHECK_US : phy.CCA_US));
  }

  private contend(node: number): void {
    const { air, access, queue, backoff, service } = this.parts;
    const readyUs = this.agenda.spacingUs(node);
    service.phase[node] = PHASE.contending;
    if (access === "aloha") {
      service.plan(node, this.alohaKind, readyUs);
      return;
    }
    const waitUs = readyUs + backoff.unslottedUs(node, queue.busyAttempts[service.slot[node]]);
    air.beginAssessment(node, waitUs);
    service.plan(node, this.assessKind, waitUs + phy.CCA_US);
  }

  private assess(node: number): void {
    const { air, account, listening, queue, service, windows, isAcknowledging, isExpecting, goAhead, giveUp } =
      this.parts;
    const slot = service.slot[node];
    const isBusy = air.endAssessment(node) || isAcknowledging(node);
    if (air.mode[node] === MODE.asleep) {
      if (this.isStrobe(slot, node)) account.book(node, SENDER_CHECK_US, 0, SENDER_CHECKS * listening.checkOnUs(node));
      else account.book(node, phy.CCA_US);
    }
    if (isExpecting(node)) this.again(node);
    else if (!isBusy) {
      if (this.agenda.isForWindow(node, slot)) windows!.open(queue.addressee(slot));
      goAhead(node, phy.TURNAROUND_US);
    } else if (this.agenda.isPatient(node, slot) || ++queue.busyAttempts[slot] <= phy.MAX_CSMA_BACKOFFS)
      this.again(node);
    else giveUp(node);
  }
}
