/** The leading arm of a running study, by mean cost ratio and without a significance test. */
import type { Arm, Study } from "../experiment/sweep/study.ts";
import { judgedOf } from "./choice.ts";
import { comparable } from "./comparable.ts";
import { contestOf } from "./contest.ts";
import { pairOf, ratiosOf } from "./finding.ts";
import { groupsOf } from "./groups.ts";
import { kindOf } from "./need.ts";

/** The cheaper and the costlier arm for one factor combination. */
export interface Lead {
  readonly less: Arm;
  readonly more: Arm;
  /** Mean of ln(less / more). */
  readonly mean: number;
}

/** Returns a lead for each factor combination with a complete seed. */
export function leadsIn(study: Study): readonly Lead[] {
  const kind = kindOf(study);
  return groupsOf(comparable(study).arms).flatMap((arms) => {
    const contest = contestOf(arms);
    const [a, b] = pairOf(judgedOf(arms, contest, { kind, mayMiss: study.verdict?.mayMiss }).choices.at(-1), contest);
    if (a === undefined || b === undefined || a === b) return [];
    const ratios = ratiosOf(a, b, [...study.seeds.keys()], kind);
    const mean = ratios.reduce((sum, ratio) => sum + ratio, 0) / ratios.length;
    return [mean <= 0 ? { less: a, more: b, mean } : { less: b, more: a, mean: -mean }];
  });
}
