/**
 * Bluetooth mesh friendship. A Friend node queues messages for its Low Power neighbours and returns one per poll.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/friend.c and Kconfig.
 */
import type { Address, Host, PlainData } from "../../../host.ts";
import type { AdvertisingBearer } from "./bearer.ts";
import { encodeUpdate, type Poll } from "./friend-packets.ts";
import { encodePacket, type MeshReading } from "./packet.ts";

export const RESPONSE_TIMER = 4;
/** ReceiveDelay (BT_MESH_LPN_RECV_DELAY) and ReceiveWindow (BT_MESH_FRIEND_RECV_WIN). */
export const RECEIVE_DELAY_US = 100_000;
export const RECEIVE_WINDOW_US = 255_000;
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
  readonly turn: number;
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
    this.#queues = new Map(saved.map((sleeper) => [sleeper.neighbour, sleeper]));
  }

  start(): void {
    this.#armTimer();
  }

  /** Queues a message for all Low Power neighbours except its origin. */
  enqueue(reading: MeshReading): void {
    if (this.#queues.size === 0) return;
    const frame = encodePacket(reading);
    for (const sleeper of this.#queues.values()) {
      if (sleeper.address === reading.from) continue;
      const waiting = [...sleeper.waiting, frame];
      if (waiting.length > FRIEND_QUEUE_SIZE) this.#host.note("crowded-out");
      this.#update(sleeper, { waiting: waiting.slice(-FRIEND_QUEUE_SIZE) });
    }
  }

  onPoll(neighbour: Address, { from, turn }: Poll): void {
    const known = this.#queues.get(neighbour);
    // Each poll is sent twice; ignore the copy.
    if (known !== undefined && known.dueUs > 0) return;
    const sleeper = known ?? { neighbour, address: from, turn, waiting: [], answer: null, dueUs: 0 };
    const answer = sleeper.turn === turn ? sleeper.answer : null;
    this.#update(sleeper, { turn, answer, dueUs: this.#host.clockUs() + RESPONSE_DELAY_US });
    this.#armTimer();
  }

  onTimer(): void {
    for (const sleeper of this.#queues.values()) {
      if (sleeper.dueUs === 0 || sleeper.dueUs > this.#host.clockUs()) continue;
      const isNew = sleeper.answer === null;
      const answer = sleeper.answer ?? sleeper.waiting[0] ?? encodeUpdate();
      this.#update(sleeper, { answer, waiting: sleeper.waiting.slice(isNew ? 1 : 0), dueUs: 0 });
      if (!this.#bearer.add(answer, RESPONSE_TRANSMIT, false, sleeper.neighbour)) this.#host.note("crowded-out");
    }
    this.#armTimer();
  }

  snapshot(): PlainData {
    return [...this.#queues.values()] as unknown as PlainData;
  }

  #update(sleeper: FriendQueue, changes: Partial<FriendQueue>): void {
    this.#queues.set(sleeper.neighbour, { ...sleeper, ...changes });
  }

  #armTimer(): void {
    const due = [...this.#queues.values()].flatMap(({ dueUs }) => (dueUs > 0 ? [dueUs] : []));
    if (due.length > 0) this.#host.setTimer(RESPONSE_TIMER, Math.max(0, Math.min(...due) - this.#host.clockUs()));
  }
}
