/**
 * Bluetooth mesh advertising bearer: a queue that advertises each message several times.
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
  /** Capacity of a single FIFO queue, including the message being sent. Default: separate pools for local and relayed messages. */
  readonly buffers?: number | undefined;
  /** Processing delay before each message, µs. */
  readonly processing?: number | undefined;
}

export const BEARER_TIMER = 1;
/** Zephyr's BT_MESH_ADV_BUF_COUNT and BT_MESH_RELAY_BUF_COUNT. Local messages are sent first (adv.c, `bt_mesh_adv_get`). */
export const LOCAL_BUFFERS = 6;
export const RELAY_BUFFERS = 32;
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
  readonly #buffers: number | undefined;
  readonly #processingUs: number;
  readonly #queue: QueuedMessage[];

  constructor(host: Host, { buffers, processing = 0 }: AdvertiserSettings, state?: PlainData) {
    this.#host = host;
    this.#buffers = buffers;
    this.#processingUs = processing;
    this.#queue = ((state as unknown as readonly QueuedMessage[] | undefined) ?? []).map((message) => ({ ...message }));
  }

  start(): void {
    if (this.#queue.length > 0) this.#host.setTimer(BEARER_TIMER, 0, "advertising delay");
  }

  /**
   * Queues a frame; returns false if no buffer is free.
   * @param to omit to broadcast
   */
  add(frame: Uint8Array, { times, interval }: TransmitSettings, isRelayed: boolean, to?: Address): boolean {
    if (!this.#hasBuffer(isRelayed)) return false;
    const intervalUs = Math.max(MIN_INTERVAL_US, interval);
    const heldUs = this.#processingUs + intervalUs + times * (intervalUs + ADV_DELAY_MAX_US);
    const message = { frame, isRelayed, intervalUs, left: times, heldUs };
    const overtakes = !isRelayed && this.#buffers === undefined;
    const at = overtakes ? this.#queue.findIndex((waiting, index) => index > 0 && waiting.isRelayed) : -1;
    this.#queue.splice(at < 0 ? this.#queue.length : at, 0, to === undefined ? message : { ...message, to });
    if (this.#queue.length === 1) this.#begin(this.#queue[0]);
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
    if (this.#queue.length > 0) this.#begin(this.#queue[0]);
    return undefined;
  }

  /** Whether a frame that this node originated has yet to be sent. */
  get hasOwnFrame(): boolean {
    return this.#queue.some(({ isRelayed, left }) => !isRelayed && left > 0);
  }

  snapshot(): PlainData {
    return this.#queue.map((message) => ({ ...message })) as unknown as PlainData;
  }

  #hasBuffer(isRelayed: boolean): boolean {
    if (this.#buffers !== undefined) return this.#queue.length < this.#buffers;
    let used = 0;
    for (const message of this.#queue) if (message.isRelayed === isRelayed) used++;
    return used < (isRelayed ? RELAY_BUFFERS : LOCAL_BUFFERS);
  }

  #begin(head: QueuedMessage): void {
    this.#wait(head, head.left, this.#processingUs + this.#host.random() * head.intervalUs);
  }

  #wait(head: QueuedMessage, remaining: number, delayUs: number): void {
    head.left = remaining;
    head.heldUs -= Math.floor(delayUs);
    this.#host.setTimer(BEARER_TIMER, Math.floor(delayUs), "advertising delay");
  }
}
