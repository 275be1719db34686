/**
 * Sending side: retransmits with QUIC's loss detection (RFC 9002, 6), under a new packet number. There is no congestion control, because
 * losses on these links are random, not caused by congestion.
 */
import { type Acknowledgement, encodePacket, WINDOW } from "./packet.ts";
import { INITIAL_ROUND_TRIP, lossDelayUs, updateRoundTrip, type RoundTrip, probeTimeoutUs } from "./round-trip.ts";

/** kPacketThreshold: the reordering, in packets, at which a packet is declared lost. */
const PACKET_THRESHOLD = 3;

type NumberedFrame = { readonly ordinal: number; readonly frame: Uint8Array };
type InFlightPacket = { readonly number: number; readonly ordinal: number; readonly sentAtUs: number };

export type OutboundState = {
  readonly connection: number;
  readonly nextNumber: number;
  readonly nextOrdinal: number;
  /** Unacknowledged, in order. */
  readonly frames: readonly NumberedFrame[];
  /** Packets in flight, in send order. */
  readonly flying: readonly InFlightPacket[];
  /** Frames waiting for room in the window. */
  readonly waiting: readonly (readonly [frame: Uint8Array, token: number])[];
  /** The highest number acknowledged. */
  readonly highest: number;
  readonly roundTrip: RoundTrip;
  /** Consecutive timeouts. */
  readonly timeouts: number;
};

/**
 * Creates the state of a new connection.
 * @param connection a random ID
 */
export function initialOutboundState(connection: number): OutboundState {
  return {
    ...{ connection, nextNumber: 0, nextOrdinal: 0, frames: [], flying: [], waiting: [] },
    ...{ highest: -1, roundTrip: INITIAL_ROUND_TRIP, timeouts: 0 },
  };
}

export class Outbound {
  readonly #send: (packet: Uint8Array, token: number | undefined) => void;
  #s: OutboundState;

  /** @param send transmits a packet with its frame's token; retransmissions have no token */
  constructor(state: OutboundState, send: (packet: Uint8Array, token: number | undefined) => void) {
    this.#s = state;
    this.#send = send;
  }

  get state(): OutboundState {
    return this.#s;
  }

  /** The next timer deadline in local time, if any. */
  get dueUs(): number | undefined {
    const { flying, highest, roundTrip, timeouts } = this.#s;
    const overtaken = flying.find(({ number }) => number < highest);
    if (overtaken !== undefined) return overtaken.sentAtUs + lossDelayUs(roundTrip);
    const last = flying.at(-1);
    return last && last.sentAtUs + probeTimeoutUs(roundTrip, timeouts);
  }

  offer(frame: Uint8Array, token: number, nowUs: number): void {
    this.#s = { ...this.#s, waiting: [...this.#s.waiting, [frame, token]] };
    this.#fill(nowUs);
  }

  onAcknowledgement({ connection, numbers }: Acknowledgement, nowUs: number): void {
    const { flying, frames, highest, roundTrip } = this.#s;
    const news = connection === this.#s.connection ? flying.filter(({ number }) => numbers.includes(number)) : [];
    if (news.length === 0) return;
    const last = news.at(-1)!;
    const arrived = new Set(news.map(({ ordinal }) => ordinal));
    this.#s = {
      ...this.#s,
      frames: frames.filter(({ ordinal }) => !arrived.has(ordinal)),
      flying: flying.filter(({ ordinal }) => !arrived.has(ordinal)),
      highest: Math.max(highest, last.number),
      // Sample the RTT from the highest only: the others may include ACK delay.
      roundTrip: last.number === numbers[0] ? updateRoundTrip(roundTrip, nowUs - last.sentAtUs) : roundTrip,
      timeouts: 0,
    };
    this.#repeatLost(nowUs);
    this.#fill(nowUs);
  }

  onTimer(nowUs: number): void {
    const { dueUs } = this;
    if (dueUs === undefined || dueUs > nowUs) return;
    if (this.#repeatLost(nowUs)) return;
    this.#s = { ...this.#s, timeouts: this.#s.timeouts + 1 };
    this.#launch(this.#s.frames[0], undefined, nowUs);
  }

  /** Retransmits lost packets; returns whether there were any. */
  #repeatLost(nowUs: number): boolean {
    const { flying, frames, highest, roundTrip } = this.#s;
    const sentBeforeUs = nowUs - lossDelayUs(roundTrip);
    const lost = flying.filter(
      ({ number, sentAtUs }) => number < highest && (number <= highest - PACKET_THRESHOLD || sentAtUs <= sentBeforeUs),
    );
    for (const { ordinal } of lost) this.#launch(frames.find((frame) => frame.ordinal === ordinal)!, undefined, nowUs);
    return lost.length > 0;
  }

  /** Sends waiting frames while the window has room. */
  #fill(nowUs: number): void {
    for (;;) {
      const { waiting, nextOrdinal: ordinal, frames } = this.#s;
      if (waiting.length === 0 || ordinal - (frames[0]?.ordinal ?? ordinal) >= WINDOW) return;
      const [frame, token] = waiting[0];
      this.#s = {
        ...this.#s,
        waiting: waiting.slice(1),
        nextOrdinal: ordinal + 1,
        frames: [...frames, { ordinal, frame }],
      };
      this.#launch({ ordinal, frame }, token, nowUs);
    }
  }

  #launch({ ordinal, frame }: NumberedFrame, token: number | undefined, nowUs: number): void {
    const { connection, nextNumber: number, frames, flying } = this.#s;
    const others = flying.filter((packet) => packet.ordinal !== ordinal);
    this.#s = {
      ...this.#s,
      nextNumber: number + 1,
      flying: [...others, { number, ordinal, sentAtUs: nowUs }],
    };
    this.#send(encodePacket({ connection, number, ordinal, oldest: frames[0].ordinal, frame }), token);
  }
}
