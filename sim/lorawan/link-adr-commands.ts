/**
 * A device's transmit settings, and the MAC commands LinkADRReq and LinkADRAns that change them (LoRaWAN 1.0.4, clause 5.2). Devices accept
 * every request.
 */

/** The fields of a frame's header that ADR sets. */
export interface AdrFields {
  /** The ADR bit. */
  readonly isAdaptive?: true | undefined;
  /** The ADRACKReq bit. */
  readonly asksForAnswer?: true | undefined;
  /** FOpts: MAC commands, at most 15 bytes. */
  readonly options?: Uint8Array | undefined;
}

/** FCnt is 16 bits on the air. */
export const FCNT_MODULUS = 65_536;

export type LinkSettings = {
  /** 0 is the slowest. */
  readonly dataRate: number;
  /** TXPower index: 0 is full power, each step 2 dB less. */
  readonly power: number;
  /** Maximum transmissions per message (NbTrans). */
  readonly transmissions: number;
};

/** Settings after joining (LoRaMac-node v4.7, RegionEU868.h: DEFAULT_DATARATE and DEFAULT_TX_POWER). */
export const DEFAULT_LINK_SETTINGS: LinkSettings = { dataRate: 0, power: 0, transmissions: 1 };

const LINK_ADR = 0x03;
const REQUEST_BYTES = 5;
/** Channel mask, data rate and power are all accepted. */
export const LINK_ADR_ANS_OK = Uint8Array.of(LINK_ADR, 0x07);
/** The first eight channels. */
const CHANNEL_MASK = 0xff;

export function encodeLinkAdrReq({ dataRate, power, transmissions }: LinkSettings): Uint8Array {
  return Uint8Array.of(LINK_ADR, (dataRate << 4) | power, CHANNEL_MASK, 0, transmissions);
}

/** Decodes a LinkADRReq; `undefined` for anything else. */
export function decodeLinkAdrReq(options: Uint8Array | undefined): LinkSettings | undefined {
  if (options?.length !== REQUEST_BYTES || options[0] !== LINK_ADR) return undefined;
  return { dataRate: options[1] >> 4, power: options[1] & 0x0f, transmissions: Math.max(1, options[4] & 0x0f) };
}

export function isLinkAdrAnsOk(options: Uint8Array | undefined): boolean {
  return options?.length === LINK_ADR_ANS_OK.length && options[0] === LINK_ADR && options[1] === LINK_ADR_ANS_OK[1];
}

export function linkSettingsEqual(settings: LinkSettings, other: LinkSettings): boolean {
  return (
    settings.dataRate === other.dataRate &&
    settings.power === other.power &&
    settings.transmissions === other.transmissions
  );
}
