/** The one place where the answer of a run or sweep gets its warnings and notes, so that every format has the same. */

import {
  type Diagnostic,
  diagnose,
  diagnosticLines,
  distinctDiagnostics,
} from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Answer, section } from "../../../reports/answer/answer.ts";
import { withLevelsForQuestion } from "../../run/diagnoses/relevance.ts";
import { parseExpectations } from "../../run/expect/parse-expectation.ts";
import { DOWNTIME, HIGHEST_CURRENT, MEAN_CURRENT } from "../../run/metrics/registry.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  type Decision,
  findAnswerGroups,
  findRejectedEntries,
  findSizingSeries,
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
import { type Arm, hasFind, type Study } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { listEntries, type SummaryRow } from "../../views/summary/rows.ts";
import { mergeByCause } from "./merged-warnings.ts";
import { gapWarnings } from "./study-text.ts";
import { comparesFilters } from "./summary.ts";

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
  const diagnostics = [
    ...gapWarnings(study),
    ...outdatedLimitWarnings(study),
    ...own,
    ...(requested.length === 0
      ? stored
      : distinctDiagnostics([
          ...withLevelsForQuestion(stored, { ...study, requested }),
          ...unobservedDiagnostics(study.arms, { requested }).filter(
            ({ code, protocol, values }) =>
              !stored.some(
                (diagnostic) =>
                  diagnostic.code === code &&
                  diagnostic.protocol === protocol &&
                  diagnostic.values.metric === values.metric,
              ),
          ),
        ])),
  ];
  return { diagnostics, warnings: warningLines(study, diagnostics) };
}

/** By limited metric, the one that stored results may lack, and what that leaves open. */
const LATER_CHECKS = [
  [MEAN_CURRENT, HIGHEST_CURRENT, "the limit on current covers only the first node to die"],
  [DOWNTIME, "solarLoadCycles", "the limit on downtime may hold only because the battery outlasts the run"],
] as const;

function outdatedLimitWarnings({ arms, verdict }: Study): Diagnostic[] {
  const limited = parseExpectations(verdict?.require).flatMap(({ metric }) => metric.paths);
  const has = (metric: string): boolean => arms.some((arm) => estimateMetric(arm, metric, "none"));
  return LATER_CHECKS.filter(([metric, later]) => limited.includes(metric) && has(metric) && !has(later)).map(
    ([, metric, gap]) =>
      diagnose("limit-outdated", `These results are of an older version, so ${gap}. Simulate them again.`, {
        values: { metric },
      }),
  );
}

/** Each warning once, after the names that its protocols have in the table. */
function warningLines(study: Study, diagnostics: readonly Diagnostic[]): string[] {
  const names = new ArmNames(study);
  return diagnosticLines(
    diagnostics.map((diagnostic) => ({
      ...diagnostic,
      protocol: diagnostic.protocol && names.protocol(diagnostic.protocol),
    })),
    "warning",
  );
}

/** The settings whose warnings stand in the summary: those that the answer quotes or, without a question, all. */
function summarisedArms(study: Study, decision: Decision): readonly Arm[] {
  const rejected = new Set(findRejectedEntries(decision));
  const named =
    findSizingSeries(decision).length > 0 ? findAnswerGroups(decision).flatMap(({ entries }) => entries) : [];
  const chosen =
    named.length > 0
      ? named
      : decision.groups.flatMap(({ entries }) => entries.filter((entry) => !rejected.has(entry)));
  return decision.isAsked && chosen.length > 0 ? chosen.map(({ arm }) => arm) : study.arms;
}

/** Marks each diagnostic that names a seed which its rows in the summary leave out, because that seed chose their settings. */
function markUnquotedSeeds(study: Study, decision: Decision): Study {
  if (!decision.isAsked || !study.diagnostics?.some(({ values }) => "exampleSeed" in values)) return study;
  const rows = listEntries(decision).flatMap((group) => group.rows);
  const concerns = rows.map(({ arm, entry }) => new Set(diagnosticsOfArms(study, [entry?.arm ?? arm])));
  // Under `find`, the fresh seeds follow the first ones instead of replacing them.
  const areEntriesFresh = study.added !== undefined && !decision.isUnconfirmed && !hasFind(study);
  const diagnostics = study.diagnostics.map((diagnostic): Diagnostic => {
    const seedIndex = study.seeds.indexOf(diagnostic.values.exampleSeed as string);
    const hasSeed = ({ arm, entry }: SummaryRow): boolean =>
      !(entry && areEntriesFresh) && arm.worlds[seedIndex] !== undefined;
    const own = rows.filter((_, i) => concerns[i].has(diagnostic));
    if (seedIndex < 0 || own.length === 0 || own.some(hasSeed)) return diagnostic;
    const text = `${diagnostic.text} Seed ${diagnostic.values.exampleSeed} is not among those of the table.`;
    return { ...diagnostic, values: { ...diagnostic.values, isSeedInTable: false }, text };
  });
  return { ...study, diagnostics };
}

/**
 * Completes a comparison that has only its own diagnostics. It lists all settings, so those of the unchosen ones follow.
 * @param setsApart whether their warnings, and those that repeat a cause, go into a section of details, which LaTeX and CSV would leave out
 */
export function withAllDiagnostics(answer: Answer, stored: Study, decision: Decision, setsApart = false): Answer {
  const study = markUnquotedSeeds(stored, decision);
  const summarised = summarisedArms(study, decision);
  const beside = [
    ...answerDiagnostics(study, answer.diagnostics!, summarised).diagnostics,
    ...exhaustionWarnings(study, decision),
    ...reliabilityWarnings(decision),
  ];
  const unchosen = (study.diagnostics ?? [])
    .filter((diagnostic) => !beside.includes(diagnostic))
    // A filter that sends nothing is the natural end of a range.
    .map(
      (diagnostic): Diagnostic =>
        diagnostic.code === "nothing-measured" ? { ...diagnostic, level: "note" } : diagnostic,
    );
  const diagnostics = [...beside, ...unchosen];
  if (!setsApart) return { ...answer, diagnostics, warnings: warningLines(study, diagnostics) };
  // Without a question, the summary gives no advice on ranges, and interpolates only filters that have no comparison. `find` tries values that no search can save.
  const isAside = ({ code }: Diagnostic): boolean =>
    decision.isAsked
      ? code === "search-without-margin" && hasFind(study)
      : code === "target-not-reached" ||
        (code === "coarse-interpolation" && (answer.versus !== undefined || !comparesFilters(decision)));
  const listed = decision.isAsked ? listEntries(decision).flatMap(({ rows }) => rows) : [];
  const { merged, leftOut } = mergeByCause(
    study,
    [...new Set([...listed.map(({ arm, entry }) => entry?.arm ?? arm), ...summarised])],
    beside.filter((diagnostic) => !isAside(diagnostic)),
  );
  const others = section(
    "other-warnings",
    "Further warnings",
    warningLines(study, [...leftOut, ...beside.filter(isAside), ...unchosen]),
    true,
  );
  return { ...answer, diagnostics, sections: [...answer.sections, ...others], warnings: warningLines(study, merged) };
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
    ...(lost > MAX_MISS_RATE ? [`${formatShare(lost)} of the messages are lost`] : []),
    ...(missed > MAX_MISS_RATE ? [`${formatShare(missed)} of the alarms are missed`] : []),
  ];
  const where = groups.length > 1 ? ` with ${new ArmNames(study).values(factors)}` : "";
  const limit = lost > MAX_MISS_RATE ? "pdr >= 95 %" : "missed alarms <= 5 %";
  const text = `Only the written limits decide, although ${joinList(losses)}${where}. If that matters, add a limit such as ${limit} to verdict.require.`;
  return [diagnose("poor-reliability", text, { path: "verdict.require", values: { lost, missed } })];
}

function exhaustionWarnings(study: Study, decision: Decision): Diagnostic[] {
  if (decision.study.isUntilCertain !== true || study.missing !== undefined || isCertain(decision)) return [];
  const seeds = 2 * (study.added ?? study).seeds.length;
  return [diagnose("seeds-exhausted", `The seeds ran out before the ranking was certain; try --seeds ${seeds}.`)];
}
