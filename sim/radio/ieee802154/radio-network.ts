/**
 * An IEEE 802.15.4 network: wires together the channel, the MAC and the duty-cycling policies.
 * It is independent of protocols and of `World`: frames go in with a token, and deliveries, outcomes and radio states go to a
 * {@link RadioListener}. Nodes are indices, each with its own RNG keys.
 */

import type { RngKeyArray } from "../../../models/base/random.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import type { EndedReceptions } from "../../net/air/channel-types.ts";
import {
  NOT_REPORTED,
  RADIO_MODE,
  TO_ALL,
  type WirelessChannelListener,
  type WirelessChannelOptions,
} from "../../net/air/channel-types.ts";
import { longestRow } from "../../net/air/power-rows.ts";
import type { RadioListener } from "../../net/air/radio-listener.ts";
import { WirelessChannel } from "../../net/air/wireless-channel.ts";
import { FRAME_OUTCOMES, type FrameOutcome, frameOutcomeIndex } from "../../net/frame-outcome.ts";
import { Backoff } from "./backoff.ts";
import { CslWindows } from "./csl-windows.ts";
import { FrameQueue } from "./frame-queue.ts";
import { ListenTimeAccount } from "./listen-time-account.ts";
import { Mac, Transmitter } from "./mac.ts";
import { layer } from "./phy.ts";
import { PollFastPath } from "./poll-fast-path.ts";
import { Polling } from "./polling.ts";
import { MAX_FRAME_RETRIES, MAX_PAYLOAD_BYTES } from "./standard.ts";
import { Strobing } from "./strobing.ts";
import { type ListeningPolicy, WakeSchedule } from "./wake-schedule.ts";

/** Per-node RNG keys for "frame-error", "mac-backoff" and "listening-phase". */
export interface RadioKeys {
  readonly frameError: RngKeyArray;
  readonly backoff: RngKeyArray;
  readonly listeningPhase: RngKeyArray;
}

export interface RadioNetworkOptions
  extends Pick<WirelessChannelOptions, "rows" | "lockThresholdDb" | "ccaAboveNoiseDb" | "errorRule" | "isTaken"> {
  readonly kernel: Kernel;
  readonly keys: RadioKeys;
  /** Each node's MAC mode. */
  readonly listening: readonly ListeningPolicy[];
  readonly listener: RadioListener;
  /** `csma-ca` by default; `aloha` sends at once. */
  readonly access: "csma-ca" | "aloha";
  /** Retransmission limit. Default: the standard's. */
  readonly retries?: number | undefined;
  /** Transmit queue capacity. */
  readonly queueFrames: number;
  /** Per-node capacity, for gateways with larger queues. Default: `queueFrames`. */
  readonly queueFramesOf?: Uint16Array | undefined;
  /** Positive if the clock runs fast. Default: 0. Used for steered phases. */
  readonly clockDriftPpm?: (node: number) => number;
  /** End of the run, if known. Used for CSL energy accounting. */
  readonly endUs?: number | undefined;
  /** Whether frames are encrypted, which lengthens polls. */
  readonly isSecured?: boolean | undefined;
  /** Called when a sleepy leaf stays awake to find a new parent. */
  readonly parentSought?: ((leaf: number) => void) | undefined;
}

const RECEIVED = frameOutcomeIndex("received");

export class RadioNetwork implements WirelessChannelListener {
  private readonly air: WirelessChannel;
  private readonly mac: Mac;
  private readonly backoff: Backoff;
  private readonly listening: WakeSchedule;
  private readonly queue: FrameQueue;
  private readonly strobing: Strobing;
  private readonly polling: Polling | undefined;
  private readonly windows: CslWindows | undefined;
  private readonly quiet: PollFastPath | undefined;
  private readonly account: ListenTimeAccount;
  private readonly listener: RadioListener;
  /** Receives delivered frames. */
  private readonly upperListener: RadioListener;
  /** Scratch buffers: a broadcast's receivers and their outcomes. */
  private readonly broadcastReceivers: Int32Array;
  private readonly broadcastOutcomes: Int32Array;
  private readonly kernel: Kernel;
  /** Per node: whether the end of a reception may put it to sleep or resume its strobe. */
  private readonly needsRelease: Uint8Array;

  constructor(options: RadioNetworkOptions) {
    const { kernel, keys, rows, listener } = options;
    this.kernel = kernel;
    this.listener = listener;
    this.listening = new WakeSchedule(options.listening, keys.listeningPhase, options.clockDriftPpm);
    const { hasLplNodes: hasSamplers } = this.listening;
    this.needsRelease = Uint8Array.from(options.listening, ({ kind }) => (hasSamplers || kind !== "always-on" ? 1 : 0));
    const hasWindows = options.listening.some(({ kind }) => kind === "csl");
    const isLeaf = hasWindows ? Uint8Array.from(options.listening, ({ kind }) => (kind === "csl" ? 1 : 0)) : undefined;
    const capacity = options.queueFramesOf ?? new Uint16Array(rows.nodes).fill(options.queueFrames);
    this.queue = new FrameQueue(capacity, isLeaf);
    this.air = new WirelessChannel({ ...options, layer, clock: kernel, frameErrorKeys: keys.frameError }, this);
    const common = { kernel, air: this.air, listening: this.listening, queue: this.queue };
    this.account = new ListenTimeAccount(rows.nodes, kernel, listener);
    this.strobing = new Strobing({
      ...common,
      listener,
      account: this.account,
      rest: (node) => this.mac.sleepIfIdle(node),
      isHeld: (node) => this.mac.heldAwake[node] === 1,
    });
    this.backoff = new Backoff(keys.backoff);
    const hasLeaves = options.listening.some(({ kind }) => kind === "sleepy-leaf");
    const wake = (node: number): void => this.mac.wake(node);
    const hold = (node: number, isHeld: boolean): void => this.mac.hold(node, isHeld);
    const { clockDriftPpm, isSecured, endUs, parentSought } = options;
    const leafParts = { wake, hold, clockDriftPpm, isSecured };
    const playAtOnce = (leaf: number, to: number, frame: Uint8Array) => this.quiet?.play(leaf, to, frame) ?? false;
    this.polling = hasLeaves ? new Polling({ ...common, ...leafParts, listener, parentSought, playAtOnce }) : undefined;
    const below = { ...common, ...leafParts, listener: this.polling ?? listener, endUs, parentSought };
    this.windows = hasWindows ? new CslWindows(below) : undefined;
    this.upperListener = this.windows ?? below.listener;
    this.broadcastReceivers = new Int32Array(longestRow(rows) + 1);
    this.broadcastOutcomes = new Int32Array(this.broadcastReceivers.length);
    this.mac = new Mac({
      ...common,
      transmissions: new Transmitter(kernel, this.air, !hasSamplers && !hasWindows),
      strobing: this.strobing,
      windows: this.windows,
      account: this.account,
      listener: this.upperListener,
      backoff: this.backoff,
      access: options.access,
      retries: options.retries ?? MAX_FRAME_RETRIES,
    });
    // No fast path with LPL or CSL, which occupy the channel or keep nodes awake beyond one exchange.
    if (hasLeaves && !hasSamplers && !hasWindows && options.access === "csma-ca") {
      const { account, backoff, mac } = this;
      this.quiet = new PollFastPath({ ...common, listener, account, backoff, readyUs: mac.csma.scheduler.notBeforeUs });
    }
  }

  /** Replaces the RNG keys. Wake-up phases were drawn at start-up and are kept. */
  rekey({ frameError, backoff }: Omit<RadioKeys, "listeningPhase">): void {
    this.air.rekey(frameError);
    this.backoff.rekey(backoff);
  }

  /** A buffer for the next frame: see {@link FrameQueue.buffer}. */
  buffer(bytes: number): Uint8Array {
    return this.queue.buffer(bytes);
  }

  /**
   * Sends a frame of at most {@link MAX_PAYLOAD_BYTES} to one node, or broadcasts it (−1). The outcome is reported with the token,
   * immediately if the queue is full.
   */
  send(node: number, to: number, frame: Uint8Array, token: number): void {
    if (frame.length > MAX_PAYLOAD_BYTES)
      throw new RangeError(`a frame of ${frame.length} bytes does not fit into ${MAX_PAYLOAD_BYTES}`);
    if (this.polling?.isFor(node, to) === true) this.polling.hold(node, to, frame, token);
    else if (this.queue.push(node, to, frame, token)) this.mac.wake(node);
    else {
      this.listener.outcomeAt(node, node, "queue-full");
      this.listener.sendEnded(node, token, "dropped");
    }
  }

  /** See {@link ChanceCarrier.expectAnswer}. */
  expectAnswer(node: number, isExpected: boolean): void {
    this.polling?.expectAnswer(node, isExpected);
  }

  /** The component that tracks a leaf's parent. */
  leafManager(leaf: number): Polling | CslWindows | undefined {
    return this.windows?.isLeaf(leaf) === true ? this.windows : this.polling;
  }

  /** Check interval of steered nodes, in local time; `undefined` if there are none. */
  get checkIntervalUs(): number | undefined {
    return this.listening.checkIntervalUs;
  }

  /** Sets a steered node's check schedule: see {@link WakeSchedule.keepRhythm}. */
  keepRhythm(node: number, beatUs: number, guardUs: number | undefined): void {
    this.listening.keepRhythm(node, beatUs, guardUs, this.kernel.nowUs);
  }

  /** Starts a node in its MAC mode. */
  powerUp(node: number): void {
    const rests = this.listening.isDutyCycled(node);
    this.air.mode[node] = rests ? RADIO_MODE.asleep : RADIO_MODE.listening;
    this.account.rests(node);
    const state = this.listening.wakesPeriodically(node) ? "sampling" : rests ? "off" : "listen";
    this.listener.radioState(node, state);
    this.polling?.start(node);
    this.windows?.start(node);
  }

  /** Aborts a node's transmission and empties its queue. */
  powerDown(node: number): void {
    this.polling?.stop(node);
    this.windows?.stop(node);
    this.mac.powerDown(node);
    this.listener.radioState(node, "off");
  }

  /** Non-idle listening time: spent locked on to complete frames. */
  lockedUs(node: number): number {
    return this.air.lockedUs(node);
  }

  /** A CSL leaf's total window time beyond the shortest window, which `sampling` already covers. */
  longerWindowsUs(node: number): number {
    return this.windows?.longerUs(node) ?? 0;
  }

  ended(transmitter: number, finished: EndedReceptions, from: number, to: number): void {
    const { mac, needsRelease: heedsRelease, air, strobing } = this;
    const frame = mac.frameOnAir(transmitter);
    if (frame !== undefined && air.destination[transmitter] === TO_ALL && !strobing.isStrobing(transmitter)) {
      this.broadcastEnded(transmitter, frame, finished, from, to);
      return;
    }
    const { nodes, outcomes } = finished;
    for (let i = from; i < to; i++) {
      const node = nodes[i];
      const outcome = outcomes[i];
      if (outcome === RECEIVED) mac.received(node, transmitter, frame);
      else if (outcome !== NOT_REPORTED) this.missed(node, transmitter, FRAME_OUTCOMES[outcome]);
      if (heedsRelease[node] === 1) this.released(node);
    }
  }

  /** Broadcast receivers act independently, so all outcomes are reported in one batch before delivery. */
  private broadcastEnded(
    transmitter: number,
    frame: Uint8Array,
    finished: EndedReceptions,
    from: number,
    to: number,
  ): void {
    const { nodes, outcomes } = finished;
    const {
      upperListener: above,
      broadcastReceivers: told,
      broadcastOutcomes: toldOutcomes,
      needsRelease: heedsRelease,
    } = this;
    let count = 0;
    for (let i = from; i < to; i++) {
      told[count] = nodes[i];
      toldOutcomes[count] = outcomes[i];
      if (outcomes[i] !== NOT_REPORTED) count++;
    }
    above.outcomesAt(told, transmitter, toldOutcomes, count);
    for (let i = from; i < to; i++) {
      if (outcomes[i] === RECEIVED) above.deliver(nodes[i], frame, transmitter);
      if (heedsRelease[nodes[i]] === 1) this.released(nodes[i]);
    }
  }

  missed(receiver: number, transmitter: number, outcome: FrameOutcome): void {
    if (this.strobing.isStrobing(transmitter) && this.strobing.staysFor(receiver, transmitter, outcome)) return;
    this.listener.outcomeAt(receiver, transmitter, outcome);
  }

  /** Called when a reception ends, whatever its outcome. */
  private released(receiver: number): void {
    this.strobing.gaps.released(receiver);
    this.mac.sleepIfIdle(receiver);
  }
}
