import type { Study } from "../experiment/sweep/study.ts";
import { groupsOf } from "./groups.ts";

/**
 * If every factor combination has only one arm, there is nothing to compare within it. This returns the study with its factors treated as
 * tuned parameters in that case.
 */
export function comparable(study: Study): Study {
  const honest = study.arms.filter(({ readsTruth }) => !readsTruth);
  const groups = groupsOf(honest);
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
