/**
 * Device side of adaptive data rate (ADR): applies the server's settings, and backs off to more power and slower rates when downlinks stop
 * (LoRaMac-node v4.7, LoRaMacAdr.c).
 */
import type { LorawanRadio } from "../lorawan-host.ts";
import {
  type AdrFields,
  DEFAULT_LINK_SETTINGS,
  decodeLinkAdrReq,
  LINK_ADR_ANS_OK,
  type LinkSettings,
} from "./link-adr-commands.ts";

/** Uplinks before setting ADRACKReq, and between back-off steps (REGION_COMMON_DEFAULT_ADR_ACK_…). */
const ADR_ACK = { limit: 64, delay: 32 } as const;

export type DeviceAdrState = {
  settings: LinkSettings;
  /** Uplinks since the last downlink (ADR_ACK_CNT). */
  adrAckCount: number;
  isAdrAnsDue: boolean;
};

export class DeviceAdr {
  readonly state: DeviceAdrState;
  readonly #host: { readonly lorawan?: LorawanRadio | undefined };

  /** @param host has no `lorawan` if data rates are fixed */
  constructor(host: { readonly lorawan?: LorawanRadio | undefined }, saved?: DeviceAdrState) {
    this.#host = host;
    this.state = { settings: DEFAULT_LINK_SETTINGS, adrAckCount: 0, isAdrAnsDue: false, ...saved };
  }

  /**
   * Sets the radio after a boot or join.
   * @param dataRate defaults to the previous one
   */
  start(dataRate = this.state.settings.dataRate): void {
    this.#apply({ ...this.state.settings, dataRate });
  }

  /**
   * Counts a new uplink and returns its ADR fields.
   * @param spareBytes room for MAC commands
   */
  nextUplink(spareBytes: number): AdrFields {
    if (this.#host.lorawan === undefined) return {};
    this.#backOff();
    const asksForAnswer = this.state.adrAckCount++ >= ADR_ACK.limit || undefined;
    if (!this.state.isAdrAnsDue || spareBytes < LINK_ADR_ANS_OK.length) return { isAdaptive: true, asksForAnswer };
    this.state.isAdrAnsDue = false;
    return { isAdaptive: true, asksForAnswer, options: LINK_ADR_ANS_OK };
  }

  /** Ends the back-off, and follows a LinkADRReq among the downlink's MAC commands. */
  onDownlink(options: Uint8Array | undefined): void {
    this.state.adrAckCount = 0;
    const requested = decodeLinkAdrReq(options);
    if (requested === undefined || this.#host.lorawan === undefined) return;
    this.state.isAdrAnsDue = true;
    this.#apply(requested);
  }

  #backOff(): void {
    const overLimit = this.state.adrAckCount - ADR_ACK.limit;
    if (overLimit < ADR_ACK.delay || overLimit % ADR_ACK.delay !== 0) return;
    const { dataRate, transmissions } = this.state.settings;
    const lowersRate = overLimit >= 2 * ADR_ACK.delay;
    this.#apply({
      dataRate: lowersRate ? Math.max(0, dataRate - 1) : dataRate,
      power: 0,
      transmissions: lowersRate && dataRate === 0 ? 1 : transmissions,
    });
  }

  #apply(settings: LinkSettings): void {
    this.state.settings = settings;
    this.#host.lorawan?.set(settings.dataRate, settings.power);
  }
}
