/** Decides whether a lead is large and steady enough to become a headline. */
import { entryOf, meetsLimits, ratioBetween } from "./standings.ts";
import type { TunedSummary } from "./tuned-summary.ts";

/** Our choice: a smaller lead can easily come from the search or from the models. */
export const HEADLINE_RATIO = 1.5;

/** The usual conditions under which the rival is ahead: it alone meets the limits, or else it lasts longer on equal terms. */
export function listReversals({ conditions }: TunedSummary, leader: string, rival: string): readonly string[] {
  return conditions.flatMap(({ name, outcomes }) => {
    const [own, other] = [leader, rival].map((key) => outcomes.find(({ protocol }) => protocol === key));
    if (own === undefined || other === undefined) return [];
    const [isMet, isMetByRival] = [own, other].map(({ status }) => status === "met");
    const isReversed = isMet === isMetByRival ? (other.objective ?? 0) >= (own.objective ?? 0) : isMetByRival;
    return isReversed ? name : [];
  });
}

/** Whether the leader meets the limits, has a large lead or a rival that clearly misses one, and is never behind. */
export function isHeadline(study: TunedSummary, leader: string, rival: string): boolean {
  const { mean, low } = ratioBetween(study, leader, rival);
  const isLarge =
    (mean >= HEADLINE_RATIO && low > 1) || entryOf(study, rival).limits.some(({ status }) => status === "missed");
  return meetsLimits(entryOf(study, leader)) && isLarge && listReversals(study, leader, rival).length === 0;
}
