/**
 * Log-distance path loss with per-link shadowing.
 * PL(d) = PL(d0) + 10 n log10(d / d0) + X_ab, where X_ab ~ N(0, σ²) is drawn once per node pair and applies to both directions. Optionally
 * the directions differ by N(0, σ_asym²). Each floor between the two nodes adds a fixed loss.
 * Draws are keyed by the two nodes' RNG keys, so a link's shadowing does not depend on the other nodes.
 */

import { log10, PI } from "../base/maths.ts";
import { defineModel, quantity, real } from "../base/parameters.ts";
import { deriveKeyFrom, keyPrecedes, normal, type RngKey } from "../base/random.ts";
import { memoiseByDistance } from "./distance-cache.ts";

/** Each node's RNG key for the "shadowing" stream. */
export interface PathLossContext {
  readonly nodeKeys: readonly RngKey[];
  /** Each node's floor, if the site has floors. */
  readonly floors?: readonly number[] | undefined;
}

/** A configured path-loss model. */
export interface PathLoss {
  /** `from` and `to` are node indices. */
  lossDb(from: number, to: number, distanceM: number): number;
  /** Loss on one floor, without shadowing. */
  meanLossDb(distanceM: number): number;
  /** Standard deviation of the total shadowing in one direction. */
  readonly fadeDb: number;
  /** Whether the loss between two nodes is the same in both directions. */
  readonly isSymmetric: boolean;
}

/** m/s, exact (BIPM, The International System of Units, 9th edition, 2.2). */
const SPEED_OF_LIGHT = 299_792_458;
/**
 * Lower edge of the IEEE 802.15.4 O-QPSK band. Channels 11 to 26 are centred at 2405 to 2480 MHz, where free-space loss is up to 0.3 dB
 * higher.
 */
export const BAND_HZ = 2.4e9;

/** Path loss in free space between isotropic antennas, dB (H. T. Friis, Proc. IRE 34, 1946). */
export function freeSpaceLossDb(distanceM: number, frequencyHz: number = BAND_HZ): number {
  return 20 * log10((4 * PI * distanceM * frequencyHz) / SPEED_OF_LIGHT);
}

/** Returns the default loss at the reference distance (free space), in scenario syntax. */
export function defaultReferenceLoss(distanceM: number, frequencyHz?: number): string {
  return `${freeSpaceLossDb(distanceM, frequencyHz).toFixed(2)} dB`;
}

/** ITU-R P.1238 charges this for the first floor of an office, and 4 dB for each further one. */
export const DEFAULT_FLOOR_LOSS_DB = 15;

/** Indices of the normal draws under a pair's key. */
const SHADOWING_DRAW = 0;
const ASYMMETRY_DRAW = 1;

/** Log-distance path loss with log-normal shadowing. */
export const logDistance = defineModel({
  summary: "log-distance path loss (10 n dB per decade) with log-normal shadowing per link",
  source: "T. S. Rappaport, Wireless Communications, 2nd ed., 4.9; asymmetry as in Castalia 3.3 (WirelessChannel)",
  parameters: {
    exponent: real({
      doc: "path-loss exponent n (2 in free space, 3 to 4 among buildings)",
      default: 3,
      exclusiveMinimum: 0,
      source: "ns-3 3.37, LogDistancePropagationLossModel",
    }),
    referenceLoss: quantity("decibel", {
      doc: "loss at the reference distance; default: free-space loss over that distance, at the radio's frequency",
      default: defaultReferenceLoss(1),
      source: "H. T. Friis, Proc. IRE 34, 1946: free space at 2400 MHz over 1 m (ns-3's 46.68 dB are 5.15 GHz)",
    }),
    referenceDistance: quantity("length", {
      doc: "reference distance d0; the loss is constant below it",
      default: "1 m",
      exclusiveMinimum: 0,
      source: "ns-3 3.37, LogDistancePropagationLossModel",
    }),
    shadowing: quantity("decibel", {
      doc: "standard deviation of the per-link shadowing, equal in both directions",
      default: "0 dB",
      minimum: 0,
      source: "none, as in ns-3; Castalia's default for sensor networks is 4 dB",
    }),
    floorHeight: quantity("length", {
      doc: "height of a storey, which divides the nodes' heights into floors; floor 0 starts at z = 0. Left out: there are no floors, unless the file of positions has a column floor; then the rise of its heights per floor, or else 3 m",
      optional: true,
      minimum: 1,
      source: "3GPP TR 38.901 spaces indoor terminals 3 m apart",
    }),
    floorLoss: quantity("decibel", {
      doc: "loss for each floor between two nodes",
      default: `${DEFAULT_FLOOR_LOSS_DB} dB`,
      minimum: 0,
      source: "ITU-R P.1238 for the first floor of an office, as in ns-3's ItuR1238PropagationLossModel",
    }),
    asymmetry: quantity("decibel", {
      doc: "standard deviation of the difference between a link's two directions",
      default: "0 dB",
      minimum: 0,
      source: "none, as in ns-3; Castalia's default for sensor networks is 1 dB",
    }),
  },
  build(values, context: PathLossContext): PathLoss {
    const { exponent, referenceLoss, referenceDistance, shadowing, asymmetry, floorLoss } = values;
    const { nodeKeys, floors } = context;
    const meanLossDb = memoiseByDistance((distanceM) => {
      if (distanceM <= referenceDistance) return referenceLoss;
      return referenceLoss + 10 * exponent * log10(distanceM / referenceDistance);
    });
    return {
      meanLossDb,
      isSymmetric: asymmetry === 0,
      fadeDb: Math.sqrt(shadowing * shadowing + (asymmetry * asymmetry) / 4),
      lossDb(from, to, distanceM) {
        const mean =
          meanLossDb(distanceM) + (floors === undefined ? 0 : floorLoss * Math.abs(floors[from] - floors[to]));
        if (shadowing === 0 && asymmetry === 0) return mean;
        const isForward = !keyPrecedes(nodeKeys[to], nodeKeys[from]);
        const pair = isForward
          ? deriveKeyFrom(nodeKeys[from], nodeKeys[to])
          : deriveKeyFrom(nodeKeys[to], nodeKeys[from]);
        const common = shadowing * normal(pair, SHADOWING_DRAW);
        if (asymmetry === 0) return mean + common;
        const half = (asymmetry / 2) * normal(pair, ASYMMETRY_DRAW);
        return mean + common + (isForward ? half : -half);
      },
    };
  },
});

/** Path-loss models available to a scenario. */
export const pathLosses = { "log-distance": logDistance } as const;
