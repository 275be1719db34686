/** What a client remembers of its session: plain data. */
import type { SnPacket } from "./packet.ts";

export type Phase = "off" | "connecting" | "active" | "asleep" | "waiting";

export interface PendingRequest {
  readonly packet: SnPacket;
  readonly triesLeft: number;
}

export type SnClientState = {
  readonly phase: Phase;
  /** Connection attempts since the last session was lost. */
  readonly attempts: number;
  readonly request: PendingRequest | null;
  readonly queue: readonly Uint8Array[];
  readonly topicId: number | null;
  readonly isSubscribed: boolean;
  readonly topics: readonly (readonly [number, string])[];
  readonly messageId: number;
  readonly lastSentUs: number;
  /** When it last polled for buffered messages. */
  readonly fetchedUs: number;
};
