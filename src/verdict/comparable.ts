import type { Study } from "../experiment/sweep/study.ts";
import { groupByFactors } from "./groups.ts";

/**
 * If every factor combination has only one arm, there is nothing to compare within it. This returns the study with its factors treated as
 * tuned parameters in that case.
 */
export function toComparableStudy(study: Study): Study {
  const realisable = study.arms.filter(({ readsTruth }) => !readsTruth);
  const groups = groupByFactors(realisable);
  if (groups.length < 2 || groups.some((arms) => arms.length > 1)) return study;
  return {
    ...study,
    arms: study.arms.map(({ choices, circumstances, ...arm }) => ({
      ...arm,
      choices: { ...circumstances, ...choices },
      circumstances: {},
    })),
  };
}
