import type { Interval } from "../../src/experiment/statistics/interval.ts";
import { eventNoun } from "../../src/verdict/contest.ts";
import { LIFE_HORIZON_YEARS } from "../../src/verdict/need.ts";
import { count } from "../number.ts";
import { type PrimaryMetric, formatYears } from "./gauge.ts";
import type { ArmSummary } from "./summary.ts";
import { formatAnswered, FEW_ALARMS, countMissed, shareRange, formatShare } from "./words.ts";

/** "the network lifetime is 6.7 to 6.9 years". */
export function costClause(one: ArmSummary, gauge: PrimaryMetric): string {
  const amount = formatCostRange(one, gauge);
  if (gauge.kind !== "life") return `${gauge.name}: ${amount}`;
  return `the network lifetime is ${amount}${one.isAtShelfLife ? " (shelf life)" : ""}`;
}

/**
 * The primary metric's value: with its interval if there are enough seeds, and starting at the worst case if the scenario leaves parameters
 * open. A lifetime capped by shelf life has no interval.
 */
export function formatCostRange({ range, cost, isAtShelfLife, worstYears }: ArmSummary, gauge: PrimaryMetric): string {
  const isKnown = range !== undefined && !isAtShelfLife;
  if (worstYears === undefined) return isKnown ? formatYearRange(range) : gauge.show(cost!.median);
  const most = formatYears(isKnown ? range.high : cost!.median);
  return `${formatLowerEnd(worstYears, most)} to ${most}`;
}

/** The lower end of a range: "9 months", rounded down, if the upper end is in years. */
function formatLowerEnd(years: number, most: string): string {
  const months = Math.floor(12 * years);
  if (!/ years?$/.test(most)) return withoutUnit(formatYears(years), most);
  return years < 1 && months > 1 ? `${months} months` : formatYears(years).replace(/ years?$/, "");
}

/** "6.7 to 6.9 years", never narrower than the interval; "6.8 years" if both ends print the same. */
function formatYearRange({ low, high }: Interval): string {
  const from = formatYears(low);
  if (low >= LIFE_HORIZON_YEARS) return `more than ${LIFE_HORIZON_YEARS} years`;
  if (!Number.isFinite(high)) return `${from} or more`;
  const to = formatYears(high);
  return from === to ? from : `${withoutUnit(from, to)} to ${to}`;
}

/**
 * "none of 436 alarms is missed", "0.4 to 1.7 % of 436 alarms are missed", "1 of 3 alarms is missed at times"; for questions, the share
 * answered.
 */
export function missedClause({ missed, arm }: ArmSummary): string {
  if (missed === undefined) return "missed alarms are not known";
  if (eventNoun(arm.kind) === "questions")
    return `${formatAnswered(missed)} of ${count(missed.alarms)} questions are answered rightly`;
  const { alarms, interval, share } = missed;
  if (missed.missed === 0) {
    return alarms === 1 ? "the one alarm simulated is noticed" : `none of ${count(alarms)} alarms is missed`;
  }
  if (alarms === 1) return `the one alarm simulated is missed${share === 1 ? "" : " at times"}`;
  if (alarms < FEW_ALARMS) {
    const { gone, isAtTimes } = countMissed(missed);
    return `${count(gone)} of ${count(alarms)} alarms ${gone === 1 ? "is" : "are"} missed${isAtTimes ? " at times" : ""}`;
  }
  return `${interval === undefined ? formatShare(share) : shareRange(interval)} of ${count(alarms)} alarms are missed`;
}

/** An alarm that stays raised at the sink this long after its end is reported as stale, s. Our choice. */
export const STALE_S = 30 * 60;

/** Drops a unit that the next quantity repeats: "6.7 instead of 3 years". */
function withoutUnit(here: string, next: string): string {
  const unit = next.slice(next.lastIndexOf(" "));
  return here.endsWith(unit) ? here.slice(0, -unit.length) : here;
}

/** Channel load above which queues and collisions matter more than the protocol. */
export const CONGESTED = 0.5;
