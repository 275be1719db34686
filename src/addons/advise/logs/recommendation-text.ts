/** Text of a protocol recommendation, shared by the terminal and the report page. */
import { formatCoarseDuration } from "../../../../models/base/durations.ts";
import { count, formatShare } from "../../../../models/base/number-format.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { capital, joinList } from "../../../../models/base/text-format.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { sideOf } from "../../../study/candidates.ts";
import { isSettled } from "../../../study/conclusion/index.ts";
import { medianOverRuns } from "../../../study/quartiles.ts";
import type { Study } from "../../../study/study.ts";
import { leadSentences } from "../../../views/conclusion/result-text.ts";
import type { ArmSummary } from "../../../views/protocols/arm-summary.ts";
import { CONGESTED, costClause, formatCostRange, missedClause, STALE_S } from "../../../views/protocols/metric-text.ts";
import { type AdviceEvaluation, MIN_SEEDS } from "./evaluation.ts";
import type { AdviceResult } from "./index.ts";
import { type AdviceQuestion, namesNoAlarm } from "./question.ts";
import { type AdvisedSettings, completedSeeds, type Recommendation } from "./recommendation.ts";
import { bestByMedianNode, bestInWorstCase, isTie, recommendedSummaries, tiedProtocols } from "./tie-breaking.ts";

/** Describes the reporting threshold: "changes above 0.5 °C", "every reading". */
export function thresholdText({ delta, further }: AdvisedSettings, question: AdviceQuestion): string {
  return [changeText(delta, question), ...further].join(" ");
}

function changeText(delta: number | undefined, { sensorUnit, isTextLog }: AdviceQuestion): string {
  if (delta === undefined) return isTextLog ? "every message" : "every reading";
  if (isTextLog) return delta === 0 ? "messages that differ from the last" : `messages at a distance above ${delta}`;
  return `changes above ${delta}${sensorUnit === undefined ? "" : ` ${sensorUnit}`}`;
}

/** The recommended protocol with its settings and results; the table has the others. */
export function formatHeadline(recommendation: Recommendation, question: AdviceQuestion, missing?: string): string {
  const { selected, decision, metric, study, best, unable } = recommendation;
  const start = interimPrefix(missing, study);
  if (selected === undefined) return `${start}There are no results yet.`;
  const results = costClause(selected, metric) + (namesNoAlarm(question) ? "" : `, and ${missedClause(selected)}`);
  const tied = isTie(recommendation) ? tieText(recommendation, question) : undefined;
  const summaryOf = (id: string) => best.find(({ arm }) => arm.id === id)!;
  const lead = leadSentences(decision, ({ id }) => summaryOf(id).label, study);
  const end = listWarnings(selected);
  if (tied !== undefined) {
    const choice = isSettled(decision) ? capital(tied) : `So far, ${tied}`;
    return [`${start}${choice}: ${results}.`, ...delayNotes(tiedProtocols(recommendation)), ...end].join(" ");
  }
  if (recommendedSummaries(recommendation).length === 0) {
    const outcome =
      decision.outcome === "none" ? "No protocol meets the reliability target." : "The ranking is not certain.";
    return [start + outcome, ...lead, `With ${selected.label}, ${results}.`, ...end].join(" ");
  }
  const runnerUp = best.find((summary) => summary !== selected && !unable.has(summary));
  const comparisons = runnerUp ? [`With ${runnerUp.label} it is ${formatCostRange(runnerUp, metric)}.`] : lead;
  const use = `${start}Use ${selected.label}${setupText(selected, recommendation, question)}: ${results}.`;
  return [use, ...comparisons, ...end].join(" ");
}

/** "MQTT and Resonance are equally good, so take MQTT on …"; `undefined` where the best has no equal. */
function tieText(recommendation: Recommendation, question: AdviceQuestion): string | undefined {
  const tied = tiedProtocols(recommendation);
  const [first, ...others] = tied;
  if (others.length === 0) return undefined;
  const chosen = recommendedSummaries(recommendation);
  const inTable = others.filter((summary) => chosen.includes(summary) || sideOf(summary.arm) !== "other");
  // Nothing outlasts the battery's shelf life, whatever else one might try.
  const subject =
    first.isAtShelfLife && tied.length === recommendation.best.length
      ? "all protocols"
      : joinList([first, ...(inTable.length > 0 ? inTable : others)].map(({ label }) => label));
  const breaksTie = (select: typeof bestInWorstCase) => select(tied, recommendation.metric).size < tied.length;
  const why = breaksTie(bestByMedianNode)
    ? "; for the median node,"
    : breaksTie(bestInWorstCase)
      ? "; for the worst case,"
      : ", so";
  return `${subject} are equally good${why} take ${first.label}${setupText(first, recommendation, question)}`;
}

/** Names the tied protocols that report an alarm, or its end, much later than the first. */
function delayNotes([first, ...others]: readonly ArmSummary[]): readonly string[] {
  const isLate = ({ arm, staleS = 0 }: ArmSummary) =>
    staleS >= STALE_S || arm.worlds.some((run) => (run?.detectionDelayS?.max ?? 0) >= STALE_S);
  const late = isLate(first) ? [] : others.filter(isLate).map(({ label }) => label);
  return late.length === 0 ? [] : [`With ${joinList(late, "or")}, some alarms are raised or cleared much later.`];
}

/** Below this PDR the headline mentions it. Own choice. */
const MIN_PDR = 0.9;

/** Drawbacks of the recommended protocol, one sentence each. */
function listWarnings({ arm, staleS = 0, delivered }: ArmSummary): readonly string[] {
  const load = medianOverRuns(arm, ({ channelLoad }) => channelLoad?.max) ?? 0;
  return [
    staleS >= STALE_S && `The gateway clears an alarm up to ${formatCoarseDuration(staleS * US_PER_S)} after its end.`,
    delivered < MIN_PDR && `The PDR is only ${formatShare(delivered)}.`,
    load > CONGESTED && `The channel is congested: its load reaches ${formatShare(Math.min(1, load))}.`,
  ].filter((sentence) => sentence !== false);
}

/** The headline, preceded by a warning if the log is short. If mains power is unspecified, it covers both cases. */
export function fullHeadline(advice: AdviceResult): string {
  const { question, missing, onBatteries, study } = advice;
  if (onBatteries === undefined) return shortLogNote(question) + formatHeadline(advice, question, missing);
  const start = shortLogNote(question) + interimPrefix(missing, study);
  const choice = choiceText(advice);
  if (onBatteries === "unknown")
    return `${start}With mains-powered relays, ${choice}. The best choice without them is not known yet.`;
  const other = choiceText(onBatteries);
  if (choice === other) return `${start}With or without mains-powered relays, ${choice}.`;
  return `${start}With mains-powered relays, ${choice}. Without, ${other}.`;
}

/** The settings that a two-case headline omits, with and without mains-powered relays; otherwise empty. */
export function settingSentences(advice: AdviceResult): readonly string[] {
  const { onBatteries } = advice;
  if (onBatteries === undefined) return [];
  const withMains = settingText(advice);
  const other = onBatteries === "unknown" ? undefined : settingText(onBatteries);
  if (withMains === other) return withMains === undefined ? [] : [`${capital(withMains)}.`];
  return [
    ...(withMains === undefined ? [] : [`With mains-powered relays, ${withMains}.`]),
    ...(other === undefined ? [] : [`Without, ${other}.`]),
  ];
}

function interimPrefix(missing: string | undefined, study: Study): string {
  if (missing === undefined) return "";
  const done = completedSeeds(study);
  const why = done < MIN_SEEDS ? missing : `${count(done)} seeds were too few for a conclusive result`;
  return `Interim answer: ${why}. `;
}

/** A log with fewer readings is not representative. Our choice. */
const MIN_READINGS = 50;

/** Warns that the log is too short (with a trailing space); otherwise "". */
export function shortLogNote({ readings, isTextLog }: AdviceQuestion): string {
  const total = sumBy(readings.series, ({ timesUs }) => timesUs.length);
  if (total >= MIN_READINGS) return "";
  const noun = isTextLog ? "message" : "reading";
  return `The log has only ${count(total)} ${total === 1 ? noun : `${noun}s`}, so this result is unreliable. `;
}

/** "take MQTT-SN: the network lifetime is 5 years": the rest of a sentence. */
function choiceText(evaluation: AdviceEvaluation): string {
  const { best, decision, metric } = evaluation;
  const first = best[0];
  const cost = costClause(first, metric);
  if (settingText(evaluation) !== undefined) return `take ${first.label}: ${cost}`;
  if (decision.outcome === "none") return "no protocol meets the reliability target";
  return `it is not certain which is best; with ${first.label}, ${cost}`;
}

/** "use MQTT-SN on Thread or Zigbee nodes, report changes above 0.5 °C and poll every 4 min"; `undefined` where nothing is recommended. */
function settingText(evaluation: AdviceEvaluation): string | undefined {
  const { question } = evaluation;
  const [chosen] = recommendedSummaries(evaluation);
  return tieText(evaluation, question) ?? (chosen && `use ${chosen.label}${setupText(chosen, evaluation, question)}`);
}

/** " on Thread or Zigbee nodes, report changes above 0.5 °C and poll every 4 min". */
function setupText(summary: ArmSummary, { adviceFor }: Recommendation, question: AdviceQuestion): string {
  const advice = adviceFor(summary);
  return ` on ${question.power.hardware}, ${question.isTextLog ? "send" : "report"} ${thresholdText(advice, question)} and ${advice.radio}`;
}

/** The preliminary result, shown while further runs confirm it. */
export function previewText({ best: [first], metric }: Recommendation): string {
  if (first === undefined) return "";
  return `Preliminary: with ${first.label}, ${costClause(first, metric)}. Confirming on fresh seeds.`;
}
