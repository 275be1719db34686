/**
 * Device side of adaptive data rate (ADR): applies the server's settings, and backs off to more power and slower rates when downlinks stop
 * (LoRaMac-node v4.7, LoRaMacAdr.c).
 */
import type { LorawanHost, LorawanRadio } from "../../../base/lorawan-radio.ts";
import type { DataFrame } from "./frame.ts";
import { ACCEPTED, FIRST_SETTINGS, type LinkSettings, requestIn } from "./link-settings.ts";

/** Uplinks before setting ADRACKReq, and between back-off steps (REGION_COMMON_DEFAULT_ADR_ACK_…). */
const PATIENCE = { limit: 64, delay: 32 } as const;

export type LinkState = {
  readonly settings: LinkSettings;
  /** Uplinks since the last downlink (ADR_ACK_CNT). */
  readonly unanswered: number;
  readonly owesAnswer: boolean;
};

export class Link {
  /** `undefined` if ADR is off. */
  readonly #radio: LorawanRadio | undefined;
  #settings: LinkSettings;
  #unanswered: number;
  #owesAnswer: boolean;

  constructor({ lorawan }: LorawanHost, saved?: LinkState) {
    this.#radio = lorawan;
    this.#settings = saved?.settings ?? FIRST_SETTINGS;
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
  next(hasRoom: boolean): Pick<DataFrame, "isAdaptive" | "asksForAnswer" | "options"> {
    if (this.#radio === undefined) return {};
    this.#fallBack();
    const asksForAnswer = this.#unanswered >= PATIENCE.limit || undefined;
    this.#unanswered++;
    if (!this.#owesAnswer || !hasRoom) return { isAdaptive: true, asksForAnswer };
    this.#owesAnswer = false;
    return { isAdaptive: true, asksForAnswer, options: ACCEPTED };
  }

  heard({ options }: DataFrame): void {
    this.#unanswered = 0;
    const asked = requestIn(options);
    if (asked === undefined || this.#radio === undefined) return;
    this.#owesAnswer = true;
    this.#apply(asked);
  }

  snapshot(): LinkState {
    return { settings: this.#settings, unanswered: this.#unanswered, owesAnswer: this.#owesAnswer };
  }

  #fallBack(): void {
    const beyond = this.#unanswered - PATIENCE.limit;
    if (beyond < PATIENCE.delay || beyond % PATIENCE.delay !== 0) return;
    const { dataRate, transmissions } = this.#settings;
    const isLater = beyond >= 2 * PATIENCE.delay;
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
