/** Interface of socket-based links to neighbours, implemented for UDP and TCP. */
import { type EventEmitter, once } from "node:events";
import type { Address } from "../../../../sim/host.ts";
import { type Endpoint, formatEndpoint } from "./endpoint.ts";
import type { InteropAdapter, InteropMessage } from "./published/interop.ts";

export interface Peer {
  readonly address: Address;
  readonly name: string;
  readonly endpoint: Endpoint;
}

export type SendResult =
  | "sent"
  | "waited-for-link" // queued until the link is up
  | "too-long"
  | "untranslatable" // no equivalent in the reference programs' format
  | "overflow" // the send buffer is full
  | "unlinked"; // no such link

/** Options for interoperating with the published reference programs. */
export interface InteropOptions {
  /** Only gateways accept messages from reference senders. */
  readonly isGateway?: boolean;
  /** Translates messages for the reference programs. Absent if no peer is one. */
  readonly outlet?: InteropAdapter | undefined;
}

/** Why incoming data was rejected. */
export type RejectReason =
  | "stranger" // not from a neighbour
  | "malformed" // not a valid frame
  | "sealed" // a reference program's encrypted frame
  | "unsupported" // a reference program's valid frame, of a type that a gateway does not take
  | "too-long"; // the announced length exceeded the limit; the stream was closed

export interface LinkListener {
  /** The listener owns the array. */
  frame(frame: Uint8Array, from: Address): void;
  /** @param notice the sender and the cause, given the first time that they occur together */
  rejected(reason: RejectReason, notice?: { readonly source: string; readonly text: string }): void;
  /** A message from a reference program, or from a neighbour with another embedding space. */
  heard(message: InteropMessage): void;
  /** A link went up or down; never called for UDP. */
  changed(): void;
}

/** Totals over a node's links. Bytes exclude transport overhead. */
export interface LinkCounts {
  framesSent: number;
  bytesSent: number;
  framesReceived: number;
  bytesReceived: number;
}

/** A node's open sockets to all its neighbours. */
export interface Links {
  readonly counts: Readonly<LinkCounts>;
  /** Frames still queued for a link that is down, or dropped from that queue. */
  readonly unsent: number;
  /** The local endpoint, with the actual port. */
  readonly endpoint: Endpoint;
  /** Whether all neighbours are reachable now. */
  readonly isReady: boolean;
  /** Sets the neighbours. Call once, before sending. */
  linkTo(peers: readonly Peer[]): void;
  /** Sends a frame, which must not be modified afterwards. */
  send(to: Address, frame: Uint8Array): SendResult;
  /** Closes all sockets; no callbacks follow. */
  stop(): Promise<void>;
}

export function zeroLinkCounts(): LinkCounts {
  return { framesSent: 0, bytesSent: 0, framesReceived: 0, bytesReceived: 0 };
}

/** Thrown if a socket cannot listen on an address. */
export class ListenError extends Error {
  override readonly name = "ListenError";
  /** The system error code, such as EADDRINUSE. */
  readonly code: string;

  constructor(endpoint: string, cause: NodeJS.ErrnoException) {
    const code = cause.code ?? "unknown";
    super(`Cannot listen on ${endpoint}: ${REASONS[code] ?? code}.`, { cause });
    this.code = code;
  }
}

const REASONS: { readonly [code: string]: string } = {
  EADDRINUSE: "the address is already in use",
  EADDRNOTAVAIL: "this machine has no such address",
  EACCES: "permission is denied",
};

/**
 * Waits until a server or socket is listening.
 * @throws ListenError
 */
export async function waitUntilListening(socket: EventEmitter, endpoint: Endpoint): Promise<void> {
  await once(socket, "listening").catch((error) => Promise.reject(new ListenError(formatEndpoint(endpoint), error)));
}
