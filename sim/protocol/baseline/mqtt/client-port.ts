/** What an MQTT client's session needs of its node, and how it is set. */
import type { OutboxLimits } from "./outbox.ts";
import type { Subscription } from "./packet.ts";
import type { StatusMessages } from "./status.ts";

/** The client's timer IDs. */
export const CLIENT_TIMERS = { keepAlive: 0, response: 1, reconnect: 2 } as const;
export type ClientTimer = (typeof CLIENT_TIMERS)[keyof typeof CLIENT_TIMERS];

/** The session's I/O interface. */
export interface ClientPort {
  readonly clientId: string;
  clockUs(): number;
  /** A draw in [0, 1). */
  random(): number;
  /** Opens a stream to the broker; the session's `onOpen` or `onClose` follows. */
  open(): void;
  /** Queues bytes and returns how many were accepted. */
  write(bytes: Uint8Array): number;
  /** Closes the stream; no further events follow for it. */
  close(): void;
  startTimer(timer: ClientTimer, delayUs: number): void;
  stopTimer(timer: ClientTimer): void;
  /** Delivers a message from the broker. */
  message(topic: string, payload: Uint8Array): void;
  /** Called after reconnecting with an empty queue, so that the node can republish its state. */
  renewed(): void;
  /** Reports invalid bytes or a protocol violation. */
  malformed(): void;
}

export interface ClientSettings extends OutboxLimits {
  /** 0 switches the keep-alive off. */
  readonly keepAliveUs: number;
  readonly cleanSession: boolean;
  /** Connect for each message and then disconnect, instead of staying connected. */
  readonly isBrief?: true | undefined;
  /** CONNACK timeout. PINGRESP may take until the next keep-alive, if that is later. */
  readonly responseTimeoutUs: number;
  readonly reconnectMinUs: number;
  readonly reconnectMaxUs: number;
  /** Subscribed after every CONNACK. */
  readonly subscriptions: readonly Subscription[];
  /** Birth and last-will messages, if any. */
  readonly status?: StatusMessages;
}
