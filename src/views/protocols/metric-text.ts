/** Formats protocol metrics (lifetime, missed alarms, shares) for tables and sentences. */

import {
  count,
  formatCountOf,
  formatShare,
  ROUNDING_TOLERANCE,
  roundOutward,
} from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import { eventNoun } from "../../study/candidates.ts";
import { LIFE_HORIZON_YEARS } from "../../study/conclusion/index.ts";
import type { MissStatistics } from "../../study/missed-alarms.ts";
import type { UnspecifiedInput } from "../../study/study.ts";
import type { ArmSummary } from "./arm-summary.ts";
import { formatYears, type PrimaryMetric } from "./primary-metric.ts";

/** An interval of fractions, rounded outwards: "0.1 to 1.7 %". */
export function shareRange({ low, high }: Interval): string {
  const [from, to] = roundOutward(low * 100, high * 100, high < 0.1 ? 1 : 0);
  if (from === to) return `${to} %`;
  return from === 0 ? `at most ${to} %` : `${from} to ${to} %`;
}

/** "none of 430", "2 of 430 (0.47 %)": the number of distinct alarms missed. */
export function formatMissed(missed: MissStatistics | undefined): string {
  if (missed === undefined) return "not known";
  // With few alarms, the pooled percentage would look like a wrong division: "1 of 3 (15 %)".
  const isPlain = missed.missed > 0 && missed.alarms < FEW_ALARMS && countMissed(missed).isAtTimes;
  return missedCountText(missed, isPlain ? undefined : formatShare(missed.share));
}

/** Missed alarms with their interval, if there are several seeds: "2 of 430 (0.1 to 1.7 %)". */
export function formatMissedCi(missed: MissStatistics | undefined): string {
  if (missed?.interval === undefined) return formatMissed(missed);
  const range = shareRange(missed.interval);
  return missed.missed === 0 ? `none of ${count(missed.alarms)} (${range})` : missedCountText(missed, range);
}

/** "86 % (84 to 88 %)": the share of correct answers, with its interval if there are several seeds. */
export function formatAnswered(missed: MissStatistics | undefined): string {
  if (missed === undefined) return "not known";
  const { interval, share } = missed;
  const range = interval && ` (${shareRange({ low: 1 - interval.high, high: 1 - interval.low })})`;
  return `${formatShare(1 - share)}${range ?? ""}`;
}

/** Below this many alarms, sentences give counts instead of percentages. Our choice. */
const FEW_ALARMS = 20;

/** Counts the distinct alarms missed. `isAtTimes`: only some of the nodes and seeds missed them. */
export function countMissed({ alarms, everMissed, share }: MissStatistics) {
  const meanMissed = share * alarms;
  const isFew = alarms < FEW_ALARMS;
  const gone = Math.max(1, everMissed ?? (isFew ? Math.ceil(meanMissed - ROUNDING_TOLERANCE) : Math.round(meanMissed)));
  return { gone, isAtTimes: (everMissed !== undefined || isFew) && meanMissed < gone - ROUNDING_TOLERANCE };
}

function missedCountText(missed: MissStatistics, share: string | undefined): string {
  const all = count(missed.alarms);
  if (missed.missed === 0) return `none of ${all}`;
  const { gone, isAtTimes } = countMissed(missed);
  return `${count(gone)} of ${all}${isAtTimes ? " at times" : ""}${share === undefined ? "" : ` (${share})`}`;
}

/** "1 seed", "20 seeds". */
export function formatSeeds(seeds: number): string {
  return formatCountOf(seeds, "seed");
}

/** The primary metric: "6.8 years", marked if capped by shelf life. */
export function formatCost({ cost, isAtShelfLife }: ArmSummary, metric: PrimaryMetric): string {
  if (cost === undefined) return "not known";
  return `${metric.show(cost.mean)}${metric.kind === "life" && isAtShelfLife ? " (shelf life)" : ""}`;
}

/** A note that lifetimes are capped by shelf life; "" if none is. */
export function shelfLifeNote(arms: readonly ArmSummary[]): string {
  return arms.some(({ isAtShelfLife }) => isAtShelfLife) ? "No battery lasts longer than its shelf life." : "";
}

/** A note on whether longer or shorter bars are better. */
export function barsNote({ kind }: PrimaryMetric): string {
  if (kind === "speed") return "Longer bars are better.";
  return kind === "life" ? "Longer bars are better: the time to the first node death." : "Shorter bars are better.";
}

/** "none missed", "2 of 430 missed"; "" where it is not known. */
export function missedLabel(missed: MissStatistics | undefined): string {
  if (missed === undefined) return "";
  if (missed.missed === 0) return "none missed";
  return missed.missed === missed.events ? "all missed" : `${formatMissed(missed)} missed`;
}

/** "the network lifetime is 6.7 to 6.9 years". */
export function costClause(summary: ArmSummary, metric: PrimaryMetric): string {
  if (metric.kind !== "life") return `${metric.name}: ${formatCostRange(summary, metric)}`;
  return `the network lifetime is ${formatCostRange(summary, metric, summary.isAtShelfLife ? ["shelf life"] : [])}`;
}

/**
 * The primary metric's value, as its interval if there are enough seeds: "6.7 to 6.9 years". If the scenario leaves parameters open, it is
 * the nominal estimate with the worst case: "6.8 years (worst case 2.4)". A lifetime capped by shelf life has no interval.
 * @param remarks come first in the parentheses
 */
export function formatCostRange(
  { range, cost, isAtShelfLife, worstYears }: ArmSummary,
  metric: PrimaryMetric,
  remarks: readonly string[] = [],
): string {
  const showsInterval = range !== undefined && !isAtShelfLife && worstYears === undefined;
  const amount = showsInterval ? formatYearRange(range) : metric.show(cost!.mean);
  const all = worstYears === undefined ? remarks : [...remarks, `worst case ${formatWorstCase(worstYears, amount)}`];
  return all.length === 0 ? amount : `${amount} (${all.join("; ")})`;
}

/** A worst case without the unit of the nominal lifetime; "9 months", rounded down, if that unit is years. */
function formatWorstCase(years: number, nominal: string): string {
  const months = Math.floor(12 * years);
  if (!/ years?$/.test(nominal)) return withoutUnit(formatYears(years), nominal);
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
    return `${formatAnswered(missed)} of ${count(missed.alarms)} questions are answered correctly`;
  const { alarms, interval, share } = missed;
  if (missed.missed === 0) {
    return alarms === 1 ? "the one alarm simulated is detected" : `none of ${count(alarms)} alarms is missed`;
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
export function withoutUnit(text: string, next: string): string {
  const unit = next.slice(next.lastIndexOf(" "));
  if (`${text}s` === `1${unit}`) return "1";
  return unit.startsWith(" ") && text.endsWith(unit) ? text.slice(0, -unit.length) : text;
}

/** Channel load above which queues and collisions matter more than the protocol. */
export const CONGESTED = 0.5;

const OPEN_PARAMETERS: { readonly [open in UnspecifiedInput]: string } = {
  cell: "the cell",
  temperature: "the temperature",
  parts: "what sensors and other parts draw",
  awake: "how long processors stay awake",
};

const ASSUMED: { readonly [open in UnspecifiedInput]: string } = {
  cell: "all of the battery's charge can be used",
  temperature: "the cell is at 20 °C",
  parts: "parts draw nothing at rest",
  awake: "processors sleep as soon as their work is done",
};

/** A sentence on what lifetimes assume; `undefined` if the scenario leaves nothing open. */
export function lifeAssumptions(leavesOpen: readonly UnspecifiedInput[]): string | undefined {
  if (leavesOpen.length === 0) return undefined;
  return `Lifetimes assume that ${joinList(leavesOpen.map((open) => ASSUMED[open]))}.`;
}

/** Labels lifetimes that have a worst case: "nominal, and the worst case depends on the cell"; `undefined` if none has a worst case. */
export function worstCaseNote(
  shown: readonly ArmSummary[],
  leavesOpen: readonly UnspecifiedInput[] = [],
): string | undefined {
  if (shown.every(({ worstYears }) => worstYears === undefined)) return undefined;
  const isFollowed = shown.some(({ quoted }) => quoted.worlds.some((run) => typeof run?.followedDays === "number"));
  return `${isFollowed ? "nominal and followed, and the projected" : "nominal, and the"} worst case depends on ${joinList(leavesOpen.map((open) => OPEN_PARAMETERS[open]))}`;
}
