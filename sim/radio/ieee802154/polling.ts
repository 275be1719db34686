/**
 * Data polling by sleepy leaves (IEEE Std 802.15.4-2006, 7.5.6.3), as in OpenThread (src/core/mac/data_poll_sender.cpp).
 *
 * A leaf sends at any time, but its parent buffers frames for it (`indirect-queue.ts`). Once per poll interval, the leaf wakes and sends a
 * poll, which is an ordinary frame (`sendPoll`). If nothing is buffered, it sleeps again after the ACK; otherwise it stays awake for one
 * frame.
 *
 * If an ACK or a frame has the frame-pending bit set, the leaf polls again at once. It polls fast while it expects a reply, and detaches
 * from a parent that stops answering (`parent-search.ts`).
 */
import { LINK_SECURITY_BYTES } from "../../../models/security/security-overhead.ts";
import type { SendOutcome } from "../../host.ts";
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import { RADIO_MODE } from "../../net/air/channel-types.ts";
import type { DataListener, RadioListener } from "../../net/air/radio-listener.ts";
import type { WirelessChannel } from "../../net/air/wireless-channel.ts";
import { FAILED_POLLS, POLL_RETRY_US } from "./csl-timing.ts";
import type { FrameQueue } from "./frame-queue.ts";
import { IndirectQueue, isIndirectToken } from "./indirect-queue.ts";
import { ATTACH_ATTEMPT_US, ParentSearch } from "./parent-search.ts";
import { ACKNOWLEDGED_AFTER_US } from "./poll-fast-path.ts";
import { DATA_REQUEST_COMMAND } from "./standard.ts";
import type { WakeSchedule } from "./wake-schedule.ts";

/**
 * Creates the payload of a data request (poll). Receivers recognise it by object identity.
 * @param isSecured whether link-layer security is on
 */
export function dataRequest(isSecured = false): Uint8Array {
  const request = new Uint8Array(1 + (isSecured ? LINK_SECURITY_BYTES : 0));
  request[0] = DATA_REQUEST_COMMAND;
  return request;
}

/** Distinct from all sender tokens. */
const POLL_TOKEN = -1;
const NO_PARENT = -1;
const PER_MILLION = 1e6;
/** Poll period while a reply is expected (kFastPollPeriod). */
export const FAST_POLL_US = 188_000;
/** Fast polls per expected reply (kDefaultFastPolls); a repeated request restarts the count. */
const FAST_POLLS = 8;
/** Minimum delay before a poll (OPENTHREAD_CONFIG_MAC_MINIMUM_POLL_PERIOD). */
const MIN_POLL_US = 10_000;
/** Immediate polls after a pending frame fails to arrive (kQuickPollsAfterTimeout). */
const QUICK_POLLS = 5;
/** Inactivity after which a parent drops a leaf (OPENTHREAD_CONFIG_MLE_CHILD_TIMEOUT_DEFAULT, 240 s). */
const CHILD_TIMEOUT_US = 240_000_000;

/** Dependencies shared by polling and CSL leaves. */
export interface LeafOptions {
  readonly kernel: Kernel;
  readonly air: WirelessChannel;
  readonly queue: FrameQueue;
  readonly listening: WakeSchedule;
  readonly listener: RadioListener;
  /** macMaxFrameTotalWaitTime: how long a leaf waits for a pending frame. */
  readonly frameWaitUs: number;
  /** Triggers the MAC to serve a node's queue. */
  wake(node: number): void;
  /** Keeps a leaf's radio on, or releases it. */
  hold(node: number, isHeld: boolean): void;
  /** Whether frames are encrypted. */
  readonly isSecured?: boolean | undefined;
  /** Called when a leaf stays awake to find a new parent. */
  readonly parentSought?: ((leaf: number) => void) | undefined;
  /** Whether {@link parentSought} solicits parents. If not, only the old parent can answer, and only a poll. */
  canSolicit(): boolean;
  /** Lengthens an attach attempt: a parent may hear the request at the end of its strobe, and then waits for as long again. */
  responseDelayUs(leaf: number): number;
}

export interface PollingOptions extends LeafOptions {
  /** Positive if the clock runs fast. Default: 0. */
  readonly clockDriftPpm?: ((node: number) => number) | undefined;
  /** Optional fast path: see {@link PollFastPath.trySend}. */
  readonly playAtOnce?: ((leaf: number, to: number, frame: Uint8Array) => boolean) | undefined;
}

export class Polling implements DataListener {
  private readonly parts: PollingOptions;
  readonly indirect: IndirectQueue;
  readonly search: ParentSearch;
  private readonly dataRequest: Uint8Array;
  /** Poll interval by each leaf's own clock, so that simultaneous polls drift apart. */
  private readonly intervalUs: Float64Array;
  /** Each leaf's parent; {@link NO_PARENT} for other nodes. */
  readonly parentOf: Int32Array;
  /** Per leaf: whether a poll is in progress, and whether the parent had a frame for it. */
  private readonly isPollPending: Uint8Array;
  private readonly isFrameExpected: Uint8Array;
  /** Per leaf: the frame-pending bit in the ACK of its last frame. */
  private readonly framePending: Uint8Array;
  /** Consecutive polls whose pending frame did not arrive. */
  private readonly timeouts: Uint8Array;
  private readonly fastPollsLeft: Uint8Array;
  private readonly lastPollUs: Float64Array;
  /** When each leaf's latest attach attempt ends. */
  private readonly attemptEndUs: Float64Array;
  private readonly pollEvent: Float64Array;
  private readonly waitEvent: Float64Array;
  private readonly pollKind: number;
  private readonly waitKind: number;

  constructor(parts: PollingOptions) {
    const { policies } = parts.listening;
    const flags = (): Uint8Array => new Uint8Array(policies.length);
    this.parts = parts;
    this.dataRequest = dataRequest(parts.isSecured);
    this.intervalUs = Float64Array.from(policies, (policy, node) => {
      const rate = 1 + (parts.clockDriftPpm?.(node) ?? 0) / PER_MILLION;
      return policy.kind === "sleepy-leaf" ? Math.round(policy.pollIntervalUs / rate) : 0;
    });
    this.parentOf = Int32Array.from(policies, (policy) => (policy.kind === "sleepy-leaf" ? policy.parent : NO_PARENT));
    this.isPollPending = flags();
    this.isFrameExpected = flags();
    this.framePending = flags();
    this.timeouts = flags();
    this.fastPollsLeft = flags();
    this.lastPollUs = new Float64Array(policies.length);
    this.attemptEndUs = new Float64Array(policies.length);
    this.pollEvent = new Float64Array(policies.length).fill(NO_EVENT);
    this.waitEvent = new Float64Array(policies.length).fill(NO_EVENT);
    this.pollKind = parts.kernel.register("poll", (leaf) => this.onPollTimer(leaf));
    this.waitKind = parts.kernel.register("poll: wait ends", (leaf) => this.onFrameWaitTimeout(leaf));
    // A leaf that polls less often than the default timeout has to request a longer one.
    const timeoutUs = (leaf: number) =>
      Math.max(CHILD_TIMEOUT_US, this.intervalUs[leaf] + FAILED_POLLS * POLL_RETRY_US);
    this.search = new ParentSearch(policies.length);
    this.indirect = new IndirectQueue(policies.length, { ...parts, timeoutUs });
  }

  /** Starts periodic polling at power-up. */
  start(node: number): void {
    if (this.parentOf[node] === NO_PARENT) return;
    this.indirect.recordRx(node);
    this.lastPollUs[node] = this.parts.kernel.nowUs;
    this.schedulePoll(node);
  }

  /** Clears a node's state at power-down. */
  stop(node: number): void {
    const { kernel } = this.parts;
    this.indirect.stop(node);
    kernel.cancelIn(this.pollEvent, node);
    kernel.cancelIn(this.waitEvent, node);
    for (const flags of [this.isPollPending, this.isFrameExpected, this.framePending, this.timeouts]) flags[node] = 0;
    this.search.end(node);
    this.fastPollsLeft[node] = 0;
  }

  /** Whether a frame must be buffered until its destination polls. Leaves poll only their parent, and listen after soliciting. */
  isIndirect(node: number, to: number): boolean {
    if (to < 0 || this.parentOf[to] !== node) return false;
    return !this.isSoliciting(to) || this.parts.kernel.nowUs >= this.attemptEndUs[to];
  }

  /** Buffers a frame until the leaf polls. */
  enqueue(node: number, leaf: number, frame: Uint8Array, token: number): void {
    this.indirect.enqueue(node, leaf, frame, token);
  }

  /** Starts or stops fast polling: see {@link StochasticLinkLayer.expectAnswer}. */
  expectAnswer(node: number, isExpected: boolean): void {
    if (this.parentOf[node] === NO_PARENT) return;
    const wasFast = this.fastPollsLeft[node] > 0;
    this.fastPollsLeft[node] = isExpected ? FAST_POLLS : 0;
    if (wasFast !== isExpected) this.schedulePoll(node);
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
    const delayUs = this.parts.responseDelayUs(leaf);
    this.stayOn(leaf, delayUs + ATTACH_ATTEMPT_US);
    this.attemptEndUs[leaf] = this.parts.kernel.nowUs + delayUs + ATTACH_ATTEMPT_US;
    // A poll's own strobe would drown the responses.
    if (delayUs > 0) this.lastPollUs[leaf] = this.parts.kernel.nowUs + delayUs;
    this.parts.parentSought?.(leaf);
  }

  /** Re-parents a leaf; frames buffered at the old parent are lost. */
  changeParent(leaf: number, parent: number): void {
    this.indirect.removeLeaf(leaf);
    this.parentOf[leaf] = parent;
    this.search.end(leaf);
    if (this.parts.air.mode[leaf] !== RADIO_MODE.down) this.start(leaf);
  }

  deliver(receiver: number, frame: Uint8Array, from: number): void {
    if (this.parentOf[from] === receiver) {
      this.indirect.recordRx(from);
      if (frame === this.dataRequest) {
        this.isFrameExpected[from] = this.indirect.release(from) ? 1 : 0;
        return;
      }
      this.framePending[from] = this.indirect.hasPending(from) ? 1 : 0;
    } else if (this.parentOf[receiver] === from && this.parts.air.destination[from] === receiver) {
      if (this.isSoliciting(receiver)) {
        // It stays on for other parents' responses, and then polls.
        this.search.end(receiver);
        this.start(receiver);
      } else if (!this.onIndirectFrame(receiver)) return;
    }
    // A poll that was queued before its leaf changed parents reaches the former one. It is a MAC command, and carries no packet.
    if (frame !== this.dataRequest) this.parts.listener.deliver(receiver, frame, from);
  }

  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void {
    if (isIndirectToken(token)) this.indirect.onSendEnded(node, token, outcome);
    else if (token === POLL_TOKEN) this.onPollEnded(node, outcome);
    else {
      const isToParent = this.parentOf[node] !== NO_PARENT && this.parts.air.destination[node] === this.parentOf[node];
      if (isToParent && this.search.recordOutcome(node, outcome)) this.schedulePoll(node);
      if (outcome === "acknowledged" && this.framePending[node] === 1) this.sendPoll(node);
      this.parts.listener.sendEnded(node, token, outcome, transmissions);
    }
  }

  private onPollTimer(leaf: number): void {
    if (!this.isSoliciting(leaf)) {
      this.sendPoll(leaf, true);
      return;
    }
    this.lastPollUs[leaf] = this.parts.kernel.nowUs;
    this.search.recordFailedAttempt(leaf);
    this.seekParent(leaf);
    this.schedulePoll(leaf);
  }

  /** @param isAlone whether this is the event's only action */
  private sendPoll(leaf: number, isAlone = false): void {
    const { kernel, queue, wake, air } = this.parts;
    if (air.mode[leaf] === RADIO_MODE.down || this.isSoliciting(leaf)) return;
    this.lastPollUs[leaf] = kernel.nowUs;
    this.schedulePoll(leaf);
    this.framePending[leaf] = 0;
    if (isAlone && this.tryEmptyPollFastPath(leaf)) return;
    if (this.isPollPending[leaf] === 1) return;
    if (!queue.push(leaf, this.parentOf[leaf], this.dataRequest, POLL_TOKEN)) {
      this.parts.listener.outcomeAt(leaf, leaf, "poll-dropped");
      return;
    }
    this.isPollPending[leaf] = 1;
    this.isFrameExpected[leaf] = 0;
    wake(leaf);
  }

  /** Completes an empty poll in one step if nothing can interfere. Returns whether it did. */
  private tryEmptyPollFastPath(leaf: number): boolean {
    const { playAtOnce: fastPath } = this.parts;
    if (fastPath === undefined || this.isPollPending[leaf] === 1 || !this.indirect.isEmptyFor(leaf)) return false;
    if (!fastPath(leaf, this.parentOf[leaf], this.dataRequest)) return false;
    this.isFrameExpected[leaf] = 0;
    this.indirect.recordRx(leaf, ACKNOWLEDGED_AFTER_US);
    this.onPollEnded(leaf, "acknowledged");
    return true;
  }

  private onPollEnded(leaf: number, outcome: SendOutcome): void {
    this.isPollPending[leaf] = 0;
    if (outcome === "lost" && this.search.isSearching(leaf)) {
      this.search.recordFailedAttempt(leaf);
      this.seekParent(leaf);
    }
    const isChanged = this.search.recordOutcome(leaf, outcome);
    if (outcome !== "acknowledged") {
      this.schedulePoll(leaf, POLL_RETRY_US);
      return;
    }
    const wasLastFast = this.fastPollsLeft[leaf] > 0 && --this.fastPollsLeft[leaf] === 0;
    if (isChanged || wasLastFast) this.schedulePoll(leaf);
    if (this.isFrameExpected[leaf] === 1) this.stayOn(leaf, this.parts.frameWaitUs);
  }

  private stayOn(leaf: number, durationUs: number): void {
    const { kernel, hold } = this.parts;
    hold(leaf, true);
    kernel.cancelIn(this.waitEvent, leaf);
    kernel.afterInto(this.waitEvent, leaf, durationUs, leaf, this.waitKind);
  }

  /** Polls for the next buffered frame, if any. Returns false for a duplicate. */
  private onIndirectFrame(leaf: number): boolean {
    const { kernel, hold } = this.parts;
    this.isFrameExpected[leaf] = 0;
    this.timeouts[leaf] = 0;
    kernel.cancelIn(this.waitEvent, leaf);
    hold(leaf, false);
    const isNew = this.indirect.markDelivered(leaf);
    if (this.indirect.hasPending(leaf)) this.sendPoll(leaf);
    return isNew;
  }

  private onFrameWaitTimeout(leaf: number): void {
    this.parts.hold(leaf, false);
    if (this.search.isSearching(leaf)) return;
    this.timeouts[leaf] = (this.timeouts[leaf] + 1) % QUICK_POLLS;
    if (this.timeouts[leaf] > 0) this.sendPoll(leaf);
  }

  /** @param atMostUs upper bound on the poll period */
  private schedulePoll(leaf: number, atMostUs = this.intervalUs[leaf]): void {
    const { kernel } = this.parts;
    const periodUs = this.search.isSearching(leaf)
      ? ATTACH_ATTEMPT_US + this.search.pauseUs(leaf)
      : Math.min(this.intervalUs[leaf], atMostUs, this.fastPollsLeft[leaf] > 0 ? FAST_POLL_US : atMostUs);
    kernel.cancelIn(this.pollEvent, leaf);
    const afterUs = Math.max(Math.min(MIN_POLL_US, periodUs), this.lastPollUs[leaf] + periodUs - kernel.nowUs);
    kernel.afterInto(this.pollEvent, leaf, afterUs, leaf, this.pollKind);
  }
}
