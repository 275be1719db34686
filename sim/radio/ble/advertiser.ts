/**
 * The Bluetooth LE MAC: advertising, without CCA or acknowledgements.
 *
 * `push` queues a message, and an idle node starts an advertising event after a random delay: one packet on each of the three channels
 * (`begin`, `end`). The event repeats after the interval plus such a delay, up to the set number or until a newer message waits. A scanner listens on one
 * channel at a time, and `link-layer.ts` delivers the first copy that it receives.
 */

import { type RngKeyArray, uniformBelow } from "../../../models/base/random.ts";
import type { SendOutcome } from "../../host.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { RADIO_MODE } from "../../net/air/channel-types.ts";
import {
  NO_TRANSMISSION,
  type Transmission,
  TransmissionPool,
  TransmissionQueues,
} from "../../net/transmission-pool.ts";
import type { AdvertisingChannels } from "./advertising-channels.ts";
import { airtimeUs, CHANNELS, frameBytes, LONGEST_DELAY_US } from "./standard.ts";

/** Gap between the packets of an event (T_IFS). The standard allows up to 10 ms. */
export const INTER_FRAME_SPACE_US = 150;

/** Advertising events per message, and their interval. */
export interface Repetition {
  readonly events: number;
  readonly intervalUs: number;
}

export interface AdvertiserOptions {
  readonly kernel: Kernel;
  readonly channels: AdvertisingChannels;
  readonly delayKeys: RngKeyArray;
  readonly queueFrames: number;
}

export interface AdvertiserListener {
  /**
   * A node starts or stops transmitting.
   * @param isFirst whether an event begins
   */
  setTransmitting(node: number, isOn: boolean, isFirst?: boolean): void;
  /**
   * A packet is about to be sent.
   * @param count packets of this message already sent
   */
  packetOnAir(node: number, message: Transmission, bytes: number, count: number): void;
  packetEnded(node: number, durationUs: number, count: number): void;
  /** A node has finished advertising a message. */
  messageEnded(node: number, message: Transmission): void;
  sendEnded(node: number, token: number, outcome: SendOutcome): void;
}

export class Advertiser {
  /** Whether the protocol schedules transmissions: each message is then sent once, with its own AD type. */
  isDriven = false;
  private readonly parts: AdvertiserOptions;
  private readonly repetition: Repetition;
  private readonly listener: AdvertiserListener;
  private readonly pool = new TransmissionPool();
  private readonly queues: TransmissionQueues;
  /** Per node: packets sent of the current message. */
  private readonly packetsSent: Int32Array;
  private readonly isOnAir: Uint8Array;
  /** Per node: generation counter that invalidates stale events. */
  private readonly serial: Int32Array;
  private readonly draws: Uint32Array;
  private delayKeys: RngKeyArray;
  private readonly beginKind: number;
  private readonly endKind: number;

  constructor(nodes: number, parts: AdvertiserOptions, repetition: Repetition, listener: AdvertiserListener) {
    this.parts = parts;
    this.repetition = repetition;
    this.listener = listener;
    this.queues = new TransmissionQueues(nodes, this.pool);
    this.packetsSent = new Int32Array(nodes);
    this.isOnAir = new Uint8Array(nodes);
    this.serial = new Int32Array(nodes);
    this.draws = new Uint32Array(nodes);
    this.delayKeys = parts.delayKeys;
    this.beginKind = parts.kernel.registerTimer("advertisement", this.serial, (node) => this.begin(node));
    this.endKind = parts.kernel.registerTimer("advertisement ends", this.serial, (node) => this.end(node));
  }

  rekey(delayKeys: RngKeyArray): void {
    this.delayKeys = delayKeys;
  }

  buffer(bytes: number): Uint8Array {
    return this.pool.buffer(bytes);
  }

  currentMessage(node: number): Transmission {
    return this.pool.at(this.queues.first(node));
  }

  /** Returns false if the node's queue is full. */
  push(node: number, to: number, frame: Uint8Array, token: number): boolean {
    const waiting = this.queues.length(node);
    if (waiting >= this.parts.queueFrames) return false;
    this.queues.push(node, this.pool.allocate(node, to, frame, token, 0));
    if (waiting > 0) return true;
    if (this.isDriven) this.begin(node);
    else this.parts.kernel.after(this.drawDelayUs(node), node, this.beginKind, this.serial[node]);
    return true;
  }

  /** Cancels a queued message. Returns false once its first packet has begun. */
  withdraw(node: number, token: number): boolean {
    const index = this.queues.find(node, token);
    const hasBegun = index === this.queues.first(node) && (this.isOnAir[node] === 1 || this.packetsSent[node] > 0);
    if (index === NO_TRANSMISSION || hasBegun) return false;
    this.queues.drop(node, index);
    // Otherwise, the next message takes over the advertising event that is planned.
    if (this.queues.length(node) === 0) this.serial[node]++;
    this.listener.sendEnded(node, token, "dropped");
    return true;
  }

  /** The standard's advDelay. Without it, two periodic beacons that collide once would always collide. */
  private drawDelayUs(node: number): number {
    return uniformBelow(this.delayKeys.at(node), this.draws[node]++, LONGEST_DELAY_US + 1);
  }

  /** On node failure: aborts the transmission and empties the queue. */
  clear(node: number): void {
    this.serial[node]++;
    if (this.isOnAir[node] === 1) this.parts.channels.end(node, this.packetsSent[node] % CHANNELS, false);
    this.isOnAir[node] = 0;
    this.packetsSent[node] = 0;
    this.queues.clear(node);
  }

  private begin(node: number): void {
    const { channels, kernel } = this.parts;
    const message = this.currentMessage(node);
    const serial = ++this.serial[node];
    const count = this.packetsSent[node];
    const bytes = frameBytes(message.frame.length, this.isDriven);
    channels.setMode(node, RADIO_MODE.transmitting, "half-duplex");
    this.listener.setTransmitting(node, true, count % CHANNELS === 0);
    // The battery may have run out.
    if (serial !== this.serial[node]) return;
    this.isOnAir[node] = 1;
    this.listener.packetOnAir(node, message, bytes, count);
    channels.begin(node, count % CHANNELS, bytes, message.to);
    kernel.after(airtimeUs(bytes), node, this.endKind, serial);
  }

  private end(node: number): void {
    const { channels, kernel } = this.parts;
    const count = this.packetsSent[node];
    const channel = count % CHANNELS;
    const serial = ++this.serial[node];
    const isLast = channel === CHANNELS - 1;
    const packetUs = airtimeUs(frameBytes(this.currentMessage(node).frame.length, this.isDriven));
    this.listener.packetEnded(node, packetUs, count);
    this.listener.setTransmitting(node, false);
    if (serial !== this.serial[node]) return;
    this.isOnAir[node] = 0;
    if (isLast) channels.setMode(node, RADIO_MODE.listening);
    channels.end(node, channel, true);
    if (serial !== this.serial[node]) return;
    this.packetsSent[node]++;
    if (isLast) this.scheduleNextEvent(node, CHANNELS * packetUs + (CHANNELS - 1) * INTER_FRAME_SPACE_US);
    else kernel.after(INTER_FRAME_SPACE_US, node, this.beginKind, serial);
  }

  /**
   * After an event: repeats the message up to the limit, unless a newer one is waiting.
   * @param eventUs its duration, which is part of the interval (Core Specification, volume 6, part B, 4.4.2.2.1)
   */
  private scheduleNextEvent(node: number, eventUs: number): void {
    const { events, intervalUs } = this.repetition;
    const isDone = this.isDriven || this.packetsSent[node] >= CHANNELS * events || this.queues.length(node) > 1;
    const serial = this.serial[node];
    if (isDone) this.finish(node);
    if (serial !== this.serial[node] || this.queues.length(node) === 0) return;
    const afterUs = this.isDriven ? INTER_FRAME_SPACE_US : intervalUs + this.drawDelayUs(node) - eventUs;
    this.parts.kernel.after(afterUs, node, this.beginKind, serial);
  }

  private finish(node: number): void {
    const index = this.queues.first(node);
    const message = this.pool.at(index);
    const { token } = message;
    this.listener.messageEnded(node, message);
    this.packetsSent[node] = 0;
    this.queues.drop(node, index);
    this.listener.sendEnded(node, token, "sent");
  }
}
