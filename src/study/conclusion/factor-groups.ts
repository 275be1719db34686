/** Arms are compared only within the same combination of factors. */

import { type Arm, type Parameters, parametersOf, type Study } from "../study.ts";

/** Groups arms by their factors, in order of first appearance. */
export function groupByFactors(arms: readonly Arm[]): readonly (readonly Arm[])[] {
  return [...Map.groupBy(arms, ({ circumstances }) => factorKey(circumstances)).values()];
}

function factorKey(circumstances: Parameters): string {
  return JSON.stringify(Object.entries(circumstances).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * If every factor combination has only one arm, there is nothing to compare within it. This returns the study with its factors treated as
 * tuned parameters in that case.
 */
export function toComparableStudy(study: Study): Study {
  const realisable = study.arms.filter(({ readsTruth }) => !readsTruth);
  const groups = groupByFactors(realisable);
  if (groups.length < 2 || groups.some((arms) => arms.length > 1)) return study;
  return { ...study, arms: study.arms.map((arm) => ({ ...arm, choices: parametersOf(arm), circumstances: {} })) };
}
