/** The port of a TCP connection to its surroundings, and its name. */
import type { Segment } from "./segment.ts";

/** Why the peer or the network ended a connection. */
export type Closure = "closed" | "reset" | "timed-out" | "refused";

export const NO_TIMER = -1;

/** A connection's identity in its stack. */
export interface Peer {
  readonly id: number;
  /** Remote short address and port. */
  readonly address: number;
  readonly port: number;
  readonly localPort: number;
  /** Whether the peer opened it. */
  readonly isIncoming: boolean;
  /** Handle of its timer, or {@link NO_TIMER}. */
  timer: number;
}

/** A connection's interface to its stack, shared by all of the stack's connections. */
export interface ConnectionPort {
  clockUs(): number;
  emit(peer: Peer, segment: Segment): void;
  /** (Re)starts the connection's only timer. */
  setTimer(peer: Peer, delayUs: number): void;
  cancelTimer(peer: Peer): void;
  opened(peer: Peer): void;
  data(peer: Peer, bytes: Uint8Array): void;
  /** The buffer has space again after a short write. */
  writable(peer: Peer): void;
  /** The peer or the network ended the connection. Called once, and never after a local close. */
  closed(peer: Peer, why: Closure): void;
}
