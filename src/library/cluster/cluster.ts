/** Finds the best way to run a language model on given machines and a network, by generating and simulating a scenario. */
import type { Study } from "../../experiment/sweep/study.ts";
import { type DraftedRuns, sweepDrafted } from "../sweep/drafted-sweep.ts";
import { SCENARIO_FILE } from "../sweep/study-files.ts";
import { isCertain, type Result, resultsIn } from "./answer.ts";
import { tooLargeSentences } from "./larger.ts";
import { type MachineKind, machinesOf } from "./machines.ts";
import { type AskedModel, modelOf } from "./model.ts";
import { networkOf } from "./network.ts";
import { machineWords, speedWords } from "./phrases.ts";
import { needsWorlds, roundsOf, scenarioOf } from "./scenario.ts";
import { answerSentences, assumedSentence } from "./sentences.ts";
import { expectedSpeed, listedMachines, type Question, type Way, waysOf } from "./ways.ts";
import { ClusterError } from "./words.ts";

/** Values of the command-line options of the same names. */
export interface SaidOfCluster {
  readonly model: string;
  readonly machines: string;
  readonly quantization?: string | undefined;
  readonly network?: string | undefined;
  readonly users?: number | undefined;
  readonly prompt?: number | undefined;
  readonly answer?: number | undefined;
}

/** A parsed and validated query. */
export interface AskedCluster {
  readonly question: Question;
  readonly model: AskedModel;
  /** Empty if the model does not fit the machines. */
  readonly ways: readonly Way[];
  readonly title: string;
  /** Defaults that were applied; "" if none. */
  readonly assumed: string;
}

/** The recommendation and the results behind it. */
export interface ClusterAnswer {
  readonly sentences: readonly string[];
  /** Fastest first; empty if nothing could be simulated. */
  readonly results: readonly Result[];
  readonly study?: Study;
}

/** Prompt and answer length, the default of `inference`. */
const TALK = 100;
/** Our choices, the same as in `inference`. */
const MOST = { users: 1000, prompt: 1_000_000, answer: 1_000_000 };

/**
 * Parses and validates the options.
 * @throws {ClusterError} for invalid input
 */
export function askedCluster(said: SaidOfCluster): AskedCluster {
  for (const name of ["users", "prompt", "answer"] as const) {
    const value = said[name] ?? 1;
    if (value < 1 || value > MOST[name]) throw new ClusterError(`--${name} has to be from 1 to ${MOST[name]}.`);
  }
  const model = modelOf(said.model, said.quantization);
  const kinds = machinesOf(said.machines);
  const question: Question = {
    ...{ model: model.model, machines: listedMachines(kinds), network: networkOf(said.network) },
    users: said.users ?? 1,
    talk: { prompt: said.prompt ?? TALK, answer: said.answer ?? TALK },
  };
  return {
    ...{ question, model, ways: waysOf(question), title: titleOf(question, kinds) },
    assumed: assumedSentence(question, said.prompt !== undefined || said.answer !== undefined, model.assumed),
  };
}

function titleOf({ model, machines, network }: Question, kinds: readonly MachineKind[]): string {
  const who = machineWords(machines, machines);
  const over = machines.length > 1 ? `, over ${network.name}` : "";
  return `${model.name} on ${kinds.length > 3 ? `${machines.length} machines` : who}${over}`;
}

/**
 * Simulates the relevant ways until the results converge.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function answeredCluster(asked: AskedCluster, runs: DraftedRuns): Promise<ClusterAnswer> {
  const { question, model, ways, title } = asked;
  if (ways.length === 0) return { sentences: tooLargeSentences(question), results: [] };
  const options = {
    ...runs,
    beatenIn: () => new Set<string>(), // Drops no arm, but spreads the arms of one seed over threads.
    ...(needsWorlds(question.network, question.machines) && { isEnough: isCertain }),
  };
  const studies: Study[] = [];
  for (const [round, some] of roundsOf(ways).entries()) {
    const scenario = scenarioOf(title, question, model, some);
    studies.push(await sweepDrafted(scenario, options, PLACES[round]));
  }
  const [study] = studies;
  const results = resultsIn(studies, ways, question.talk);
  if (results.length === 0) return { sentences: [unfinished(ways)], results, study: study! };
  const sentences = answerSentences(question, results);
  const isWhole = results.length === ways.length;
  return {
    sentences: isWhole ? sentences : [interim(results.length, ways.length), ...sentences],
    results,
    study: study!,
  };
}

/** Scenario file and result folder of each round, relative to the output folder. */
const PLACES = [
  [SCENARIO_FILE, "."],
  ["others.yaml", "others"],
] as const;

const interim = (done: number, all: number) =>
  `Interim answer: the time was enough for ${done} of ${all} ways to run it (--time).`;

/** Reports the analytical estimate when no simulation finished. */
function unfinished(ways: readonly Way[]): string {
  const best = ways.reduce((most, one) => (expectedSpeed(one) > expectedSpeed(most) ? one : most));
  const who = machineWords(best.parts[0]!.machines, best.parts[0]!.machines);
  return `No simulation was finished in this time: give it more (--time). By a formula, ${who} would write about ${speedWords(expectedSpeed(best))}.`;
}
