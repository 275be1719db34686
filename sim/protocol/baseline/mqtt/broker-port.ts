/** What a broker needs: its world, and its settings. */
import type { OutboxLimits } from "./outbox.ts";

/** The broker's I/O interface. */
export interface BrokerPort {
  clockUs(): number;
  /** Queues bytes on a stream and returns how many were accepted. */
  write(stream: number, bytes: Uint8Array): number;
  /** Closes a stream; no further events follow for it. */
  close(stream: number): void;
  /** (Re)starts the broker's only timer. */
  startTimer(delayUs: number): void;
  /** Delivers a published message or will to the application. */
  message(topic: string, payload: Uint8Array): void;
  /** Reports invalid bytes or a protocol violation. */
  malformed(): void;
  /** Reports a message dropped from a full queue, or not retained for lack of room. */
  overflow(): void;
}

export interface BrokerSettings extends OutboxLimits {
  /** Time allowed from opening a stream to CONNECT. */
  readonly connectTimeoutUs: number;
}
