/**
 * Retransmission: a reading is resent until acknowledged, the last time as a flood.
 * Source: examples/companion_radio/MyMesh.cpp and docs/faq.md §5.3.
 */
import type { Host, PlainData } from "../../../host.ts";
import type { MeshCoreReading } from "./contents.ts";

const ATTEMPTS_MAX = 4;
/** `EXPECTED_ACK_TABLE_SIZE`; ACKs for older readings are not recognised. */
const PENDING_ACKS_MAX = 8;
/** `SEND_TIMEOUT_BASE_MILLIS`, `FLOOD_SEND_TIMEOUT_FACTOR`, `DIRECT_SEND_PERHOP_FACTOR`, `DIRECT_SEND_PERHOP_EXTRA_MILLIS` */
const TIMEOUT_BASE_US = 500_000;
const FLOOD_AIRTIMES = 16;
const HOP_AIRTIMES = 6;
const HOP_US = 250_000;

interface PendingAck {
  readonly reading: MeshCoreReading;
  /** ACK codes of all attempts: the first may be answered after the second was sent. */
  readonly acks: readonly number[];
  readonly dueUs: number;
}

/**
 * ACK timeout.
 * @param hops path length of a direct packet; `undefined` for a flood
 */
export function ackTimeoutUs(airtimeUs: number, hops: number | undefined): number {
  if (hops === undefined) return TIMEOUT_BASE_US + FLOOD_AIRTIMES * airtimeUs;
  return TIMEOUT_BASE_US + (HOP_AIRTIMES * airtimeUs + HOP_US) * (hops + 1);
}

/** Whether this is the last attempt, which drops the known path and floods. */
export function isLastAttempt({ attempt }: MeshCoreReading): boolean {
  return attempt === ATTEMPTS_MAX - 1;
}

export class PendingAcks {
  readonly #host: Host;
  readonly #timer: number;
  #pending: readonly PendingAck[];

  /** @param timer ID of the node timer to use */
  constructor(host: Host, timer: number, state?: PlainData) {
    this.#host = host;
    this.#timer = timer;
    this.#pending = (state as unknown as readonly PendingAck[] | undefined) ?? [];
  }

  start(): void {
    this.#armTimer();
  }

  /** Records a transmission or retransmission. */
  onSent(reading: MeshCoreReading, ack: number, answerUs: number): void {
    const isSame = (one: PendingAck) => one.reading.timeS === reading.timeS;
    const acks = [...(this.#pending.find(isSame)?.acks ?? []), ack];
    const others = this.#pending.filter((one) => !isSame(one));
    this.#pending = [...others, { reading, acks, dueUs: this.#host.clockUs() + answerUs }].slice(-PENDING_ACKS_MAX);
    this.#armTimer();
  }

  /** Returns the acknowledged reading, if it is this node's. */
  onAck(ack: number): MeshCoreReading | undefined {
    const ours = this.#pending.find((one) => one.acks.includes(ack));
    this.#pending = this.#pending.filter((one) => one !== ours);
    return ours?.reading;
  }

  /** Returns the next attempts of overdue readings. Those out of attempts are dropped and counted. */
  onTimer(): readonly MeshCoreReading[] {
    const nowUs = this.#host.clockUs();
    const overdue = this.#pending.filter(({ dueUs }) => dueUs <= nowUs);
    const again = overdue.filter(({ reading }) => reading.attempt + 1 < ATTEMPTS_MAX);
    this.#pending = this.#pending.filter((one) => !overdue.includes(one) || again.includes(one));
    for (let i = again.length; i < overdue.length; i++) this.#host.note("given-up");
    if (again.length === 0) this.#armTimer();
    return again.map(({ reading }) => ({ ...reading, attempt: reading.attempt + 1 }));
  }

  snapshot(): PlainData {
    return this.#pending as unknown as PlainData;
  }

  #armTimer(): void {
    if (this.#pending.length === 0) return;
    const dueUs = Math.min(...this.#pending.map((one) => one.dueUs));
    this.#host.setTimer(this.#timer, Math.max(0, dueUs - this.#host.clockUs()));
  }
}
