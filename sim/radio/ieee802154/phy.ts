/**
 * IEEE 802.15.4 physical layer at 2.4 GHz.
 * The channel is 5 MHz wide, as in ns-3's lr-wpan. With the O-QPSK error model, an ideal receiver then needs −106.58 dBm for 1 % loss of
 * 20-byte frames, which is how IEEE Std 802.15.4-2006 (6.1.7) defines sensitivity. The difference from a data sheet's sensitivity is the
 * receiver's noise figure.
 */
import { exp, fromDecibel, ln, toDecibel } from "../../../models/base/maths.ts";
import type { SinrPhy } from "../../net/air/physical-layer.ts";
import { SuccessTable } from "../../net/air/success-table.ts";
import { airtimeUs, BIT_US, BYTE_US, MAX_MPDU_BYTES } from "./standard.ts";

// Bit errors of the 2.4 GHz O-QPSK layer of IEEE 802.15.4 in white Gaussian noise.
//
// Source: IEEE Std 802.15.4-2006, annex E.4.1.8:
// BER = (8/15) (1/16) Σ_{k=2}^{16} (−1)^k C(16, k) exp(20 γ (1/k − 1)), γ the linear signal-to-noise ratio.
// Interference is treated as noise of the same power.

/** C(16, k) for k = 2 … 16. */
const COMBINATIONS = [120, 560, 1820, 4368, 8008, 11440, 12870, 11440, 8008, 4368, 1820, 560, 120, 16, 1];
const FIRST_TERM = 2;
/** Below this, −p − p²/2 equals ln(1 − p) to the second-last bit, while 1 − p would lose precision. */
const SMALL_PROBABILITY = 1e-6;

/** Bit error rate at a linear signal-to-interference-and-noise ratio, in [0, 1/2]. */
export function bitErrorRate(sinr: number): number {
  let sum = 0;
  for (let i = 0; i < COMBINATIONS.length; i++) {
    const k = i + FIRST_TERM;
    const term = COMBINATIONS[i] * exp(20 * sinr * (1 / k - 1));
    sum += k % 2 === 0 ? term : -term;
  }
  return Math.min(0.5, Math.max(0, sum / 30));
}

/** ln(1 − BER): each bit's contribution to the log of the frame success probability. */
export function logBitSuccess(sinr: number): number {
  const rate = bitErrorRate(sinr);
  return rate < SMALL_PROBABILITY ? -rate - (rate * rate) / 2 : ln(1 - rate);
}

/** Boltzmann's constant, rounded as in ns-3 (`LrWpanSpectrumValueHelper`) to match its noise floor exactly. */
const BOLTZMANN_J_PER_K = 1.3803e-23;
/** Reference temperature of noise figures, K (IEEE Std 802.15.4-2006, E.4; ns-3). */
const REFERENCE_K = 290;
/** Channel width and spacing in the 2.4 GHz band, Hz (IEEE Std 802.15.4-2006, 6.1.2.1). */
const BANDWIDTH_HZ = 5e6;
const MILLIWATT_PER_WATT = 1000;
const THERMAL_NOISE_DBM = toDecibel(BOLTZMANN_J_PER_K * REFERENCE_K * BANDWIDTH_HZ * MILLIWATT_PER_WATT);

/** The PSDU length and loss at which sensitivity is defined (IEEE Std 802.15.4-2006, 6.1.7, table 4). */
const SENSITIVITY_PSDU_US = 20 * BYTE_US;
const SENSITIVITY_SUCCESS = 0.99;

/**
 * 4,096 steps over linear SNR 0 to 4 (6.02 dB). At 4 the BER is 2·10⁻¹⁷ (a 1,064-bit frame fails once in 5·10¹³); above, it is taken as
 * zero. Linear interpolation errs by at most h²/8 · max |f″|, which keeps the error in frame success probability below 10⁻⁵ (tested).
 */
const success = new SuccessTable({
  logPerUs: (ratio) => logBitSuccess(ratio) / BIT_US,
  certainRatio: 4,
  stepsPerUnit: 1024,
});

export const layer: SinrPhy = {
  // Lower band edge. Channels 11 to 26 are at 2405 to 2480 MHz, where free-space loss is up to 0.3 dB higher.
  frequencyHz: 2.4e9,
  longestFrameBytes: MAX_MPDU_BYTES,
  airtimeUs,
  chanceInNoise: (frameBytes, signalToNoiseDb) =>
    exp(airtimeUs(frameBytes) * success.logPerUs(fromDecibel(signalToNoiseDb))),
  success,
  // ns-3 3.37, LrWpanPhy::StartRx.
  captureDb: -5,
  thermalNoiseDbm: THERMAL_NOISE_DBM,
  idealSensitivityDbm: THERMAL_NOISE_DBM + toDecibel(success.ratioFor(SENSITIVITY_PSDU_US, SENSITIVITY_SUCCESS)),
};
