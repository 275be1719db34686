/** The settings that a page explains are those that its headline compares. */

import { compareStudy } from "../../study/comparison.ts";
import { type Decision, type DecisionEntry, hasChoice } from "../../study/conclusion/index.ts";
import { type Arm, parametersOf } from "../../study/study.ts";
import { compareSides } from "../../study/versus/versus.ts";

/**
 * Without a question, the comparison is the headline, and picks settings of its own. This gives the entries those settings and their runs,
 * for drawing; the decision's tests no longer apply to them.
 */
export function atComparedSettings(decision: Decision): Decision {
  const versus = !decision.isAsked && hasChoice(decision) && compareSides(decision, compareStudy(decision.study));
  if (!versus) return decision;
  const compared = versus.pairs.flatMap(({ factors, sides }) =>
    sides.map(({ protocol, settings }) => ({ protocol, values: { ...factors, ...settings } })),
  );
  const isCompared = (arm: Arm): boolean => {
    const own = Object.entries(parametersOf(arm));
    return compared.some(
      ({ protocol, values }) =>
        protocol === arm.protocol && own.every(([path, value]) => !(path in values) || values[path] === value),
    );
  };
  const groups = decision.groups.map((group) => ({
    ...group,
    entries: group.entries.map((entry): DecisionEntry => {
      const arm = group.arms.find((arm) => arm.protocol === entry.arm.protocol && isCompared(arm));
      return arm ? { ...entry, arm, simulated: arm, quoted: arm } : entry;
    }),
  }));
  return { ...decision, groups };
}
