/**
 * IEEE 802.15.4 physical layer at 2.4 GHz.
 * The channel is 5 MHz wide, as in ns-3's lr-wpan. With the O-QPSK error model, an ideal receiver then needs −106.58 dBm for 1 % loss of
 * 20-byte frames, which is how IEEE Std 802.15.4-2006 (6.1.7) defines sensitivity. The difference from a data sheet's sensitivity is the
 * receiver's noise figure.
 */
import { exp, fromDecibel, toDecibel } from "../../base/maths.ts";
import type { SpreadLayer } from "../../net/air/physical-layer.ts";
import { SuccessTable } from "../../net/air/success-table.ts";
import { logBitSuccess } from "./oqpsk.ts";
import { airtimeUs, BIT_US, BYTE_US, MAX_MPDU_BYTES } from "./standard.ts";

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

export const layer: SpreadLayer = {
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
