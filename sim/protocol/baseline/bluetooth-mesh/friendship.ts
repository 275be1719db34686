/**
 * Bluetooth mesh friendship. A Friend node queues messages for its Low Power neighbours and returns one per poll.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/friend.c and Kconfig.
 */
import type { Address, Host, PlainData } from "../../../host.ts";
import type { AdvertisingBearer } from "./advertising-bearer.ts";
import type { MeshReading, Poll } from "./packet.ts";
import { decodePoll, encodePacket, encodePoll, encodeUpdate } from "./packet.ts";

export const RESPONSE_TIMER = 4;
/** ReceiveDelay (BT_MESH_LPN_RECV_DELAY) and ReceiveWindow (BT_MESH_FRIEND_RECV_WIN). */
const RECEIVE_DELAY_US = 100_000;
const RECEIVE_WINDOW_US = 255_000;
/** Respond a fifth into the window, when the Low Power node is certain to be listening. */
const RESPONSE_DELAY_US = RECEIVE_DELAY_US + RECEIVE_WINDOW_US / 5;
/** BT_MESH_FRIEND_QUEUE_SIZE. */
const FRIEND_QUEUE_SIZE = 16;
/** Responses are sent once (FRIEND_XMIT). */
const RESPONSE_TRANSMIT = { times: 1, interval: 20_000 };

/** State for one Low Power neighbour. */
interface FriendQueue {
  readonly neighbour: Address;
  readonly address: number;
  readonly fsn: number;
  readonly waiting: readonly Uint8Array[];
  /** The last response, repeated until acknowledged. */
  readonly answer: Uint8Array | null;
  /** Local time of the next response, µs; 0 if none is due. */
  readonly dueUs: number;
}

export class Friend {
  readonly #host: Host;
  readonly #bearer: AdvertisingBearer;
  readonly #queues: Map<Address, FriendQueue>;

  constructor(host: Host, bearer: AdvertisingBearer, state?: PlainData) {
    const saved = (state as unknown as readonly FriendQueue[] | undefined) ?? [];
    this.#host = host;
    this.#bearer = bearer;
    this.#queues = new Map(saved.map((queue) => [queue.neighbour, queue]));
  }

  start(): void {
    this.#armTimer();
  }

  /** Queues a message for all Low Power neighbours except its origin. */
  enqueue(reading: MeshReading): void {
    if (this.#queues.size === 0) return;
    const frame = encodePacket(reading);
    for (const queue of this.#queues.values()) {
      if (queue.address === reading.from) continue;
      const waiting = [...queue.waiting, frame];
      if (waiting.length > FRIEND_QUEUE_SIZE) this.#host.note("crowded-out");
      this.#update(queue, { waiting: waiting.slice(-FRIEND_QUEUE_SIZE) });
    }
  }

  onPoll(neighbour: Address, { from, fsn }: Poll): void {
    const existing = this.#queues.get(neighbour);
    // Each poll is sent twice; ignore the copy.
    if (existing !== undefined && existing.dueUs > 0) return;
    const queue = existing ?? { neighbour, address: from, fsn, waiting: [], answer: null, dueUs: 0 };
    const answer = queue.fsn === fsn ? queue.answer : null;
    this.#update(queue, { fsn, answer, dueUs: this.#host.clockUs() + RESPONSE_DELAY_US });
    this.#armTimer();
  }

  onTimer(): void {
    for (const queue of this.#queues.values()) {
      if (queue.dueUs === 0 || queue.dueUs > this.#host.clockUs()) continue;
      const isNew = queue.answer === null;
      const answer = queue.answer ?? queue.waiting[0] ?? encodeUpdate();
      this.#update(queue, { answer, waiting: queue.waiting.slice(isNew ? 1 : 0), dueUs: 0 });
      if (!this.#bearer.add(answer, RESPONSE_TRANSMIT, false, queue.neighbour)) this.#host.note("crowded-out");
    }
    this.#armTimer();
  }

  snapshot(): PlainData {
    return [...this.#queues.values()] as unknown as PlainData;
  }

  #update(queue: FriendQueue, changes: Partial<FriendQueue>): void {
    this.#queues.set(queue.neighbour, { ...queue, ...changes });
  }

  #armTimer(): void {
    const due = [...this.#queues.values()].flatMap(({ dueUs }) => (dueUs > 0 ? [dueUs] : []));
    if (due.length > 0)
      this.#host.setTimer(RESPONSE_TIMER, Math.max(0, Math.min(...due) - this.#host.clockUs()), "Friend receive delay");
  }
}

// A Low Power node polls its Friend periodically and listens only for the response. Friend establishment is not modelled: it uses the
// strongest neighbour, then the next if that one fails to respond.
// Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/lpn.c and Kconfig.

export const POLL_TIMER = 3;
/** Polls are sent twice (POLL_XMIT), which counts as 80 ms (adv_legacy.c). */
const POLL_TRANSMIT = { times: 2, interval: 20_000 };
const POLL_DURATION_US = 80_000;
/** Guard time around the receive window (BT_MESH_LPN_SCAN_LATENCY). */
const SCAN_LATENCY_US = 10_000;
/** POLL_RETRY_TIMEOUT and REQ_ATTEMPTS_MAX. */
const POLL_RETRY_US = 100_000;
const POLL_ATTEMPTS_MAX = 6;

type Phase = "asleep" | "asking" | "waiting" | "listening";

type LowPowerState = {
  phase: Phase;
  fsn: number;
  attempts: number;
  /** Number of Friends abandoned. */
  abandonedCount: number;
};

export class LowPowerNode {
  readonly #host: Host;
  readonly #bearer: AdvertisingBearer;
  readonly #address: number;
  readonly #intervalUs: number;
  readonly #state: LowPowerState;

  /** @param intervalUs poll interval */
  constructor(host: Host, bearer: AdvertisingBearer, address: number, intervalUs: number, state?: PlainData) {
    this.#host = host;
    this.#bearer = bearer;
    this.#address = address;
    this.#intervalUs = intervalUs;
    this.#state = { phase: "asleep", fsn: 0, attempts: 0, abandonedCount: 0, ...(state as LowPowerState | undefined) };
  }

  /** Starts with a random offset, to desynchronise nodes. */
  start(): void {
    this.#sleep(this.#host.random() * this.#intervalUs);
  }

  onTimer(): void {
    const { phase } = this.#state;
    if (phase === "asleep") this.#poll();
    else if (phase === "waiting") this.#listen();
    else if (phase === "listening") this.#onTimeout();
  }

  /** The receive delay starts at a poll's first transmission. */
  onSent(frame: Uint8Array): void {
    if (this.#state.phase !== "asking" || decodePoll(frame) === undefined) return;
    this.#state.phase = "waiting";
    this.#host.setTimer(POLL_TIMER, RECEIVE_DELAY_US - SCAN_LATENCY_US, "Friend receive delay");
  }

  expectsResponseFrom(from: Address): boolean {
    return this.#state.phase === "listening" && from === this.#friend();
  }

  /** @param isMessage more may be queued, so poll again at once */
  onResponse(isMessage: boolean): void {
    this.#state.attempts = 0;
    this.#state.fsn = 1 - this.#state.fsn;
    this.#sleep(isMessage ? 0 : this.#intervalUs);
  }

  snapshot(): PlainData {
    return { ...this.#state };
  }

  #friend(): Address | undefined {
    const strength = (neighbour: Address) => this.#host.signalStrengthDbm?.(neighbour) ?? 0;
    const friends = [...this.#host.neighbours()].sort((a, b) => strength(b) - strength(a));
    return friends[this.#state.abandonedCount % friends.length];
  }

  #poll(): void {
    const friend = this.#friend();
    if (friend === undefined) return;
    const poll = encodePoll({ from: this.#address, fsn: this.#state.fsn });
    if (this.#bearer.add(poll, POLL_TRANSMIT, false, friend)) this.#state.phase = "asking";
    else this.#sleep(POLL_RETRY_US);
  }

  #listen(): void {
    this.#state.phase = "listening";
    this.#host.restRadio?.(false);
    this.#host.setTimer(POLL_TIMER, POLL_DURATION_US + SCAN_LATENCY_US + RECEIVE_WINDOW_US, "Friend receive window");
  }

  #onTimeout(): void {
    this.#state.attempts = (this.#state.attempts + 1) % POLL_ATTEMPTS_MAX;
    const isExhausted = this.#state.attempts === 0;
    if (isExhausted) this.#state.abandonedCount++;
    this.#sleep(isExhausted ? this.#intervalUs : POLL_RETRY_US);
  }

  #sleep(durationUs: number): void {
    this.#state.phase = "asleep";
    this.#host.restRadio?.(true);
    this.#host.setTimer(POLL_TIMER, Math.floor(durationUs), "Friend poll interval");
  }
}
