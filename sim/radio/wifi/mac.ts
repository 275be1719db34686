/**
 * Wi-Fi MAC (DCF): back-off, CCA, transmission and ACK, one frame at a time per node (IEEE Std 802.11-2016, 10.3).
 *
 * `link-layer.ts` queues a frame with `push`, and calls `proceed` once the radio is ready. The node draws a back-off, counts it down while
 * the medium is idle (`contention.ts`) and transmits. The destination delivers the frame and acknowledges it after SIFS, and `finish`
 * reports the outcome. Without an ACK, the node tries again with twice the contention window; a broadcast is sent once.
 *
 * Simplifications: basic access only (no RTS/CTS), and every frame backs off, even if the medium has long been idle.
 */

import { NO_BYTES } from "../../../models/base/bytes.ts";
import { type RngKeyArray, uniformBelow } from "../../../models/base/random.ts";
import type { SendOutcome } from "../../host.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import {
  type EndedReceptions,
  NOT_REPORTED,
  RADIO_MODE,
  TO_ALL,
  type WirelessChannelOptions,
} from "../../net/air/channel-types.ts";
import { findLink } from "../../net/air/power-rows.ts";
import { WirelessChannel } from "../../net/air/wireless-channel.ts";
import { FRAME_OUTCOMES, type FrameOutcome, RECEIVED } from "../../net/frame-outcome.ts";
import { NO_TRANSMISSION, TransmissionPool, TransmissionQueues } from "../../net/transmission-pool.ts";
import { Contention } from "./contention.ts";
import { Preambles } from "./preambles.ts";
import type { WifiRate } from "./rates.ts";
import { ACKNOWLEDGEMENT_BYTES, CW_MAX, SIFS_US } from "./standard.ts";

/** Transmission parameters of a frame. */
export interface WifiTxParameters {
  /** Including all headers; a multi-frame message counts as one frame. */
  readonly bytes: number;
  /** Retransmission limit. */
  readonly retries: number;
}

export interface WifiMacOptions {
  readonly kernel: Kernel;
  readonly rate: WifiRate;
  readonly air: Omit<WirelessChannelOptions, "layer" | "clock" | "errorRule">;
  readonly backoffKeys: RngKeyArray;
  readonly queueFrames: number;
  /** Must be pure. */
  txParametersOf(node: number, to: number, frame: Uint8Array): WifiTxParameters;
}

export interface WifiMacListener {
  deliver(node: number, frame: Uint8Array, from: number): void;
  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void;
  outcome(receiver: number, transmitter: number, outcome: FrameOutcome): void;
  /** A node starts or stops transmitting. */
  setTransmitting(node: number, isOn: boolean): void;
  frameOnAir(node: number, airtimeUs: number, bytes: number, to: number, frame: Uint8Array): void;
  /** A node has finished a frame. The listener calls {@link WifiMac.proceed} to send the next. */
  onReady(node: number): void;
}

const NO_NODE = -1;
/** Any window has reached CWmax by then, and more would overflow the shift. */
const DOUBLINGS_MAX = 10;
/** Our estimate: searching for a node's link takes as long as visiting this many receivers. */
const SEARCH_COST = 16;

export class WifiMac {
  readonly air: WirelessChannel;
  private readonly pool = new TransmissionPool();
  private readonly queues: TransmissionQueues;
  private readonly parts: WifiMacOptions;
  private readonly listener: WifiMacListener;
  /** Per node: whether its first frame is in progress. */
  private readonly isBusy: Uint8Array;
  /** Per node: the parameters of that frame. */
  private readonly txParameters: WifiTxParameters[];
  /** Per node: generation counter that invalidates stale events. */
  private readonly serial: Int32Array;
  readonly missedAcks: Uint8Array;
  private readonly draws: Uint32Array;
  /** Per node: destination of its pending ACK, or {@link NO_NODE}. */
  private readonly ackDestination: Int32Array;
  /** The nodes whose radio is on, and a scratch buffer for the links to those that listen. */
  private readonly awake = new Set<number>();
  private readonly listeningLinks: Int32Array;
  private backoffKeys: RngKeyArray;
  private readonly contention: Contention;
  private readonly preambles: Preambles;
  private readonly ackAirtimeUs: number;
  private readonly endKind: number;
  private readonly sendAckKind: number;
  private readonly ackSentKind: number;
  private readonly ackTimeoutKind: number;

  constructor(parts: WifiMacOptions, listener: WifiMacListener) {
    const { kernel, rate, air } = parts;
    const { nodes } = air.rows;
    this.parts = parts;
    this.listener = listener;
    this.air = new WirelessChannel(
      { ...air, layer: rate.layer, clock: kernel, errorRule: "physical" },
      {
        ended: (from, finished, at, to) => this.onFramesDecoded(from, finished, at, to),
        // Missed ACKs are not reported; they show in the data frame's outcome.
        missed: (node, from, why) => {
          if (this.ackDestination[from] === NO_NODE) listener.outcome(node, from, why);
        },
      },
    );
    this.queues = new TransmissionQueues(nodes, this.pool);
    this.isBusy = new Uint8Array(nodes);
    this.txParameters = new Array(nodes);
    this.serial = new Int32Array(nodes);
    this.missedAcks = new Uint8Array(nodes);
    this.draws = new Uint32Array(nodes);
    this.ackDestination = new Int32Array(nodes).fill(NO_NODE);
    this.listeningLinks = new Int32Array(nodes);
    this.backoffKeys = parts.backoffKeys;
    this.contention = new Contention(kernel, this.air, rate.slotUs, (node) => this.transmit(node));
    this.preambles = new Preambles(this.air, kernel, rate.slotUs);
    this.ackAirtimeUs = rate.layer.airtimeUs(ACKNOWLEDGEMENT_BYTES);
    this.endKind = kernel.registerTimer("transmission ends", this.serial, (node) => this.end(node));
    this.ackTimeoutKind = kernel.registerTimer("acknowledgement missed", this.serial, (node) =>
      this.onAckTimeout(node),
    );
    this.sendAckKind = kernel.register("acknowledgement", (node) => this.sendAck(node));
    this.ackSentKind = kernel.register("acknowledgement ends", (node) => this.onAckSent(node));
  }

  /** Replaces the RNG keys. */
  rekey(frameError: RngKeyArray, backoff: RngKeyArray): void {
    this.air.rekey(frameError);
    this.backoffKeys = backoff;
  }

  buffer(bytes: number): Uint8Array {
    return this.pool.buffer(bytes);
  }

  /** Turns a node's radio on, unless it is on already. */
  switchOn(node: number): void {
    if (!this.awake.has(node)) this.air.mode[node] = RADIO_MODE.listening;
    this.awake.add(node);
  }

  switchOff(node: number, mode: typeof RADIO_MODE.asleep | typeof RADIO_MODE.down): void {
    this.air.mode[node] = mode;
    this.awake.delete(node);
  }

  /** The node's next frame, if any. */
  first(node: number): { readonly to: number; readonly frame: Uint8Array } | undefined {
    const index = this.queues.first(node);
    return index === NO_TRANSMISSION ? undefined : this.pool.at(index);
  }

  /** Whether a node has queued a frame for this receiver. */
  hasFrameFor(node: number, to: number): boolean {
    return this.queues.hasFrameFor(node, to);
  }

  /** Queues a frame; {@link proceed} sends it. */
  push(node: number, to: number, frame: Uint8Array, token: number): void {
    if (this.queues.length(node) >= this.parts.queueFrames) {
      this.listener.outcome(node, node, "queue-full");
      this.listener.sendEnded(node, token, "dropped");
      return;
    }
    this.queues.push(node, this.pool.allocate(node, to, frame, token, 0));
  }

  /** Cancels a queued frame. Returns false once its first back-off has ended. */
  withdraw(node: number, token: number): boolean {
    const index = this.queues.find(node, token);
    if (index === NO_TRANSMISSION) return false;
    if (index !== this.queues.first(node) || this.isBusy[node] === 0) {
      this.queues.drop(node, index);
      this.listener.sendEnded(node, token, "dropped");
      return true;
    }
    if (this.missedAcks[node] > 0 || !this.contention.has(node)) return false;
    this.isBusy[node] = 0;
    this.finish(node, "dropped");
    if (this.ackDestination[node] === NO_NODE) this.listener.onReady(node);
    return true;
  }

  /** Gives another receiver to the queued frames for one. None may be in progress. */
  redirect(node: number, former: number, to: number): void {
    for (let index = this.queues.first(node); index !== NO_TRANSMISSION; index = this.pool.at(index).next) {
      const queued = this.pool.at(index);
      if (queued.to === former) queued.to = to;
    }
  }

  /** Starts on the first frame, if the node is idle and has one. The radio must be on. */
  proceed(node: number): void {
    if (this.isBusy[node] === 1 || this.queues.first(node) === NO_TRANSMISSION) return;
    const { to, frame } = this.pool.at(this.queues.first(node));
    this.txParameters[node] = this.parts.txParametersOf(node, to, frame);
    this.missedAcks[node] = 0;
    this.isBusy[node] = 1;
    this.backOff(node);
  }

  /** Whether a node is handling its own frame or an ACK. */
  isActive(node: number): boolean {
    return this.isBusy[node] === 1 || this.ackDestination[node] !== NO_NODE;
  }

  /** Drops a node's first frame. */
  drop(node: number, why: FrameOutcome): void {
    this.listener.outcome(node, node, why);
    this.finish(node, "lost");
  }

  /** On node failure: aborts the transmission and empties the queue. */
  clear(node: number): void {
    this.serial[node]++;
    this.isBusy[node] = 0;
    this.ackDestination[node] = NO_NODE;
    this.contention.cancel(node);
    if (this.air.mode[node] === RADIO_MODE.transmitting) this.endFrame(node, false);
    this.air.dropLock(node, "receiver-down");
    this.queues.clear(node);
  }

  private backOff(node: number): void {
    const { rate } = this.parts;
    const doublings = Math.min(this.missedAcks[node], DOUBLINGS_MAX);
    const window = Math.min(CW_MAX, ((rate.window + 1) << doublings) - 1);
    this.contention.start(node, uniformBelow(this.backoffKeys.at(node), this.draws[node]++, window + 1));
  }

  private transmit(node: number): void {
    const { to, frame } = this.pool.at(this.queues.first(node));
    const { bytes } = this.txParameters[node];
    const airtimeUs = this.parts.rate.layer.airtimeUs(bytes);
    const serial = this.serial[node];
    // It may have locked on a frame that began in this slot.
    this.air.dropLock(node, "half-duplex");
    this.listener.setTransmitting(node, true);
    // The battery may have run out.
    if (serial !== this.serial[node]) return;
    this.listener.frameOnAir(node, airtimeUs, bytes, to, frame);
    this.beginFrame(node, bytes, to);
    this.parts.kernel.after(airtimeUs, node, this.endKind, ++this.serial[node]);
  }

  private beginFrame(node: number, bytes: number, to: number): void {
    this.air.rows.refresh?.(node);
    this.preambles.add(node);
    this.lockReceivers(node, bytes, to);
    this.preambles.dropMasked(node);
    this.contention.senseAround(node);
  }

  private endFrame(node: number, isComplete: boolean): void {
    this.air.end(node, isComplete);
    this.contention.senseAround(node);
  }

  /** Most devices sleep, so a frame for a listening node visits only the radios that are on, instead of all in range. */
  private lockReceivers(node: number, bytes: number, to: number): void {
    const { air, awake, listeningLinks } = this;
    const { rows, mode } = air;
    const areFewAwake = awake.size * SEARCH_COST < rows.split[node] - rows.start[node];
    if (!areFewAwake || to === TO_ALL || mode[to] !== RADIO_MODE.listening) {
      air.begin(node, bytes, to);
      return;
    }
    let count = 0;
    for (const other of awake) {
      const link = other !== node && mode[other] === RADIO_MODE.listening ? findLink(rows, node, other) : -1;
      if (link >= 0) listeningLinks[count++] = link;
    }
    air.beginAmong(node, bytes, to, listeningLinks, count);
  }

  private end(node: number): void {
    const { kernel, rate } = this.parts;
    const { to } = this.pool.at(this.queues.first(node));
    const serial = ++this.serial[node];
    this.air.mode[node] = RADIO_MODE.listening;
    this.listener.setTransmitting(node, false);
    this.endFrame(node, true);
    if (serial !== this.serial[node]) return;
    if (to === TO_ALL) {
      this.finish(node, "sent");
      this.listener.onReady(node);
    } else kernel.after(SIFS_US + this.ackAirtimeUs + rate.slotUs, node, this.ackTimeoutKind, serial);
  }

  private onFramesDecoded(from: number, { nodes, outcomes }: EndedReceptions, at: number, to: number): void {
    const isAck = this.ackDestination[from] !== NO_NODE;
    // Every receiver of a unicast frame waits for its ACK: by the NAV if it was intact, and equally long by EIFS if not (10.3.2.3.7).
    if (!isAck && this.air.destination[from] !== TO_ALL)
      for (let i = at; i < to; i++) this.contention.reserve(nodes[i], SIFS_US + this.ackAirtimeUs);
    for (let i = at; i < to; i++) {
      const node = nodes[i];
      if (outcomes[i] === NOT_REPORTED) continue;
      if (isAck) {
        if (outcomes[i] === RECEIVED) this.onAck(node);
      } else if (outcomes[i] === RECEIVED) this.received(node, from);
      else this.listener.outcome(node, from, FRAME_OUTCOMES[outcomes[i]]);
    }
  }

  private received(node: number, from: number): void {
    const transmission = this.pool.at(this.queues.first(from));
    const { frame, isDelivered, to } = transmission;
    this.listener.outcome(node, from, "received");
    if (to !== TO_ALL) {
      this.ackDestination[node] = from;
      this.parts.kernel.after(SIFS_US, node, this.sendAckKind);
      transmission.isDelivered = true;
    }
    if (!isDelivered) this.listener.deliver(node, frame, from);
  }

  private sendAck(node: number): void {
    const to = this.ackDestination[node];
    // The battery may have run out.
    if (to === NO_NODE) return;
    this.air.dropLock(node, "half-duplex");
    this.listener.setTransmitting(node, true);
    if (this.ackDestination[node] === NO_NODE) return;
    this.listener.frameOnAir(node, this.ackAirtimeUs, ACKNOWLEDGEMENT_BYTES, to, NO_BYTES);
    this.beginFrame(node, ACKNOWLEDGEMENT_BYTES, to);
    this.parts.kernel.after(this.ackAirtimeUs, node, this.ackSentKind);
  }

  private onAckSent(node: number): void {
    if (this.ackDestination[node] === NO_NODE) return;
    this.air.mode[node] = RADIO_MODE.listening;
    this.listener.setTransmitting(node, false);
    this.endFrame(node, true);
    this.ackDestination[node] = NO_NODE;
    if (this.isBusy[node] === 0) this.listener.onReady(node);
  }

  private onAck(node: number): void {
    if (this.isBusy[node] === 0) return;
    this.finish(node, "acknowledged");
    this.listener.onReady(node);
  }

  private onAckTimeout(node: number): void {
    if (this.missedAcks[node] >= this.txParameters[node].retries) {
      this.drop(node, "no-acknowledgement");
      this.listener.onReady(node);
      return;
    }
    this.missedAcks[node]++;
    this.backOff(node);
  }

  private finish(node: number, outcome: SendOutcome): void {
    const index = this.queues.first(node);
    const { token } = this.pool.at(index);
    const transmissions = this.isBusy[node] === 1 ? this.missedAcks[node] + 1 : undefined;
    this.serial[node]++;
    this.isBusy[node] = 0;
    this.contention.cancel(node);
    this.queues.drop(node, index);
    this.listener.sendEnded(node, token, outcome, transmissions);
  }
}
