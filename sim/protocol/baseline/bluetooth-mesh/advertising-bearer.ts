/**
 * Bluetooth mesh advertising bearer: a FIFO queue that advertises each message several times.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/adv_legacy.c (commit 02c0dae). Since Bluetooth 5.0, events are at least 20 ms
 * apart, and the first may be delayed by one interval. A message occupies the advertiser for its worst-case duration. The initial delay
 * also models the "small random delay" that the Mesh Profile recommends for relays (3.4.6.3); Zephyr adds none.
 */
import type { Address, Host, PlainData } from "../../../host.ts";

export interface TransmitSettings {
  /** Total transmissions. */
  readonly times: number;
  /** Time between transmissions, µs, plus up to {@link ADV_DELAY_MAX_US}. */
  readonly interval: number;
}

export interface AdvertiserSettings {
  /** Queue capacity, including the message being sent. */
  readonly buffers: number;
  /** Processing delay before each message, µs. */
  readonly processing?: number | undefined;
}

export const BEARER_TIMER = 1;
const MIN_INTERVAL_US = 20_000;
/** Bluetooth Core Specification, volume 6, part B, 4.4.2.2: advDelay. */
const ADV_DELAY_MAX_US = 10_000;

interface QueuedMessage {
  readonly frame: Uint8Array;
  /** Omitted for broadcast. */
  readonly to?: Address;
  readonly isRelayed: boolean;
  readonly intervalUs: number;
  left: number;
  /** Remaining advertiser occupancy after the timer expires, µs. */
  heldUs: number;
}

export class AdvertisingBearer {
  readonly #host: Host;
  readonly #buffers: number;
  readonly #processingUs: number;
  readonly #queue: QueuedMessage[];

  constructor(host: Host, { buffers, processing = 0 }: AdvertiserSettings, state?: PlainData) {
    this.#host = host;
    this.#buffers = buffers;
    this.#processingUs = processing;
    this.#queue = ((state as unknown as readonly QueuedMessage[] | undefined) ?? []).map((message) => ({ ...message }));
  }

  start(): void {
    if (this.#queue.length > 0) this.#host.setTimer(BEARER_TIMER, 0);
  }

  /**
   * Queues a frame; returns false if no buffer is free.
   * @param to omit to broadcast
   */
  add(frame: Uint8Array, { times, interval }: TransmitSettings, isRelayed: boolean, to?: Address): boolean {
    if (this.#queue.length >= this.#buffers) return false;
    const intervalUs = Math.max(MIN_INTERVAL_US, interval);
    const heldUs = this.#processingUs + intervalUs + times * (intervalUs + ADV_DELAY_MAX_US);
    const message = { frame, isRelayed, intervalUs, left: times, heldUs };
    this.#queue.push(to === undefined ? message : { ...message, to });
    if (this.#queue.length === 1) this.#begin(this.#queue[0]!);
    return true;
  }

  /** Runs the next advertising event or starts the next message. Returns the frame sent, if any. */
  onTimer(): Uint8Array | undefined {
    const head = this.#queue[0];
    if (head === undefined) return undefined;
    if (head.left > 0) {
      if (head.to === undefined) this.#host.broadcast(head.frame, 0);
      else this.#host.send(head.to, head.frame, 0);
      if (head.isRelayed && head.left === 1) this.#host.note("forwarded");
      const delayUs = head.left === 1 ? head.heldUs : head.intervalUs + this.#host.random() * ADV_DELAY_MAX_US;
      this.#wait(head, head.left - 1, delayUs);
      return head.frame;
    }
    this.#queue.shift();
    if (this.#queue.length > 0) this.#begin(this.#queue[0]!);
    return undefined;
  }

  snapshot(): PlainData {
    return this.#queue.map((message) => ({ ...message })) as unknown as PlainData;
  }

  #begin(head: QueuedMessage): void {
    this.#wait(head, head.left, this.#processingUs + this.#host.random() * head.intervalUs);
  }

  #wait(head: QueuedMessage, remaining: number, delayUs: number): void {
    head.left = remaining;
    head.heldUs -= Math.floor(delayUs);
    this.#host.setTimer(BEARER_TIMER, Math.floor(delayUs));
  }
}
