/**
 * Fits a channel to measured links, by the likelihood of levels and losses together (`link-fit.ts`).
 * 1. All links share the typical fading, a share of frames that is lost however strong the signal is, and a level offset: how much weaker
 *    the signal behaves than reported. Path losses include the offset.
 * 2. Each link gets a mean path loss and, if it has several levels, its own fading.
 * 3. The exponent, shadowing and loss per floor come from a censored regression on log distance, in which a silent link gives a lower
 *    bound on its path loss.
 * Weak priors keep the fit finite on few links.
 */
import { sumOf } from "../../../models/base/sums.ts";
import type { FittedChannel } from "./fragment.ts";
import { around } from "./intervals.ts";
import { type FrameTotals, fitLink, fitShared, type LinkEstimate, type SharedFit } from "./link-fit.ts";
import type { MeasuredLink } from "./measurements.ts";
import { expectedLossDb, fitPathLoss, type RegressionLink } from "./path-loss-fit.ts";
import type { TestRadio, TestSite } from "./test-radio.ts";

/** Sums a link's samples by radio setting. */
export function totalsOf({ samples }: MeasuredLink, site: TestSite): Map<TestRadio, FrameTotals> {
  const totals = new Map<TestRadio, FrameTotals>();
  for (const [radio, group] of Map.groupBy(samples, site.radioOf)) {
    const reported = group.filter(({ signalDb, heard }) => signalDb !== undefined && heard > 0);
    // A burst's mean level counts as one draw, weighted by its share of heard frames.
    const total = (term: (lossDb: number) => number) =>
      sumOf(reported.map(({ heard, sent, signalDb }) => (heard / sent) * term(radio.losslessDb - signalDb!)));
    const levels = total(() => 1);
    const meanDb = levels === 0 ? 0 : total((lossDb) => lossDb) / levels;
    const [sent, heard] = (["sent", "heard"] as const).map((key) => sumOf(group.map((sample) => sample[key])));
    const squares = total((lossDb) => (lossDb - meanDb) ** 2);
    const dispersion = site.measurements.kind === "k7" ? dispersionOf(group, heard / sent) : 1;
    const { budgetDb, widthDb } = radio;
    totals.set(radio, { budgetDb, widthDb, sent, heard, dispersion, levels, meanDb, squares });
  }
  return totals;
}

/** Pearson's dispersion. The frames of a burst fade together, so they show less than as many independent ones. */
function dispersionOf(bursts: MeasuredLink["samples"], delivery: number): number {
  if (bursts.length < 2 || delivery === 0 || delivery === 1) return 1;
  const squares = sumOf(bursts.map(({ sent, heard }) => (heard - sent * delivery) ** 2 / sent));
  return Math.max(1, squares / (delivery * (1 - delivery) * (bursts.length - 1)));
}

/** The field of a channel that gives the site its floors, if it has any. */
export function floorsOf({ measurements: { floorHeightM } }: TestSite): Pick<FittedChannel, "floorHeightM"> {
  return floorHeightM === undefined ? {} : { floorHeightM };
}

/** Fits a channel to these links, each of which has samples. */
export function fitChannel(links: readonly MeasuredLink[], site: TestSite): FittedChannel {
  // In large tables most links have the same few counts and levels. Those share one array, and are fitted once.
  const distinct = new Map<string, FrameTotals[]>();
  const totals = links.map((link) => {
    const own = [...totalsOf(link, site).values()];
    const key = own.map((totals) => Object.values(totals)).join();
    return distinct.getOrInsert(key, own);
  });
  const { freeSpaceDb, widthDb } = site.radioOf(links[0].samples[0]);
  const { hasLosses, signal, kind, diagnostics } = site.measurements;
  const estimatesWith = (shared: SharedFit) => {
    const known = new Map(Array.from(distinct.values(), (link) => [link, fitLink(link, shared)]));
    return totals.map((link) => known.get(link)!);
  };
  const shared = fitShared(totals, hasLosses);
  const first = estimatesWith(shared);
  const omitsLinks = kind === "link-table" && diagnostics.some(({ code }) => code === "assumed");
  const cutOff = omitsLinks ? cutOffOf(totals, first, shared, hasLosses) : undefined;
  const names = new Set(links.map(({ from, to }) => `${from}\n${to}`));
  const placed = links.flatMap(({ from, to, distanceM, floors }, i) => {
    if (distanceM === undefined) return [];
    const estimate = first[i].censored === 1 ? (cutOff ?? first[i]) : first[i];
    return {
      ...estimate,
      distanceM,
      floors,
      budgetDb: totals[i][0].budgetDb,
      weight: names.has(`${to}\n${from}`) ? 0.5 : 1,
    };
  });
  const lacksScale = signal === undefined && shared.fadingDb === 0;
  const usable =
    signal !== undefined && hasLosses ? withWeakAsBounds(placed, Math.hypot(shared.fadingDb, widthDb)) : placed;
  const regression = fitPathLoss(usable, freeSpaceDb + shared.offsetDb, lacksScale ? widthDb : undefined);
  const { pathLoss, fadingDb = shared.fadingDb } = regression ?? {};
  const fitted = (lacksScale ? estimatesWith({ ...shared, fadingDb }) : first).map((estimate, i) => {
    const { from, to, distanceM, floors } = links[i];
    return {
      from,
      to,
      pathLossDb: expectedLossDb({ ...estimate, distanceM, floors }, pathLoss),
      deviationDb: estimate.deviationDb,
    };
  });
  const intervals = { ...shared.intervals, ...regression?.intervals };
  if (pathLoss && intervals.referenceLossDb && intervals.offsetDb) {
    // Path losses include the offset, and so its error.
    const margins = [intervals.referenceLossDb, intervals.offsetDb].map(({ low, high }) => (high - low) / 2);
    intervals.referenceLossDb = around(pathLoss.referenceLossDb, Math.hypot(...margins));
  }
  return { ...shared, fadingDb, pathLoss, intervals, links: fitted, ...floorsOf(site) };
}

/** Own choice: the reserve, in deviations, at which 90 % of the frames arrive. */
const CLEAR_RESERVE = 1.28;
/** Own choice: enough clear links for a regression. */
const CLEAR_LINKS = 20;

/**
 * In a table of one mean level per link, turns weak links into bounds, if enough others remain.
 * Their path loss rests on the fitted fading and on how the receiver averages levels, and an error in either would tilt the line.
 */
function withWeakAsBounds(links: readonly RegressionLink[], scaleDb: number): readonly RegressionLink[] {
  // A bound must not depend on the outcome, so it applies to all links or to none.
  if (links.some(({ deviationDb }) => deviationDb !== undefined)) return links;
  const bounded = links.map((link): RegressionLink => {
    const boundDb = link.budgetDb - CLEAR_RESERVE * scaleDb;
    const isWeak = link.pathLossDb > boundDb;
    return isWeak ? { ...link, pathLossDb: boundDb, errorDb: 0, censored: 1 } : link;
  });
  return bounded.filter(({ censored }) => censored === undefined).length >= CLEAR_LINKS ? bounded : links;
}

/**
 * The bound for the links that a table omits: they are only known to be worse than its worst row, by delivery or by level.
 * @returns `undefined` if the table lists every link that delivered a frame
 */
function cutOffOf(
  totals: readonly FrameTotals[][],
  estimates: readonly LinkEstimate[],
  shared: SharedFit,
  hasLosses: boolean,
): LinkEstimate | undefined {
  const listed = totals.flat().filter(({ heard }) => heard > 0);
  if (listed.length === 0) return undefined;
  const worst = listed.reduce((a, b) => (b.heard / b.sent < a.heard / a.sent ? b : a));
  if (hasLosses && worst.heard < 1.5) return undefined;
  const weakestDb = estimates.reduce(
    (most, estimate) => (estimate.censored === 1 ? most : Math.max(most, estimate.pathLossDb)),
    0,
  );
  const byDelivery = fitLink([{ ...worst, heard: worst.heard - 0.5, levels: 0 }], shared);
  const isByDelivery = hasLosses && (worst.levels === 0 || byDelivery.pathLossDb < weakestDb);
  return { ...(isByDelivery ? byDelivery : { pathLossDb: weakestDb, errorDb: 0 }), censored: 1 };
}
