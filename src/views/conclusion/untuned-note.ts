/** The note that a sweep's losers, or the protocols that miss its limits, might do better with settings that it did not try. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Decision, findWorstMiss, hasStatedLimits } from "../../study/conclusion/index.ts";
import { ArmNames } from "../protocols/arm-names.ts";

/** Settings that the line names. Our choice. */
const MAX_NAMED = 3;

/** One note, about the strongest protocol that lost or missed a limit, and has untried ladders; none for a tuned study. */
export function untunedNotes(decision: Decision): Diagnostic[] {
  const { study, groups, rule } = decision;
  if ("search" in study || rule.comparesSettings || !rule.question.hasObjective) return [];
  const missing = new Set(findMissingLimits(decision));
  const losers = groups.flatMap(({ outcome, entries, leaders }) =>
    entries.flatMap((entry) => {
      const hasLost = outcome !== "undecided" && entries.length > 1 && !leaders.includes(entry);
      return (hasLost || missing.has(entry.arm.protocol)) && !entry.arm.readsTruth ? entry.arm.protocol : [];
    }),
  );
  const protocols = [...new Set(losers)].filter((name) => study.ladders?.[name]?.untried.length);
  if (protocols.length === 0) return [];
  const protocol = protocols.find((name) => missing.has(name)) ?? protocols[0];
  const { untried } = study.ladders![protocol];
  const named = untried.length > MAX_NAMED + 1 ? [...untried.slice(0, MAX_NAMED), "others"] : untried;
  const name = new ArmNames(study).protocol(protocol);
  const remedy = hasStatedLimits(study) ? "--tune" : "--tune, with limits in verdict.require,";
  const text = `Other settings may do better: ${name} keeps its default ${joinList(named)}; ${remedy} tunes each protocol.`;
  return [
    diagnose("untuned", text, { values: { protocols, untried, ...(missing.has(protocol) && { missesLimits: true }) } }),
  ];
}

/** The protocols that miss a limit on average at every combination of factors, if the scenario states limits. */
export function findMissingLimits({ study, groups }: Decision): readonly string[] {
  const entries = hasStatedLimits(study) ? groups.flatMap((group) => group.entries) : [];
  const byProtocol = Map.groupBy(entries, ({ arm }) => arm.protocol);
  return [...byProtocol].flatMap(([protocol, own]) => (own.every(findWorstMiss) ? protocol : []));
}
