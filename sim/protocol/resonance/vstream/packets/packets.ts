/** QUIC-like reliable transport between a node and its neighbours: acknowledgements, loss detection and retransmission. */
import type { Address, Host } from "../../../../host.ts";
import { Inbound, type InboundState } from "./inbound.ts";
import { initialOutboundState, Outbound, type OutboundState } from "./outbound.ts";
import { decodePacket } from "./packet.ts";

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
  constructor(host: Host, timer: number, isOrdered: boolean, state: ReliableTransportState = { outbound: [], inbound: [] }) {
    this.#host = host;
    this.#timer = timer;
    this.#isOrdered = isOrdered;
    this.#outbound = new Map(state.outbound.map(([to, one]) => [to, this.#outboundTo(to, one)]));
    this.#inbound = new Map(state.inbound.map(([from, one]) => [from, this.#inboundFrom(from, one)]));
  }

  /** Like the host's `send`; the outcome is reported once the window has room. */
  send(to: Address, frame: Uint8Array, token: number): void {
    const known = this.#outbound.get(to);
    const outbound = known ?? this.#outboundTo(to, initialOutboundState(Math.floor(this.#host.random() * CONNECTION_IDS)));
    if (known === undefined) this.#outbound.set(to, outbound);
    outbound.offer(frame, token, this.#host.clockUs());
    this.setTimer();
  }

  /**
   * Receives a packet and returns the frames that can be delivered.
   * @throws StreamError
   */
  hear(bytes: Uint8Array, from: Address): readonly Uint8Array[] {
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
    for (const one of [...this.#inbound.values(), ...this.#outbound.values()]) one.onTimer(nowUs);
    this.setTimer();
  }

  /** Arms the timer for the earliest deadline; also call it after a restart. */
  setTimer(): void {
    const due = [
      ...[...this.#inbound.values()].map(({ state }) => state.dueUs ?? Number.POSITIVE_INFINITY),
      ...[...this.#outbound.values()].map(({ dueUs }) => dueUs ?? Number.POSITIVE_INFINITY),
    ];
    const firstUs = Math.min(...due);
    if (firstUs === Number.POSITIVE_INFINITY) this.#host.cancelTimer(this.#timer);
    else this.#host.setTimer(this.#timer, Math.max(0, firstUs - this.#host.clockUs()));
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
