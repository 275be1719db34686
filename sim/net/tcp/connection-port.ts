/** The port of a TCP connection to its surroundings, and its name. */
import type { Segment } from "./segment.ts";

/** Why the peer or the network ended a connection. */
export type TcpCloseReason = "closed" | "reset" | "timed-out" | "refused";

export const NO_TIMER = -1;

/** A connection's identity in its stack. */
export interface TcpPeer {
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
  emit(peer: TcpPeer, segment: Segment): void;
  /** (Re)starts the connection's only timer. */
  setTimer(peer: TcpPeer, delayUs: number): void;
  cancelTimer(peer: TcpPeer): void;
  opened(peer: TcpPeer): void;
  data(peer: TcpPeer, bytes: Uint8Array): void;
  /** The buffer has space again after a short write. */
  writable(peer: TcpPeer): void;
  /** The peer or the network ended the connection. Called once, and never after a local close. */
  closed(peer: TcpPeer, why: TcpCloseReason): void;
}
