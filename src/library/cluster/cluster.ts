/** Finds the best way to run a language model on given machines and a network, by generating and simulating a scenario. */
import type { Study } from "../../experiment/sweep/study.ts";
import { type DraftSweepOptions, sweepDraft } from "../sweep/drafted-sweep.ts";
import { SCENARIO_FILE } from "../sweep/study-files.ts";
import { hasConverged, type ClusterResult, collectResults } from "./answer.ts";
import { tooLargeSentences } from "./larger.ts";
import { type MachineKind, parseMachines } from "./machines.ts";
import { type ResolvedModel, resolveModel } from "./model.ts";
import { parseClusterNetwork } from "./network.ts";
import { formatMachines, formatTokenRate } from "./phrases.ts";
import { needsReplications, groupIntoRounds, buildClusterScenario } from "./scenario.ts";
import { formatRecommendation, formatClusterAssumptions } from "./sentences.ts";
import { expectedSpeed, expandMachineKinds, type ClusterQuestion, type Strategy, listStrategies } from "./ways.ts";
import { ClusterError } from "./words.ts";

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
