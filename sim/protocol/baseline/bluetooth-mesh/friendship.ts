/**
 * Bluetooth mesh friendship. A Friend node queues messages for its Low Power neighbours and returns one per poll.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/friend.c and Kconfig.
 */
import { US_PER_MS } from "../../../../models/base/units.ts";
import type { Address, Host, PlainData } from "../../../host.ts";
import type { AdvertisingBearer } from "./advertising-bearer.ts";
import {
  decodePoll,
  encodeOffer,
  encodePacket,
  encodePoll,
  encodeRequest,
  encodeUpdate,
  isRequest,
  type MeshReading,
  type Poll,
} from "./packet.ts";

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
/** The FSN of a neighbour that has an offer, but has not polled. */
const NO_FSN = -1;
/** PollTimeout is two poll intervals and this. Our choice: it covers all attempts of a poll. */
const POLL_TIMEOUT_MARGIN_US = 10_000_000;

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
  /** Local time at which the friendship ends without a further poll. Default: never. */
  readonly untilUs?: number;
}

export class Friend {
  readonly #host: Host;
  readonly #bearer: AdvertisingBearer;
  readonly #queues: Map<Address, FriendQueue>;
  readonly #pollUs: number | undefined;

  /** @param pollUs the neighbours' poll interval, if friendships time out */
  constructor(host: Host, bearer: AdvertisingBearer, state?: PlainData, pollUs?: number) {
    const saved = (state as unknown as readonly FriendQueue[] | undefined) ?? [];
    this.#host = host;
    this.#bearer = bearer;
    this.#pollUs = pollUs;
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
      const hasEnded = queue.untilUs !== undefined && queue.untilUs < this.#host.clockUs();
      if (hasEnded && queue.dueUs === 0) this.#queues.delete(queue.neighbour);
      if (hasEnded || queue.address === reading.from) continue;
      const waiting = [...queue.waiting, frame];
      if (waiting.length > FRIEND_QUEUE_SIZE) this.#host.note("crowded-out");
      this.#update(queue, { waiting: waiting.slice(-FRIEND_QUEUE_SIZE) });
    }
  }

  /** Offers friendship after ReceiveWindow − RSSI ms (`offer_delay`), so that near Friends tend to be first. */
  onRequest(neighbour: Address): void {
    const rssiDbm = this.#host.signalStrengthDbm?.(neighbour) ?? 0;
    const dueUs = this.#host.clockUs() + RECEIVE_WINDOW_US - rssiDbm * US_PER_MS;
    const answer = encodeOffer();
    this.#queues.set(neighbour, { neighbour, address: 0, fsn: NO_FSN, waiting: [], answer, dueUs, untilUs: 0 });
    this.#armTimer();
  }

  onPoll(neighbour: Address, { from, fsn }: Poll): void {
    const existing = this.#queues.get(neighbour);
    // Each poll is sent twice; ignore the copy.
    if (existing !== undefined && existing.dueUs > 0) return;
    const queue = existing ?? { neighbour, address: from, fsn, waiting: [], answer: null, dueUs: 0 };
    const answer = queue.fsn === fsn ? queue.answer : null;
    const dueUs = this.#host.clockUs() + RESPONSE_DELAY_US;
    const renewal = this.#pollUs !== undefined && {
      address: from,
      untilUs: dueUs + 2 * this.#pollUs + POLL_TIMEOUT_MARGIN_US,
    };
    this.#update(queue, { fsn, answer, dueUs, ...renewal });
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

// A Low Power node polls its Friend periodically and listens only for the response. Among standing nodes it uses the strongest
// neighbour, then the next if that one fails to respond. Where nodes move, it broadcasts a Friend Request and takes the first offer.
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
/** FRIEND_REQ_SCAN. */
const OFFER_WINDOW_US = 1_000_000;

type Phase = "asleep" | "asking" | "waiting" | "listening";

type LowPowerState = {
  phase: Phase;
  fsn: number;
  attempts: number;
  /** Number of Friends abandoned. */
  abandonedCount: number;
  /** Set if Friends are found by request; `null` while it has none. */
  friend?: Address | null;
};

export class LowPowerNode {
  readonly #host: Host;
  readonly #bearer: AdvertisingBearer;
  readonly #address: number;
  readonly #intervalUs: number;
  readonly #state: LowPowerState;

  /**
   * @param intervalUs poll interval
   * @param seeksFriends whether it finds Friends by request
   */
  constructor(
    host: Host,
    bearer: AdvertisingBearer,
    address: number,
    intervalUs: number,
    state?: PlainData,
    seeksFriends = false,
  ) {
    this.#host = host;
    this.#bearer = bearer;
    this.#address = address;
    this.#intervalUs = intervalUs;
    this.#state = { phase: "asleep", fsn: 0, attempts: 0, abandonedCount: 0, ...(state as LowPowerState | undefined) };
    if (seeksFriends) this.#state.friend ??= null;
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
    if (this.#state.phase !== "asking" || (decodePoll(frame) === undefined && !isRequest(frame))) return;
    this.#state.phase = "waiting";
    this.#host.setTimer(POLL_TIMER, RECEIVE_DELAY_US - SCAN_LATENCY_US, "Friend receive delay");
  }

  expectsResponseFrom(from: Address): boolean {
    return this.#state.phase === "listening" && from === this.#friend();
  }

  /** Accepts the first offer, with a poll. */
  onOffer(from: Address): void {
    if (this.#state.phase !== "listening" || this.#state.friend !== null) return;
    this.#state.friend = from;
    this.#state.fsn = 0;
    this.#sleep(0);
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
    if (this.#state.friend !== undefined) return this.#state.friend ?? undefined;
    const strength = (neighbour: Address) => this.#host.signalStrengthDbm?.(neighbour) ?? 0;
    const friends = [...this.#host.neighbours()].sort((a, b) => strength(b) - strength(a));
    return friends[this.#state.abandonedCount % friends.length];
  }

  #poll(): void {
    const friend = this.#friend();
    if (friend === undefined && this.#state.friend !== null) return;
    const frame = friend === undefined ? encodeRequest() : encodePoll({ from: this.#address, fsn: this.#state.fsn });
    if (this.#bearer.add(frame, POLL_TRANSMIT, false, friend)) this.#state.phase = "asking";
    else this.#sleep(POLL_RETRY_US);
  }

  #listen(): void {
    this.#state.phase = "listening";
    this.#host.restRadio?.(false);
    const windowUs = this.#state.friend === null ? OFFER_WINDOW_US : RECEIVE_WINDOW_US;
    this.#host.setTimer(POLL_TIMER, POLL_DURATION_US + SCAN_LATENCY_US + windowUs, "Friend receive window");
  }

  #onTimeout(): void {
    if (this.#state.friend === null) {
      // Our choice: one request per poll interval.
      this.#sleep(this.#intervalUs);
      return;
    }
    this.#state.attempts = (this.#state.attempts + 1) % POLL_ATTEMPTS_MAX;
    const isExhausted = this.#state.attempts === 0;
    if (isExhausted) this.#state.abandonedCount++;
    if (isExhausted && this.#state.friend !== undefined) this.#state.friend = null;
    this.#sleep(isExhausted && this.#state.friend !== null ? this.#intervalUs : POLL_RETRY_US);
  }

  #sleep(durationUs: number): void {
    this.#state.phase = "asleep";
    this.#host.restRadio?.(true);
    this.#host.setTimer(POLL_TIMER, Math.floor(durationUs), "Friend poll interval");
  }
}
