/** The sentences of the released `verdict`. */

import { count, formatCountOf } from "../../../../models/base/number-format.ts";
import { describeMetric } from "../../../run/metrics/registry.ts";
import { type Decision, type GroupDecision, tieMargin } from "../../../study/conclusion/index.ts";
import {
  type GroupFinding,
  isFindingSettled,
  type Rival,
  type StudyVerdict,
  toVerdict,
} from "../../../study/conclusion/released/verdict.ts";
import type { Study } from "../../../study/study.ts";
import { type ArmNamer, armNames } from "../../protocols/arm-names.ts";
import { formatSeeds } from "../../protocols/metric-text.ts";
import {
  comparisonText,
  errorText,
  formatJudgedShare,
  objectiveTerms,
  type QuantityTerms,
  quantityRatio,
  unequalErrorClause,
} from "../ratio-text.ts";
import { failureClause, methodNotes, pairRemarks } from "../result-text.ts";

/** A finding with its sentences. */
export interface FindingText extends GroupFinding {
  /** Each with the reason why it misses the reliability target; "" where it meets it. */
  readonly rivals: readonly (Rival & { readonly reason: string })[];
  /** Whether no more seeds are needed. */
  readonly isSettled: boolean;
  readonly headline: string;
  readonly remarks: readonly string[];
}

export interface ResultText extends Omit<StudyVerdict, "circumstances"> {
  readonly circumstances: readonly FindingText[];
  /** The result; over several combinations of factors, how often each outcome occurs. */
  readonly headline: string;
  /** The method and its limits, each a sentence. */
  readonly confidence: readonly string[];
}

/** The verdict of a decision, with its sentences. */
export function describeTestResult(study: Study, decision: Decision): ResultText {
  const verdict = toVerdict(decision);
  const nameOf = armNames(study);
  const circumstances = verdict.circumstances.map((finding) => ({
    ...finding,
    rivals: finding.rivals.map((rival) => ({ ...rival, reason: failureClause(rival) })),
    isSettled: isFindingSettled(finding),
    headline: `${findingSentence(finding, nameOf)}.${finding.moreWorlds ? ` About ${formatCountOf(finding.moreWorlds, "more seed")} may settle it.` : ""}`,
    remarks: findingRemarks(finding, nameOf),
  }));
  return {
    ...verdict,
    circumstances,
    headline: circumstances.length === 1 ? circumstances[0].headline : overviewSentence(decision.groups, nameOf),
    confidence: methodNotes(decision),
  };
}

/** A finding as a sentence without its full stop. */
function findingSentence(finding: GroupFinding, nameOf: ArmNamer): string {
  const { outcome, rivals, comparison, at } = finding;
  const terms = findingTerms(finding);
  if (outcome === "none" && rivals.length === 0) return "There is nothing to compare";
  if (comparison === undefined) return "No seed has a result for every protocol";
  const [first, second] = rivals.map(({ arm }) => nameOf(at ? { ...arm, choices: {} } : arm));
  const failures = (state: Rival["state"]) =>
    rivals
      .filter((rival) => rival.state === state)
      .map((rival) => `${nameOf(rival.arm)} ${failureClause(rival)}`)
      .join("; ");
  if (outcome === "none" || outcome === "alone") {
    const eligible = rivals.find(({ state }) => state !== "out");
    const start = eligible === undefined ? `Neither ${first} nor ${second}` : nameOf(eligible.arm);
    return `${start} is eligible${eligible === undefined ? ":" : ", but"} ${failures("out")}`;
  }
  if (comparison.worlds === 0) return `${first} and ${second} were chosen, but no seed has compared them yet`;
  const errors = at
    ? `, at ${describeMetric(at.metric).label} ${errorText(at.metric, [at.value])}`
    : unequalErrorClause(rivals[0].arm, rivals[1].arm);
  const ratio = `${comparisonText(first, second, comparison, terms)} over ${formatSeeds(comparison.worlds)}${errors}`;
  if (outcome === "equal") return `${ratio}, so they tie`;
  if (isFindingSettled(finding)) return ratio;
  const doubts = failures("doubt");
  const few =
    finding.ratios.length > 0 && quantityRatio(comparison, terms).low === undefined ? ", too few for an interval" : "";
  return `${ratio}${few}; ${doubts === "" ? "the ranking is not certain" : `${doubts}, which is not significant`}`;
}

/** The wording for a finding's objective. */
const findingTerms = ({ kind, objective }: GroupFinding): QuantityTerms => objectiveTerms({ ...objective, kind });

/** What the ratio hides, starting with a better third protocol. */
function findingRemarks(finding: GroupFinding, nameOf: ArmNamer): readonly string[] {
  const { rivals, third, comparison } = finding;
  const terms = findingTerms(finding);
  if (comparison === undefined) return [];
  const remarks: string[] = [];
  const isThirdAsGood = third !== undefined && (third.comparison.outcome === "equal" || third.comparison.mean < 0);
  if (isThirdAsGood && isFindingSettled(finding)) {
    const best = rivals.find(({ state }) => state === "counts")!;
    remarks.push(
      `${comparisonText(nameOf(third.arm), nameOf(best.arm), third.comparison, terms)}${unequalErrorClause(third.arm, best.arm)}.`,
    );
  }
  return [...remarks, ...pairRemarks(finding, terms, nameOf)];
}

function outcomeClause(group: GroupDecision, nameOf: ArmNamer): string {
  const { outcome, leaders } = group;
  if (outcome === "winner") return `${nameOf({ ...leaders[0].arm, choices: {} })} is best`;
  if (outcome === "tie") return `the best are within ${formatJudgedShare(tieMargin(group))}`;
  return outcome === "none" ? "none is eligible" : "the ranking is not certain";
}

/** "Of 3 combinations, MQTT is best in 1, Resonance is best in 2." */
function overviewSentence(findings: readonly GroupDecision[], nameOf: ArmNamer): string {
  if (findings.length === 0) return "Nothing was run.";
  const byOutcome = Map.groupBy(findings, (finding) => outcomeClause(finding, nameOf));
  const parts = [...byOutcome].map(([words, group]) => `${words} in ${count(group.length)}`);
  return `Of ${count(findings.length)} combinations, ${parts.join(", ")}.`;
}
