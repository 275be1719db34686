/**
 * Finds the best way to run a language model on given machines: {@link parseCluster} → {@link simulateCluster} → findings, which
 * `answer.ts` presents. Loading this file does not load the simulator, so that wrong names are reported at once.
 */

import type { DraftSweepOptions } from "../../../features/sweep/drafted-sweep.ts";
import { SCENARIO_FILE } from "../../../study/store/study-files.ts";
import type { Study } from "../../../study/study.ts";
import { buildClusterScenario, groupIntoRounds, needsReplications } from "./cluster-scenario.ts";
import { parseMachines } from "./machines.ts";
import { type ResolvedModel, resolveModel } from "./model-option.ts";
import { ClusterError } from "./name-matching.ts";
import { parseClusterNetwork } from "./network-option.ts";
import { formatClusterAssumptions, formatMachines } from "./recommendation-text.ts";
import { type ClusterResult, collectResults, hasConverged } from "./results.ts";
import { type ClusterQuestion, expandMachineKinds, listStrategies, type Strategy } from "./strategies.ts";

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
  readonly strategies: readonly Strategy[];
  readonly title: string;
  /** Defaults that were applied; "" if none. */
  readonly assumed: string;
}

export interface ClusterFindings extends ClusterQuery {
  /** Fastest first; empty if nothing could be simulated. */
  readonly results: readonly ClusterResult[];
  /** Absent if the model does not fit. */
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
export function parseCluster(input: ClusterInput): ClusterQuery {
  for (const name of ["users", "prompt", "answer"] as const) {
    const value = input[name] ?? 1;
    if (value < 1 || value > LIMITS[name]) throw new ClusterError(`--${name} must be between 1 and ${LIMITS[name]}.`);
  }
  const model = resolveModel(input.model, input.quantization);
  const kinds = parseMachines(input.machines);
  const question: ClusterQuestion = {
    ...{ model: model.model, machines: expandMachineKinds(kinds), network: parseClusterNetwork(input.network) },
    users: input.users ?? 1,
    tokenCounts: { prompt: input.prompt ?? DEFAULT_TOKENS, answer: input.answer ?? DEFAULT_TOKENS },
  };
  const areLengthsGiven = input.prompt !== undefined || input.answer !== undefined;
  const { machines, network } = question;
  const machinesText = kinds.length > 3 ? `${machines.length} machines` : formatMachines(machines, machines);
  const title = `${model.model.name} on ${machinesText}${machines.length > 1 ? `, over ${network.name}` : ""}`;
  const assumed = formatClusterAssumptions(question, areLengthsGiven, model.assumed);
  return { question, model, strategies: listStrategies(question), title, assumed };
}

/**
 * Simulates the relevant strategies until the results converge.
 * @throws {ScenarioError | SweepStoreError}
 */
export async function simulateCluster(
  query: ClusterQuery,
  sweepOptions: Omit<DraftSweepOptions, "code">,
): Promise<ClusterFindings> {
  const { question, model, strategies, title } = query;
  if (strategies.length === 0) return { ...query, results: [] };
  const { sweepDraft } = await import("../../../features/sweep/drafted-sweep.ts");
  const { checkStudyFolder } = await import("../../../features/sweep/study-folder.ts");
  checkStudyFolder(
    sweepOptions.folder,
    ROUND_PATHS.map(([file]) => file),
  );
  const { codeIdentity } = await import("../../../bundle/code-identity.ts");
  const { ThreadPool } = await import("../../../platform/node/thread-pool.ts");
  const options = {
    ...sweepOptions,
    code: await codeIdentity(),
    threads: new ThreadPool(),
    beatenIn: () => new Set<string>(), // Drops no arm, but spreads the arms of one seed over threads.
    ...(needsReplications(question.network, question.machines) && { isEnough: hasConverged }),
  };
  const studies: Study[] = [];
  try {
    for (const [round, group] of groupIntoRounds(strategies).entries()) {
      const scenario = buildClusterScenario(title, question, model, group);
      studies.push(await sweepDraft(scenario, options, ROUND_PATHS[round]));
    }
  } finally {
    await options.threads.end();
  }
  return { ...query, results: collectResults(studies, strategies, question.tokenCounts), study: studies[0] };
}

/** Scenario file and result folder of each round, relative to the output folder. */
const ROUND_PATHS = [
  [SCENARIO_FILE, "."],
  ["others.yaml", "others"],
] as const;
