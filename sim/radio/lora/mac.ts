/**
 * LoRa MAC: sends each node's frames in order, subject to duty-cycle limits and, optionally, carrier sensing.
 *
 * `send` queues a frame, and `startNext` picks a channel with duty-cycle budget; without one, the frame waits or is dropped. `attempt`
 * charges the budget and has `link-layer.ts` transmit. When the frame ends, that calls `finish`, or `awaitAck` if it needs an ACK. A class
 * A device's next frame waits until its receive windows have closed (`resume`).
 *
 * `aloha` sends at once, as LoRaWAN devices do. `cad` repeats a random back-off and channel activity detection until the channel is clear;
 * the back-off grows with channel utilisation (Meshtastic, RadioLibInterface.cpp: `onNotify`).
 */

import { NO_BYTES } from "../../../models/base/bytes.ts";
import { type RngKeyArray, uniformBelow } from "../../../models/base/random.ts";
import type { SendOutcome } from "../../host.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { TO_ALL } from "../../net/air/channel-types.ts";
import { NO_TRANSMISSION, TransmissionPool, TransmissionQueues } from "../../net/transmission-pool.ts";
import type { LoraAir } from "./air.ts";
import { MAX_PAYLOAD_BYTES } from "./airtime.ts";
import { LOCKING_SYMBOLS } from "./capture.ts";
import { createDutyCycle } from "./duty-cycle.ts";
import { SPREADING_FACTORS, symbolUs } from "./modulation.ts";
import { MODE } from "./receivers.ts";
import type { LoraSpec } from "./spec.ts";
import { type LoraTransmission, type LoraTxParameters, transmissionUs } from "./transmission.ts";

// Channel activity detection (CAD): detects LoRa chirps, even below the noise floor, where energy detection fails.

/**
 * CAD duration: two symbols of listening and half a symbol of processing (Semtech AN1200.48; Meshtastic, RadioInterface.cpp:
 * `computeSlotTimeMsec`).
 */
export const DETECTION_SYMBOLS = 2.5;
/**
 * From a clear CAD until others can detect the frame: a 30 km round trip, radio turnaround and firmware (Meshtastic, RadioInterface.cpp:
 * 0.2 + 0.4 + 7 ms).
 */
export const REACTION_US = 7600;

/** Sizes of the contention window, as powers of two slots (Meshtastic, RadioInterface.h: `CWmin`, `CWmax`). */
const CW_EXPONENT = { least: 3, most: 8 } as const;

/** Contention window exponent for a channel utilisation (Meshtastic, `getTxDelayMsec`). */
function backoffExponentByUtilisation(channelUtilisation: number): number {
  return CW_EXPONENT.least + Math.floor((CW_EXPONENT.most - CW_EXPONENT.least) * Math.min(1, channelUtilisation));
}

/**
 * Contention window exponent when all neighbours may send at once, as in flooding. Our choice: about one slot per node, which avoids most
 * collisions with little delay.
 */
function backoffExponentByNodes(nodes: number): number {
  const log2 = 32 - Math.clz32(Math.max(0, nodes - 1));
  return Math.min(CW_EXPONENT.most, Math.max(CW_EXPONENT.least, log2));
}

export interface LoraMacOptions
  extends Pick<LoraSpec, "modulation" | "access" | "shares" | "dutyRule" | "isPatient" | "queueFrames" | "isDevice"> {
  readonly kernel: Kernel;
  readonly air: LoraAir;
  /** Each channel's band, whose duty-cycle limit applies. */
  readonly channels: readonly { readonly band: number }[];
  /** Retransmission limit. */
  readonly retries: number;
  /** Bytes that the link layer adds to each frame. */
  headerBytes(): number;
  /** Whether to skip the random back-off on a clear channel. */
  skipsBackoff(): boolean;
  /** A node uses the first n channels; `undefined`: all. */
  channelCount(node: number): number | undefined;
  /** The band of a node that uses none of the channels: a LoRaWAN gateway sends on RX2's frequency. */
  fixedBand(node: number): number | undefined;
  /** Transmission parameters for a frame on a channel. */
  txParametersOf(node: number, channel: number, bytes: number): LoraTxParameters;
  /** Transmission parameters for an ACK. */
  ackParameters(node: number): LoraTxParameters;
  /** Each node's "mac-backoff" key. */
  readonly backoffKeys: RngKeyArray;
}

export interface LoraMacListener {
  /** A frame is next in its queue. Returns its length, without {@link LoraMacOptions.headerBytes}. */
  prepare(index: number): number;
  /** A frame may be sent now. */
  transmit(node: number, index: number, params: LoraTxParameters, airtimeUs: number): void;
  /** A frame is dropped before transmission. */
  onDropped(node: number, why: "queue-full" | "duty-cycle"): void;
  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void;
}

/** One payload byte, because some chips hang on an empty frame (RadioHead, `acknowledge`). */
export const ACKNOWLEDGEMENT_BYTES = 1;
/** Minimum timeout in frame airtimes: RadioHead's 200 ms is about three at its default data rate. */
const ACK_TIMEOUT_FRAMES = 3;
/** `held`: until the node's receive windows end, or an ACK arrives or times out. */
const PHASE = { idle: 0, waiting: 1, sending: 2, held: 3 } as const;

export class LoraMac {
  readonly pool = new TransmissionPool();
  /** By node: the end of its latest wait for duty-cycle budget. Only diagnoses read it. */
  readonly budgetWaitEndUs = new Map<number, number>();
  private readonly options: LoraMacOptions;
  private readonly listener: LoraMacListener;
  private readonly queues: TransmissionQueues;
  /** The queued frames, by {@link quotaOf}. */
  private readonly queuedFrames: Int32Array;
  private readonly duty: ReturnType<typeof createDutyCycle>;
  private readonly phase: Uint8Array;
  /** Per node: length and channel of the next frame. */
  private readonly length: Int32Array;
  private readonly channel: Uint8Array;
  /** Per node: generation counter that invalidates stale attempts. */
  private readonly serial: Int32Array;
  private readonly draws: Uint32Array;
  /** Airtime cache for the default bandwidth and a CRC, by spreading factor and length; 0 if not yet computed. */
  private readonly airtimesUs = new Float64Array((SPREADING_FACTORS.most + 1) * (MAX_PAYLOAD_BYTES + 1));
  private readonly detectionUs: number;
  /** From the start of a frame until its preamble is detected. */
  private readonly preambleDetectUs: number;
  /** Back-off slot: the time that others need to detect a new frame. */
  private readonly slotUs: number;
  private backoffKeys: RngKeyArray;
  /** Per node: the frame awaiting an ACK. */
  private readonly unacknowledged: Int32Array;
  /** Per node: generation counter that invalidates stale ACK timeouts. */
  private readonly ackSerial: Int32Array;
  private readonly attemptKind: number;
  private readonly ackTimeoutKind: number;
  private readonly sendAckKind: number;

  constructor(options: LoraMacOptions, listener: LoraMacListener) {
    const { kernel, air, modulation } = options;
    const { nodes } = air.rows;
    this.options = options;
    this.listener = listener;
    this.queues = new TransmissionQueues(nodes, this.pool);
    this.queuedFrames = new Int32Array(2 * nodes);
    this.duty = createDutyCycle(options.dutyRule, nodes, options.shares);
    this.phase = new Uint8Array(nodes);
    this.length = new Int32Array(nodes);
    this.channel = new Uint8Array(nodes);
    this.serial = new Int32Array(nodes);
    this.draws = new Uint32Array(nodes);
    this.backoffKeys = options.backoffKeys;
    this.detectionUs = Math.ceil(DETECTION_SYMBOLS * symbolUs(modulation));
    this.preambleDetectUs = Math.ceil(LOCKING_SYMBOLS * symbolUs(modulation));
    this.slotUs = Math.ceil(DETECTION_SYMBOLS * symbolUs(modulation) + REACTION_US);
    this.unacknowledged = new Int32Array(nodes).fill(NO_TRANSMISSION);
    this.ackSerial = new Int32Array(nodes);
    this.attemptKind = kernel.registerTimer("attempt to send", this.serial, (node) => this.attempt(node));
    this.ackTimeoutKind = kernel.registerTimer("acknowledgement missing", this.ackSerial, (node) =>
      this.onAckTimeout(node),
    );
    this.sendAckKind = kernel.register("acknowledge", (node, to) => this.sendAck(node, to));
  }

  /** Replaces the RNG keys. */
  rekey(backoffKeys: RngKeyArray): void {
    this.backoffKeys = backoffKeys;
  }

  /** Time on air of a node's frame, µs. */
  airtimeUs(node: number, frameBytes: number): number {
    const { modulation, txParametersOf, headerBytes } = this.options;
    const bytes = frameBytes + headerBytes();
    const params = txParametersOf(node, 0, bytes);
    if (params.isDownlink || params.bandwidthHz !== modulation.bandwidthHz || bytes > MAX_PAYLOAD_BYTES)
      return transmissionUs(modulation, params, bytes);
    const index = params.spreadingFactor * (MAX_PAYLOAD_BYTES + 1) + bytes;
    this.airtimesUs[index] ||= transmissionUs(modulation, params, bytes);
    return this.airtimesUs[index];
  }

  /** @param sender the gateway on whose behalf `node` transmits */
  send(node: number, to: number, frame: Uint8Array, token: number, sender = node): void {
    const quota = this.quotaOf(node, to);
    if (this.queuedFrames[quota] >= this.options.queueFrames) {
      this.listener.onDropped(node, "queue-full");
      this.listener.sendEnded(node, token, "dropped");
      return;
    }
    this.queuedFrames[quota]++;
    this.queues.push(node, this.pool.allocate(sender, to, frame, token, this.options.retries));
    if (this.phase[node] === PHASE.idle) this.startNext(node);
  }

  /** The quota that a frame counts against: its transmitter's, or for a downlink that of its device at the network server. */
  private quotaOf(node: number, to: number): number {
    const { isDevice } = this.options;
    return isDevice?.[node] === 0 && to !== TO_ALL ? isDevice.length + to : node;
  }

  private dequeue(node: number, index: number): void {
    this.queuedFrames[this.quotaOf(node, this.pool.at(index).to)]--;
    this.queues.drop(node, index);
  }

  /** Whether a node is receiving or would detect a frame. */
  isBusy(node: number): boolean {
    const { air, access } = this.options;
    const { lockCount, mode } = air.receivers;
    if (lockCount[node] > 0) return true;
    if (access !== "receiving") return air.detects(node, this.detectionUs);
    return mode[node] === MODE.listening && air.detects(node, this.preambleDetectUs, true);
  }

  /** Cancels a queued frame. Returns false if it is not waiting. */
  withdraw(node: number, token: number): boolean {
    const first = this.queues.first(node);
    const index = this.queues.find(node, token);
    if (index === NO_TRANSMISSION || (index === first && this.phase[node] === PHASE.sending)) return false;
    this.dequeue(node, index);
    if (index === first && this.phase[node] === PHASE.waiting) this.startNext(node);
    this.listener.sendEnded(node, token, "dropped");
    return true;
  }

  /**
   * Completes a node's first frame.
   * @param isHeld whether the next one waits for {@link resume}
   */
  finish(node: number, isHeld: boolean, outcome: SendOutcome = "sent"): void {
    const index = this.queues.first(node);
    const { token, retriesLeft } = this.pool.at(index);
    this.dequeue(node, index);
    if (isHeld) this.phase[node] = PHASE.held;
    else this.startNext(node);
    this.listener.sendEnded(node, token, outcome, 1 + this.options.retries - Math.max(0, retriesLeft));
  }

  /**
   * Sends a node's first frame again (LoRaWAN's NbTrans).
   * @param afterUs `undefined`: at {@link resume}
   */
  repeat(node: number, afterUs: number | undefined): void {
    this.pool.at(this.queues.first(node)).retriesLeft--;
    if (afterUs === undefined) this.phase[node] = PHASE.held;
    else this.startNext(node, afterUs);
  }

  /** Completes a frame that is waiting for its {@link repeat}, if any. */
  stopRepeating(node: number): void {
    const index = this.queues.first(node);
    if (index !== NO_TRANSMISSION && this.pool.at(index).retriesLeft < 0)
      this.finish(node, this.phase[node] === PHASE.held);
  }

  hasFrames(node: number): boolean {
    return this.queues.length(node) > 0;
  }

  /** Whether a node has queued a frame for this destination. */
  hasFrameFor(node: number, to: number): boolean {
    return this.queues.hasFrameFor(node, to);
  }

  resume(node: number): void {
    if (this.phase[node] === PHASE.held) this.startNext(node);
  }

  /** Reserves duty-cycle budget for a transmission now. Returns false if there is none. */
  reserveAirtime(node: number, band: number, durationUs: number): boolean {
    const { nowUs } = this.options.kernel;
    if (this.duty.nextAllowedUs(node, band, durationUs, nowUs) > nowUs) return false;
    this.duty.recordTx(node, band, durationUs, nowUs);
    return true;
  }

  /** Resets the queue and duty-cycle history of a node that has gone down. */
  clear(node: number): void {
    this.cancelAckTimeout(node);
    this.serial[node]++;
    this.duty.reset(node);
    this.budgetWaitEndUs.delete(node);
    this.phase[node] = PHASE.idle;
    while (this.hasFrames(node)) this.dequeue(node, this.queues.first(node));
  }

  /** Starts on the node's first frame, if any. */
  private startNext(node: number, leastWaitUs = 0): void {
    this.serial[node]++;
    this.phase[node] = PHASE.idle;
    const { isPatient: waitsForBudget, kernel } = this.options;
    for (let index = this.queues.first(node); index !== NO_TRANSMISSION; index = this.queues.first(node)) {
      this.length[node] = this.listener.prepare(index);
      const allowedUs = this.chooseChannel(node, this.airtimeUs(node, this.length[node]));
      const isOpen = allowedUs <= kernel.nowUs;
      if (isOpen || (waitsForBudget && allowedUs < Number.POSITIVE_INFINITY)) {
        if (!isOpen) this.budgetWaitEndUs.set(node, allowedUs);
        this.scheduleAttempt(
          node,
          Math.max(leastWaitUs, allowedUs - kernel.nowUs),
          this.options.skipsBackoff() && isOpen,
        );
        return;
      }
      const { token } = this.pool.at(index);
      this.dequeue(node, index);
      this.listener.onDropped(node, "duty-cycle");
      this.listener.sendEnded(node, token, "dropped");
      if (this.phase[node] !== PHASE.idle) return;
    }
  }

  /** Picks a random channel among those available first, and returns when it is available. */
  private chooseChannel(node: number, durationUs: number): number {
    const { channels, kernel } = this.options;
    const channelCount = this.options.channelCount(node) ?? channels.length;
    const onlyBand = this.options.fixedBand(node) ?? (channelCount === 1 ? channels[0].band : undefined);
    if (onlyBand !== undefined) return this.duty.nextAllowedUs(node, onlyBand, durationUs, kernel.nowUs);
    let firstUs = Number.POSITIVE_INFINITY;
    let count = 0;
    for (let pass = 0; pass < 2; pass++) {
      const chosen = pass === 0 || count === 1 ? 0 : this.draw(node, count);
      count = 0;
      for (let channel = 0; channel < channelCount; channel++) {
        const allowedUs = Math.max(
          kernel.nowUs,
          this.duty.nextAllowedUs(node, channels[channel].band, durationUs, kernel.nowUs),
        );
        if (pass === 0 && allowedUs < firstUs) {
          firstUs = allowedUs;
          count = 0;
        }
        if (allowedUs !== firstUs) continue;
        if (pass === 1 && count === chosen) this.channel[node] = channel;
        count++;
      }
    }
    return firstUs;
  }

  /** Schedules an attempt after `waitUs`, plus a random back-off with `cad`. */
  private scheduleAttempt(node: number, waitUs: number, skipsBackoff: boolean): void {
    const { access, kernel } = this.options;
    this.phase[node] = PHASE.waiting;
    let afterUs = waitUs;
    if (access === "cad")
      afterUs += (skipsBackoff ? 0 : this.draw(node, this.contentionSlots(node))) * this.slotUs + this.detectionUs;
    kernel.after(afterUs, node, this.attemptKind, this.serial[node]);
  }

  /** Contention window. Larger for broadcasts, which neighbours may be sending at the same time. */
  private contentionSlots(node: number): number {
    const { air, kernel } = this.options;
    const exponent = backoffExponentByUtilisation(air.receivers.utilisation.fraction(node, kernel.nowUs));
    if (this.pool.at(this.queues.first(node)).to !== TO_ALL) return 1 << exponent;
    const { start, split } = air.rows;
    return 1 << Math.max(exponent, backoffExponentByNodes(split[node] - start[node]));
  }

  private attempt(node: number): void {
    const { access, air, kernel, channels, txParametersOf, headerBytes } = this.options;
    // A gateway may be sending a reply.
    const isSending = air.receivers.mode[node] === MODE.transmitting;
    if (isSending || (access === "cad" && this.isBusy(node))) {
      this.scheduleAttempt(node, isSending ? this.slotUs : 0, false);
      return;
    }
    const index = this.queues.first(node);
    const length = this.length[node];
    const durationUs = this.airtimeUs(node, length);
    const channel = this.channel[node];
    this.phase[node] = PHASE.sending;
    this.duty.recordTx(node, this.options.fixedBand(node) ?? channels[channel].band, durationUs, kernel.nowUs);
    this.listener.transmit(node, index, txParametersOf(node, channel, length + headerBytes()), durationUs);
  }

  /** A random integer below `bound`, for back-off. */
  private draw(node: number, bound: number): number {
    return uniformBelow(this.backoffKeys.at(node), this.draws[node]++, bound);
  }

  // Optional ARQ for unicast frames: the ACK is sent immediately, and an unacknowledged frame is repeated after a random timeout (RadioHead,
  // RHReliableDatagram.cpp: `sendtoWait`).

  /** Starts the ACK timeout after a unicast frame other than an ACK. */
  awaitAck(node: number, index: number): void {
    const { length } = this.pool.at(index).frame;
    if (length === 0) return;
    this.phase[node] = PHASE.held;
    this.unacknowledged[node] = index;
    const minUs = ACK_TIMEOUT_FRAMES * this.airtimeUs(node, length);
    this.options.kernel.after(minUs + this.draw(node, minUs), node, this.ackTimeoutKind, ++this.ackSerial[node]);
  }

  /** Handles a received unicast frame. Returns false for an ACK or a duplicate. */
  receiveUnicast(node: number, { transmitter, frame }: LoraTransmission): boolean {
    const { kernel } = this.options;
    const sent = this.pool.at(frame);
    if (sent.frame.length === 0) {
      const index = this.unacknowledged[node];
      if (index !== NO_TRANSMISSION && this.pool.at(index).to === transmitter) {
        this.cancelAckTimeout(node);
        this.finish(node, false, "acknowledged");
      }
      return false;
    }
    kernel.after(0, node, this.sendAckKind, transmitter);
    const isNew = sent.endUs < 0;
    sent.endUs = kernel.nowUs;
    return isNew;
  }

  /** Sends an ACK if the radio is free and the duty cycle permits it. */
  private sendAck(node: number, to: number): void {
    const { air, channels, ackParameters } = this.options;
    const index = this.pool.allocate(node, to, NO_BYTES, 0, 0);
    const durationUs = this.airtimeUs(node, ACKNOWLEDGEMENT_BYTES);
    if (air.receivers.mode[node] === MODE.listening && this.reserveAirtime(node, channels[0].band, durationUs))
      this.listener.transmit(node, index, ackParameters(node), durationUs);
    this.pool.release(index);
  }

  private onAckTimeout(node: number): void {
    const hasRetries = this.pool.at(this.unacknowledged[node]).retriesLeft-- > 0;
    this.cancelAckTimeout(node);
    if (hasRetries) this.resume(node);
    else this.finish(node, false, "lost");
  }

  private cancelAckTimeout(node: number): void {
    this.ackSerial[node]++;
    this.unacknowledged[node] = NO_TRANSMISSION;
  }
}
