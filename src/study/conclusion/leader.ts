/** The leading arm of a running study, by mean cost ratio and without a significance test. */

import { meanOf } from "../../run/statistics/averages.ts";
import type { Arm, Study } from "../study.ts";
import { defineContest } from "./candidates.ts";
import { chooseCostMetric } from "./cost-metric.ts";
import { groupByFactors, toComparableStudy } from "./factor-groups.ts";
import { comparedPair, logCostRatios } from "./finding.ts";
import { tuneCandidates } from "./tuning.ts";

/** For each factor combination with a complete seed: the cheaper and the costlier arm, and the mean of ln(cheaper / costlier). */
export function currentLeads(study: Study): readonly { less: Arm; more: Arm; mean: number }[] {
  const kind = chooseCostMetric(study);
  return groupByFactors(toComparableStudy(study).arms).flatMap((arms) => {
    const contest = defineContest(arms);
    const { choices } = tuneCandidates(arms, contest, { kind, mayMiss: study.verdict?.mayMiss });
    const [a, b] = comparedPair(choices.at(-1), contest);
    if (a === undefined || b === undefined || a === b) return [];
    const mean = meanOf(logCostRatios(a, b, [...study.seeds.keys()], kind));
    return [mean <= 0 ? { less: a, more: b, mean } : { less: b, more: a, mean: -mean }];
  });
}
