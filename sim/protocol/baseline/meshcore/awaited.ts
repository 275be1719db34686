/**
 * Retransmission: a reading is resent until acknowledged, the last time as a flood.
 * Source: examples/companion_radio/MyMesh.cpp and docs/faq.md §5.3.
 */
import type { Host, PlainData } from "../../../host.ts";
import type { MeshCoreReading } from "./contents.ts";

const ATTEMPTS = 4;
/** `EXPECTED_ACK_TABLE_SIZE`; ACKs for older readings are not recognised. */
const AWAITED_MAX = 8;
/** `SEND_TIMEOUT_BASE_MILLIS`, `FLOOD_SEND_TIMEOUT_FACTOR`, `DIRECT_SEND_PERHOP_FACTOR`, `DIRECT_SEND_PERHOP_EXTRA_MILLIS` */
const BASE_US = 500_000;
const FLOOD_AIRTIMES = 16;
const HOP_AIRTIMES = 6;
const HOP_US = 250_000;

interface Awaited {
  readonly reading: MeshCoreReading;
  /** ACK codes of all attempts: the first may be answered after the second was sent. */
  readonly acks: readonly number[];
  readonly dueUs: number;
}

/**
 * ACK timeout.
 * @param hops path length of a direct packet; `undefined` for a flood
 */
export function timeoutUs(airtimeUs: number, hops: number | undefined): number {
  if (hops === undefined) return BASE_US + FLOOD_AIRTIMES * airtimeUs;
  return BASE_US + (HOP_AIRTIMES * airtimeUs + HOP_US) * (hops + 1);
}

/** Whether this is the last attempt, which drops the known path and floods. */
export function isLastAttempt({ attempt }: MeshCoreReading): boolean {
  return attempt === ATTEMPTS - 1;
}

export class AwaitedReadings {
  readonly #host: Host;
  readonly #timer: number;
  #awaited: readonly Awaited[];

  /** @param timer ID of the node timer to use */
  constructor(host: Host, timer: number, state?: PlainData) {
    this.#host = host;
    this.#timer = timer;
    this.#awaited = (state as unknown as readonly Awaited[] | undefined) ?? [];
  }

  start(): void {
    this.#wait();
  }

  /** Records a transmission or retransmission. */
  sent(reading: MeshCoreReading, ack: number, answerUs: number): void {
    const isSame = (one: Awaited) => one.reading.timeS === reading.timeS;
    const acks = [...(this.#awaited.find(isSame)?.acks ?? []), ack];
    const others = this.#awaited.filter((one) => !isSame(one));
    this.#awaited = [...others, { reading, acks, dueUs: this.#host.clockUs() + answerUs }].slice(-AWAITED_MAX);
    this.#wait();
  }

  /** Returns the acknowledged reading, if it is this node's. */
  acknowledged(ack: number): MeshCoreReading | undefined {
    const ours = this.#awaited.find((one) => one.acks.includes(ack));
    this.#awaited = this.#awaited.filter((one) => one !== ours);
    return ours?.reading;
  }

  /** Returns the next attempts of overdue readings. Those out of attempts are dropped and counted. */
  onTimer(): readonly MeshCoreReading[] {
    const nowUs = this.#host.clockUs();
    const overdue = this.#awaited.filter(({ dueUs }) => dueUs <= nowUs);
    const again = overdue.filter(({ reading }) => reading.attempt + 1 < ATTEMPTS);
    this.#awaited = this.#awaited.filter((one) => !overdue.includes(one) || again.includes(one));
    for (let i = again.length; i < overdue.length; i++) this.#host.note("given-up");
    if (again.length === 0) this.#wait();
    return again.map(({ reading }) => ({ ...reading, attempt: reading.attempt + 1 }));
  }

  snapshot(): PlainData {
    return this.#awaited as unknown as PlainData;
  }

  #wait(): void {
    if (this.#awaited.length === 0) return;
    const dueUs = Math.min(...this.#awaited.map((one) => one.dueUs));
    this.#host.setTimer(this.#timer, Math.max(0, dueUs - this.#host.clockUs()));
  }
}
