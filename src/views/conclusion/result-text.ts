/** The sentences of the released `verdict` and `savings`, and of a running study's leader. */

import { significant } from "../../../reports/answer/cell-text.ts";
import { count, formatCountWithNoun } from "../../../reports/number-format.ts";
import { describeMetric } from "../../run/metrics/registry.ts";
import { meanOf } from "../../run/statistics/averages.ts";
import { splitOutliers, unseenShare } from "../../run/statistics/outliers.ts";
import { ELIMINATION_MIN_SEEDS } from "../../run/statistics/paired-comparison.ts";
import { eventNoun, isInference } from "../../study/candidates.ts";
import {
  type AttributedSaving,
  concludeStudy,
  type Decision,
  EQUIVALENCE_MARGIN,
  type GroupDecision,
  type GroupFinding,
  hasChoice,
  hasStatedLimits,
  isEligible,
  isFindingSettled,
  isRunning,
  LIFE_HORIZON_YEARS,
  type Rival,
  type SavingSource,
  STUDY_ALPHA,
  type StudyVerdict,
  sumReliability,
  tieMargin,
  toComparableStudy,
  toVerdict,
} from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";
import { type ArmNamer, armNames } from "../protocols/arm-names.ts";
import { CONGESTED, formatSeeds, joinList } from "../protocols/metric-text.ts";
import { lifeNotes, quotedArms } from "./life-notes.ts";
import {
  comparisonText,
  errorText,
  findingTerms,
  objectiveTerms,
  percentOf,
  quantityRatio,
  ratioSentence,
  unequalErrorClause,
} from "./ratio-text.ts";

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
    headline: `${findingSentence(finding, nameOf)}.${finding.moreWorlds ? ` About ${formatCountWithNoun(finding.moreWorlds, "more seed")} may settle it.` : ""}`,
    remarks: findingRemarks(finding, nameOf),
  }));
  return {
    ...verdict,
    circumstances,
    headline: circumstances.length === 1 ? circumstances[0].headline : overviewSentence(decision.groups, nameOf),
    confidence: methodNotes(decision, verdict.circumstances),
  };
}

/** A finding as a sentence without its full stop. */
export function findingSentence(finding: GroupFinding, nameOf: ArmNamer): string {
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

/** Why a protocol is not eligible, as the rest of a sentence after its name. */
export function failureClause({ failure, arm, missedLimits, state }: Omit<Rival, "side">): string {
  if (missedLimits.length > 0) return `misses ${joinList(missedLimits)}`;
  if (failure === undefined)
    return state === "out" ? "has no value for the objective" : state === "doubt" ? "seems to miss a limit" : "";
  const { failing, share, best, allowed } = failure;
  if (failing === "silent") return isInference(arm) ? "generates no token" : "reports no messages";
  if (failing === "undelivered") return `has a PDR of ${percentOf(share)} (best: ${percentOf(best!)})`;
  const limit = allowed === undefined ? `best: ${percentOf(best!)}` : `allowed: ${percentOf(allowed)}`;
  const events = sumReliability(arm).holdsStates ? "changes" : eventNoun(arm.kind);
  return `misses ${percentOf(share)} of the ${events} (${limit})`;
}

/** Outliers and busy hours are mentioned if they move the log ratio by this much. Our choice. */
const NOTABLE_SHIFT = 0.2 * EQUIVALENCE_MARGIN;

/** What the ratio hides: a better third protocol, outliers, busy hours, and congestion in a minority of the seeds. */
function findingRemarks(finding: GroupFinding, nameOf: ArmNamer): readonly string[] {
  const { rivals, third, comparison, ratios, quietRatios } = finding;
  const terms = findingTerms(finding);
  if (comparison === undefined) return [];
  const remarks: string[] = [];
  const ratio = (logs: readonly number[]) => significant(quantityRatio({ mean: meanOf(logs) }, terms).value);
  const shift = (logs: readonly number[]) => Math.abs(comparison.mean - meanOf(logs));
  const isThirdAsGood = third !== undefined && (third.comparison.outcome === "equal" || third.comparison.mean < 0);
  if (isThirdAsGood && isFindingSettled(finding)) {
    const best = rivals.find(({ state }) => state === "counts")!;
    remarks.push(
      `${comparisonText(nameOf(third.arm), nameOf(best.arm), third.comparison, terms)}${unequalErrorClause(third.arm, best.arm)}.`,
    );
  }
  const { ordinary, outliers } = splitOutliers(ratios);
  if (outliers.length > 0 && shift(ordinary) >= NOTABLE_SHIFT)
    remarks.push(`Without ${formatCountWithNoun(outliers.length, "outlier")}, the ratio is ${ratio(ordinary)}.`);
  if (quietRatios.length > 0 && shift(quietRatios) >= Math.max(NOTABLE_SHIFT, Math.abs(comparison.mean) / 2))
    remarks.push(`Without the busiest tenth of the time, the ratio is ${ratio(quietRatios)}.`);
  for (const { arm } of rivals) {
    const loads = arm.worlds.flatMap((run) => run?.channelLoad?.max ?? []);
    const congested = loads.filter((load) => load > CONGESTED).length;
    if (congested > 0 && 2 * congested <= loads.length)
      remarks.push(`The channel is congested with ${nameOf(arm)} in ${congested} of ${formatSeeds(loads.length)}.`);
  }
  return remarks;
}

function outcomeClause(group: GroupDecision, nameOf: ArmNamer): string {
  const { outcome, leaders } = group;
  if (outcome === "winner") return `${nameOf({ ...leaders[0].arm, choices: {} })} is best`;
  if (outcome === "tie") return `the best are within ${percentOf(tieMargin(group))}`;
  return outcome === "none" ? "none is eligible" : "the ranking is not certain";
}

/** Which seeds chose the settings, and which gave the figures. */
export function choiceText({ study, groups, isUnconfirmed }: Decision): string {
  const { added, search } = study;
  if (search !== undefined)
    return `Settings were chosen on ${formatSeeds(search.choosingSeeds)}; the figures are from ${count(study.seeds.length)} fresh ones.`;
  if (added !== undefined && !isUnconfirmed)
    return `Settings were chosen on ${formatSeeds(added.choosingSeeds)}; the figures are from ${count(added.seeds.length)} fresh ones.`;
  if (groups.some(({ tuning }) => tuning.choosingSeeds > 0))
    return "Seeds 1, 5, 9 … chose the settings; the figures are from the others.";
  return `The same seeds chose the settings and gave the figures${hasStatedLimits(study) ? "" : "; verdict.require confirms a choice on fresh ones"}.`;
}

/** "Of 3 combinations, MQTT is best in 1, Resonance is best in 2." */
function overviewSentence(findings: readonly GroupDecision[], nameOf: ArmNamer): string {
  if (findings.length === 0) return "Nothing was run.";
  const byOutcome = Map.groupBy(findings, (finding) => outcomeClause(finding, nameOf));
  const parts = [...byOutcome].map(([words, group]) => `${words} in ${count(group.length)}`);
  return `Of ${count(findings.length)} combinations, ${parts.join(", ")}.`;
}

/** Events in a smaller share of the seeds than this are called rare. */
const RARE_SHARE = 0.1;

function methodNotes(decision: Decision, findings: readonly GroupFinding[]): readonly string[] {
  const {
    study: { arms },
    rule,
  } = decision;
  const { kind, read } = rule.question.objective;
  const counts = findings.flatMap(({ outcome, comparison }) => (outcome !== "open" && comparison?.worlds) || []);
  const seeds = Math.min(...counts);
  const method = [
    !rule.isSequential
      ? `Protocols are compared by paired ${percentOf(1 - STUDY_ALPHA)} t intervals.`
      : `The sequential test uses anytime-valid ${percentOf(1 - STUDY_ALPHA)} confidence sequences for the median${findings.length === 1 ? "" : ", jointly over all combinations"}.`,
    kind === "firstBattery" && read !== undefined && `Lifetimes count up to ${LIFE_HORIZON_YEARS} years.`,
    hasChoice(decision) && choiceText(decision),
    unseenShare(seeds, STUDY_ALPHA) > RARE_SHARE &&
      kind !== "tokenTime" &&
      `An outlier that occurs with one seed in ten may be missing from ${formatSeeds(seeds)}.`,
  ];
  const dropped = `Protocols that cost at least 1.5 times as much as the best over ${formatSeeds(ELIMINATION_MIN_SEEDS)} were not simulated further.`;
  return [
    ...(counts.length === 0 ? [] : method.filter((one) => one !== false)),
    ...(arms.every(isRunning) ? [] : [dropped]),
    ...lifeNotes(decision.study, quotedArms(decision)),
  ];
}

/**
 * The leading protocol while a study is running: "Resonance uses 0.880 times the energy of MQTT", or "Resonance leads in 7 of 12"
 * combinations. `undefined` before a seed is complete.
 */
export function leaderText(study: Study): string | undefined {
  const { rule, groups } = concludeStudy(study, { isSequential: false });
  const led = groups.filter(({ entries }) => entries.length > 1 && isEligible(entries[0]));
  if (led.length === 0 || !rule.question.hasObjective) return undefined;
  const nameOf = armNames(toComparableStudy(study));
  if (led.length === 1) {
    const [first, second] = led[0].entries;
    const { ratio } = led[0].leads.get(second)!;
    if (ratio === undefined || !isEligible(second)) return `${nameOf(first.arm)} leads`;
    const terms = objectiveTerms(rule.question.objective);
    return (
      ratioSentence(nameOf(first.arm), nameOf(second.arm), { value: ratio.mean }, terms) +
      unequalErrorClause(first.arm, second.arm)
    );
  }
  const names = led.map(({ entries: [{ arm }] }) => nameOf(rule.comparesSettings ? arm : { ...arm, choices: {} }));
  const [leader] = [...Map.groupBy(names, (name) => name)].toSorted(([, a], [, b]) => b.length - a.length);
  return `${leader![0]} leads in ${count(leader![1].length)} of ${count(led.length)}`;
}

const PART_TITLES: { readonly [part in SavingSource]: string } = {
  silence: "Filtering",
  form: "Payload format",
  transport: "Datagrams instead of MQTT over TCP",
  vectors: "Vectors instead of numbers",
  route: "Routing",
};

/** The effect of one difference between protocols, as data and as a sentence. */
export interface Saving extends Pick<AttributedSaving, "part" | "alsoDiffersIn" | "comparison" | "missedMore"> {
  readonly sentence: string;
  /** Ids of the two arms. */
  readonly from: string;
  readonly to: string;
}

/** All differences, each with its sentence. */
export function describeSavings({ study, rule }: Decision, attributed: readonly AttributedSaving[]): readonly Saving[] {
  const [terms, nameOf] = [objectiveTerms(rule.question.objective), armNames(study)];
  return attributed.map((one) => {
    const { part, alsoDiffersIn, from, to, comparison, missedMore } = one;
    const ratio = comparisonText(nameOf(to), nameOf(from), comparison, terms);
    const unfair =
      missedMore === 0
        ? ""
        : `, but misses ${percentOf(Math.abs(missedMore))} ${missedMore > 0 ? "more" : "fewer"} of the alarms, so the two are not comparable`;
    const also = alsoDiffersIn.length === 0 ? "" : `, together with differences in ${joinList(alsoDiffersIn)}`;
    const sentence = `${PART_TITLES[part]}${also}: ${ratio} over ${formatSeeds(comparison.worlds)}${unequalErrorClause(to, from)}${unfair}.`;
    return { ...one, sentence, from: from.id, to: to.id };
  });
}
