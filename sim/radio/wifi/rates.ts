/** Wi-Fi data rates, each with its physical layer. */
import { exp, fromDecibel, ln, toDecibel } from "../../../models/base/maths.ts";
import type { SinrPhy } from "../../net/air/physical-layer.ts";
import { SuccessTable } from "../../net/air/success-table.ts";
import { ACKNOWLEDGEMENT_BYTES, dsssUs, ht20Us, MAX_FRAME_BYTES } from "./standard.ts";

/** A data rate with its MAC timing. */
export interface WifiRate {
  readonly layer: SinrPhy;
  readonly slotUs: number;
  /** Initial contention window (CWmin), in slots. */
  readonly window: number;
}

/** Boltzmann's constant, J/K. */
const BOLTZMANN = 1.380649e-23;
/** The reference temperature for noise figures. */
const REFERENCE_K = 290;
/** DSSS channel width; also used for 802.11n's 20 MHz. */
const BANDWIDTH_HZ = 22e6;
const THERMAL_NOISE_DBM = toDecibel(BOLTZMANN * REFERENCE_K * BANDWIDTH_HZ * 1000);
/** Above this Eb/N0 the BER is about 10⁻¹⁷ or less. */
const ERROR_FREE_EBN0 = 38;
const STEPS = 4096;

/**
 * DBPSK bit error rate, exp(−gain · SNR) / 2 (ns-3, DsssErrorRateModel). Exact at 1 Mbit/s, where the processing gain is 22. Other rates
 * shift this curve by the ESP32's sensitivity differences (ESP32-WROOM-32E data sheet, table 21).
 */
const DBPSK_GAIN = 22;
/** Frame size and loss at which sensitivity is specified (clauses 15.4.8.2, 19.3.19.2). */
const SENSITIVITY = { dsss: { bytes: 1024, lost: 0.08 }, ht: { bytes: 4096, lost: 0.1 } } as const;

type Family = keyof typeof SENSITIVITY;

/** ln(1 − p), accurate for small p too. */
function lnOneMinus(probability: number): number {
  return probability < 1e-6 ? -probability : ln(1 - probability);
}

/** Gain times SNR at the sensitivity limit. */
function requiredEbN0(family: Family): number {
  const { bytes, lost } = SENSITIVITY[family];
  return -ln((-2 * ln(1 - lost)) / (8 * bytes));
}

function createPhy(
  family: Family,
  mbitPerS: number,
  extraSnrDb: number,
  airtimeUs: (bytes: number) => number,
): SinrPhy {
  const gain = (DBPSK_GAIN * fromDecibel(-extraSnrDb) * requiredEbN0(family)) / requiredEbN0("dsss");
  const certainRatio = ERROR_FREE_EBN0 / gain;
  const logPerUs = (ratio: number) => mbitPerS * lnOneMinus(exp(-gain * ratio) / 2);
  const success = new SuccessTable({ logPerUs, certainRatio, stepsPerUnit: STEPS / certainRatio });
  return {
    frequencyHz: 2.4e9,
    longestFrameBytes: MAX_FRAME_BYTES,
    airtimeUs,
    chanceInNoise: (bytes, ratioDb) => exp(airtimeUs(bytes) * success.logPerUs(fromDecibel(ratioDb))),
    success,
    // The SNR at which the shortest frame succeeds half of the time.
    captureDb: Math.round(10 * toDecibel(success.ratioFor(airtimeUs(ACKNOWLEDGEMENT_BYTES), 0.5))) / 10,
    thermalNoiseDbm: THERMAL_NOISE_DBM,
    idealSensitivityDbm: THERMAL_NOISE_DBM + toDecibel(requiredEbN0(family) / gain),
  };
}

/** @param extraSnrDb required SNR relative to 1 Mbit/s */
function dsss(mbitPerS: number, extraSnrDb: number): WifiRate {
  const layer = createPhy("dsss", mbitPerS, extraSnrDb, (bytes) => dsssUs(bytes, mbitPerS));
  return { layer, slotUs: 20, window: 31 };
}

function ht20(bitsPerSymbol: number, extraSnrDb: number): WifiRate {
  const layer = createPhy("ht", bitsPerSymbol / 4, extraSnrDb, (bytes) => ht20Us(bytes, bitsPerSymbol));
  return { layer, slotUs: 9, window: 15 };
}

export const wifiRates = {
  "1 Mbit/s": dsss(1, 0),
  "2 Mbit/s": dsss(2, 3),
  "5.5 Mbit/s": dsss(5.5, 5),
  "11 Mbit/s": dsss(11, 9),
  MCS0: ht20(26, 5),
  MCS1: ht20(52, 9),
  MCS2: ht20(78, 11),
  MCS3: ht20(104, 14),
  MCS4: ht20(156, 17),
  MCS5: ht20(208, 21),
  MCS6: ht20(234, 23),
  MCS7: ht20(260, 25),
} as const satisfies { readonly [name: string]: WifiRate };

export type WifiRateName = keyof typeof wifiRates;
