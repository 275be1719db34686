/** Parses link quality (loss, SNR, RSSI or path loss), identified by its unit or column. */
import { parseDecimal, splitUnit } from "../table/number.ts";

/** Frame loss ratio, SNR in dB, received power in dBm, or path loss in dB. */
export type QualityKind = "loss" | "snr" | "rssi" | "pathLoss";

/** Valid range of each kind, in the graph's units. */
const RANGES: { readonly [kind in QualityKind]: readonly [least: number, most: number] } = {
  loss: [0, 1],
  snr: [-40, 60],
  rssi: [-160, 20],
  pathLoss: [0, 300],
};
const UNITS = new Map<string, readonly [kind: QualityKind, factor: number]>([
  ["%", ["loss", 0.01]],
  ["db", ["snr", 1]],
  ["dbm", ["rssi", 1]],
]);

export interface Quality {
  readonly kind: QualityKind;
  readonly value: number;
}

/**
 * Parses a link quality.
 * @param column the column's kind; by default inferred from the unit
 * @returns `undefined` if invalid or out of range
 */
export function parseQuality(text: string, column?: QualityKind): Quality | undefined {
  const withUnit = Number.isNaN(parseDecimal(text, true)) ? splitUnit(text) : undefined;
  const [kind, factor] = withUnit === undefined ? [column, 1] : (UNITS.get(withUnit.unit.trim().toLowerCase()) ?? []);
  if (kind === undefined || factor === undefined || (column !== undefined && kind !== column)) return undefined;
  const number = (withUnit?.number ?? text).replace("\u2212", "-");
  const value = parseDecimal(number, true) * factor;
  const [min, max] = RANGES[kind];
  return value >= min && value <= max ? { kind, value } : undefined;
}

/** Link metrics in tables. PDR and ETX convert to loss, LQI to RSSI. */
export type Measure = QualityKind | "delivered" | "etx" | "lqi";

/** Expected cell content, for error messages. */
export const MEASURE_HINTS: { readonly [measure in Measure]: string } = {
  loss: "the frame loss rate, such as 12 % or 0.12 (or 12 in a column named loss_percent)",
  snr: "a signal-to-noise ratio in dB from -40 to 60, such as -7.5",
  rssi: "a received power in dBm from -160 to 20, such as -101",
  pathLoss: "a path loss in dB from 0 to 300, such as 92",
  delivered: "the packet delivery ratio, such as 88 % or 0.88 (or 88 in a column named pdr_percent)",
  etx: "expected transmissions, 1 or more",
  lqi: "a link quality from 0 to 255",
};

/** Headings that mark percentages. */
const PER_CENT = /%|per_?\s*cent|pct/iu;

/** Parses a cell of a link metric column; `undefined` if it is out of range. */
export function parseMeasure(text: string, measure: Measure, heading: string): Quality | undefined {
  const percent = PER_CENT.test(heading) && !text.includes("%") ? `${text} %` : text;
  if (measure === "delivered") {
    const delivered = parseQuality(percent, "loss");
    return delivered && { kind: "loss", value: 1 - delivered.value };
  }
  // Elsewhere the unit dB marks an SNR.
  if (measure === "pathLoss") return parseQuality(text.replace(/\s*dB$/iu, ""), measure);
  if (measure === "etx") return lossFromEtx(parseDecimal(text, true));
  if (measure === "lqi") return rssiFromLqi(parseDecimal(text, true));
  return parseQuality(measure === "loss" ? percent : text, measure);
}

/** Converts ETX to the per-direction loss of a symmetric link (De Couto et al., MobiCom 2003). */
export function lossFromEtx(etx: number): Quality | undefined {
  return etx >= 1 ? { kind: "loss", value: 1 - 1 / Math.sqrt(etx) } : undefined;
}

/**
 * Texas Instruments' Z-Stack maps −87 to −10 dBm onto LQI 0 to 255. Other stacks differ by up to 13 dB at the lower end (Silicon Labs: −100
 * dBm).
 */
const MIN_DBM = -87;
const MAX_DBM = -10;
const MAX_LQI = 255;

export const LQI_NOTE = `LQI is converted to ${MIN_DBM} … ${MAX_DBM} dBm as in Z-Stack; other chips differ by up to 13 dB.`;

/** Meshtastic reports an unknown SNR as −128 quarters of a dB, scaled or not. LoRa receives nothing below about −20 dB. */
export function isUnknownSnr(value: number): boolean {
  return value === -32 || value === -128;
}

/** Converts LQI to RSSI; `undefined` for 0 (no signal) or out of range. */
export function rssiFromLqi(lqi: number): Quality | undefined {
  if (!(lqi > 0 && lqi <= MAX_LQI)) return undefined;
  return { kind: "rssi", value: MIN_DBM + ((MAX_DBM - MIN_DBM) * lqi) / MAX_LQI };
}
