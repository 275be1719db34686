/**
 * Bluetooth LE physical layer at 1 Mbit/s.
 * The bit error rate is that of non-coherent FSK, exp(−Eb/2N0) / 2, with Eb/N0 scaled by {@link EFFICIENCY} because the modulation index is
 * only 0.5. This gives a BER of 10⁻³ at 12.6 dB SNR; real chips tolerate co-channel interference 13 dB below the signal (Microchip
 * PIC32CX-BZ2 data sheet, C/I co-channel).
 */
import { exp, fromDecibel, ln, toDecibel } from "../../../models/base/maths.ts";
import type { SinrPhy } from "../../net/air/physical-layer.ts";
import { SuccessTable } from "../../net/air/success-table.ts";
import { airtimeUs, LONGEST_FRAME_BYTES } from "./standard.ts";

/** Our choice, to match both the sensitivity and the co-channel rejection in data sheets. */
const EFFICIENCY = 0.68;
/** Boltzmann's constant, J/K. */
const BOLTZMANN = 1.380649e-23;
/** The reference temperature for noise figures. */
const REFERENCE_K = 290;
/** Equal to the bit rate, so that SNR equals Eb/N0. */
const BANDWIDTH_HZ = 1e6;
const THERMAL_NOISE_DBM = toDecibel(BOLTZMANN * REFERENCE_K * BANDWIDTH_HZ * 1000);
/** BER at which sensitivity is specified (Bluetooth Core Specification 5.4, volume 6, part A, 4.1). */
const SENSITIVITY_BER = 1e-3;
/** Above this SNR the BER is below 10⁻¹⁵. */
const ERROR_FREE_SNR = 100;

/** Bit error rate at a linear SNR. */
export function bitErrorRate(ratio: number): number {
  return exp((-EFFICIENCY * ratio) / 2) / 2;
}

function logPerUs(ratio: number): number {
  const rate = bitErrorRate(ratio);
  return rate < 1e-6 ? -rate : ln(1 - rate);
}

const success = new SuccessTable({ logPerUs, certainRatio: ERROR_FREE_SNR, stepsPerUnit: 64 });

export const layer: SinrPhy = {
  // Channels 37 to 39 lie at 2402, 2426 and 2480 MHz.
  frequencyHz: 2.4e9,
  longestFrameBytes: LONGEST_FRAME_BYTES,
  airtimeUs,
  chanceInNoise: (bytes, ratioDb) => exp(airtimeUs(bytes) * success.logPerUs(fromDecibel(ratioDb))),
  success,
  // SNR at which the 32-bit access address is detected half of the time.
  captureDb: 9.7,
  thermalNoiseDbm: THERMAL_NOISE_DBM,
  idealSensitivityDbm: THERMAL_NOISE_DBM + toDecibel((-2 * ln(2 * SENSITIVITY_BER)) / EFFICIENCY),
};
