/**
 * The LoRaWAN class A MAC of a device. It sends and retransmits one uplink at a time, and can receive only in the two windows after each
 * transmission.
 */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { PlainData } from "../../../host.ts";
import type { LorawanHost, LorawanRadio } from "../../../lorawan-host.ts";
import type { DataFrame } from "./frame.ts";
import { encodeFrame, FCNT_MODULUS } from "./frame.ts";
import type { LinkSettings } from "./link-adr-commands.ts";
import { DEFAULT_LINK_SETTINGS, decodeLinkAdrReq, LINK_ADR_ANS_OK } from "./link-adr-commands.ts";

// Device side of adaptive data rate (ADR): applies the server's settings, and backs off to more power and slower rates when downlinks stop
// (LoRaMac-node v4.7, LoRaMacAdr.c).

/** Uplinks before setting ADRACKReq, and between back-off steps (REGION_COMMON_DEFAULT_ADR_ACK_…). */
const ADR_ACK = { limit: 64, delay: 32 } as const;

type DeviceAdrState = {
  readonly settings: LinkSettings;
  /** Uplinks since the last downlink (ADR_ACK_CNT). */
  readonly adrAckCount: number;
  readonly isAdrAnsDue: boolean;
};

class DeviceAdr {
  /** `undefined` if ADR is off. */
  readonly #radio: LorawanRadio | undefined;
  #settings: LinkSettings;
  #adrAckCount: number;
  #isAdrAnsDue: boolean;

  constructor({ lorawan }: LorawanHost, saved?: DeviceAdrState) {
    this.#radio = lorawan;
    this.#settings = saved?.settings ?? DEFAULT_LINK_SETTINGS;
    this.#adrAckCount = saved?.adrAckCount ?? 0;
    this.#isAdrAnsDue = saved?.isAdrAnsDue ?? false;
  }

  /** NbTrans as set by the server. */
  get transmissions(): number {
    return this.#settings.transmissions;
  }

  /**
   * Applies the settings at boot or after joining.
   * @param dataRate defaults to the previous one
   */
  start(dataRate = this.#settings.dataRate): void {
    this.#apply({ ...this.#settings, dataRate });
  }

  /**
   * ADR fields of the next uplink.
   * @param hasRoom whether a LinkADRAns fits
   */
  nextUplinkFields(hasRoom: boolean): Pick<DataFrame, "isAdaptive" | "asksForAnswer" | "options"> {
    if (this.#radio === undefined) return {};
    this.#backOff();
    const asksForAnswer = this.#adrAckCount >= ADR_ACK.limit || undefined;
    this.#adrAckCount++;
    if (!this.#isAdrAnsDue || !hasRoom) return { isAdaptive: true, asksForAnswer };
    this.#isAdrAnsDue = false;
    return { isAdaptive: true, asksForAnswer, options: LINK_ADR_ANS_OK };
  }

  onDownlink({ options }: DataFrame): void {
    this.#adrAckCount = 0;
    const requested = decodeLinkAdrReq(options);
    if (requested === undefined || this.#radio === undefined) return;
    this.#isAdrAnsDue = true;
    this.#apply(requested);
  }

  snapshot(): DeviceAdrState {
    return { settings: this.#settings, adrAckCount: this.#adrAckCount, isAdrAnsDue: this.#isAdrAnsDue };
  }

  #backOff(): void {
    const overLimit = this.#adrAckCount - ADR_ACK.limit;
    if (overLimit < ADR_ACK.delay || overLimit % ADR_ACK.delay !== 0) return;
    const { dataRate, transmissions } = this.#settings;
    const lowersRate = overLimit >= 2 * ADR_ACK.delay;
    this.#apply({
      dataRate: lowersRate ? Math.max(0, dataRate - 1) : dataRate,
      power: 0,
      transmissions: lowersRate && dataRate === 0 ? 1 : transmissions,
    });
  }

  #apply(settings: LinkSettings): void {
    this.#settings = settings;
    this.#radio?.set(settings.dataRate, settings.power);
  }
}

export interface UplinkSettings {
  readonly isConfirmed: boolean;
  /** Maximum transmissions per message; `undefined`: the server's NbTrans. */
  readonly transmissions: number | undefined;
  /** Maximum payload, bytes; `undefined` if unlimited. */
  readonly payloadBytes: number | undefined;
  /** Queue capacity. */
  readonly queueMessages: number;
}

export const UPLINK_TIMER = 0;

/** From the end of an uplink to RX2 (LoRaMac-node v4.7, RegionCommon.h). */
const RECEIVE_DELAY2_US = 2 * US_PER_S;
/** An empty receive window: six symbols at SF12 (LoRaMac-node v4.7: MinRxSymbols). */
const RX_WINDOW_US = 196_608;
/** Longest ACK in RX2, at SF12 (Semtech AN1200.13). */
const ACK_AIRTIME_US = 1_155_072;
/** Wait of 1 to 3 s after RX2 before retransmitting a confirmed uplink (RETRANSMIT_TIMEOUT). */
const RETRY = { leastUs: US_PER_S, spreadUs: 2 * US_PER_S } as const;
/** FPort; applications may use 1 to 223. */
const PORT = 1;

type UplinkState = {
  readonly waiting: readonly Uint8Array[];
  readonly current: Uint8Array | null;
  readonly sent: number;
  readonly counter: number;
  readonly token: number;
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
  readonly #queue: Uint8Array[];
  /** The frame being sent, until acknowledged or out of transmissions. */
  #current: Uint8Array | undefined;
  #txCount: number;
  /** FCnt of the next uplink. */
  #fCnt: number;
  /** Identifies the current transmission. */
  #token: number;

  constructor(host: LorawanHost, settings: UplinkSettings, device: number, state?: PlainData) {
    const saved = state as UplinkState | undefined;
    this.#host = host;
    this.#settings = settings;
    this.#devAddr = device;
    this.#adr = new DeviceAdr(host, saved?.link);
    this.#queue = [...(saved?.waiting ?? [])];
    this.#current = saved?.current ?? undefined;
    this.#txCount = saved?.sent ?? 0;
    this.#fCnt = saved?.counter ?? 0;
    this.#token = saved?.token ?? 0;
  }

  get hasRoom(): boolean {
    return this.#queue.length < this.#settings.queueMessages;
  }

  /**
   * Resumes sending after a boot or join.
   * @param dataRate defaults to the previous one
   */
  start(dataRate?: number): void {
    this.#adr.start(dataRate);
    if (this.#current === undefined) this.#sendNext();
    else this.#transmit();
  }

  publish(payload: Uint8Array): void {
    this.#queue.push(payload);
    if (this.#current === undefined) this.#sendNext();
  }

  /** Waits out the receive windows. A frame that the radio refused counts as sent. */
  onTransmitted(token: number): void {
    if (token !== this.#token) return;
    const { isConfirmed } = this.#settings;
    const retryUs = Math.max(ACK_AIRTIME_US, RETRY.leastUs + Math.floor(RETRY.spreadUs * this.#host.random()));
    this.#host.setTimer(UPLINK_TIMER, RECEIVE_DELAY2_US + (isConfirmed ? retryUs : RX_WINDOW_US));
  }

  onDownlink(frame: DataFrame): void {
    this.#adr.onDownlink(frame);
    const { acknowledges } = frame;
    if (this.#current === undefined || (this.#settings.isConfirmed && !acknowledges)) return;
    this.#host.cancelTimer(UPLINK_TIMER);
    this.#finish();
  }

  /** The receive windows have closed. */
  onTimer(): void {
    if (this.#current === undefined) return;
    if (this.#txCount < (this.#settings.transmissions ?? this.#adr.transmissions)) {
      this.#host.note("repeated");
      this.#transmit();
      return;
    }
    if (this.#settings.isConfirmed) this.#host.note("given-up");
    this.#finish();
  }

  snapshot(): PlainData {
    return {
      waiting: [...this.#queue],
      current: this.#current ?? null,
      sent: this.#txCount,
      counter: this.#fCnt,
      token: this.#token,
      link: this.#adr.snapshot(),
    } satisfies UplinkState;
  }

  #finish(): void {
    this.#current = undefined;
    this.#sendNext();
  }

  #sendNext(): void {
    const payload = this.#queue.shift();
    if (payload === undefined) return;
    const { isConfirmed, payloadBytes = Number.POSITIVE_INFINITY } = this.#settings;
    this.#current = encodeFrame({
      ...this.#adr.nextUplinkFields(payload.length + LINK_ADR_ANS_OK.length <= payloadBytes),
      direction: "up",
      isConfirmed,
      device: this.#devAddr,
      acknowledges: false,
      counter: this.#fCnt,
      port: PORT,
      payload,
    });
    this.#fCnt = (this.#fCnt + 1) % FCNT_MODULUS;
    this.#txCount = 0;
    this.#transmit();
  }

  #transmit(): void {
    this.#txCount++;
    this.#host.broadcast(this.#current!, ++this.#token);
  }
}
