/** The share of nodes that are alive, or of pairs that are served, against time, estimated over seeds. */
import { ROUNDING_TOLERANCE } from "../../../models/base/number-format.ts";
import { type Estimate, type IntervalMethod, meanEstimate } from "../../study/estimate.ts";

/** One seed's losses. */
export interface LossRecord {
  /** The day on which each share was lost, by "p" and its percentage. A stored sweep has `null` for one that was not reached. */
  readonly lostByDays: { readonly [share: string]: number | null | undefined } | null | undefined;
  /** How long it was observed. */
  readonly observedDays: number;
  /** The likely number of nodes or pairs. */
  readonly size?: number | undefined;
}

export interface SurvivalPoint {
  readonly days: number;
  /** Of the share that is left, from 0 to 1. It holds until the next point. */
  readonly estimate: Estimate;
}

/** More steps are not visible in print. Our choice. */
const STEPS_MAX = 200;

/** The step of the stored percentages. */
const RESOLUTION_PERCENT = 2;

/**
 * The days of a record's losses, each with the percentage lost by then. A stored percentage is rounded down, so that one of four nodes would
 * be 24 %. If all of them fit whole nodes, those are used.
 */
export function listLosses({ lostByDays, size }: Omit<LossRecord, "observedDays">) {
  const stored = Object.entries(lostByDays ?? {})
    .flatMap(([key, days]) => (typeof days === "number" ? [{ percent: Number(key.slice(1)), days }] : []))
    .sort((a, b) => a.percent - b.percent)
    .filter(({ days }, i, all) => days !== all[i + 1]?.days);
  if (!size) return stored;
  const whole = stored.map(({ percent, days }) => {
    const lost = Math.max(1, Math.ceil((size * percent) / 100 - ROUNDING_TOLERANCE));
    return { percent: (100 * lost) / size, days };
  });
  return whole.every(({ percent }, i) => percent < stored[i].percent + RESOLUTION_PERCENT) ? whole : stored;
}

/**
 * Estimates the share that is left at each time, from all seeds. The curve ends with the last loss or, if something is left, with the
 * shortest observation of such a seed: going on with the other seeds would bias it.
 */
export function estimateSurvival(records: readonly LossRecord[], method: IntervalMethod): readonly SurvivalPoint[] {
  if (records.length === 0) return [];
  const losses = records.map(listLosses);
  const times = [...new Set(losses.flat().map(({ days }) => days))].sort((a, b) => a - b);
  const censored = records.filter((_, seed) => !losses[seed].some(({ percent }) => percent === 100));
  const endDays = censored.length === 0 ? times.at(-1)! : Math.min(...censored.map((record) => record.observedDays));
  const steps = times.filter((days) => days < endDays);
  const stride = Math.ceil(steps.length / STEPS_MAX);
  return [...new Set([0, ...steps.filter((_, i) => i % stride === 0), endDays])].map((days) => {
    const left = losses.map(
      (own) => (100 - own.reduce((most, loss) => (loss.days <= days ? Math.max(most, loss.percent) : most), 0)) / 100,
    );
    const { interval, ...estimate } = meanEstimate(left, method)!;
    const bounded = interval && { interval: { low: Math.max(0, interval.low), high: Math.min(1, interval.high) } };
    return { days, estimate: { ...estimate, ...bounded } };
  });
}
