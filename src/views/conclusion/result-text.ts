/** The sentences beside an answer: the leader's ratio, why others are barred, the method, and the savings. */

import { count, formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { meanOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { significant } from "../../../reports/answer/cell-text.ts";
import { splitOutliers, unseenShare } from "../../run/statistics/outliers.ts";
import { ELIMINATION_MIN_SEEDS } from "../../run/statistics/paired-comparison.ts";
import { eventNoun, isInference } from "../../study/candidates.ts";
import {
  type AttributedSaving,
  concludeStudy,
  type Decision,
  type DecisionEntry,
  EQUIVALENCE_MARGIN,
  type GroupDecision,
  hasChoice,
  hasStatedLimits,
  isEligible,
  isRunning,
  isSettled,
  LIFE_HORIZON_YEARS,
  logCostRatios,
  offPeakCost,
  type SavingSource,
  STUDY_ALPHA,
  sumReliability,
  toComparableStudy,
} from "../../study/conclusion/index.ts";
import { type Arm, hasFind, isLaterQualityUnknown, type Study } from "../../study/study.ts";
import { findGain, type Objection } from "../../study/versus/objection.ts";
import { type ArmNamer, armNames } from "../protocols/arm-names.ts";
import { CONGESTED, formatSeeds } from "../protocols/metric-text.ts";
import { objectionClause } from "../versus/objection-text.ts";
import { FORMS } from "./answer-forms.ts";
import { lifeNotes, quotedArms } from "./life-notes.ts";
import {
  comparisonText,
  formatJudgedShare,
  objectiveTerms,
  type QuantityTerms,
  quantityRatio,
  ratioSentence,
  unequalErrorClause,
} from "./ratio-text.ts";

type BarredArm = DecisionEntry["target"] & { readonly arm: Arm; readonly missedLimits: readonly string[] };

/** Why an entry is not eligible, as a sentence. */
export function barredSentence(
  { arm, target, state, limits, isLaterQualityUnknown }: DecisionEntry,
  nameOf: ArmNamer,
): string {
  if (isLaterQualityUnknown) return FORMS.laterUnknown({ name: nameOf(arm) });
  const missedLimits = [...new Set(limits.flatMap(({ limit, status }) => (status === "missed" ? limit.text : [])))];
  const doubt = state === "doubt" ? ", which is not significant" : "";
  return `${nameOf(arm)} ${failureClause({ ...target, arm, state, missedLimits })}${doubt}.`;
}

function uncomparedText(objection: Objection, name: string, other: string): string {
  return `costs of ${name} and ${other} are not compared, because ${objectionClause(objection, [name, other])}`;
}

/** The best entry against the runner-up, and what that ratio hides; or else why there is no such pair. */
export function leadSentences(
  { entries, leads, rule, tuning }: GroupDecision,
  nameOf: ArmNamer,
  study: Study,
): readonly string[] {
  const { objective, hasObjective } = rule.question;
  const rivals = entries.filter(({ arm }) => !arm.readsTruth).slice(0, 2);
  if (rivals.length < 2 || !hasObjective) return [];
  if (!rivals.every(isEligible))
    return rivals.flatMap((rival) => (isEligible(rival) ? [] : barredSentence(rival, nameOf)));
  const { ratio: measured, gaps, worlds } = leads.get(rivals[1])!;
  if (measured === undefined || worlds === 0) return [];
  const [a, b] = rivals.map(({ arm }) => arm);
  const { ratio, objection } = findGain(study, rivals, measured);
  if (objection) return [`The ${uncomparedText(objection, nameOf(a), nameOf(b))}.`];
  const terms = objectiveTerms(objective);
  const lead = ratioSentence(nameOf(a), nameOf(b), { value: ratio!.mean, ...ratio!.interval }, terms);
  const quietRatios =
    objective.kind === "other" ? [] : logCostRatios(a, b, tuning.judging, objective.kind, offPeakCost);
  return [
    `${lead} over ${formatSeeds(worlds)}${unequalErrorClause(study, a, b)}.`,
    ...pairRemarks({ rivals, ratios: gaps, quietRatios }, terms, nameOf),
  ];
}

/** Why a protocol is not eligible, as the rest of a sentence after its name. */
function failureClause({ failure, arm, missedLimits, state }: BarredArm): string {
  if (missedLimits.length > 0) return `misses ${joinList(missedLimits)}`;
  const doubt = isLaterQualityUnknown(arm) ? "may miss a limit as its charge falls" : "seems to miss a limit";
  if (failure === undefined) return state === "out" ? "has no value for the objective" : state === "doubt" ? doubt : "";
  const { failing, share, best, allowed } = failure;
  if (failing === "silent") return isInference(arm) ? "generates no token" : "reports no messages";
  if (failing === "undelivered") return `has a PDR of ${formatJudgedShare(share)} (best: ${formatJudgedShare(best!)})`;
  if (failing === "commands")
    return `has a command PDR of ${formatJudgedShare(share)} (needed: ${formatJudgedShare(allowed!)})`;
  const limit = allowed === undefined ? `best: ${formatJudgedShare(best!)}` : `allowed: ${formatJudgedShare(allowed)}`;
  const events = sumReliability(arm).holdsStates ? "changes" : eventNoun(arm.kind);
  return `misses ${formatJudgedShare(share)} of the ${events} (${limit})`;
}

/** Outliers and busy hours are mentioned if they move the log ratio by this much. Our choice. */
const NOTABLE_SHIFT = 0.2 * EQUIVALENCE_MARGIN;

/** Two compared arms, with the logarithms of their cost ratios by seed: over whole runs, and without their busiest tenth. */
interface ComparedPair {
  readonly rivals: readonly Pick<DecisionEntry, "arm">[];
  readonly ratios: readonly number[];
  readonly quietRatios: readonly number[];
}

/** What a ratio hides: outliers, busy hours, and congestion in a minority of the seeds. */
function pairRemarks(
  { rivals, ratios, quietRatios }: ComparedPair,
  terms: QuantityTerms,
  nameOf: ArmNamer,
): readonly string[] {
  const mean = meanOf(ratios);
  const remarks: string[] = [];
  const ratio = (logs: readonly number[]) => significant(quantityRatio({ mean: meanOf(logs) }, terms).value);
  const shift = (logs: readonly number[]) => Math.abs(mean - meanOf(logs));
  const { ordinary, outliers } = splitOutliers(ratios);
  if (outliers.length > 0 && shift(ordinary) >= NOTABLE_SHIFT)
    remarks.push(`Without ${formatCountOf(outliers.length, "outlier")}, the ratio is ${ratio(ordinary)}.`);
  if (quietRatios.length > 0 && shift(quietRatios) >= Math.max(NOTABLE_SHIFT, Math.abs(mean) / 2))
    remarks.push(`Without the busiest tenth of the time, the ratio is ${ratio(quietRatios)}.`);
  for (const { arm } of rivals) {
    const loads = arm.worlds.flatMap((run) => run?.channelLoad?.max ?? []);
    const congested = loads.filter((load) => load > CONGESTED).length;
    if (congested > 0 && 2 * congested <= loads.length)
      remarks.push(`The channel is congested with ${nameOf(arm)} in ${congested} of ${formatSeeds(loads.length)}.`);
  }
  return remarks;
}

/** Which seeds chose the settings, and which gave the figures. */
export function choiceText({ study, groups, isUnconfirmed }: Decision): string {
  const { added, search } = study;
  if (search !== undefined)
    return `Settings were chosen on ${formatSeeds(search.choosingSeeds)}; the figures are from ${count(study.seeds.length)} fresh ones.`;
  if (added !== undefined && !isUnconfirmed)
    return `Settings were chosen on ${formatSeeds(added.choosingSeeds)}; the figures are from ${hasFind(study) ? "at least " : ""}${count(added.seeds.length)} fresh ones.`;
  if (groups.some(({ tuning }) => tuning.choosingSeeds > 0))
    return "Seeds 1, 5, 9 … chose the settings; the figures are from the others.";
  return `The same seeds chose the settings and gave the figures${hasStatedLimits(study) ? "" : "; verdict.require confirms a choice on fresh ones"}.`;
}

/** Events in a smaller share of the seeds than this are called rare. */
const RARE_SHARE = 0.1;

/** The method and its limits, each a sentence. */
export function methodNotes(decision: Decision): readonly string[] {
  const {
    study: { arms },
    rule,
    groups,
  } = decision;
  const { kind, read } = rule.question.objective;
  const final = groups.filter((group) => rule.question.hasObjective && (group.isSpent || isSettled(group)));
  const counts = final.flatMap(({ entries, leads }) => leads.get(entries[1])?.worlds || []);
  const seeds = Math.min(...counts);
  const method = [
    !rule.isSequential
      ? `Protocols are compared by paired ${formatShare(1 - STUDY_ALPHA)} t intervals.`
      : `The sequential test uses anytime-valid ${formatShare(1 - STUDY_ALPHA)} confidence sequences for the median${groups.length === 1 ? "" : ", jointly over all combinations"}.`,
    kind === "firstBattery" && read !== undefined && `Lifetimes count up to ${LIFE_HORIZON_YEARS} years.`,
    hasChoice(decision) && choiceText(decision),
    unseenShare(seeds, STUDY_ALPHA) > RARE_SHARE &&
      kind !== "tokenTime" &&
      `An outlier that occurs with one seed in ten may be missing from ${formatSeeds(seeds)}.`,
  ];
  const dropped = `Protocols that cost at least 1.5 times as much as the best over ${formatSeeds(ELIMINATION_MIN_SEEDS)} were not simulated further.`;
  return [
    ...(counts.length === 0 ? [] : method.filter((sentence) => sentence !== false)),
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
    const { ratio } = findGain(study, [first, second], led[0].leads.get(second)!.ratio);
    if (ratio === undefined || !isEligible(second)) return `${nameOf(first.arm)} leads`;
    const terms = objectiveTerms(rule.question.objective);
    return (
      ratioSentence(nameOf(first.arm), nameOf(second.arm), { value: ratio.mean }, terms) +
      unequalErrorClause(study, first.arm, second.arm)
    );
  }
  const names = led.map(({ entries: [{ arm }] }) => nameOf(rule.comparesSettings ? arm : { ...arm, choices: {} }));
  const [leader] = [...Map.groupBy(names, (name) => name)].toSorted(([, a], [, b]) => b.length - a.length);
  return `${leader[0]} leads in ${count(leader[1].length)} of ${count(led.length)}`;
}

const PART_TITLES: { readonly [part in SavingSource]: string } = {
  silence: "Filtering",
  form: "Payload format",
  transport: "Transport",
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
export function describeSavings(
  { study, rule, groups }: Decision,
  attributed: readonly AttributedSaving[],
): readonly Saving[] {
  const terms = objectiveTerms(rule.question.objective);
  const nameOf = armNames(study);
  return attributed.map((saving) => {
    const { part, alsoDiffersIn, from, to, comparison, missedMore } = saving;
    const misses =
      missedMore === 0
        ? ""
        : `misses ${formatJudgedShare(Math.abs(missedMore))} ${missedMore > 0 ? "more" : "fewer"} of the alarms`;
    const unfair = misses && `, but ${misses}, so the two are not comparable`;
    const also = alsoDiffersIn.length === 0 ? "" : `, together with differences in ${joinList(alsoDiffersIn)}`;
    const [own, other] = [to, from].map((arm) => ({
      arm,
      entry: groups[0].entries.find((entry) => entry.arm.protocol === arm.protocol)!,
    }));
    const { ratio, objection } = findGain(
      study,
      [own, other],
      comparisonText(nameOf(to), nameOf(from), comparison, terms),
    );
    const effect = objection
      ? `the ${uncomparedText(objection, nameOf(to), nameOf(from))}${misses && `; the former ${misses}`}`
      : `${ratio} over ${formatSeeds(comparison.worlds)}${unequalErrorClause(study, to, from)}${unfair}`;
    const sentence = `${PART_TITLES[part]}${also}: ${effect}.`;
    return { ...saving, sentence, from: from.id, to: to.id };
  });
}
