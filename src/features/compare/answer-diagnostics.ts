/** The one place where the answer of a run or sweep gets its warnings and notes, so that every format has the same. */

import {
  type Diagnostic,
  diagnose,
  diagnosticLines,
  distinctDiagnostics,
} from "../../../models/base/diagnostics/diagnostic.ts";
import { type Answer, section, showDiagnostics } from "../../../reports/answer/answer.ts";
import { count, formatCountWithNoun, wholePercent } from "../../../reports/number-format.ts";
import { withLevelsForQuestion } from "../../run/diagnoses/relevance.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  type Decision,
  findRejectedEntries,
  hasCompetition,
  hasStatedLimits,
  isCertain,
  isEligible,
  MAX_MISS_RATE,
  pooledMissRate,
  pooledPdr,
  poseQuestion,
  sumReliability,
} from "../../study/conclusion/index.ts";
import { diagnosticsOfArms, unobservedDiagnostics } from "../../study/diagnostics.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { type Arm, hasTraffic, type Study } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { CONGESTED, joinList } from "../../views/protocols/metric-text.ts";
import { gapWarnings } from "./study-text.ts";

/**
 * The diagnostics of an answer: missing results, its own, and those of the simulations.
 * @param own those about its tables and sentences
 * @param shown the settings whose figures it quotes
 * @param requested the paths of the metrics that the command names
 */
export function answerDiagnostics(
  study: Study,
  own: readonly Diagnostic[],
  shown: readonly Arm[] = study.arms,
  requested: readonly string[] = [],
): Required<Pick<Answer, "warnings" | "diagnostics">> {
  const stored = diagnosticsOfArms(study, shown);
  return showDiagnostics([
    ...gapWarnings(study),
    ...own,
    ...(requested.length === 0
      ? stored
      : distinctDiagnostics([
          ...withLevelsForQuestion(stored, { ...study, requested }),
          ...unobservedDiagnostics(study.arms, { requested }),
        ])),
    ...congestionWarnings(study),
  ]);
}

/**
 * Completes a comparison that has only its own diagnostics. It lists all settings, so those of the unchosen ones follow.
 * @param setsApart whether their warnings get a section, which LaTeX and CSV would leave out
 */
export function withAllDiagnostics(answer: Answer, study: Study, decision: Decision, setsApart = false): Answer {
  const rejected = new Set(findRejectedEntries(decision));
  const chosen = decision.groups.flatMap(({ entries }) => entries.flatMap((one) => (rejected.has(one) ? [] : one.arm)));
  const beside = [
    ...answerDiagnostics(study, answer.diagnostics!, chosen.length > 0 ? chosen : study.arms).diagnostics,
    ...exhaustionWarnings(study, decision),
    ...reliabilityWarnings(decision),
  ];
  const unchosen = (study.diagnostics ?? [])
    .filter((one) => !beside.includes(one))
    // A filter that sends nothing is the natural end of a range.
    .map((one): Diagnostic => (one.code === "nothing-measured" ? { ...one, level: "note" } : one));
  const all = { ...answer, ...showDiagnostics([...beside, ...unchosen]) };
  if (!setsApart) return all;
  const lines = diagnosticLines(unchosen, "warning");
  const isFolded = rejected.size > 0 && lines.length > 0;
  const pointer = `The details (--full) have ${formatCountWithNoun(lines.length, "warning")} about the rejected values.`;
  const others = [
    ...section("rejected", "", isFolded ? [pointer] : []),
    ...section("other-warnings", "Warnings about other settings", lines, isFolded),
  ];
  return { ...all, sections: [...answer.sections, ...others], warnings: diagnosticLines(beside, "warning") };
}

/** Without competition the reliability target bars nothing, so the worst loss that no written limit covers is a warning. */
function reliabilityWarnings({ study, groups }: Decision): Diagnostic[] {
  if (hasCompetition(study) || !hasStatedLimits(study)) return [];
  // Without its axes, the study gets the parts of the target that would apply among rivals.
  const { mayMiss, checksPdr } = poseQuestion({ arms: study.arms, verdict: study.verdict! });
  const rows = groups.flatMap(({ entries, factors }) =>
    entries.filter(isEligible).map(({ quoted }) => {
      const totals = sumReliability(quoted);
      const missesMany =
        mayMiss === undefined && checkReliabilityTarget(totals, bestReliability([totals]), mayMiss) === "missed";
      const lost = checksPdr && totals.expectedDeliveries > 0 ? 1 - pooledPdr(totals) : 0;
      return { factors, lost, missed: missesMany ? pooledMissRate(totals) : 0 };
    }),
  );
  const [worst] = rows.sort((a, b) => Math.max(b.lost, b.missed) - Math.max(a.lost, a.missed));
  if (worst === undefined || Math.max(worst.lost, worst.missed) <= MAX_MISS_RATE) return [];
  const { factors, lost, missed } = worst;
  const losses = [
    ...(lost > MAX_MISS_RATE ? [`${wholePercent(lost)} of the messages are lost`] : []),
    ...(missed > MAX_MISS_RATE ? [`${wholePercent(missed)} of the alarms are missed`] : []),
  ];
  const where = groups.length > 1 ? ` with ${new ArmNames(study).factors(factors)}` : "";
  const limit = lost > MAX_MISS_RATE ? "pdr >= 95 %" : "missed alarms <= 5 %";
  const text = `Only the written limits decide, although ${joinList(losses)}${where}. If that matters, add a limit such as ${limit} to verdict.require.`;
  return [diagnose("poor-reliability", text, { path: "verdict.require", values: { lost, missed } })];
}

function exhaustionWarnings(study: Study, decision: Decision): Diagnostic[] {
  if (study.isUntilCertain !== true || study.missing !== undefined || isCertain(decision)) return [];
  const seeds = 2 * (study.added ?? study).seeds.length;
  return [diagnose("seeds-exhausted", `The seeds ran out before the ranking was certain; try --seeds ${seeds}.`)];
}

/** Warns if the channel is congested on average, in a sweep from before 0.7.0, whose runs have no diagnostics. */
function congestionWarnings(study: Study): Diagnostic[] {
  // A single run has no `code`, and has always warned of this itself.
  if (study.code === "" || study.diagnostics?.some(({ code }) => code === "congestion")) return [];
  const congested = study.arms.filter((arm) => (estimateMetric(arm, "channelLoad.max", "none")?.mean ?? 0) > CONGESTED);
  // With generated traffic, the load is the subject of the study.
  if (congested.length === 0 || congested[0].worlds.some(hasTraffic)) return [];
  const protocols = joinList([...new Set(congested.map(({ protocol }) => protocol))]);
  const where = study.axes.length === 0 ? "" : ` in ${count(congested.length)} of ${count(study.arms.length)} rows`;
  return [
    diagnose(
      "congestion",
      `The channel load exceeds ${wholePercent(CONGESTED)} with ${protocols}${where}: this compares congestion, not protocols.`,
    ),
  ];
}
