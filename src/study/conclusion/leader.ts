/** The leading arm of a running study, by mean cost ratio and without a significance test. */

import { meanOf } from "../../run/statistics/averages.ts";
import type { Arm, Study } from "../study.ts";
import { defineContest } from "./contestants.ts";
import { chooseCostMetric } from "./cost-metric.ts";
import { groupByFactors, toComparableStudy } from "./factor-groups.ts";
import { comparedPair, logCostRatios } from "./finding.ts";
import { tuneContestants } from "./tuning.ts";

/** The cheaper and the costlier arm for one factor combination. */
export interface Lead {
  readonly less: Arm;
  readonly more: Arm;
  /** Mean of ln(cheaper / costlier). */
  readonly mean: number;
}

/** Returns a lead for each factor combination with a complete seed. */
export function currentLeads(study: Study): readonly Lead[] {
  const kind = chooseCostMetric(study);
  return groupByFactors(toComparableStudy(study).arms).flatMap((arms) => {
    const contest = defineContest(arms);
    const [a, b] = comparedPair(
      tuneContestants(arms, contest, { kind, mayMiss: study.verdict?.mayMiss }).choices.at(-1),
      contest,
    );
    if (a === undefined || b === undefined || a === b) return [];
    const mean = meanOf(logCostRatios(a, b, [...study.seeds.keys()], kind));
    return [mean <= 0 ? { less: a, more: b, mean } : { less: b, more: a, mean: -mean }];
  });
}
