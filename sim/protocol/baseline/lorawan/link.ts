/**
 * Device side of adaptive data rate (ADR): applies the server's settings, and backs off to more power and slower rates when downlinks stop
 * (LoRaMac-node v4.7, LoRaMacAdr.c).
 */
import type { LorawanHost, LorawanRadio } from "../../../base/lorawan-radio.ts";
import type { DataFrame } from "./frame.ts";
import { LINK_ADR_ANS_OK, DEFAULT_LINK_SETTINGS, type LinkSettings, decodeLinkAdrReq } from "./link-settings.ts";

/** Uplinks before setting ADRACKReq, and between back-off steps (REGION_COMMON_DEFAULT_ADR_ACK_…). */
const ADR_ACK = { limit: 64, delay: 32 } as const;

export type DeviceAdrState = {
  readonly settings: LinkSettings;
  /** Uplinks since the last downlink (ADR_ACK_CNT). */
  readonly unanswered: number;
  readonly owesAnswer: boolean;
};

export class DeviceAdr {
  /** `undefined` if ADR is off. */
  readonly #radio: LorawanRadio | undefined;
  #settings: LinkSettings;
  #unanswered: number;
  #owesAnswer: boolean;

  constructor({ lorawan }: LorawanHost, saved?: DeviceAdrState) {
    this.#radio = lorawan;
    this.#settings = saved?.settings ?? DEFAULT_LINK_SETTINGS;
    this.#unanswered = saved?.unanswered ?? 0;
    this.#owesAnswer = saved?.owesAnswer ?? false;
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
    this.#fallBack();
    const asksForAnswer = this.#unanswered >= ADR_ACK.limit || undefined;
    this.#unanswered++;
    if (!this.#owesAnswer || !hasRoom) return { isAdaptive: true, asksForAnswer };
    this.#owesAnswer = false;
    return { isAdaptive: true, asksForAnswer, options: LINK_ADR_ANS_OK };
  }

  onDownlink({ options }: DataFrame): void {
    this.#unanswered = 0;
    const requested = decodeLinkAdrReq(options);
    if (requested === undefined || this.#radio === undefined) return;
    this.#owesAnswer = true;
    this.#apply(requested);
  }

  snapshot(): DeviceAdrState {
    return { settings: this.#settings, unanswered: this.#unanswered, owesAnswer: this.#owesAnswer };
  }

  #fallBack(): void {
    const beyond = this.#unanswered - ADR_ACK.limit;
    if (beyond < ADR_ACK.delay || beyond % ADR_ACK.delay !== 0) return;
    const { dataRate, transmissions } = this.#settings;
    const isLater = beyond >= 2 * ADR_ACK.delay;
    this.#apply({
      dataRate: isLater ? Math.max(0, dataRate - 1) : dataRate,
      power: 0,
      transmissions: isLater && dataRate === 0 ? 1 : transmissions,
    });
  }

  #apply(settings: LinkSettings): void {
    this.#settings = settings;
    this.#radio?.set(settings.dataRate, settings.power);
  }
}
