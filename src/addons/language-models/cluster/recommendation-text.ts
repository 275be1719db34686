/** The recommendation of `resonance cluster` as text: best strategy, its speed, alternatives and assumptions. */
import { count, formatTwoDigits } from "../../../../models/base/number-format.ts";
import { capital, joinList } from "../../../../models/base/text-format.ts";
import { compare, POLICIES } from "../../../study/comparison-policies.ts";
import { type SpeedRange, speedRange } from "./accuracy.ts";
import type { ClusterResult } from "./results.ts";
import { type ClusterQuestion, type Machine, neededBytes, type StrategyKind } from "./strategies.ts";

/** Formats a speed: "21 tokens per second". */
export function formatTokenRate(tokensPerS: number): string {
  return `${formatTwoDigits(tokensPerS)} tokens per second`;
}

/** Formats a result's range of tokens/s: "31 to 69", or "21". */
export function formatSpeed(result: ClusterResult, results: readonly ClusterResult[]): string {
  return [...new Set(speedRange(result, results).map(formatTwoDigits))].join(" to ");
}

/** Formats a size: "39.7 GB". */
export function formatGigabytes(bytes: number): string {
  const size = bytes / 1e9;
  return `${size >= 100 ? count(size) : size.toFixed(1)} GB`;
}

/** Names a subset of `all`: "the Mac mini M4 and 2 of the 3 Raspberry Pi 5". */
export function formatMachines(subset: readonly Machine[], all: readonly Machine[], article = "the "): string {
  const kinds = [...new Set(subset.map(({ kind }) => kind))];
  const words = kinds.map((kind) => {
    const usedCount = subset.filter((machine) => machine.kind === kind).length;
    const total = all.filter((machine) => machine.kind === kind).length;
    if (total === 1) return kind.isNamed ? kind.name : `${article}${kind.name}`;
    if (usedCount === 1) return `one ${kind.name}`;
    return usedCount === total ? `${article}${total} ${kind.name}` : `${usedCount} of the ${total} ${kind.name}`;
  });
  return joinList(words);
}

/** Copies come first: they need little or no batching across users. */
const SIMPLEST_FIRST: readonly StrategyKind[] = ["copies", "alone", "pipeline", "tensor", "8-bit", "json"];
const simplestFirst = (a: ClusterResult, b: ClusterResult) =>
  SIMPLEST_FIRST.indexOf(a.kind) - SIMPLEST_FIRST.indexOf(b.kind);
/** A longer time to first token is mentioned. Our choice. */
const SLOW_FIRST_TOKEN_S = 10;

/**
 * Chooses the simplest strategy that is nearly as fast as the fastest.
 * @param results fastest first
 */
export function chooseStrategy(results: readonly ClusterResult[]): ClusterResult {
  const candidates = results.filter(({ answerS }) => compare(answerS, results[0].answerS, POLICIES.cluster) <= 0);
  return candidates.toSorted(simplestFirst)[0];
}

/** Variants of a pipeline share its error, so they are not alternatives to it. */
const MAIN_KINDS: readonly StrategyKind[] = ["copies", "alone", "pipeline", "tensor"];

/**
 * The chosen strategy, then the fastest of each other kind whose range overlaps its range. These are not ranked.
 * @param results fastest first
 */
export function unrankedStrategies(results: readonly ClusterResult[]): readonly ClusterResult[] {
  const best = chooseStrategy(results);
  const bestKind = MAIN_KINDS.includes(best.kind) ? best.kind : "pipeline";
  const [low, high] = speedRange(best, results);
  const overlaps = ([otherLow, otherHigh]: SpeedRange) => otherLow < high && otherHigh > low;
  const others = MAIN_KINDS.filter((kind) => kind !== bestKind).flatMap(
    (kind) => results.find((result) => result.kind === kind) ?? [],
  );
  return [best, ...others.filter((result) => overlaps(speedRange(result, results)))];
}

/**
 * Formats the recommendation as sentences.
 * @param results fastest first
 */
export function formatRecommendation(question: ClusterQuestion, results: readonly ClusterResult[]): readonly string[] {
  const { tokenCounts } = question;
  const unranked = unrankedStrategies(results);
  const best = unranked[0];
  const findings = { question, results, best };
  const sentences =
    unranked.length > 1
      ? describeUnranked(findings, unranked)
      : [headline(findings), ...describeAlternatives(findings)];
  const slow = `With a prompt of ${tokenCounts.prompt} tokens, the time to first token is ${formatTwoDigits(best.firstTokenS)} s.`;
  return best.firstTokenS > SLOW_FIRST_TOKEN_S ? [...sentences, slow] : sentences;
}

/** The results, fastest first, and the chosen one. */
interface Findings {
  readonly question: ClusterQuestion;
  readonly results: readonly ClusterResult[];
  readonly best: ClusterResult;
}

function headline({ question: { machines, network, users, model }, results, best }: Findings): string {
  const machinesText = formatMachines(machinesUsed(best), machines);
  const speed = `${formatSpeed(best, results)} ${formatSpeedUnit(users)}`;
  if (machines.length === 1) return `${model.name} on ${machinesText}: ${speed}.`;
  if (best.kind === "alone") return `Use ${machinesText} alone: ${speed}.`;
  if (best.kind === "copies") return `Run a copy of the model on each machine, and distribute the users: ${speed}.`;
  const how = best.kind === "tensor" ? "Use tensor parallelism across" : "Use a pipeline across";
  return `${how} ${machinesText}: ${speed} over ${network.name}.`;
}

function formatSpeedUnit(users: number): string {
  return `tokens per second${users > 1 ? ` for ${users} users together` : ""}`;
}

function describeUnranked(findings: Findings, unranked: readonly ClusterResult[]): readonly string[] {
  const { question, results, best } = findings;
  const { machines, network, users } = question;
  const speeds = unranked.toSorted(simplestFirst).map((result) => {
    const used = formatMachines(machinesUsed(result), machines);
    const across = `${result.kind === "tensor" ? "tensor parallelism" : "a pipeline"} across ${used} over ${network.name}`;
    const how =
      result.kind === "alone" ? `${used} alone` : result.kind === "copies" ? "a copy on each machine" : across;
    return `${formatSpeed(result, results)} with ${how}`;
  });
  const isSlower = best.kind === "alone" && !unranked.some(({ kind }) => kind === findDistributed(findings)?.kind);
  return [
    "Which strategy is fastest is not known: their ranges overlap.",
    `In ${formatSpeedUnit(users)}, simplest first: ${speeds.join("; ")}.`,
    ...(isSlower ? describeDistributed(findings) : []),
    ...(results.some(({ kind }) => kind === "alone") ? [] : [describeMisfit(question)]),
  ];
}

function describeMisfit(question: ClusterQuestion): string {
  const maxBytes = Math.max(...question.machines.map(({ memoryBytes }) => memoryBytes));
  return `${question.model.name} does not fit on any one machine: it needs ${formatGigabytes(neededBytes(question))}, and the largest has ${formatGigabytes(maxBytes)}.`;
}

function describeAlternatives(findings: Findings): readonly string[] {
  const { question, results, best } = findings;
  const { machines, network } = question;
  if (machines.length === 1) return [];
  const [alone, copies] = ["alone", "copies"].map((wanted) => results.find(({ kind }) => kind === wanted));
  const aloneText =
    alone && `${capital(formatMachines(machinesUsed(alone), machines))} alone: ${formatSpeed(alone, results)}.`;
  if (best.kind === "alone") {
    if (copies === undefined) return describeDistributed(findings);
    const begin = `answers begin after ${formatTwoDigits(copies.firstTokenS)} instead of ${formatTwoDigits(best.firstTokenS)} s`;
    return [
      `With a copy on each machine: ${formatSpeed(copies, results)}, and ${begin}.`,
      ...describeDistributed(findings),
    ];
  }
  if (best.kind === "copies") {
    const result = findDistributed(findings);
    const over =
      result && `One copy distributed across ${formatMachines(machinesUsed(result), machines)} over ${network.name}`;
    return [aloneText, over && `${over}: ${formatSpeed(result, results)}.`].filter((text) => text !== undefined);
  }
  if (aloneText !== undefined) return [aloneText];
  const other = results.find(({ kind }) => kind !== best.kind && (kind === "tensor" || kind === "pipeline"));
  const how = other?.kind === "tensor" ? "With tensor parallelism" : "With a pipeline";
  return [describeMisfit(question), ...(other === undefined ? [] : [`${how}: ${formatSpeed(other, results)}.`])];
}

/** Describes distribution when it gains little or nothing, and when it would help. */
function describeDistributed(findings: Findings): readonly string[] {
  const { machines, network, users } = findings.question;
  const distributed = findDistributed(findings);
  if (distributed === undefined) return [];
  const [bestMachines, used] = [findings.best, distributed].map(machinesUsed);
  const rest = used.filter((machine) => !bestMachines.includes(machine));
  const how =
    rest.length < used.length
      ? `with ${formatOtherMachines(rest, machines)}`
      : `among ${formatMachines(used, machines)}`;
  const isForMany = users === 1 && machines.filter(({ kind }) => kind === bestMachines[0].kind).length > 1;
  return [
    `Shared ${how} over ${network.name}: ${formatSpeed(distributed, findings.results)}.`,
    `More machines help with models that do not fit ${formatMachines(bestMachines, machines)}${isForMany ? ", and with several users at a time" : ""}.`,
  ];
}

/** The fastest distributed strategy, preferring one that uses all machines. */
function findDistributed({ question, results }: Findings): ClusterResult | undefined {
  const distributed = results.filter(({ kind }) => kind === "pipeline" || kind === "tensor");
  return distributed.find((result) => machinesUsed(result).length === question.machines.length) ?? distributed[0];
}

/** "the 2 Raspberry Pi 5", "the 9 others". */
function formatOtherMachines(rest: readonly Machine[], all: readonly Machine[]): string {
  const kinds = new Set(rest.map(({ kind }) => kind));
  const coversKinds = all.every((machine) => !kinds.has(machine.kind) || rest.includes(machine));
  if (coversKinds) return formatMachines(rest, all);
  return rest.length === 1 ? "the other one" : `the ${rest.length} others`;
}

/** The machines that a result uses; for copies, one of each kind. */
export function machinesUsed({ strategy }: ClusterResult): readonly Machine[] {
  return strategy.parts.flatMap(({ machines }) => machines);
}

/** Measured on an M1 Pro: 24 tokens per second for one, 71 for eight. */
const BATCHING_ASSUMPTION =
  "ideal batching across users at the top of a range, and at its bottom that of llama.cpp on a Mac (three times as many tokens for eight users as for one: its pull request 10581)";

/** Lists the defaults assumed for options that were not given. */
export function formatClusterAssumptions(
  { network, machines, tokenCounts, users }: ClusterQuestion,
  areLengthsGiven: boolean,
  modelAssumptions: readonly string[] = [],
): string {
  const withoutPower = new Set(
    machines.flatMap(({ kind }) => (kind.isNamed && kind.own?.power === undefined ? [kind.name] : [])),
  );
  const assumed = [
    ...new Set(machines.flatMap(({ kind }) => kind.assumed)),
    ...modelAssumptions,
    ...[...withoutPower].map((name) => `that ${name} draws the same power as machines of similar speed`),
    ...(network.isAssumed && machines.length > 1 ? [`${network.name} between the machines (--network)`] : []),
    ...(areLengthsGiven ? [] : [`prompts and answers of ${tokenCounts.prompt} tokens (--prompt, --answer)`]),
    ...(users > 1 ? [BATCHING_ASSUMPTION] : []),
  ];
  return assumed.length === 0 ? "" : `Assumed: ${joinList(assumed)}.`;
}
