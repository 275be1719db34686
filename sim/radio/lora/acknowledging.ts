/**
 * Optional ARQ for unicast frames: the ACK is sent immediately, and an unacknowledged frame is repeated after a random timeout (RadioHead,
 * RHReliableDatagram.cpp: `sendtoWait`).
 */
import type { SendOutcome } from "../../host.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { NO_TRANSMISSION, type TransmissionPool } from "../../net/transmission.ts";
import type { LoraTransmission } from "./flight.ts";

/** One payload byte, because some chips hang on an empty frame (RadioHead, `acknowledge`). */
export const ACKNOWLEDGEMENT_BYTES = 1;
/** Minimum timeout in frame airtimes: RadioHead's 200 ms is about three at its default data rate. */
const ACK_TIMEOUT_FRAMES = 3;
const NO_PAYLOAD = new Uint8Array(0);

export interface LoraArqOptions {
  readonly kernel: Kernel;
  readonly pool: TransmissionPool;
  readonly nodes: number;
  airtimeUs(node: number, frameBytes: number): number;
  /** Sends an ACK now if possible and permitted; releases its frame either way. */
  acknowledge(node: number, index: number): void;
  /** Suspends a node's queue. */
  hold(node: number): void;
  /** Retransmits its first frame. */
  repeat(node: number): void;
  /** Completes its first frame. */
  finish(node: number, outcome: SendOutcome): void;
  /** A random integer below `bound`. */
  draw(node: number, bound: number): number;
}

export class LoraArq {
  private readonly parts: LoraArqOptions;
  /** Per node: the frame awaiting an ACK. */
  private readonly expected: Int32Array;
  /** Per node: generation counter that invalidates stale timeouts. */
  private readonly serial: Int32Array;
  private readonly missKind: number;
  private readonly sendKind: number;

  constructor(parts: LoraArqOptions) {
    const { kernel, nodes, pool } = parts;
    this.parts = parts;
    this.expected = new Int32Array(nodes).fill(NO_TRANSMISSION);
    this.serial = new Int32Array(nodes);
    this.missKind = kernel.register("acknowledgement missing", (node, serial) => {
      if (serial === this.serial[node]) this.miss(node);
    });
    this.sendKind = kernel.register("acknowledge", (node, to) =>
      parts.acknowledge(node, pool.allocate(node, to, NO_PAYLOAD, 0, 0)),
    );
  }

  /** Starts the ACK timeout after a unicast frame other than an ACK. */
  sent(node: number, index: number): void {
    const { kernel, pool, airtimeUs, draw, hold } = this.parts;
    const { length } = pool.at(index).frame;
    if (length === 0) return;
    hold(node);
    this.expected[node] = index;
    const leastUs = ACK_TIMEOUT_FRAMES * airtimeUs(node, length);
    kernel.after(leastUs + draw(node, leastUs), node, this.missKind, ++this.serial[node]);
  }

  /** Handles a received unicast frame. Returns false for an ACK or a duplicate. */
  isNew(node: number, { transmitter, frame }: LoraTransmission): boolean {
    const { kernel, pool } = this.parts;
    const sent = pool.at(frame);
    if (sent.frame.length === 0) {
      const index = this.expected[node];
      if (index !== NO_TRANSMISSION && pool.at(index).to === transmitter) this.close(node, "acknowledged");
      return false;
    }
    kernel.after(0, node, this.sendKind, transmitter);
    const isNew = sent.endUs < 0;
    sent.endUs = kernel.nowUs;
    return isNew;
  }

  /** Cancels a node's ACK timeout. */
  forget(node: number): void {
    this.serial[node]++;
    this.expected[node] = NO_TRANSMISSION;
  }

  private miss(node: number): void {
    const { pool, repeat } = this.parts;
    if (pool.at(this.expected[node]).retriesLeft-- <= 0) {
      this.close(node, "lost");
      return;
    }
    this.expected[node] = NO_TRANSMISSION;
    repeat(node);
  }

  private close(node: number, outcome: SendOutcome): void {
    this.forget(node);
    this.parts.finish(node, outcome);
  }
}
