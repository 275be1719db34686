/** Interfaces for multi-hop forwarding: messages, their codecs, and relays. */
import type { Address, PlainData } from "../../host.ts";

/** The fields of a message that forwarding uses. */
export interface Message {
  /** The name of the node that published it. */
  readonly nodeId: string;
  /** ms since the Unix epoch. */
  readonly timestampMs: number;
  /** Origin and timestamp as one string, equal for all copies. */
  readonly identity: string;
  /** Remaining hops after this one. */
  readonly ttl: number;
  /** Set if it is addressed to other nodes than the gateways, so that its flood must go on past them. */
  readonly isForNodes?: true;
}

export interface MessageCodec<M extends Message> {
  /** Decodes an immutable frame; `undefined` if malformed. */
  decode(frame: Uint8Array): M | undefined;
  /** The frame with its TTL decremented, shared by all relays. */
  forwardedCopy(message: M): Uint8Array;
}

/** A node's routing strategy. */
export interface Relay<M extends Message> {
  /** The `ttl` that an originator writes. */
  readonly initialTtl: number;
  /** Whether received messages go to this node's application. */
  readonly deliversLocally: boolean;
  /** Set if the relay also needs duplicates or control frames. */
  readonly overhears?: OverhearingHooks<M>;
  /** Restarts pending timers at boot. */
  start(): void;
  /** Sends a locally originated message. */
  originate(frame: Uint8Array, timestampMs: number): void;
  /** Forwards a message that this node has accepted. */
  onAccepted(message: M, from: Address): void;
  onTimer(timer: number): void;
  /** Pending frames and learned state. */
  snapshot(): PlainData;
}

/** Optional relay callbacks for duplicates and control frames. */
export interface OverhearingHooks<M extends Message> {
  onDuplicate(message: M, from: Address): void;
  /** Called when a message is marked as seen, whether or not it is forwarded. */
  onFirstCopy(message: M): void;
  /** Handles a control frame; returns false for any other frame. */
  handleControl(frame: Uint8Array, from: Address, seen: SeenMessages): boolean;
}

export interface SeenMessages {
  knows(nodeId: string, timestampMs: number): boolean;
}

/** A frame waiting to be forwarded. */
export type PendingForward = {
  /** Local time at which it is to be sent, µs. */
  readonly dueUs: number;
  readonly frame: Uint8Array;
  /** The previous hop. */
  readonly from: Address;
};

/** A message's identity string, from its origin and timestamp. */
export function messageIdentity(nodeId: string, timestampMs: number): string {
  return `${timestampMs}/${nodeId}`;
}

/** Hops that a received message has travelled; 0 if its TTL exceeds this network's. */
export function hopCount(message: Message, initialTtl: number): number {
  return Math.max(0, initialTtl - message.ttl + 1);
}
