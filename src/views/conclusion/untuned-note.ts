/** The note that a sweep's losers might do better with settings that it did not try. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Decision, hasStatedLimits } from "../../study/conclusion/index.ts";
import { ArmNames } from "../protocols/arm-names.ts";

/** Settings that the line names. Our choice. */
const MAX_NAMED = 3;

/** One note, about the strongest loser that has untried ladders; none for a tuned study, or while nobody has lost. */
export function untunedNotes({ study, groups, rule }: Decision): Diagnostic[] {
  if ("search" in study || rule.comparesSettings || !rule.question.hasObjective) return [];
  const losers = groups.flatMap(({ outcome, entries, leaders }) =>
    outcome === "undecided" || entries.length < 2
      ? []
      : entries.flatMap((entry) => (leaders.includes(entry) || entry.arm.readsTruth ? [] : entry.arm.protocol)),
  );
  const protocols = [...new Set(losers)].filter((name) => study.ladders?.[name]?.untried.length);
  if (protocols.length === 0) return [];
  const [protocol] = protocols;
  const { untried } = study.ladders![protocol];
  const named = untried.length > MAX_NAMED + 1 ? [...untried.slice(0, MAX_NAMED), "others"] : untried;
  const name = new ArmNames(study).protocol(protocol);
  const remedy = hasStatedLimits(study) ? "--tune" : "--tune, with limits in verdict.require,";
  const text = `This holds for these settings: ${name} keeps its default ${joinList(named)}; ${remedy} tunes each protocol.`;
  return [diagnose("untuned", text, { values: { protocols, untried } })];
}
