/** Receiving side: acknowledges packets and delivers each frame once, in send order or on arrival. */
import { encodeAcknowledgement, type FramePacket, WINDOW } from "./packet.ts";
import { MAX_ACK_DELAY_US } from "./round-trip.ts";

/** RFC 9000, 13.2.2: acknowledge every second packet. */
const PACKETS_TO_ACKNOWLEDGE = 2;

export type InboundState = {
  readonly connection: number;
  /** Ordinal of the first missing frame. */
  readonly next: number;
  /** Frames received beyond `next`; null once delivered. */
  readonly beyond: readonly (readonly [ordinal: number, frame: Uint8Array | null])[];
  /** Most recent packet numbers, highest first. */
  readonly numbers: readonly number[];
  /** Packets since the last acknowledgement. */
  readonly unsaid: number;
  /** Acknowledgement deadline in local time. */
  readonly dueUs: number | null;
};

function initialInboundState(connection: number): InboundState {
  return { connection, next: 0, beyond: [], numbers: [], unsaid: 0, dueUs: null };
}

export class Inbound {
  readonly #isOrdered: boolean;
  readonly #acknowledge: (packet: Uint8Array) => void;
  #s: InboundState;

  /** @param isOrdered deliver in order, as TCP does */
  constructor(isOrdered: boolean, acknowledge: (packet: Uint8Array) => void, state = initialInboundState(0)) {
    this.#isOrdered = isOrdered;
    this.#acknowledge = acknowledge;
    this.#s = state;
  }

  get state(): InboundState {
    return this.#s;
  }

  /** Returns the frames that can now be delivered. */
  receive(packet: FramePacket, nowUs: number): readonly Uint8Array[] {
    if (packet.connection !== this.#s.connection) this.#s = initialInboundState(packet.connection);
    this.#count(packet.number, nowUs);
    return this.#take(packet);
  }

  /** Sends the delayed acknowledgement if due. */
  onTimer(nowUs: number): void {
    const { dueUs, connection, numbers } = this.#s;
    if (dueUs === null || dueUs > nowUs) return;
    this.#s = { ...this.#s, unsaid: 0, dueUs: null };
    this.#acknowledge(encodeAcknowledgement(connection, numbers));
  }

  /** Out-of-order packets are acknowledged at once to speed up loss detection (RFC 9000, 13.2.1). */
  #count(number: number, nowUs: number): void {
    const { numbers: before, dueUs } = this.#s;
    const isNext = number === (before[0] ?? -1) + 1;
    const numbers = [...new Set([number, ...before])].sort((a, b) => b - a).slice(0, WINDOW);
    const unsaid = this.#s.unsaid + 1;
    const isDue = !isNext || unsaid >= PACKETS_TO_ACKNOWLEDGE;
    this.#s = { ...this.#s, numbers, unsaid, dueUs: isDue ? nowUs : (dueUs ?? nowUs + MAX_ACK_DELAY_US) };
    this.onTimer(nowUs);
  }

  #take({ ordinal, oldest, frame }: FramePacket): readonly Uint8Array[] {
    const beyond = new Map(this.#s.beyond);
    const ready: Uint8Array[] = [];
    let { next } = this.#s;
    if (ordinal >= next && !beyond.has(ordinal)) {
      if (!this.#isOrdered) ready.push(frame);
      beyond.set(ordinal, this.#isOrdered ? frame.slice() : null);
    }
    const handOver = (from: number) => {
      const held = beyond.get(from);
      if (held) ready.push(held);
      beyond.delete(from);
    };
    // Frames below `oldest` were acknowledged before this node lost its state.
    for (const skipped of [...beyond.keys()].sort((a, b) => a - b)) if (skipped < oldest) handOver(skipped);
    next = Math.max(next, oldest);
    while (beyond.has(next)) handOver(next++);
    this.#s = { ...this.#s, next, beyond: [...beyond] };
    return ready;
  }
}
