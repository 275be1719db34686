/** States the reliability target in words. */
import { wholePercent } from "../../../reports/number-format.ts";
import { eventNoun } from "../../study/candidates.ts";
import {
  MAX_EXTRA_CHANGE_MISS_RATE,
  MAX_EXTRA_MISS_RATE,
  MAX_MISS_RATE,
  MIN_RELATIVE_PDR,
  poseQuestion,
  sumReliability,
} from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";

/** The conditions under which a row fails the target, without a final full stop. */
export function targetText(study: Study): string {
  const { verdict, arms } = study;
  const { mayMiss } = verdict ?? {};
  const question = poseQuestion(study);
  const pdr = !question.checksPdr
    ? "it reports no messages"
    : `its PDR is below ${wholePercent(MIN_RELATIVE_PDR)} of the best`;
  if (question.mayMiss === 1 || arms.some((arm) => arm.worlds.some((run) => typeof run?.fairness === "number")))
    return pdr;
  if (mayMiss === undefined && arms.some((arm) => sumReliability(arm).holdsStates))
    return `${pdr}, or it misses ${100 * MAX_EXTRA_CHANGE_MISS_RATE} percentage points more of the changes of state than the best row`;
  const events = eventNoun(arms[0].kind);
  const aboveBest = `${100 * MAX_EXTRA_MISS_RATE} percentage points more than the best row`;
  const limit =
    typeof mayMiss === "number"
      ? `over ${Number((100 * mayMiss).toPrecision(3))} % of the ${events}`
      : mayMiss === "as-the-best"
        ? `${events} by ${aboveBest}`
        : `over ${wholePercent(MAX_MISS_RATE)} of the ${events} (or ${aboveBest})`;
  const tolerance = typeof mayMiss === "number" ? "" : `. One or two such misses pass, if under half of the ${events}`;
  return `${pdr}, or it misses ${limit}${tolerance}`;
}
