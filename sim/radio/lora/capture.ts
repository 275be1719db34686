/**
 * LoRa capture effect: the minimum signal-to-interference ratio (SIR) at which a frame survives, by the spreading factors of signal and
 * interferer.
 */

/** Rows: the wanted signal, spreading factors 7 to 12; columns: the interference. */
type Matrix = readonly (readonly number[])[];

/** A published capture model. */
export interface CaptureRule {
  readonly summary: string;
  readonly source: string;
  readonly ratiosDb: Matrix;
  /**
   * `energy`: interference of each spreading factor is averaged over the frame. `overlap`: any overlap counts at full power, unless it ends
   * while enough preamble remains. `touch`: any overlap at all counts.
   */
  readonly weighs: "energy" | "overlap" | "touch";
}

const ALWAYS = Number.NEGATIVE_INFINITY;
const NEVER = Number.POSITIVE_INFINITY;
const ORTHOGONAL = (same: number): Matrix =>
  Array.from({ length: 6 }, (_, wanted) => Array.from({ length: 6 }, (_, other) => (other === wanted ? same : ALWAYS)));

/** Capture models that a scenario can select. */
export const captureRules = {
  goursaud: {
    summary: "analytical SIR thresholds, with interference averaged over the frame, as in ns-3's LoRaWAN module",
    source:
      "C. Goursaud, J.-M. Gorce, Dedicated networks for IoT: PHY/MAC state of the art and challenges, EAI Endorsed " +
      "Transactions on IoT 1(1), 2015; ns-3 module lorawan, LoraInterferenceHelper",
    weighs: "energy",
    ratiosDb: [
      [6, -16, -18, -19, -19, -20],
      [-24, 6, -20, -22, -22, -22],
      [-27, -27, 6, -23, -25, -25],
      [-30, -30, -30, 6, -26, -28],
      [-33, -33, -33, -33, 6, -29],
      [-36, -36, -36, -36, -36, 6],
    ],
  },
  croce: {
    summary: "measured SIR thresholds: more interference between spreading factors, lower co-SF threshold",
    source:
      "D. Croce, M. Gucciardo, S. Mangione, G. Santaromita, I. Tinnirello, Impact of LoRa imperfect orthogonality: " +
      "analysis of link-level performance, IEEE Communications Letters 22(4), 2018; FLoRa, LoRaReceiver",
    weighs: "energy",
    ratiosDb: [
      [1, -8, -9, -9, -9, -9],
      [-11, 1, -11, -12, -13, -13],
      [-15, -13, 1, -13, -14, -15],
      [-19, -18, -17, 1, -17, -18],
      [-22, -22, -21, -20, 1, -20],
      [-25, -25, -25, -24, -23, 1],
    ],
  },
  lorasim: {
    summary:
      "any overlap with a signal of the same spreading factor less than 6 dB weaker is fatal; others are orthogonal",
    source: "M. Bor, U. Roedig, T. Voigt, J. Alonso, Do LoRa low-power wide-area networks scale?, MSWiM 2016",
    weighs: "overlap",
    ratiosDb: ORTHOGONAL(6),
  },
  none: {
    summary: "no capture: any overlap on one spreading factor destroys all frames, as in pure ALOHA",
    source: "N. Abramson, The ALOHA system, AFIPS 1970; ns-3 module lorawan, LoraInterferenceHelper: ALOHA",
    weighs: "touch",
    ratiosDb: ORTHOGONAL(NEVER),
  },
} as const satisfies { readonly [name: string]: CaptureRule };

/** No thresholds are published below spreading factor 7; lower ones use those of 7. */
const MIN_TABLE_SF = 7;

/** The minimum SIR at which a frame survives. */
export function captureRatioDb(rule: CaptureRule, wantedFactor: number, otherFactor: number): number {
  const indexOf = (spreadingFactor: number) => Math.max(0, spreadingFactor - MIN_TABLE_SF);
  if (wantedFactor !== otherFactor && indexOf(wantedFactor) === indexOf(otherFactor)) {
    return rule.ratiosDb[0][1];
  }
  return rule.ratiosDb[indexOf(wantedFactor)][indexOf(otherFactor)];
}

/** Symbols of the preamble that a receiver needs to lock on a frame (M. Bor et al. 2016, 4.2). */
export const LOCKING_SYMBOLS = 5;
