/**
 * Bluetooth mesh friendship. A Friend node queues messages for its Low Power neighbours and returns one per poll.
 * Source: zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/friend.c and Kconfig.
 */
import type { Address, Host, PlainData } from "../../../host.ts";
import type { Bearer } from "./bearer.ts";
import { encodeUpdate, type Poll } from "./friend-packets.ts";
import { encodePacket, type MeshReading } from "./packet.ts";

export const ANSWER_TIMER = 4;
/** ReceiveDelay (BT_MESH_LPN_RECV_DELAY) and ReceiveWindow (BT_MESH_FRIEND_RECV_WIN). */
export const RECEIVE_DELAY_US = 100_000;
export const RECEIVE_WINDOW_US = 255_000;
/** Respond a fifth into the window, when the Low Power node is certain to be listening. */
const ANSWER_US = RECEIVE_DELAY_US + RECEIVE_WINDOW_US / 5;
/** BT_MESH_FRIEND_QUEUE_SIZE. */
const KEPT = 16;
/** Responses are sent once (FRIEND_XMIT). */
const ANSWER = { times: 1, interval: 20_000 };

/** State for one Low Power neighbour. */
interface Sleeper {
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
  readonly #bearer: Bearer;
  readonly #sleepers: Map<Address, Sleeper>;

  constructor(host: Host, bearer: Bearer, state?: PlainData) {
    const saved = (state as unknown as readonly Sleeper[] | undefined) ?? [];
    this.#host = host;
    this.#bearer = bearer;
    this.#sleepers = new Map(saved.map((sleeper) => [sleeper.neighbour, sleeper]));
  }

  start(): void {
    this.#wait();
  }

  /** Queues a message for all Low Power neighbours except its origin. */
  keep(reading: MeshReading): void {
    if (this.#sleepers.size === 0) return;
    const frame = encodePacket(reading);
    for (const sleeper of this.#sleepers.values()) {
      if (sleeper.address === reading.from) continue;
      const waiting = [...sleeper.waiting, frame];
      if (waiting.length > KEPT) this.#host.note("crowded-out");
      this.#change(sleeper, { waiting: waiting.slice(-KEPT) });
    }
  }

  onPoll(neighbour: Address, { from, turn }: Poll): void {
    const known = this.#sleepers.get(neighbour);
    // Each poll is sent twice; ignore the copy.
    if (known !== undefined && known.dueUs > 0) return;
    const sleeper = known ?? { neighbour, address: from, turn, waiting: [], answer: null, dueUs: 0 };
    const answer = sleeper.turn === turn ? sleeper.answer : null;
    this.#change(sleeper, { turn, answer, dueUs: this.#host.clockUs() + ANSWER_US });
    this.#wait();
  }

  onTimer(): void {
    for (const sleeper of this.#sleepers.values()) {
      if (sleeper.dueUs === 0 || sleeper.dueUs > this.#host.clockUs()) continue;
      const isNew = sleeper.answer === null;
      const answer = sleeper.answer ?? sleeper.waiting[0] ?? encodeUpdate();
      this.#change(sleeper, { answer, waiting: sleeper.waiting.slice(isNew ? 1 : 0), dueUs: 0 });
      if (!this.#bearer.add(answer, ANSWER, false, sleeper.neighbour)) this.#host.note("crowded-out");
    }
    this.#wait();
  }

  snapshot(): PlainData {
    return [...this.#sleepers.values()] as unknown as PlainData;
  }

  #change(sleeper: Sleeper, news: Partial<Sleeper>): void {
    this.#sleepers.set(sleeper.neighbour, { ...sleeper, ...news });
  }

  #wait(): void {
    const due = [...this.#sleepers.values()].flatMap(({ dueUs }) => (dueUs > 0 ? [dueUs] : []));
    if (due.length > 0) this.#host.setTimer(ANSWER_TIMER, Math.max(0, Math.min(...due) - this.#host.clockUs()));
  }
}
