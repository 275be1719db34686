/**
 * The LoRaWAN class A MAC of a device, which can receive only in the two windows after each transmission.
 *
 * `publish` queues a payload. One at a time is framed and broadcast, and `onTransmitted` waits out the windows. A downlink completes the
 * uplink, but must acknowledge a confirmed one. Otherwise `onTimer` repeats it until its transmissions are used up.
 */

import { NO_BYTES } from "../../../../models/base/bytes.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { PlainData } from "../../../host.ts";
import { DeviceAdr, type DeviceAdrState } from "../../../lorawan/device-adr.ts";
import { FCNT_MODULUS } from "../../../lorawan/link-adr-commands.ts";
import type { LorawanHost } from "../../../lorawan-host.ts";
import { APPLICATION_PORT, type DataFrame, encodeFrame } from "./frame.ts";

export interface UplinkSettings {
  /** From the end of an uplink to RX2. */
  readonly rx2DelayUs: number;
  readonly isConfirmed: boolean;
  /** Maximum transmissions per message; `undefined`: the server's NbTrans. */
  readonly transmissions: number | undefined;
  /** Maximum payload, bytes; `undefined` if unlimited. */
  readonly payloadBytes: number | undefined;
  /** Queue capacity. */
  readonly queueMessages: number;
}

export const UPLINK_TIMER = 0;

/** An empty receive window: six symbols at SF12 (LoRaMac-node v4.7: MinRxSymbols). */
const RX_WINDOW_US = 196_608;
/** Wait of 1 to 3 s after RX2 before retransmitting a confirmed uplink (RETRANSMIT_TIMEOUT). */
const RETRY = { leastUs: US_PER_S, spreadUs: 2 * US_PER_S } as const;

type UplinkState = {
  readonly waiting: Uint8Array[];
  /** The frame being sent, until acknowledged or out of transmissions. */
  current: Uint8Array | null;
  sent: number;
  /** FCnt of the next uplink. */
  counter: number;
  /** Identifies the current transmission. */
  token: number;
  readonly link: DeviceAdrState;
};

/** The state kept with a stored session: frame counter and ADR state. */
export function persistentUplinkState(state: PlainData): PlainData {
  const { counter, link } = state as UplinkState;
  return { waiting: [], current: null, sent: 0, counter, token: 0, link };
}

export class ClassAMac {
  readonly #host: LorawanHost;
  readonly #settings: UplinkSettings;
  readonly #devAddr: number;
  readonly #adr: DeviceAdr;
  readonly #state: Omit<UplinkState, "link">;

  constructor(host: LorawanHost, settings: UplinkSettings, device: number, state?: PlainData) {
    const saved = state as UplinkState | undefined;
    this.#host = host;
    this.#settings = settings;
    this.#devAddr = device;
    this.#adr = new DeviceAdr(host, saved?.link);
    this.#state = { current: null, sent: 0, counter: 0, token: 0, ...saved, waiting: [...(saved?.waiting ?? [])] };
  }

  get queued(): number {
    return this.#state.waiting.length;
  }

  get hasRoom(): boolean {
    return this.queued < this.#settings.queueMessages;
  }

  /**
   * Resumes sending after a boot or join.
   * @param dataRate defaults to the previous one
   */
  start(dataRate?: number): void {
    this.#adr.start(dataRate);
    if (this.#state.current === null) this.#sendNext();
    else this.#transmit();
  }

  publish(payload: Uint8Array): void {
    this.#state.waiting.push(payload);
    if (this.#state.current === null) this.#sendNext();
  }

  /** Waits out the receive windows. A frame that the radio refused counts as sent. */
  onTransmitted(token: number): void {
    if (token !== this.#state.token) return;
    const { isConfirmed, rx2DelayUs } = this.#settings;
    const retryUs = RETRY.leastUs + Math.floor(RETRY.spreadUs * this.#host.random());
    const delayUs = rx2DelayUs + (isConfirmed ? retryUs : RX_WINDOW_US);
    this.#host.setTimer(UPLINK_TIMER, delayUs, "LoRaWAN receive windows");
  }

  onDownlink({ options, acknowledges, hasMore }: DataFrame): void {
    this.#adr.onDownlink(options);
    // An empty uplink fetches the next downlink, unless another uplink is due (LoRaMac-node, LmHandler.c: `McpsIndication`).
    if (hasMore && this.queued === 0) this.publish(NO_BYTES);
    if (this.#state.current === null || (this.#settings.isConfirmed && !acknowledges)) return;
    this.#host.cancelTimer(UPLINK_TIMER);
    this.#finish();
  }

  /** The receive windows have closed. */
  onTimer(): void {
    if (this.#state.current === null) return;
    if (this.#state.sent < (this.#settings.transmissions ?? this.#adr.state.settings.transmissions)) {
      this.#host.note("repeated");
      this.#transmit();
      return;
    }
    if (this.#settings.isConfirmed) this.#host.note("given-up");
    this.#finish();
  }

  snapshot(): PlainData {
    return { ...this.#state, waiting: [...this.#state.waiting], link: { ...this.#adr.state } } satisfies UplinkState;
  }

  #finish(): void {
    this.#state.current = null;
    this.#sendNext();
  }

  #sendNext(): void {
    const payload = this.#state.waiting.shift();
    if (payload === undefined) return;
    const { isConfirmed, payloadBytes = Number.POSITIVE_INFINITY } = this.#settings;
    this.#state.current = encodeFrame({
      ...this.#adr.nextUplink(payloadBytes - payload.length),
      direction: "up",
      isConfirmed,
      device: this.#devAddr,
      acknowledges: false,
      counter: this.#state.counter,
      port: payload.length === 0 ? undefined : APPLICATION_PORT,
      payload,
    });
    this.#state.counter = (this.#state.counter + 1) % FCNT_MODULUS;
    this.#state.sent = 0;
    this.#transmit();
  }

  #transmit(): void {
    this.#state.sent++;
    this.#host.broadcast(this.#state.current!, ++this.#state.token);
  }
}
