/** A user sizes one site, and each seed is one. A value of `find` must therefore hold in nine seeds of ten, and not only on average. */

import { meanOf } from "../../../models/base/sums.ts";
import { HOLDS } from "../../run/expect/check.ts";
import { DEFAULT_SEED_SHARE } from "../../run/expect/parse-expectation.ts";
import { MULTIPLES } from "../../run/expect/short-runs.ts";
import { countRunMisses } from "../../run/metrics/miss-count.ts";
import { MISSED_ALARMS, WORST_PDR } from "../../run/metrics/registry.ts";
import { type HitCount, wilsonInterval } from "../../run/statistics/wilson-interval.ts";
import { hitCounts } from "../estimate.ts";
import { type Arm, completedRuns } from "../study.ts";
import { isDeliveryRatio } from "./losses.ts";
import { type CheckedLimit, checkLimit, countSeedsMissing, type Limit } from "./question.ts";

/**
 * Where over a tenth of the seeds miss the limits, those that they miss are borderline. They are missed if that is significant, and too
 * few messages do not explain it.
 */
export function judgeBySeeds(arm: Arm, ofCompleted: readonly CheckedLimit[]): readonly CheckedLimit[] {
  // The runs that failed may be those that would have missed.
  const byMeans = ofCompleted.map(
    (limit): CheckedLimit => (arm.hasFailed && limit.status === "met" ? { ...limit, status: "borderline" } : limit),
  );
  const worlds = completedRuns(arm).length;
  const holdsIn = (some: readonly CheckedLimit[]): number =>
    worlds -
    countSeedsMissing(
      arm,
      some.map(({ limit }) => limit),
    );
  if (holdsIn(byMeans) / worlds >= DEFAULT_SEED_SHARE) return byMeans;
  return byMeans.map((checked) => {
    const holds = holdsIn([checked]);
    if (holds === worlds || checked.status === "missed") return checked;
    const isMissed =
      wilsonInterval([{ hits: holds, of: worlds }])!.high < DEFAULT_SEED_SHARE &&
      findSamplingMultiple(arm, checked) === undefined;
    const { lackingMultiple: _, ...judged } = checked;
    return isMissed ? { ...judged, status: "missed", isMetByMean: false } : { ...checked, status: "borderline" };
  });
}

/**
 * If sampling explains why single seeds miss a limit on a counted share that their mean meets, returns how many times the messages or
 * alarms each seed would need.
 */
export function findSamplingMultiple(arm: Arm, { limit, estimate, isMetByMean }: CheckedLimit): number | undefined {
  if (limit.metric === WORST_PDR) return findWorstNodeMultiple(arm, limit);
  if (!isMetByMean || estimate === undefined) return undefined;
  const counts = countsBySeed(arm, limit.metric);
  const holds = (share: number): boolean => HOLDS[limit.comparison](share, limit.value);
  const missing = counts.filter(({ hits, of }) => !holds(hits / of));
  const unexplained = missing
    .map((count) => wilsonInterval([count])!)
    .filter(({ low, high }) => !holds(low) && !holds(high));
  if (
    missing.length === unexplained.length ||
    (counts.length - unexplained.length) / counts.length < DEFAULT_SEED_SHARE
  )
    return undefined;
  const trials = meanOf(counts.map(({ of }) => of));
  const isEnough = (times: number): boolean => {
    const { low, high } = wilsonInterval([{ hits: times * trials * estimate.mean, of: times * trials }])!;
    return holds(low) && holds(high);
  };
  return MULTIPLES.slice(1).find(isEnough) ?? MULTIPLES.at(-1);
}

/** Each run tells by itself whether sampling explains its worst node. */
function findWorstNodeMultiple(arm: Arm, limit: Limit): number | undefined {
  const bySeed = completedRuns(arm).map((run) => checkLimit({ ...arm, worlds: [run] }, limit, "none"));
  const multiples = bySeed.flatMap(({ lackingMultiple }) => lackingMultiple ?? []).sort((a, b) => a - b);
  const possible = bySeed.filter(({ status }) => status !== "missed");
  return possible.length / bySeed.length < DEFAULT_SEED_SHARE ? undefined : multiples[multiples.length >> 1];
}

function countsBySeed(arm: Arm, metric: string): readonly HitCount[] {
  if (metric !== MISSED_ALARMS) return isDeliveryRatio(metric) ? hitCounts(arm, metric) : [];
  return completedRuns(arm)
    .flatMap((run) => countRunMisses(run) ?? [])
    .map(({ missed, total }) => ({ hits: missed, of: total }));
}

/** Counts the completed seeds, and those that meet all limits. */
export function countSeedsWithin(arm: Arm, limits: readonly Limit[]): HitCount {
  const { length } = completedRuns(arm);
  return { hits: length - countSeedsMissing(arm, limits), of: length };
}

/** Whether the mean meets a limit, even if single seeds have rejected it. */
export function isMeanWithin({ limit, estimate }: Pick<CheckedLimit, "limit" | "estimate">): boolean {
  return estimate !== undefined && HOLDS[limit.comparison](estimate.mean, limit.value);
}
