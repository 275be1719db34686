/** A client as the gateway sees it. */
import type { SnPacket } from "./packet.ts";

const MESSAGE_IDS = 65_535;

interface QueuedMessage {
  readonly topicId: number;
  readonly payload: Uint8Array;
}

/** An unanswered request to a client. */
export interface PendingRequest {
  readonly packet: SnPacket & { readonly messageId: number };
  readonly triesLeft: number;
  readonly dueUs: number;
}

/** Per-client state. */
export interface Session {
  /** `undefined`: it has not subscribed. */
  subscription: { readonly filter: string; readonly qos: number } | undefined;
  /** Topic IDs registered with the client. */
  known: Set<number>;
  waiting: QueuedMessage[];
  request: PendingRequest | undefined;
  isAsleep: boolean;
  /** A sleeping client has polled and awaits PINGRESP. */
  isFetching: boolean;
  messageId: number;
  heardUs: number;
  /** Keep-alive or sleep duration; the client is lost after 1.5 times this. 0 for never. */
  aliveS: number;
}

/** Allocates the next message ID. */
export function nextMessageId(session: Session): number {
  session.messageId = (session.messageId % MESSAGE_IDS) + 1;
  return session.messageId;
}

/** Whether a client is asleep and not polling. */
export function isUnreachable({ isAsleep, isFetching }: Session): boolean {
  return isAsleep && !isFetching;
}

/** Sets DUP on a PUBLISH. */
export function asRetransmission(packet: PendingRequest["packet"]): PendingRequest["packet"] {
  return packet.cmd === "publish" ? { ...packet, dup: true } : packet;
}
