/**
 * LoRa frame success as a function of SNR.
 * The probability is 1 at the demodulation threshold, 0 at 3 dB below it, and linear in dB between. The width follows T. Elshabrawy and J.
 * Robert, "Closed-form approximation of LoRa modulation BER performance", IEEE Communications Letters 22(9), 2018: at spreading factor 7, a
 * 20-byte frame succeeds with 98 % at the threshold and 0.4 % at 3 dB below.
 */
import { log10 } from "../../../models/base/maths.ts";

/** Minimum SNR by spreading factor (SX1276 data sheet, table 13; extrapolated for 5). */
const THRESHOLDS_DB: { readonly [spreadingFactor: number]: number } = {
  5: -2.5,
  6: -5,
  7: -7.5,
  8: -10,
  9: -12.5,
  10: -15,
  11: -17.5,
  12: -20,
};
/** The success probability is 0 this far below the threshold. */
export const DEMODULATION_WIDTH_DB = 3;
/** Thermal noise at 290 K in 1 Hz, dBm, as Semtech rounds it (AN1200.22, 3.4). */
const THERMAL_DBM_PER_HZ = -174;

/** The SNR at which every frame is demodulated. */
export function demodulationThresholdDb(spreadingFactor: number): number {
  return THRESHOLDS_DB[spreadingFactor];
}

/** A receiver's noise floor for a bandwidth and noise figure. */
export function noiseFloorDbm(bandwidthHz: number, noiseFigureDb: number): number {
  return THERMAL_DBM_PER_HZ + 10 * log10(bandwidthHz) + noiseFigureDb;
}

/** The received power from which every frame arrives, dBm. */
export function sensitivityDbm(spreadingFactor: number, bandwidthHz: number, noiseFigureDb: number): number {
  return noiseFloorDbm(bandwidthHz, noiseFigureDb) + demodulationThresholdDb(spreadingFactor);
}

/** Frame success probability without interference. */
export function successProbability(signalToNoiseDb: number, spreadingFactor: number): number {
  const shareOfWidth = (signalToNoiseDb - demodulationThresholdDb(spreadingFactor)) / DEMODULATION_WIDTH_DB;
  return Math.min(1, Math.max(0, 1 + shareOfWidth));
}
