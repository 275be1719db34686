/** Tests whether a chosen arm meets the reliability target on the evaluation seeds. */
import { isExcessive } from "../experiment/statistics/excess.ts";
import type { Arm, Measures } from "../experiment/sweep/study.ts";
import { type Choice, type Judged, partOf } from "./choice.ts";
import { missesOf } from "./misses.ts";
import {
  bestOf,
  DELIVERED_MIN,
  deliveredShare,
  type Failing,
  failingOf,
  isSilentIn,
  type MayMiss,
  MISSED_MORE_MAX,
  missedShare,
  mostMissed,
  serviceIn,
} from "./service.ts";

/** Why an arm fails the target. */
export interface Failure {
  readonly failing: Failing;
  /** Its PDR or miss rate. */
  readonly share: number;
  /** The best arm's value; `undefined` if the fixed miss limit `allowed` applies. */
  readonly best: number | undefined;
  readonly allowed: number | undefined;
}

/** `counts`: meets the target on pooled totals; `out`: fails it significantly; `doubt`: fails it, but not significantly. */
export interface Standing {
  readonly state: "counts" | "doubt" | "out";
  readonly missedShare: number;
  /** `undefined` if it meets the target. */
  readonly failure: Failure | undefined;
}

export interface StandingRule {
  /** Probability of ever wrongly excluding a contestant's chosen arm. */
  readonly alpha: number;
  readonly mayMiss: MayMiss;
}

export function standingOf(arm: Arm, judged: Judged, { alpha, mayMiss }: StandingRule): Standing {
  const { attentive, reliable } = judged.choices.at(-1)!;
  const [service, ...others] = [arm, attentive, reliable].map((one) => serviceIn(one, judged.judging));
  const best = bestOf([service!, ...others]);
  const isJudged = judged.judging.some((position) => arm.worlds[position] !== undefined);
  const failing = isJudged ? failingOf(service!, best, mayMiss) : undefined;
  const missed = missedShare(service!);
  if (failing === undefined) return { state: "counts", missedShare: missed, failure: undefined };
  const allowed = failing === "missed" ? mostMissed(service!, best, mayMiss) : undefined;
  const isAbsolute = failing === "silent" || allowed !== undefined;
  const yardstick = (choice: Choice) => {
    if (isAbsolute) return "";
    return (failing === "missed" ? choice.attentive : choice.reliable).id;
  };
  // Earlier choices for this contestant were tested too, so share alpha among them.
  const contestant = judged.contest.of(arm);
  const partOfMeasure = isAbsolute ? 1 : 1 / Math.max(1, judged.contest.contestants.length - 1);
  const part = judged.hasSettings
    ? partOf(judged, (choice) => `${choice.chosen.get(contestant)?.id} ${yardstick(choice)}`)
    : partOfMeasure;
  const { excesses, limit } = excessOf(arm, judged, failing, allowed);
  return {
    state: isExcessive(excesses, limit, alpha * part) ? "out" : "doubt",
    missedShare: missed,
    failure: {
      failing,
      share: failing === "undelivered" ? deliveredShare(service!) : missed,
      best: failing === "undelivered" ? best.delivered : allowed === undefined ? best.missed : undefined,
      allowed,
    },
  };
}

/** An arm's shortfall in each run, and the limit to test it against. */
function excessOf(arm: Arm, { choices, judging }: Judged, failing: Failing, allowed: number | undefined) {
  const { attentive, reliable } = choices.at(-1)!;
  const each = (other: Arm, of: (own: Measures, best: Measures) => number | null) =>
    judging.flatMap((position) => {
      const [own, best] = [arm.worlds[position], other.worlds[position]];
      return own === undefined || best === undefined ? [] : (of(own, best) ?? []);
    });
  switch (failing) {
    case "silent":
      return { excesses: each(arm, (own) => (isSilentIn(arm, own) ? 1 : 0)), limit: 0.5 };
    case "undelivered":
      return {
        excesses: each(reliable, (own, best) => DELIVERED_MIN * (best.deliveryRatio ?? 0) - (own.deliveryRatio ?? 0)),
        limit: 0,
      };
    case "missed":
      return {
        excesses: each(attentive, (own, best) => {
          const [here, there] = [missesOf(own), missesOf(best)];
          if (here === null) return null;
          if (allowed !== undefined) return here.missed / here.of;
          return there === null ? null : here.missed / here.of - there.missed / there.of;
        }),
        limit: allowed ?? MISSED_MORE_MAX,
      };
  }
}
