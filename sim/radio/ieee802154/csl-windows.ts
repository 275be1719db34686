/**
 * Coordinated sampled listening (CSL, timing in `csl-timing.ts`): a leaf sleeps except for one window per period, in which its parent may send.
 *
 * The parent keeps a frame queued until just before the next window (`untilCcaUs`). After a clear CCA, `open` turns the leaf's receiver on;
 * the leaf acknowledges the frame and sleeps again. The leaf itself sends at any time, by CSMA-CA.
 *
 * Empty windows have no events. The mean sampling current covers the shortest window; widening due to clock drift is charged in small
 * instalments, and its rest when a frame resynchronises leaf and parent. An idle leaf polls to resynchronise. A detached leaf widens no window.
 * If the frame-pending bit is set, the leaf polls for the next frame at once, as in OpenThread (data_poll_sender.cpp, `ProcessRxFrame`).
 * Only the parent has a leaf's schedule.
 */

import type { SendOutcome } from "../../host.ts";
import { NO_EVENT } from "../../kernel/kernel.ts";
import { RADIO_MODE } from "../../net/air/channel-types.ts";
import type { DataListener } from "../../net/air/radio-listener.ts";
import * as csl from "./csl-timing.ts";
import { ATTACH_ATTEMPT_US, ParentSearch } from "./parent-search.ts";
import { dataRequest, type LeafOptions } from "./polling.ts";
import * as phy from "./standard.ts";
import type { ListeningPolicy } from "./wake-schedule.ts";

// Energy accounting for windows widened by clock drift.

type CslPolicy = Extract<ListeningPolicy, { readonly kind: "csl" }>;

/** Widening is charged whenever this much has accrued. Our choice: at the defaults, a contact comes first, which saves the event. */
const INSTALMENT_US = 20_000;
/** A leaf is down or detached. */
const NOT_SYNCED = -1;

class WindowWidening {
  /** Per leaf: total window time beyond the shortest window. */
  readonly widenedUs: Float64Array;
  private readonly parts: CslWindowsOptions;
  private readonly lastSyncUs: Float64Array;
  /** Per leaf: window time since the last synchronisation that is charged already, or was cut off by frames. */
  private readonly creditUs: Float64Array;
  private readonly instalmentEvent: Float64Array;
  private readonly instalmentKind: number;

  constructor(parts: CslWindowsOptions) {
    const { length } = parts.listening.policies;
    this.parts = parts;
    this.widenedUs = new Float64Array(length);
    this.lastSyncUs = new Float64Array(length).fill(NOT_SYNCED);
    this.creditUs = new Float64Array(length);
    this.instalmentEvent = new Float64Array(length).fill(NO_EVENT);
    this.instalmentKind = parts.kernel.register("sampled listening: windows widen", (leaf) => {
      this.charge(leaf, Math.min(INSTALMENT_US, this.dueUs(leaf)));
      this.scheduleInstalment(leaf);
    });
  }

  /** Lets the windows widen from now on, unless they already do. */
  start(leaf: number): void {
    if (this.lastSyncUs[leaf] !== NOT_SYNCED) return;
    this.lastSyncUs[leaf] = this.parts.kernel.nowUs;
    this.creditUs[leaf] = 0;
    this.scheduleInstalment(leaf);
  }

  stop(leaf: number): void {
    this.lastSyncUs[leaf] = NOT_SYNCED;
    this.parts.kernel.cancelIn(this.instalmentEvent, leaf);
  }

  /** Corrects for a window cut short by a frame. It is charged like any other window, so the time spent in it would count twice. */
  cut(leaf: number, spentUs: number, leftUs: number): void {
    this.chargeListening(leaf, -spentUs);
    this.creditUs[leaf] += leftUs - spentUs;
  }

  /** Charges the rest of the widening, and resynchronises an attached leaf. */
  settle(leaf: number): void {
    if (this.lastSyncUs[leaf] === NOT_SYNCED) return;
    this.charge(leaf, this.dueUs(leaf));
    this.stop(leaf);
    this.start(leaf);
  }

  /** From the last synchronisation to the first window after it. */
  private firstAgeUs(leaf: number): number {
    const fromUs = this.lastSyncUs[leaf];
    return this.parts.listening.nextWindowUs(leaf, fromUs + 1) - fromUs;
  }

  /** The widening that has yet to be charged. */
  private dueUs(leaf: number): number {
    const { periodUs, clockTolerancePpm } = this.policyOf(leaf);
    const firstUs = this.firstAgeUs(leaf);
    const windowsBy = (ageUs: number): number => Math.max(0, Math.floor((ageUs - firstUs) / periodUs) + 1);
    const windows = windowsBy(this.parts.kernel.nowUs - this.lastSyncUs[leaf]);
    // A jammed leaf stays attached, and its windows grow until they fill the period.
    const widestUs = periodUs - csl.SHORTEST_WINDOW_US;
    const growing = Math.min(windows, windowsBy(widestUs / (2 * csl.driftUs(clockTolerancePpm, 1))));
    const agesUs = growing * firstUs + (periodUs * growing * (growing - 1)) / 2;
    const widerUs = 2 * csl.driftUs(clockTolerancePpm, agesUs) + (windows - growing) * widestUs;
    return Math.max(0, Math.round(widerUs - this.creditUs[leaf]));
  }

  /** Finds the window that completes the next instalment, by solving the sum of ages in `dueUs` for the number of windows. */
  private scheduleInstalment(leaf: number): void {
    const { kernel, endUs = Number.MAX_SAFE_INTEGER } = this.parts;
    const { periodUs, clockTolerancePpm } = this.policyOf(leaf);
    const firstUs = this.firstAgeUs(leaf);
    const agesUs = (this.creditUs[leaf] + INSTALMENT_US) / (2 * csl.driftUs(clockTolerancePpm, 1));
    const offset = firstUs / periodUs - 0.5;
    const windows = Math.ceil(Math.sqrt(offset * offset + (2 * agesUs) / periodUs) - offset);
    // The instalments of a wide window follow each other as fast as it listens.
    const atUs = Math.max(kernel.nowUs + INSTALMENT_US, this.lastSyncUs[leaf] + firstUs + (windows - 1) * periodUs);
    if (atUs < endUs) kernel.afterInto(this.instalmentEvent, leaf, atUs - kernel.nowUs, leaf, this.instalmentKind);
  }

  private charge(leaf: number, wideningUs: number): void {
    if (wideningUs === 0) return;
    this.creditUs[leaf] += wideningUs;
    this.widenedUs[leaf] += wideningUs;
    this.chargeListening(leaf, wideningUs);
  }

  /** Charges listening in place of sampling. */
  private chargeListening(leaf: number, durationUs: number): void {
    const { air, listener } = this.parts;
    listener.book(leaf, "listen", durationUs);
    // For a sleeping radio, the link layer subtracts the sampling time itself.
    if (air.mode[leaf] !== RADIO_MODE.asleep) listener.book(leaf, "sampling", -durationUs);
  }

  /** Widening of the current window on each side. */
  driftUs(leaf: number): number {
    if (this.lastSyncUs[leaf] === NOT_SYNCED) return 0;
    const { periodUs, clockTolerancePpm } = this.policyOf(leaf);
    const drift = csl.driftUs(clockTolerancePpm, this.parts.kernel.nowUs - this.lastSyncUs[leaf]);
    return Math.min(drift, (periodUs - csl.SHORTEST_WINDOW_US) / 2);
  }

  policyOf(leaf: number): CslPolicy {
    return this.parts.listening.policies[leaf] as CslPolicy;
  }
}

/** Distinct from sender tokens and from that of `polling.ts`. */
const POLL_TOKEN = -2;
const NO_PARENT = -1;
/** No window is open. */
const CLOSED = -1;
/** From the start of the parent's CCA to the first bit on the air. */
const CCA_LEAD_US = phy.CCA_US + phy.TURNAROUND_US;
/** From the end of the CCA to the frame header, the reference point of a window. */
const UNTIL_HEADER_US = phy.TURNAROUND_US + phy.PHY_OVERHEAD_BYTES * phy.BYTE_US;

export interface CslWindowsOptions extends LeafOptions {
  /** Gets all frames and outcomes but those of CSL polls. */
  readonly upper: DataListener;
  /** End of the run, up to which windows are charged. Default: up to the last contact or instalment. */
  readonly endUs?: number | undefined;
}

export class CslWindows implements DataListener {
  private readonly parts: CslWindowsOptions;
  private readonly dataRequest: Uint8Array;
  /** Each CSL leaf's parent; {@link NO_PARENT} for other nodes. */
  readonly parentOf: Int32Array;
  /** Per leaf: whether it stays on, for a pending frame after a poll or for responses after a solicitation. */
  private readonly isAwake: Uint8Array;
  readonly search: ParentSearch;
  private readonly widening: WindowWidening;
  /** Per leaf: when its parent last received a frame from it. */
  private readonly lastRxUs: Float64Array;
  /** Per leaf: when its window was opened for a frame, and the time then remaining. */
  private readonly openedUs: Float64Array;
  private readonly leftUs: Float64Array;
  private readonly pollEvent: Float64Array;
  private readonly closeEvent: Float64Array;
  private readonly pollKind: number;
  private readonly closeKind: number;

  constructor(parts: CslWindowsOptions) {
    const { policies } = parts.listening;
    const { kernel, endUs } = parts;
    const column = (): Float64Array => new Float64Array(policies.length);
    this.parts = parts;
    this.dataRequest = dataRequest(parts.isSecured);
    this.parentOf = Int32Array.from(policies, (policy) => (policy.kind === "csl" ? policy.parent : NO_PARENT));
    this.isAwake = new Uint8Array(policies.length);
    this.search = new ParentSearch(policies.length);
    this.widening = new WindowWidening(parts);
    this.lastRxUs = column();
    this.openedUs = column().fill(CLOSED);
    this.leftUs = column();
    this.pollEvent = column().fill(NO_EVENT);
    this.closeEvent = column().fill(NO_EVENT);
    this.pollKind = kernel.register("sampled listening: poll", (leaf) => this.poll(leaf));
    this.closeKind = kernel.register("sampled listening: window ends", (leaf) => this.closeWindow(leaf));
    const settleKind = kernel.register("sampled listening: run ends", (leaf) => this.widening.settle(leaf));
    if (endUs === undefined) return;
    for (let leaf = 0; leaf < policies.length; leaf++)
      if (this.parentOf[leaf] !== NO_PARENT) kernel.schedule(endUs - 1, leaf, settleKind);
  }

  /** Starts a leaf, synchronised with its parent. */
  start(node: number): void {
    if (this.parentOf[node] === NO_PARENT) return;
    const { nowUs } = this.parts.kernel;
    this.widening.start(node);
    this.lastRxUs[node] = nowUs;
    this.schedulePoll(node, this.keepAliveUs(node));
  }

  /** Clears a node's state at power-down. */
  stop(node: number): void {
    const { kernel } = this.parts;
    kernel.cancelIn(this.pollEvent, node);
    kernel.cancelIn(this.closeEvent, node);
    this.search.end(node);
    this.widening.stop(node);
    this.isAwake[node] = 0;
    this.openedUs[node] = CLOSED;
  }

  /** Whether a leaf has detached from this parent. */
  hasLost(leaf: number, parent: number): boolean {
    return this.search.isSearching(leaf) && this.parentOf[leaf] === parent;
  }

  /** Whether a leaf is detached, and solicits parents instead of polling. */
  private isSoliciting(leaf: number): boolean {
    return this.search.isSearching(leaf) && this.parts.canSolicit();
  }

  /** Keeps a leaf awake for one attach attempt. */
  seekParent(leaf: number): void {
    if (this.isSoliciting(leaf)) this.isAwake[leaf] = 1;
    this.parts.hold(leaf, true);
    this.scheduleClose(leaf, this.parts.responseDelayUs(leaf) + ATTACH_ATTEMPT_US);
    this.parts.parentSought?.(leaf);
  }

  /** Re-parents a leaf and synchronises it with the new parent. */
  changeParent(leaf: number, parent: number): void {
    this.closeWindow(leaf);
    this.widening.settle(leaf);
    this.stop(leaf);
    this.parentOf[leaf] = parent;
    if (this.parts.air.mode[leaf] !== RADIO_MODE.down) this.start(leaf);
  }

  /** Whether the destination is a CSL leaf. */
  isLeaf(to: number): boolean {
    return to >= 0 && this.parentOf[to] !== NO_PARENT;
  }

  /** Whether a frame from a parent must wait for its leaf's window. */
  mustWait(node: number, to: number): boolean {
    return to >= 0 && this.parentOf[to] === node && this.isAwake[to] === 0;
  }

  /** Delay, at least `afterUs`, until the CCA for the leaf's next window. */
  untilCcaUs(leaf: number, afterUs: number): number {
    const { kernel, listening } = this.parts;
    return listening.nextWindowUs(leaf, kernel.nowUs + afterUs + CCA_LEAD_US) - CCA_LEAD_US - kernel.nowUs;
  }

  /** Opens the leaf's window after the parent's successful CCA; the leaf listens until it ends. */
  open(leaf: number): void {
    const { kernel, air, hold, listener } = this.parts;
    if (air.mode[leaf] === RADIO_MODE.down) return;
    const leftUs = Math.round(UNTIL_HEADER_US + csl.UNCERTAINTY_US + this.widening.driftUs(leaf));
    if (air.mode[leaf] === RADIO_MODE.asleep) {
      air.mode[leaf] = RADIO_MODE.listening;
      listener.radioState(leaf, "listen", true);
      this.openedUs[leaf] = kernel.nowUs;
      this.leftUs[leaf] = leftUs;
    }
    hold(leaf, true);
    this.scheduleClose(leaf, leftUs);
  }

  /** A node's total window time beyond the shortest window. */
  widenedUs(node: number): number {
    return this.widening.widenedUs[node];
  }

  deliver(receiver: number, frame: Uint8Array, from: number): void {
    const isUnicast = this.parts.air.destination[from] === receiver;
    if (isUnicast && this.parentOf[from] === receiver) this.onFrameFromLeaf(from);
    if (frame === this.dataRequest) {
      this.onPollReceived(receiver, from);
      return;
    }
    if (isUnicast && this.parentOf[receiver] === from) this.onFrameFromParent(receiver, from);
    this.parts.upper.deliver(receiver, frame, from);
  }

  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void {
    if (token === POLL_TOKEN) this.onPollEnded(node, outcome);
    else {
      const isToParent = this.isLeaf(node) && this.parts.air.destination[node] === this.parentOf[node];
      if (isToParent && this.search.recordOutcome(node, outcome)) this.scheduleNextPoll(node, outcome);
      this.parts.upper.sendEnded(node, token, outcome, transmissions);
    }
  }

  /** The frame and its ACK resynchronise both nodes. */
  private onFrameFromLeaf(leaf: number): void {
    this.widening.settle(leaf);
    this.lastRxUs[leaf] = this.parts.kernel.nowUs;
  }

  private onFrameFromParent(leaf: number, parent: number): void {
    if (this.isSoliciting(leaf)) {
      // It stays on for other parents' responses.
      this.search.end(leaf);
      this.onFrameFromLeaf(leaf);
      this.scheduleNextPoll(leaf, "acknowledged");
      return;
    }
    this.closeWindow(leaf);
    this.widening.settle(leaf);
    if (this.parts.queue.hasFramesFor(parent, leaf, 2)) this.sendPoll(leaf);
  }

  /** Sends a keep-alive poll before the parent's timeout, or makes an attach attempt. */
  private poll(leaf: number): void {
    if (this.isSoliciting(leaf)) {
      this.search.recordFailedAttempt(leaf);
      this.seekParent(leaf);
      this.scheduleNextPoll(leaf, "lost");
      return;
    }
    const dueUs = this.lastRxUs[leaf] + this.keepAliveUs(leaf) - this.parts.kernel.nowUs;
    if (dueUs > 0 && !this.search.isSearching(leaf)) this.schedulePoll(leaf, dueUs);
    else if (!this.sendPoll(leaf)) this.schedulePoll(leaf, csl.POLL_RETRY_US);
  }

  private sendPoll(leaf: number): boolean {
    const { queue, wake } = this.parts;
    const isQueued = queue.push(leaf, this.parentOf[leaf], this.dataRequest, POLL_TOKEN);
    if (isQueued) wake(leaf);
    return isQueued;
  }

  /** Sends buffered frames without waiting for a window. */
  private onPollReceived(parent: number, leaf: number): void {
    const { queue, wake } = this.parts;
    if (!queue.hasFramesFor(parent, leaf, 1)) return;
    this.isAwake[leaf] = 1;
    wake(parent);
  }

  private onPollEnded(leaf: number, outcome: SendOutcome): void {
    if (outcome === "lost" && this.search.isSearching(leaf)) {
      this.search.recordFailedAttempt(leaf);
      this.seekParent(leaf);
    }
    this.search.recordOutcome(leaf, outcome);
    this.scheduleNextPoll(leaf, outcome);
    if (outcome !== "acknowledged") this.isAwake[leaf] = 0;
    if (this.isAwake[leaf] === 0) return;
    this.parts.hold(leaf, true);
    this.scheduleClose(leaf, this.parts.frameWaitUs);
  }

  /** Called after each poll, and whenever a leaf detaches or attaches again. */
  private scheduleNextPoll(leaf: number, outcome: SendOutcome): void {
    if (this.search.isSearching(leaf)) {
      this.widening.settle(leaf);
      this.widening.stop(leaf);
    } else this.widening.start(leaf);
    const periodUs = outcome === "acknowledged" ? this.keepAliveUs(leaf) : csl.POLL_RETRY_US;
    this.parts.kernel.cancelIn(this.pollEvent, leaf);
    this.schedulePoll(
      leaf,
      this.search.isSearching(leaf)
        ? this.parts.responseDelayUs(leaf) + ATTACH_ATTEMPT_US + this.search.pauseUs(leaf)
        : periodUs,
    );
  }

  private schedulePoll(leaf: number, afterUs: number): void {
    this.parts.kernel.afterInto(this.pollEvent, leaf, afterUs, leaf, this.pollKind);
  }

  private scheduleClose(leaf: number, afterUs: number): void {
    const { kernel } = this.parts;
    kernel.cancelIn(this.closeEvent, leaf);
    kernel.afterInto(this.closeEvent, leaf, afterUs, leaf, this.closeKind);
  }

  /** Called when the expected frame has arrived or timed out. */
  private closeWindow(leaf: number): void {
    const { kernel, hold } = this.parts;
    kernel.cancelIn(this.closeEvent, leaf);
    this.isAwake[leaf] = 0;
    if (this.openedUs[leaf] !== CLOSED) {
      const spentUs = Math.min(kernel.nowUs - this.openedUs[leaf], this.leftUs[leaf]);
      this.widening.cut(leaf, spentUs, this.leftUs[leaf]);
      this.openedUs[leaf] = CLOSED;
    }
    hold(leaf, false);
  }

  /** Longest time that a leaf may go without sending. */
  private keepAliveUs(leaf: number): number {
    return this.widening.policyOf(leaf).timeoutUs - csl.POLL_RETRY_US;
  }
}
