import type { Study } from "../../src/experiment/sweep/study.ts";
import { toComparableStudy } from "../../src/verdict/comparable.ts";
import { sideOf } from "../../src/verdict/contest.ts";
import { currentLeads } from "../../src/verdict/leader.ts";
import { chooseCostMetric } from "../../src/verdict/need.ts";
import { count } from "../number.ts";
import { armNames } from "../protocols/arm-names.ts";
import { comparisonText } from "../verdict/compared.ts";

/**
 * The leading protocol while a study is running: "Resonance uses 0.880 times the energy of MQTT", or "Resonance leads in 7 of 12"
 * combinations. `undefined` before a seed is complete.
 */
export function leaderText(study: Study): string | undefined {
  const leads = currentLeads(study);
  const [first] = leads;
  if (first === undefined) return undefined;
  const nameOf = armNames(toComparableStudy(study));
  if (leads.length === 1) {
    return comparisonText(nameOf(first.less), nameOf(first.more), first, chooseCostMetric(study));
  }
  const names = leads.map(({ less }) => (sideOf(less) === "other" ? nameOf(less) : sideOf(less)));
  const [most] = [...Map.groupBy(names, (name) => name)].toSorted(([, a], [, b]) => b.length - a.length);
  return `${most![0]} leads in ${count(most![1].length)} of ${count(leads.length)}`;
}
