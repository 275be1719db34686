/** Chooses the level of each reception from its RSSI and SNR. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { sumBy, sumOf } from "../../../models/base/sums.ts";
import { type LinkLog, warningAbout } from "./link-samples.ts";

interface Levels {
  readonly to: string;
  readonly rssiDbm: number | undefined;
  readonly snrDb: number | undefined;
}

/** Our choice: LoRa receivers report no SNR much above 10 dB, and compress it from about here. */
const LINEAR_SNR_DB = 5;

/**
 * The SNR decides reception, so it is the level unless it may be clipped. Otherwise the level is the signal's power: the RSSI, plus the SNR
 * where that is negative, because the RSSI then measures the noise.
 */
export function chooseLevels(rows: readonly Levels[]) {
  const count = (key: keyof Levels) => rows.filter((row) => row[key] !== undefined).length;
  const snrs = count("snrDb");
  const rssis = count("rssiDbm");
  const isClipped = rows.some(({ snrDb = 0 }) => snrDb > LINEAR_SNR_DB);
  const isPower = isClipped ? 2 * rssis > snrs : rssis > 2 * snrs;
  const signal: LinkLog["signal"] = isPower ? "rssi" : snrs > 0 ? "snr" : undefined;
  const weak = rows.filter(({ rssiDbm, snrDb = 0 }) => snrDb < 0 && rssiDbm !== undefined);
  // Some receivers have added the SNR already. Their RSSI follows it, instead of staying at the noise floor.
  const corrected = new Set<string>();
  for (const [to, own] of Map.groupBy(weak, (row) => row.to))
    if (spreadOf(own.map((row) => row.rssiDbm! - row.snrDb!)) < spreadOf(own.map((row) => row.rssiDbm!)))
      corrected.add(to);
  const levelOf = ({ to, rssiDbm, snrDb }: Levels) =>
    isPower ? rssiDbm && rssiDbm + (corrected.has(to) ? 0 : Math.min(0, snrDb ?? 0)) : snrDb;
  return { signal, levelOf, hasSnr: snrs > 0 };
}

/** Our choice: the range in which LoRa receivers' SNR stops rising. */
const CEILING_DB = { least: 8, most: 15 };

/** Warns of the links whose only level is an SNR that is mostly at the receiver's ceiling. */
export function clippedLinks({ signal, links }: LinkLog): Diagnostic[] {
  if (signal !== "snr") return [];
  const levels = links.map(({ samples }) => samples.flatMap(({ signalDb }) => signalDb ?? []));
  if (levels.some((own) => own.some((snrDb) => snrDb > CEILING_DB.most))) return [];
  const clipped = links.filter(
    (_, i) => 2 * levels[i].filter((snrDb) => snrDb >= CEILING_DB.least).length > levels[i].length,
  );
  const text = "The SNR seems clipped, which makes these links too weak and the exponent too low; add the RSSI";
  return warningAbout(
    "clipped-snr",
    text,
    clipped.map(({ from, to }) => `${from} → ${to}`),
  );
}

function spreadOf(values: readonly number[]): number {
  const mean = sumOf(values) / values.length;
  return sumBy(values, (value) => (value - mean) ** 2);
}
