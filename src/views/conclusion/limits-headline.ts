/** Picks the forms that say which protocols meet the limits, without ranking them. */

import { count } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import {
  type Decision,
  type DecisionEntry,
  findLimitsRemedy,
  type GroupDecision,
  hasRivals,
  sortByLimits,
  statusOf,
} from "../../study/conclusion/index.ts";
import type { ArmNames } from "../protocols/arm-names.ts";
import { atPlace, FORMS } from "./answer-forms.ts";
import { barringFigure } from "./entry-text.ts";
import { remedyLine } from "./remedy-text.ts";

/** The answer for one combination of factors. */
export function limitsLine(group: GroupDecision, decision: Decision, names: ArmNames): string {
  const { met, onAverage, inDoubt = [], missed } = sortByLimits(group);
  const list = (some: readonly DecisionEntry[], word?: "or"): string =>
    joinList(
      some.map(({ arm }) => names.protocol(arm.protocol)),
      word,
    );
  const isNamed = hasRivals(decision);
  const figure = missed && barringFigure(missed[0], group.rule.question.objective);
  const sentences = [
    met && (isNamed ? FORMS.holdsWith({ name: list(met) }) : FORMS.holds()),
    onAverage && (isNamed ? FORMS.holdsOnAverageWith({ name: list(onAverage) }) : FORMS.holdsOnAverage()),
    missed &&
      (missed.length > 1
        ? FORMS.failsWith({ name: list(missed, "or") })
        : (isNamed ? FORMS.misses : FORMS.fails)({ name: list(missed), figure: figure! })),
    ...inDoubt.map((entry) =>
      (entry.isLaterQualityUnknown ? FORMS.laterUnknown : FORMS.inDoubt)({ name: list([entry]) }),
    ),
  ];
  return sentences.filter(Boolean).join(" ");
}

/** For many combinations: in how many each protocol meets the limits. */
export function limitCountLines(groups: readonly GroupDecision[], decision: Decision, names: ArmNames): string[] {
  const byName = Map.groupBy(
    groups.flatMap(({ entries }) => entries),
    ({ arm }) => (hasRivals(decision) ? names.protocol(arm.protocol) : ""),
  );
  const lines = Array.from(byName, ([name, own]) => {
    const held = own.filter((entry) => statusOf(entry) === "met");
    return atPlace([name], FORMS.holdsIn({ value: count(held.length), other: count(own.length) }));
  });
  const remedy = findLimitsRemedy(groups, decision);
  return remedy ? [...lines, `${FORMS.othersInDoubt()} ${remedyLine(remedy)}`] : lines;
}
