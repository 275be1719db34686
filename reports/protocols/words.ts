/** Formats protocol metrics (lifetime, missed alarms, shares) for tables and sentences. */
import type { Interval } from "../../src/experiment/statistics/interval.ts";
import type { MissStatistics } from "../../src/verdict/alarms.ts";
import { count, formatCountWithNoun, roundOutward, ROUNDING_TOLERANCE } from "../number.ts";
import { type PrimaryMetric, short } from "./gauge.ts";
import type { ArmSummary } from "./summary.ts";

/** A fraction as a percentage, never rounded to 0 or 100: "0.3 %". */
export function formatShare(share: number): string {
  const percent = share * 100;
  if (percent > 99 && percent < 100) return "over 99 %";
  return `${short(percent)} %`;
}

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
export const FEW_ALARMS = 20;

/** Counts the distinct alarms missed. `isAtTimes`: only some of the nodes and seeds missed them. */
export function countMissed({ alarms, everMissed, share }: MissStatistics) {
  const usual = share * alarms;
  const isFew = alarms < FEW_ALARMS;
  const gone = Math.max(1, everMissed ?? (isFew ? Math.ceil(usual - ROUNDING_TOLERANCE) : Math.round(usual)));
  return { gone, isAtTimes: (everMissed !== undefined || isFew) && usual < gone - ROUNDING_TOLERANCE };
}

function missedCountText(missed: MissStatistics, share: string | undefined): string {
  const all = count(missed.alarms);
  if (missed.missed === 0) return `none of ${all}`;
  const { gone, isAtTimes } = countMissed(missed);
  return `${count(gone)} of ${all}${isAtTimes ? " at times" : ""}${share === undefined ? "" : ` (${share})`}`;
}

/** "1 seed", "20 seeds". */
export function formatSeeds(seeds: number): string {
  return formatCountWithNoun(seeds, "seed");
}

/** "a", "a and b", "a, b and c"; or with another word in place of "and". */
export function joinList(names: readonly string[], word = "and"): string {
  return names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} ${word} ${names.at(-1)}`;
}

/** The median of the primary metric: "6.8 years", marked if capped by shelf life. */
export function formatMedianCost({ cost, isAtShelfLife }: ArmSummary, gauge: PrimaryMetric): string {
  if (cost === undefined) return "not known";
  return `${gauge.show(cost.median)}${gauge.kind === "life" && isAtShelfLife ? " (shelf life)" : ""}`;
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

/** Capitalises the first letter. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
