/** Finds the best way to run a language model on given machines and a network, by generating and simulating a scenario. */

import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { Study } from "../../study/study.ts";
import { capital, joinList } from "../../views/protocols/metric-text.ts";
import type { DraftSweepOptions } from "../sweep/drafted-sweep.ts";
import { sweepDraft } from "../sweep/drafted-sweep.ts";
import { buildClusterScenario, groupIntoRounds, needsReplications } from "./cluster-scenario.ts";
import { estimate } from "./estimate.ts";
import { bySize, sizedName } from "./machine-names.ts";
import type { MachineKind } from "./machines.ts";
import { parseMachines } from "./machines.ts";
import type { ResolvedModel } from "./model-option.ts";
import { resolveModel } from "./model-option.ts";
import { ClusterError } from "./name-matching.ts";
import { parseClusterNetwork } from "./network-option.ts";
import {
  formatClusterAssumptions,
  formatGigabytes,
  formatMachines,
  formatRecommendation,
  formatTokenRate,
} from "./recommendation-text.ts";
import type { ClusterResult } from "./results.ts";
import { collectResults, hasConverged } from "./results.ts";
import type { ClusterQuestion, Strategy } from "./strategies.ts";
import { expandMachineKinds, expectedSpeed, listStrategies, neededBytes } from "./strategies.ts";

// Suggests hardware for a model that does not fit the user's machines.

/** Additional machines of the user's kind to try. Our choice. */
const MAX_EXTRA = 16;
/** Alternative computers to suggest. */
const MAX_OTHERS = 2;

/** Explains how much memory is missing and which machines would suffice. */
export function tooLargeSentences(question: ClusterQuestion): readonly string[] {
  const { model, machines } = question;
  const needed = neededBytes(question);
  const there = machines.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
  const who = capital(formatMachines(machines, machines));
  const holding =
    machines.length === 1
      ? `${who} has ${formatGigabytes(there)} for models`
      : `${who} have ${formatGigabytes(there)} for models together`;
  const missing =
    needed > there ? `: ${formatGigabytes(needed - there)} are missing` : ", but their parts do not fit each memory";
  const enough = [...suggestMore(question), ...suggestOthers(question, needed)];
  return [
    `${model.name} does not fit. It takes ${formatGigabytes(needed)}, and ${lowerArticle(holding, who)}${missing}.`,
    ...(enough.length === 0 ? [] : [`${capital(joinList(enough, "or"))} would do.`]),
    "Fewer bits for its weights make it smaller (--quantization q3).",
  ];
}

/** Leaves proper names unchanged. */
function lowerArticle(text: string, who: string): string {
  return who.startsWith("The ") || who.startsWith("One ") ? text.charAt(0).toLowerCase() + text.slice(1) : text;
}

/** "2 more Mac mini M4". */
function suggestMore(question: ClusterQuestion): readonly string[] {
  const kinds = [...new Set(question.machines.map(({ kind }) => kind))];
  const largest = kinds.reduce((most, one) => (one.speed.memoryBytes > most.speed.memoryBytes ? one : most));
  for (let more = 1; more <= MAX_EXTRA; more++) {
    const all: readonly MachineKind[] = kinds.map((kind) =>
      kind === largest ? { ...kind, count: kind.count + more } : kind,
    );
    if (listStrategies({ ...question, machines: expandMachineKinds(all) }).length > 0)
      return [`${more} more ${largest.isNamed ? `like ${largest.name}` : largest.name}`];
  }
  return [];
}

/** The smallest computers that fit the model alone. */
function suggestOthers(question: ClusterQuestion, needed: number): readonly string[] {
  const { model, network, users, talk } = question;
  return bySize
    .filter(({ board }) => board.models.keptBytes >= needed)
    .slice(0, MAX_OTHERS)
    .map((computer) => {
      const [kind] = parseMachines(computer.id);
      const shares = [{ layers: model.layers, part: 1, output: 1 }];
      const split = { kind: "one-machine", machines: [kind!.speed], shares, users, batch: users } as const;
      const { tokensPerS } = estimate(model, split, network, talk);
      return `a ${sizedName(computer)} alone (about ${formatTokenRate(tokensPerS)})`;
    });
}

/** Values of the command-line options of the same names. */
export interface ClusterInput {
  readonly model: string;
  readonly machines: string;
  readonly quantization?: string | undefined;
  readonly network?: string | undefined;
  readonly users?: number | undefined;
  readonly prompt?: number | undefined;
  readonly answer?: number | undefined;
}

/** A parsed and validated query. */
export interface ClusterQuery {
  readonly question: ClusterQuestion;
  readonly model: ResolvedModel;
  /** Empty if the model does not fit the machines. */
  readonly ways: readonly Strategy[];
  readonly title: string;
  /** Defaults that were applied; "" if none. */
  readonly assumed: string;
}

/** The recommendation and the results behind it. */
export interface ClusterAnswer {
  readonly sentences: readonly string[];
  /** Fastest first; empty if nothing could be simulated. */
  readonly results: readonly ClusterResult[];
  readonly study?: Study;
}

/** Prompt and answer length, the default of `inference`. */
const DEFAULT_TOKENS = 100;
/** Our choices, the same as in `inference`. */
const LIMITS = { users: 1000, prompt: 1_000_000, answer: 1_000_000 };

/**
 * Parses and validates the options.
 * @throws {ClusterError} for invalid input
 */
export function parseCluster(said: ClusterInput): ClusterQuery {
  for (const name of ["users", "prompt", "answer"] as const) {
    const value = said[name] ?? 1;
    if (value < 1 || value > LIMITS[name]) throw new ClusterError(`--${name} has to be from 1 to ${LIMITS[name]}.`);
  }
  const model = resolveModel(said.model, said.quantization);
  const kinds = parseMachines(said.machines);
  const question: ClusterQuestion = {
    ...{ model: model.model, machines: expandMachineKinds(kinds), network: parseClusterNetwork(said.network) },
    users: said.users ?? 1,
    talk: { prompt: said.prompt ?? DEFAULT_TOKENS, answer: said.answer ?? DEFAULT_TOKENS },
  };
  return {
    ...{ question, model, ways: listStrategies(question), title: titleOf(question, kinds) },
    assumed: formatClusterAssumptions(question, said.prompt !== undefined || said.answer !== undefined, model.assumed),
  };
}

function titleOf({ model, machines, network }: ClusterQuestion, kinds: readonly MachineKind[]): string {
  const who = formatMachines(machines, machines);
  const over = machines.length > 1 ? `, over ${network.name}` : "";
  return `${model.name} on ${kinds.length > 3 ? `${machines.length} machines` : who}${over}`;
}

/**
 * Simulates the relevant ways until the results converge.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function simulateCluster(asked: ClusterQuery, runs: DraftSweepOptions): Promise<ClusterAnswer> {
  const { question, model, ways, title } = asked;
  if (ways.length === 0) return { sentences: tooLargeSentences(question), results: [] };
  const options = {
    ...runs,
    beatenIn: () => new Set<string>(), // Drops no arm, but spreads the arms of one seed over threads.
    ...(needsReplications(question.network, question.machines) && { isEnough: hasConverged }),
  };
  const studies: Study[] = [];
  for (const [round, some] of groupIntoRounds(ways).entries()) {
    const scenario = buildClusterScenario(title, question, model, some);
    studies.push(await sweepDraft(scenario, options, ROUND_PATHS[round]));
  }
  const [study] = studies;
  const results = collectResults(studies, ways, question.talk);
  if (results.length === 0) return { sentences: [fallbackText(ways)], results, study: study! };
  const sentences = formatRecommendation(question, results);
  const isWhole = results.length === ways.length;
  return {
    sentences: isWhole ? sentences : [interim(results.length, ways.length), ...sentences],
    results,
    study: study!,
  };
}

/** Scenario file and result folder of each round, relative to the output folder. */
const ROUND_PATHS = [
  [SCENARIO_FILE, "."],
  ["others.yaml", "others"],
] as const;

const interim = (done: number, all: number) =>
  `Interim answer: the time was enough for ${done} of ${all} ways to run it (--time).`;

/** Reports the analytical estimate when no simulation finished. */
function fallbackText(ways: readonly Strategy[]): string {
  const best = ways.reduce((most, one) => (expectedSpeed(one) > expectedSpeed(most) ? one : most));
  const who = formatMachines(best.parts[0]!.machines, best.parts[0]!.machines);
  return `No simulation was finished in this time: give it more (--time). By a formula, ${who} would write about ${formatTokenRate(expectedSpeed(best))}.`;
}
