/**
 * Retransmission of a confirmable CoAP message until it is acknowledged, rejected or abandoned (RFC 7252 §4.2). One is outstanding per peer
 * (NSTART = 1, §4.7).
 */
import type { PlainData } from "../../../host.ts";
import { type CoapMessage, encodeMessage } from "./message.ts";

/** RFC 7252 §4.8. */
const ACK_TIMEOUT_US = 2_000_000;
const ACK_RANDOM_FACTOR = 1.5;
const MAX_RETRANSMIT = 4;
/** Longest time from first transmission to giving up: 93 s (§4.8.2). */
export const MAX_TRANSMIT_WAIT_US = ACK_TIMEOUT_US * ((2 << MAX_RETRANSMIT) - 1) * ACK_RANDOM_FACTOR;

/** Services that the endpoint provides. */
export interface ExchangePort {
  random(): number;
  send(datagram: Uint8Array): void;
  startTimer(delayUs: number, name?: string): void;
  stopTimer(): void;
}

interface ExchangeState {
  readonly id: number;
  readonly datagram: Uint8Array;
  readonly retransmissions: number;
  readonly timeoutUs: number;
}

export class ConfirmableExchange {
  readonly #port: ExchangePort;
  #outstanding: ExchangeState | undefined;

  constructor(port: ExchangePort, state?: PlainData) {
    this.#port = port;
    this.#outstanding = (state as unknown as ExchangeState | null | undefined) ?? undefined;
  }

  /** Whether a message is outstanding. */
  get isBusy(): boolean {
    return this.#outstanding !== undefined;
  }

  /** Whether the message has not been retransmitted, so that its ACK gives a valid RTT. */
  get isFirstTry(): boolean {
    return this.#outstanding?.retransmissions === 0;
  }

  begin(message: CoapMessage): void {
    const timeoutUs = Math.ceil(ACK_TIMEOUT_US * (1 + (ACK_RANDOM_FACTOR - 1) * this.#port.random()));
    this.#transmit({ id: message.id, datagram: encodeMessage(message), retransmissions: 0, timeoutUs });
  }

  /** Restarts the timer after a reboot. */
  resume(): void {
    if (this.#outstanding !== undefined) this.#port.startTimer(this.#outstanding.timeoutUs);
  }

  matches(id: number): boolean {
    return this.#outstanding?.id === id;
  }

  /** Stops retransmission. */
  end(): void {
    if (this.#outstanding === undefined) return;
    this.#outstanding = undefined;
    this.#port.stopTimer();
  }

  /** Retransmits on timeout; returns false after the last attempt. */
  retransmit(): boolean {
    const outstanding = this.#outstanding;
    if (outstanding === undefined) return true;
    if (outstanding.retransmissions === MAX_RETRANSMIT) {
      this.#outstanding = undefined;
      return false;
    }
    const retransmissions = outstanding.retransmissions + 1;
    this.#transmit({ ...outstanding, retransmissions, timeoutUs: 2 * outstanding.timeoutUs });
    return true;
  }

  snapshot(): PlainData {
    return (this.#outstanding ?? null) as unknown as PlainData;
  }

  #transmit(message: ExchangeState): void {
    this.#outstanding = message;
    this.#port.startTimer(message.timeoutUs);
    this.#port.send(message.datagram);
  }
}
