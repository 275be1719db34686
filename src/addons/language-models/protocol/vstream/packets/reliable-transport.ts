/** QUIC-like reliable transport between a node and its neighbours: acknowledgements, loss detection and retransmission. */

import type { Address, Host } from "../../../../../../sim/host.ts";
import {
  type Acknowledgement,
  decodePacket,
  encodeAcknowledgement,
  encodePacket,
  type FramePacket,
  WINDOW,
} from "./packet-codec.ts";

// RTT estimation and loss timers: RFC 9002, 5.3, 6.1.2 and 6.2.1. TCP with RACK is similar (RFC 8985).

/** kInitialRtt. */
const INITIAL_RTT_US = 333_000;
/** kTimeThreshold. */
const TIME_THRESHOLD = 9 / 8;
/** kGranularity. */
const GRANULARITY_US = 1000;
/** RFC 9000, clause 18.2: the default of max_ack_delay. */
const MAX_ACK_DELAY_US = 25_000;
/** RFC 6298, clause 2.5: an upper bound of the timeout. */
const TIMEOUT_MAX_US = 60_000_000;

type RoundTrip = { readonly latestUs: number; readonly smoothedUs: number; readonly variationUs: number };

export const INITIAL_ROUND_TRIP: RoundTrip = {
  latestUs: 0,
  smoothedUs: INITIAL_RTT_US,
  variationUs: INITIAL_RTT_US / 2,
};

export function updateRoundTrip({ latestUs, smoothedUs, variationUs }: RoundTrip, roundTripUs: number): RoundTrip {
  if (latestUs === 0) return { latestUs: roundTripUs, smoothedUs: roundTripUs, variationUs: roundTripUs / 2 };
  return {
    latestUs: roundTripUs,
    smoothedUs: (7 * smoothedUs + roundTripUs) / 8,
    variationUs: (3 * variationUs + Math.abs(smoothedUs - roundTripUs)) / 4,
  };
}

/** Time threshold after which a packet is declared lost if a later one was acknowledged. */
export function lossDelayUs({ latestUs, smoothedUs }: RoundTrip): number {
  return Math.ceil(Math.max(GRANULARITY_US, TIME_THRESHOLD * Math.max(latestUs, smoothedUs)));
}

/**
 * Probe timeout (PTO), counted from the last packet sent.
 * @param timeouts consecutive timeouts so far
 */
export function probeTimeoutUs({ smoothedUs, variationUs }: RoundTrip, timeouts: number): number {
  let timeout = smoothedUs + Math.max(GRANULARITY_US, 4 * variationUs) + MAX_ACK_DELAY_US;
  for (let n = 0; n < timeouts && timeout < TIMEOUT_MAX_US; n++) timeout *= 2;
  return Math.ceil(Math.min(TIMEOUT_MAX_US, timeout));
}

// Receiving side: acknowledges packets and delivers each frame once, in send order or on arrival.

/** RFC 9000, 13.2.2: acknowledge every second packet. */
const PACKETS_TO_ACKNOWLEDGE = 2;

type InboundState = {
  readonly connection: number;
  /** Ordinal of the first missing frame. */
  readonly next: number;
  /** Frames received beyond `next`; null once delivered. */
  readonly outOfOrder: readonly (readonly [ordinal: number, frame: Uint8Array | null])[];
  /** Most recent packet numbers, highest first. */
  readonly numbers: readonly number[];
  /** Packets since the last acknowledgement. */
  readonly unacked: number;
  /** Acknowledgement deadline in local time. */
  readonly dueUs: number | null;
};

function initialInboundState(connection: number): InboundState {
  return { connection, next: 0, outOfOrder: [], numbers: [], unacked: 0, dueUs: null };
}

class Inbound {
  readonly #isOrdered: boolean;
  readonly #acknowledge: (packet: Uint8Array) => void;
  state: InboundState;

  /** @param isOrdered deliver in order, as TCP does */
  constructor(isOrdered: boolean, acknowledge: (packet: Uint8Array) => void, state = initialInboundState(0)) {
    this.#isOrdered = isOrdered;
    this.#acknowledge = acknowledge;
    this.state = state;
  }

  /** Returns the frames that can now be delivered. */
  receive(packet: FramePacket, nowUs: number): readonly Uint8Array[] {
    if (packet.connection !== this.state.connection) this.state = initialInboundState(packet.connection);
    this.#recordPacket(packet.number, nowUs);
    return this.#reorder(packet);
  }

  /** Sends the delayed acknowledgement if due. */
  onTimer(nowUs: number): void {
    const { dueUs, connection, numbers } = this.state;
    if (dueUs === null || dueUs > nowUs) return;
    this.state = { ...this.state, unacked: 0, dueUs: null };
    this.#acknowledge(encodeAcknowledgement(connection, numbers));
  }

  /** Out-of-order packets are acknowledged at once to speed up loss detection (RFC 9000, 13.2.1). */
  #recordPacket(number: number, nowUs: number): void {
    const { numbers: previous, dueUs } = this.state;
    const isNext = number === (previous[0] ?? -1) + 1;
    const numbers = [...new Set([number, ...previous])].sort((a, b) => b - a).slice(0, WINDOW);
    const unacked = this.state.unacked + 1;
    const isDue = !isNext || unacked >= PACKETS_TO_ACKNOWLEDGE;
    this.state = { ...this.state, numbers, unacked, dueUs: isDue ? nowUs : (dueUs ?? nowUs + MAX_ACK_DELAY_US) };
    this.onTimer(nowUs);
  }

  #reorder({ ordinal, oldest, frame }: FramePacket): readonly Uint8Array[] {
    const outOfOrder = new Map(this.state.outOfOrder);
    const ready: Uint8Array[] = [];
    let { next } = this.state;
    if (ordinal >= next && !outOfOrder.has(ordinal)) {
      if (!this.#isOrdered) ready.push(frame);
      outOfOrder.set(ordinal, this.#isOrdered ? frame.slice() : null);
    }
    const deliver = (from: number) => {
      const held = outOfOrder.get(from);
      if (held) ready.push(held);
      outOfOrder.delete(from);
    };
    // Frames below `oldest` were acknowledged before this node lost its state.
    for (const skipped of [...outOfOrder.keys()].sort((a, b) => a - b)) if (skipped < oldest) deliver(skipped);
    next = Math.max(next, oldest);
    while (outOfOrder.has(next)) deliver(next++);
    this.state = { ...this.state, next, outOfOrder: [...outOfOrder] };
    return ready;
  }
}

// Sending side: retransmits with QUIC's loss detection (RFC 9002, 6), under a new packet number. There is no congestion control, because
// losses on these links are random, not caused by congestion.

/** kPacketThreshold: the reordering, in packets, at which a packet is declared lost. */
const PACKET_THRESHOLD = 3;

type NumberedFrame = { readonly ordinal: number; readonly frame: Uint8Array };
type InFlightPacket = { readonly number: number; readonly ordinal: number; readonly sentAtUs: number };

type OutboundState = {
  readonly connection: number;
  readonly nextNumber: number;
  readonly nextOrdinal: number;
  /** Unacknowledged, in order. */
  readonly frames: readonly NumberedFrame[];
  /** Packets in flight, in send order. */
  readonly inFlight: readonly InFlightPacket[];
  /** Frames waiting for room in the window. */
  readonly waiting: readonly (readonly [frame: Uint8Array, token: number])[];
  /** The highest number acknowledged. */
  readonly largestAcked: number;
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
    ...{ connection, nextNumber: 0, nextOrdinal: 0, frames: [], inFlight: [], waiting: [] },
    ...{ largestAcked: -1, roundTrip: INITIAL_ROUND_TRIP, timeouts: 0 },
  };
}

export class Outbound {
  readonly #send: (packet: Uint8Array, token: number | undefined) => void;
  /** Replaced, never modified, so that snapshots can share it. */
  state: OutboundState;

  /** @param send transmits a packet with its frame's token; retransmissions have no token */
  constructor(state: OutboundState, send: (packet: Uint8Array, token: number | undefined) => void) {
    this.state = state;
    this.#send = send;
  }

  /** The next timer deadline in local time, if any. */
  get dueUs(): number | undefined {
    const { inFlight, largestAcked, roundTrip, timeouts } = this.state;
    const overtaken = inFlight.find(({ number }) => number < largestAcked);
    if (overtaken !== undefined) return overtaken.sentAtUs + lossDelayUs(roundTrip);
    const last = inFlight.at(-1);
    return last && last.sentAtUs + probeTimeoutUs(roundTrip, timeouts);
  }

  offer(frame: Uint8Array, token: number, nowUs: number): void {
    this.state = { ...this.state, waiting: [...this.state.waiting, [frame, token]] };
    this.#fillWindow(nowUs);
  }

  onAcknowledgement({ connection, numbers }: Acknowledgement, nowUs: number): void {
    const { inFlight, frames, largestAcked, roundTrip } = this.state;
    const newlyAcked =
      connection === this.state.connection ? inFlight.filter(({ number }) => numbers.includes(number)) : [];
    if (newlyAcked.length === 0) return;
    const last = newlyAcked.at(-1)!;
    const arrived = new Set(newlyAcked.map(({ ordinal }) => ordinal));
    this.state = {
      ...this.state,
      frames: frames.filter(({ ordinal }) => !arrived.has(ordinal)),
      inFlight: inFlight.filter(({ ordinal }) => !arrived.has(ordinal)),
      largestAcked: Math.max(largestAcked, last.number),
      // Sample the RTT from the highest only: the others may include ACK delay.
      roundTrip: last.number === numbers[0] ? updateRoundTrip(roundTrip, nowUs - last.sentAtUs) : roundTrip,
      timeouts: 0,
    };
    this.#retransmitLost(nowUs);
    this.#fillWindow(nowUs);
  }

  onTimer(nowUs: number): void {
    const { dueUs } = this;
    if (dueUs === undefined || dueUs > nowUs) return;
    if (this.#retransmitLost(nowUs)) return;
    this.state = { ...this.state, timeouts: this.state.timeouts + 1 };
    this.#transmit(this.state.frames[0], undefined, nowUs);
  }

  /** Retransmits lost packets; returns whether there were any. */
  #retransmitLost(nowUs: number): boolean {
    const { inFlight, frames, largestAcked, roundTrip } = this.state;
    const sentBeforeUs = nowUs - lossDelayUs(roundTrip);
    const lost = inFlight.filter(
      ({ number, sentAtUs }) =>
        number < largestAcked && (number <= largestAcked - PACKET_THRESHOLD || sentAtUs <= sentBeforeUs),
    );
    for (const { ordinal } of lost)
      this.#transmit(frames.find((frame) => frame.ordinal === ordinal)!, undefined, nowUs);
    return lost.length > 0;
  }

  /** Sends waiting frames while the window has room. */
  #fillWindow(nowUs: number): void {
    for (;;) {
      const { waiting, nextOrdinal: ordinal, frames } = this.state;
      if (waiting.length === 0 || ordinal - (frames[0]?.ordinal ?? ordinal) >= WINDOW) return;
      const [frame, token] = waiting[0];
      this.state = {
        ...this.state,
        waiting: waiting.slice(1),
        nextOrdinal: ordinal + 1,
        frames: [...frames, { ordinal, frame }],
      };
      this.#transmit({ ordinal, frame }, token, nowUs);
    }
  }

  #transmit({ ordinal, frame }: NumberedFrame, token: number | undefined, nowUs: number): void {
    const { connection, nextNumber: number, frames, inFlight } = this.state;
    const others = inFlight.filter((packet) => packet.ordinal !== ordinal);
    this.state = { ...this.state, nextNumber: number + 1, inFlight: [...others, { number, ordinal, sentAtUs: nowUs }] };
    this.#send(encodePacket({ connection, number, ordinal, oldest: frames[0].ordinal, frame }), token);
  }
}

/** Connection IDs have 32 bits. */
const CONNECTION_IDS = 4_294_967_296;

/** Serialisable state of all connections. */
export type ReliableTransportState = {
  readonly outbound: readonly (readonly [to: Address, state: OutboundState])[];
  readonly inbound: readonly (readonly [from: Address, state: InboundState])[];
};

export class ReliableTransport {
  readonly #host: Host;
  readonly #timer: number;
  readonly #isOrdered: boolean;
  readonly #outbound: Map<Address, Outbound>;
  readonly #inbound: Map<Address, Inbound>;

  /**
   * @param timer the host timer reserved for this transport
   * @param isOrdered whether a lost frame blocks later ones, as in TCP
   * @param state a saved {@link snapshot}
   */
  constructor(host: Host, timer: number, isOrdered: boolean, state?: ReliableTransportState) {
    this.#host = host;
    this.#timer = timer;
    this.#isOrdered = isOrdered;
    this.#outbound = new Map(state?.outbound.map(([to, state]) => [to, this.#outboundTo(to, state)]));
    this.#inbound = new Map(state?.inbound.map(([from, state]) => [from, this.#inboundFrom(from, state)]));
  }

  /** Like the host's `send`; the outcome is reported once the window has room. */
  send(to: Address, frame: Uint8Array, token: number): void {
    if (!this.#outbound.has(to)) {
      const connection = Math.floor(this.#host.random() * CONNECTION_IDS);
      this.#outbound.set(to, this.#outboundTo(to, initialOutboundState(connection)));
    }
    this.#outbound.get(to)!.offer(frame, token, this.#host.clockUs());
    this.setTimer();
  }

  /**
   * Receives a packet and returns the frames that can be delivered.
   * @throws StreamError
   */
  receive(bytes: Uint8Array, from: Address): readonly Uint8Array[] {
    const packet = decodePacket(bytes);
    const nowUs = this.#host.clockUs();
    let frames: readonly Uint8Array[] = [];
    if (packet.kind === "acknowledgement") this.#outbound.get(from)?.onAcknowledgement(packet, nowUs);
    else {
      const inbound = this.#inbound.get(from) ?? this.#inboundFrom(from);
      this.#inbound.set(from, inbound);
      frames = inbound.receive(packet, nowUs);
    }
    this.setTimer();
    return frames;
  }

  onTimer(): void {
    const nowUs = this.#host.clockUs();
    for (const peer of [...this.#inbound.values(), ...this.#outbound.values()]) peer.onTimer(nowUs);
    this.setTimer();
  }

  /** Arms the timer for the earliest deadline; also call it after a restart. */
  setTimer(): void {
    const deadlines = [...[...this.#inbound.values()].map(({ state }) => state), ...this.#outbound.values()];
    const firstUs = Math.min(...deadlines.map(({ dueUs }) => dueUs ?? Number.POSITIVE_INFINITY));
    if (firstUs === Number.POSITIVE_INFINITY) this.#host.cancelTimer(this.#timer);
    else this.#host.setTimer(this.#timer, Math.max(0, firstUs - this.#host.clockUs()), "packet ACK or loss timer");
  }

  snapshot(): ReliableTransportState {
    return {
      outbound: [...this.#outbound].map(([to, { state }]) => [to, state]),
      inbound: [...this.#inbound].map(([from, { state }]) => [from, state]),
    };
  }

  #outboundTo(to: Address, state: OutboundState): Outbound {
    return new Outbound(state, (packet, token) => {
      if (token === undefined) this.#host.note("sent-again");
      this.#host.send(to, packet, token ?? 0);
    });
  }

  #inboundFrom(from: Address, state?: InboundState): Inbound {
    return new Inbound(this.#isOrdered, (packet) => this.#host.send(from, packet, 0), state);
  }
}
