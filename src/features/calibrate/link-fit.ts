/**
 * Likelihood of one link. Each frame's path loss is Gaussian in dB, and the receiver's curve is taken as a probit, so that the delivery
 * ratio and the moments of the heard frames' levels have closed forms.
 */

import { medianOf } from "../../../models/base/median.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { MAX_DEVIATION_DB } from "../../../models/channel/fading.ts";
import { bisectFirst } from "../../run/statistics/bisect.ts";
import { around, covarianceAt, type Intervals, robustMargin, Z_95 } from "./intervals.ts";
import { minimise } from "./minimise.ts";
import { logBelow, millsRatio } from "./normal.ts";

/** The frames of a link at one radio setting. */
export interface FrameTotals {
  /** The path loss at which half of the frames arrive, and the width of that transition. */
  readonly budgetDb: number;
  readonly widthDb: number;
  readonly sent: number;
  readonly heard: number;
  /** The variance of the counts relative to that of independent frames; 1 if omitted. */
  readonly dispersion?: number;
  /** Number, mean and summed squared deviations of the path losses that reported levels imply. */
  readonly levels: number;
  readonly meanDb: number;
  readonly squares: number;
}

/** Parameters that all links share. */
export interface SharedFit {
  /** The path loss that explains the lost frames, less the one that reported levels imply. */
  readonly offsetDb: number;
  /** Typical deviation from frame to frame. */
  readonly fadingDb: number;
  /** Fraction of frames lost at any level. */
  readonly loss: number;
  readonly intervals?: Intervals;
}

export interface LinkEstimate {
  readonly pathLossDb: number;
  /** The counting noise of that estimate or bound; 0 for a link with levels. */
  readonly errorDb: number;
  /** Set if the link has the data for a deviation of its own. */
  readonly deviationDb?: number | undefined;
  /** Set if the data only bound the path loss: 1 from below (nothing heard), −1 from above (nothing lost, no level). */
  readonly censored?: 1 | -1;
}

/** Own choice: receivers differ by this much in calibration and local noise, so counts outweigh levels where they disagree. */
const LINK_OFFSET_DB = 2;
/** Own choice: a link's deviation is usually within a factor of two of the typical one. */
const LOG_DEVIATION_SPREAD = 0.7;
/** Variance of rounding to whole dB. */
const ROUNDING = 1 / 12;
/** The largest path loss of a link table. */
export const MAX_PATH_LOSS_DB = 300;

/** Negative log-likelihood of a link's counts, including the frames that were not heard, and of its levels. */
function linkCost(link: readonly FrameTotals[], shared: SharedFit, pathLossDb: number, deviationDb: number): number {
  let cost = 0;
  let spread = 0;
  let count = 0;
  let weight = 0;
  let sum = 0;
  for (const { budgetDb, widthDb, sent, heard, levels, meanDb, squares, dispersion = 1 } of link) {
    const scaleDb = Math.sqrt(deviationDb ** 2 + widthDb ** 2);
    const z = (budgetDb - pathLossDb) / scaleDb;
    const logAbove = logBelow(z);
    cost -= (heard / dispersion) * (logAbove + Math.log1p(-shared.loss));
    if (heard < sent)
      cost -=
        ((sent - heard) / dispersion) *
        (shared.loss > 0 ? Math.log1p((shared.loss - 1) * Math.exp(logAbove)) : logBelow(-z));
    if (levels === 0) continue;
    // Only the stronger frames report a level.
    const ratio = millsRatio(z, logAbove);
    const shiftDb = deviationDb ** 2 / scaleDb;
    const variance = ROUNDING + Math.max(0, deviationDb ** 2 - shiftDb ** 2 * ratio * (ratio + z));
    const residualDb = meanDb + shared.offsetDb - (pathLossDb - shiftDb * ratio);
    spread += (squares + levels * residualDb ** 2) / variance + levels * Math.log(variance);
    count += levels;
    weight += levels / variance;
    sum += (levels * residualDb) / variance;
  }
  if (count === 0) return cost;
  // The link's own offset takes up the mean residual, which leaves the restricted likelihood for the spread.
  if (count >= 2) cost += (spread - sum ** 2 / weight + Math.log(weight)) / 2;
  return cost + (sum / weight / LINK_OFFSET_DB) ** 2 / 2;
}

/** Whether a link's own data show how much it varies. */
function showsDeviation(link: readonly FrameTotals[]): boolean {
  return link.length > 1 || link[0].levels >= 2;
}

/** Whether the data only bound a link's path loss, and from which side. */
function censoringOf(link: readonly FrameTotals[]): LinkEstimate["censored"] {
  if (link.every(({ heard }) => heard === 0)) return 1;
  return link.every(({ sent, heard, levels }) => heard === sent && levels === 0) ? -1 : undefined;
}

const limitDeviation = (deviationDb: number): number => Math.min(MAX_DEVIATION_DB, deviationDb);

/** Estimates a link. The bound of a censored one is where its likelihood has fallen to half. */
export function fitLink(link: readonly FrameTotals[], shared: SharedFit): LinkEstimate & { readonly cost: number } {
  const censored = censoringOf(link);
  if (censored !== undefined) {
    const costAt = (hundredthsDb: number) => linkCost(link, shared, hundredthsDb / 100, shared.fadingDb);
    const cost = costAt(censored * 100 * MAX_PATH_LOSS_DB);
    const boundAt = (share: number) =>
      bisectFirst(0, 100 * MAX_PATH_LOSS_DB, (at) => censored * (costAt(at) - cost + Math.log(share)) < 0) / 100;
    // The likelihood is close to a normal distribution function, which passes 16 and 84 % one deviation from its centre.
    return { pathLossDb: boundAt(0.5), errorDb: Math.abs(boundAt(0.84) - boundAt(0.16)) / 2, censored, cost };
  }
  const deviationAt = (logRatio: number) => limitDeviation(shared.fadingDb * Math.exp(logRatio));
  // The logarithm of a deviation from n levels is about 1 / 2n too low, which would pass on to the typical fading.
  const count = sumOf(link.map(({ levels }) => levels));
  const bias = count >= 2 ? 1 / (2 * count) : 0;
  const costOf = (point: readonly number[]) =>
    linkCost(link, shared, point[0], deviationAt(point[1])) + ((point[1] + bias) / LOG_DEVIATION_SPREAD) ** 2 / 2;
  // A strong link that loses frames has two minima: near its level, and near the threshold.
  const start = link
    .flatMap(({ budgetDb, levels, meanDb }) => (levels > 0 ? [budgetDb, meanDb + shared.offsetDb] : [budgetDb]))
    .map((pathLossDb) => ({ point: [pathLossDb, 0], cost: costOf([pathLossDb, 0]) }))
    .reduce((a, b) => (b.cost < a.cost ? b : a));
  const isOwn = showsDeviation(link);
  const { point, cost } = minimise(costOf, start.point, [2, isOwn ? 0.4 : 0], 6);
  if (isOwn || link[0].levels > 0)
    return { pathLossDb: point[0], errorDb: 0, deviationDb: isOwn ? deviationAt(point[1]) : undefined, cost };
  return { ...momentsOf(link[0], shared, point[0]), cost };
}

/** Mean and deviation of the likelihood of one count. It is skewed near 0 and 100 %, where its peak would be biased. */
function momentsOf(totals: FrameTotals, shared: SharedFit, peakDb: number): LinkEstimate {
  const costAt = (pathLossDb: number) => linkCost([totals], shared, pathLossDb, shared.fadingDb);
  const rarer = Math.max(1, Math.min(totals.heard, totals.sent - totals.heard));
  const stepDb = Math.hypot(shared.fadingDb, totals.widthDb) / Math.sqrt(rarer) / 5;
  const least = costAt(peakDb);
  const grid = Array.from({ length: 41 }, (_, i) => (i - 20) * stepDb);
  const weights = grid.map((shiftDb) => Math.exp(least - costAt(peakDb + shiftDb)));
  const [mean, square] = [1, 2].map((power) => sumOf(grid.map((at, i) => weights[i] * at ** power)) / sumOf(weights));
  return { pathLossDb: peakDb + mean, errorDb: Math.sqrt(Math.max(0, square - mean ** 2)) };
}

export const MAX_LOSS = 0.5;
/** Own choice: the least that a link well above the threshold delivers. */
export const STRONG_DELIVERY = 0.7;

/** Whether these frames show the loss at any level, which on a weak link cannot be told from fading. */
export const isStrong = ({ sent, heard }: FrameTotals): boolean => sent >= 5 && heard >= STRONG_DELIVERY * sent;

/** Own choice: enough links for three parameters. */
const SHARED_LINKS = 300;
/** Own choice: a weak prior that keeps the offset near 0 where no link is near the threshold. */
const OFFSET_PRIOR_DB = 6;

/**
 * Fits the shared parameters to an even sample of the links, with each link's own parameters profiled out.
 * @param hasLosses whether lost frames were counted; if not, only the fading is fitted
 */
export function fitShared(links: readonly (readonly FrameTotals[])[], hasLosses: boolean): SharedFit {
  const usable = links.filter((link) => !censoringOf(link) && (link.length > 1 || link[0].levels > 0));
  if (!(hasLosses ? usable.length > 0 : usable.some(showsDeviation))) return { offsetDb: 0, fadingDb: 0, loss: 0 };
  const stride = Math.ceil(new Set(usable).size / SHARED_LINKS);
  const sampled = usable.filter((_, i) => i % stride === 0);
  const sample = [...Map.groupBy(sampled, (link) => link).values()];
  // Squaring keeps the loss positive and lets it reach 0.
  const sharedAt = ([offsetDb, logFading, rootLoss]: readonly number[]): SharedFit => ({
    offsetDb,
    fadingDb: limitDeviation(Math.exp(logFading)),
    loss: Math.min(MAX_LOSS, rootLoss ** 2),
  });
  // The search, the curvature and the gradients visit many of the same points.
  const known = new Map<string, number[]>();
  const costsAt = (point: readonly number[]) => {
    const key = point.map((value) => value.toFixed(9)).join();
    return known.getOrInsertComputed(key, () => sample.map(([link]) => fitLink(link, sharedAt(point)).cost));
  };
  const costOf = (point: readonly number[]) =>
    sumOf(costsAt(point).map((cost, i) => sample[i].length * cost)) + (point[0] / OFFSET_PRIOR_DB) ** 2 / 2;
  const losses = links.flatMap((link) => link.filter(isStrong)).map(({ sent, heard }) => 1 - heard / sent);
  const fitsLoss = hasLosses && losses.length > 0;
  const steps = [hasLosses ? 4 : 0, 0.4, fitsLoss ? 0.04 : 0];
  // From too low a loss the search can end in a false minimum, where an offset explains what strong links lose.
  const starts = (fitsLoss ? [0.08, Math.sqrt(medianOf(losses))] : [0]).map((rootLoss) => [0, 1, rootLoss]);
  const start = starts.reduce((a, b) => (costOf(b) < costOf(a) ? b : a));
  const { point } = minimise(costOf, start, steps, 4);
  // Each link's own search leaves the cost slightly rough, which wider differences smooth out.
  const covarianceOver = (share: number) =>
    covarianceAt(
      costOf,
      point,
      steps.map((step) => share * step),
    );
  const covariance = covarianceOver(1 / 4) ?? covarianceOver(1 / 2);
  if (covariance === undefined) return sharedAt(point);
  const gradients = sample.flatMap((same, link) => {
    const costAt = (i: number, shift: number) => costsAt(point.with(i, point[i] + shift))[link];
    const gradient = steps.map((step, i) => step && (costAt(i, step / 4) - costAt(i, -step / 4)) / (step / 2));
    return same.map(() => gradient);
  });
  // With one mean level per link the estimates are biased, which their scatter does not show.
  const showsScatter = 2 * sampled.filter(showsDeviation).length > sampled.length;
  const margin = (i: number) =>
    showsScatter ? robustMargin(covariance, gradients, i) : Z_95 * Math.sqrt(covariance[i][i]);
  const interval = (i: number, at?: (value: number) => number) => around(point[i], margin(i), at);
  const intervals = {
    fadingDb: interval(1, (log) => limitDeviation(Math.exp(log))),
    ...(hasLosses && { offsetDb: interval(0) }),
    ...(fitsLoss && {
      loss: around(Math.abs(point[2]), margin(2), (root) => Math.min(1, Math.max(0, root) ** 2)),
    }),
  };
  return { ...sharedAt(point), intervals };
}
