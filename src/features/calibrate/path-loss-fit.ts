/** Log-distance path loss with shadowing, fitted by censored regression (Tobit). */
import { meanOf } from "../../run/statistics/averages.ts";
import type { LinkEstimate } from "./link-fit.ts";
import { minimise } from "./minimise.ts";
import { logBelow, millsRatio } from "./normal.ts";

export interface PathLossFit {
  /** At 1 m. */
  readonly referenceLossDb: number;
  readonly exponent: number;
  readonly shadowingDb: number;
}

type PlacedEstimate = LinkEstimate & { readonly distanceM: number | undefined };

/** Own choice: a weak prior around free space at 1 m, which decides only where links are few or equally long. */
const REFERENCE_PRIOR_DB = 10;
/** Own choices: limits that keep the fit finite where loss does not grow with distance, or links lie on a line. */
const [MIN_EXPONENT, MIN_SHADOWING_DB] = [1, 0.1];
/** Own choice: how far beyond its bound a censored link is put without a model, well clear of the receiver's transition. */
const BEYOND_BOUND_DB = 10;

const distanceDb = (distanceM: number): number => 10 * Math.log10(Math.max(1, distanceM));

/**
 * Fits path loss to the links that have a distance.
 * @param usualReferenceDb the expected loss at 1 m
 * @returns `undefined` if they cannot determine three parameters
 */
export function fitPathLoss(links: readonly PlacedEstimate[], usualReferenceDb: number): PathLossFit | undefined {
  const placed = links.filter(({ distanceM }) => distanceM !== undefined);
  if ([1, -1].some((side) => placed.filter(({ censored }) => censored !== side).length < 3)) return undefined;
  // Merging links that agree within 0.1 dB in distance and 0.25 dB in loss makes the cost independent of their number.
  const keyOf = ({ distanceM, pathLossDb, censored }: PlacedEstimate) =>
    (Math.round(10 * distanceDb(distanceM!)) * 10_000 + Math.round(4 * pathLossDb)) * 3 + (censored ?? 0);
  const groups = Array.from(Map.groupBy(placed, keyOf).values(), (group) => ({
    x: meanOf(group.map(({ distanceM }) => distanceDb(distanceM!))),
    y: meanOf(group.map(({ pathLossDb }) => pathLossDb)),
    censored: group[0].censored,
    count: group.length,
  }));
  // Searching for the loss at a central distance decouples it from the exponent.
  const centre = meanOf(groups.map(({ x }) => x));
  const fitAt = ([centreDb, slope, logShadowing]: readonly number[]): PathLossFit => {
    const exponent = Math.max(MIN_EXPONENT, slope);
    const shadowingDb = Math.max(MIN_SHADOWING_DB, Math.exp(logShadowing));
    return { referenceLossDb: centreDb - exponent * centre, exponent, shadowingDb };
  };
  const costOf = (point: readonly number[]) => {
    const { referenceLossDb, exponent, shadowingDb } = fitAt(point);
    let cost = ((referenceLossDb - usualReferenceDb) / REFERENCE_PRIOR_DB) ** 2 / 2;
    for (const { x, y, censored, count } of groups) {
      const z = (referenceLossDb + exponent * x - y) / shadowingDb;
      cost += count * (censored === undefined ? (z * z) / 2 + Math.log(shadowingDb) : -logBelow(censored * z));
    }
    return cost;
  };
  return fitAt(minimise(costOf, [meanOf(groups.map(({ y }) => y)), 3, 2], [4, 0.5, 0.4], 7).point);
}

/** A link's path loss; for a censored link, its expectation beyond the bound. */
export function expectedLossDb({ pathLossDb, censored, distanceM }: PlacedEstimate, fit?: PathLossFit): number {
  if (censored === undefined) return pathLossDb;
  if (fit === undefined || distanceM === undefined) return pathLossDb + censored * BEYOND_BOUND_DB;
  const meanDb = fit.referenceLossDb + fit.exponent * distanceDb(distanceM);
  return meanDb + censored * fit.shadowingDb * millsRatio((censored * (meanDb - pathLossDb)) / fit.shadowingDb);
}
