/** A protocol's lifetime with its range, and its missed alarms, as parts of sentences. */
import type { Interval } from "../../src/experiment/statistics/interval.ts";
import { eventsOf } from "../../src/verdict/contest.ts";
import { LIFE_TOLD_MAX } from "../../src/verdict/need.ts";
import { count } from "../number.ts";
import { type Gauge, yearsWords } from "./gauge.ts";
import type { Summary } from "./summary.ts";
import { answeredWords, FEW_ALARMS, goneIn, shareRange, shareWords } from "./words.ts";

/** "the network lifetime is 6.7 to 6.9 years". */
export function costOf(one: Summary, gauge: Gauge): string {
  const amount = amountOf(one, gauge);
  if (gauge.kind !== "life") return `${gauge.name}: ${amount}`;
  return `the network lifetime is ${amount}${one.isAtShelfLife ? " (shelf life)" : ""}`;
}

/**
 * The cost alone: with its range, where seeds are enough for one, and from the worst case on, where a scenario leaves much open. The age
 * that ends a battery is no estimate.
 */
export function amountOf({ range, cost, isAtShelfLife, worstYears }: Summary, gauge: Gauge): string {
  const isKnown = range !== undefined && !isAtShelfLife;
  if (worstYears === undefined) return isKnown ? yearsWithin(range) : gauge.show(cost!.median);
  const most = yearsWords(isKnown ? range.high : cost!.median);
  return `${leastWords(worstYears, most)} to ${most}`;
}

/** Before the other end of a range: "9 months", rounded down, where the other end is in years. */
function leastWords(years: number, most: string): string {
  const months = Math.floor(12 * years);
  if (!/ years?$/.test(most)) return withoutUnit(yearsWords(years), most);
  return years < 1 && months > 1 ? `${months} months` : yearsWords(years).replace(/ years?$/, "");
}

/** "6.7 to 6.9 years", never narrower than the range found; "6.8 years" where both ends read alike. */
function yearsWithin({ low, high }: Interval): string {
  const from = yearsWords(low);
  if (low >= LIFE_TOLD_MAX) return `more than ${LIFE_TOLD_MAX} years`;
  if (!Number.isFinite(high)) return `${from} or more`;
  const to = yearsWords(high);
  return from === to ? from : `${withoutUnit(from, to)} to ${to}`;
}

/** "none of 436 alarms is missed", "0.4 to 1.7 % of 436 alarms are missed", "1 of 3 alarms is missed at times"; of questions, how many are answered. */
export function missedOf({ missed, arm }: Summary): string {
  if (missed === undefined) return "missed alarms are not known";
  if (eventsOf(arm.kind) === "questions")
    return `${answeredWords(missed)} of ${count(missed.alarms)} questions are answered rightly`;
  const { alarms, interval, share } = missed;
  if (missed.missed === 0) {
    return alarms === 1 ? "the one alarm simulated is noticed" : `none of ${count(alarms)} alarms is missed`;
  }
  if (alarms === 1) return `the one alarm simulated is missed${share === 1 ? "" : " at times"}`;
  if (alarms < FEW_ALARMS) {
    const { gone, isAtTimes } = goneIn(missed);
    return `${count(gone)} of ${count(alarms)} alarms ${gone === 1 ? "is" : "are"} missed${isAtTimes ? " at times" : ""}`;
  }
  return `${interval === undefined ? shareWords(share) : shareRange(interval)} of ${count(alarms)} alarms are missed`;
}

/** An alarm that stays raised at the sink for so long after its end is mentioned, s. Own choice. */
export const STALE_S = 30 * 60;

/** A unit that the next quantity has as well is said once: "6.7 instead of 3 years". */
function withoutUnit(here: string, next: string): string {
  const unit = next.slice(next.lastIndexOf(" "));
  return here.endsWith(unit) ? here.slice(0, -unit.length) : here;
}

/** Above this share of the channel's time, queues and collisions decide more than protocols. */
export const CONGESTED = 0.5;
