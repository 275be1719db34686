/** Which protocol leads while a study is still being simulated. */
import { quotientsOf } from "../../src/experiment/statistics/comparison.ts";
import type { Study } from "../../src/experiment/sweep/study.ts";
import { comparable } from "../../src/verdict/comparable.ts";
import { sideOf } from "../../src/verdict/contest.ts";
import { leadsIn } from "../../src/verdict/leader.ts";
import { kindOf } from "../../src/verdict/need.ts";
import { count } from "../number.ts";
import { comparedTo } from "../verdict/compared.ts";
import { armNames } from "../verdict/ranges.ts";

/**
 * "Resonance (tree) leads: 12 % less energy than MQTT"; over several sets of circumstances "Resonance leads in 7 of 12".
 * `undefined` before a world is complete.
 */
export function leaderOf(study: Study): string | undefined {
  const leads = leadsIn(study);
  const [first] = leads;
  if (first === undefined) return undefined;
  const nameOf = armNames(comparable(study));
  if (leads.length === 1) {
    const { low } = quotientsOf({ low: first.mean, high: first.mean });
    return `${nameOf(first.less)} leads: ${comparedTo(low, 1, kindOf(study))} ${nameOf(first.more)}`;
  }
  const names = leads.map(({ less }) => (sideOf(less) === "other" ? nameOf(less) : sideOf(less)));
  const [most] = [...Map.groupBy(names, (name) => name)].toSorted(([, a], [, b]) => b.length - a.length);
  return `${most![0]} leads in ${count(most![1].length)} of ${count(leads.length)}`;
}
