/** What a client's session needs of its node, and how it is set. */
import type { SnPacket, SnQos } from "./packet.ts";

export const SN_TIMERS = { response: 0, alive: 1, reconnect: 2 } as const;
export type SnTimer = (typeof SN_TIMERS)[keyof typeof SN_TIMERS];

export interface SnClientPort {
  readonly clientId: string;
  clockUs(): number;
  /** A draw in [0, 1). */
  random(): number;
  send(packet: SnPacket): void;
  startTimer(timer: SnTimer, delayUs: number): void;
  stopTimer(timer: SnTimer): void;
  /** Called after reconnecting with an empty queue, so that the node can republish its state. */
  renewed(): void;
  /** Delivers a message from the gateway. */
  message(topic: string, payload: Uint8Array): void;
}

export interface SnClientSettings {
  readonly qos: SnQos;
  readonly keepAliveUs: number;
  /** `undefined`: the client never sleeps. */
  readonly sleepUs: number | undefined;
  readonly queueMessages: number;
  readonly retryAfterUs: number;
  readonly retries: number;
  readonly reconnectMinUs: number;
  readonly reconnectMaxUs: number;
  /** Topic filter to subscribe to, if any. */
  readonly filter: string | undefined;
}
