/** Fits a channel to measured links: the shared parameters, then each link, then path loss. */
import { setAndReturn } from "../../../models/base/set-and-return.ts";
import { MAX_DEVIATION_DB } from "../../../models/channel/fading.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import type { FittedChannel } from "./fragment.ts";
import { type FrameTotals, fitLink, fitShared, type SharedFit } from "./link-fit.ts";
import type { MeasuredLink } from "./measurements.ts";
import { expectedLossDb, fitPathLoss } from "./path-loss-fit.ts";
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
    const [sent, heard] = (["sent", "heard"] as const).map((key) => sumOf(group.map((one) => one[key])));
    const squares = total((lossDb) => (lossDb - meanDb) ** 2);
    totals.set(radio, { budgetDb: radio.budgetDb, widthDb: radio.widthDb, sent, heard, levels, meanDb, squares });
  }
  return totals;
}

/** Fits a channel to these links, each of which has samples. */
export function fitChannel(links: readonly MeasuredLink[], site: TestSite): FittedChannel {
  // In large tables most links have the same few counts and levels. Those share one array, and are fitted once.
  const distinct = new Map<string, FrameTotals[]>();
  const totals = links.map((link) => {
    const own = [...totalsOf(link, site).values()];
    const key = own.map((one) => Object.values(one)).join();
    return distinct.get(key) ?? setAndReturn(distinct, key, own);
  });
  const { freeSpaceDb, budgetDb, widthDb } = site.radioOf(links[0].samples[0]);
  const fitWith = (shared: SharedFit): FittedChannel => {
    const known = new Map(Array.from(distinct.values(), (link) => [link, fitLink(link, shared)]));
    const estimates = links.map(({ distanceM }, i) => ({ distanceM, ...known.get(totals[i])! }));
    const pathLoss = fitPathLoss(estimates, freeSpaceDb + shared.offsetDb);
    const fitted = estimates.map((one, i) => {
      const { from, to } = links[i];
      return { from, to, pathLossDb: expectedLossDb(one, pathLoss), deviationDb: one.deviationDb };
    });
    return { ...shared, pathLoss, links: fitted };
  };
  const channel = fitWith(fitShared(totals, site.measurements.hasLosses));
  if (site.measurements.signal !== undefined || channel.fadingDb > 0 || channel.pathLoss === undefined) return channel;
  // Counts at one setting fix all distances from the threshold only up to a factor. Free space at 1 m supplies it, and so the fading.
  const factor = (budgetDb - freeSpaceDb) / (budgetDb - channel.pathLoss.referenceLossDb);
  if (!(factor > 1)) return channel;
  return fitWith({ offsetDb: 0, loss: 0, fadingDb: Math.min(MAX_DEVIATION_DB, widthDb * Math.sqrt(factor ** 2 - 1)) });
}
