/** Configuration shared by an inference cluster: the model, its partition and message sizes. */

import { streamKey } from "../../../../../models/base/random.ts";
import { sumOf } from "../../../../../models/base/sums.ts";
import type { Machine, MachineSpeed } from "../../../../../sim/protocol/framework/machine.ts";
import { type ProtocolContext, ProtocolSettingError } from "../../../../../sim/protocol/framework/protocol-model.ts";
import type { LanguageModel } from "./language-model.ts";
import type { InferenceStep } from "./message.ts";
import { languageModels } from "./model-catalogue.ts";
import { effectiveSpeed, layerTimeUs, partitionLayers } from "./pipeline-partition.ts";
import type { InferenceSettings } from "./settings.ts";
import { createStateSizer } from "./state-message-size.ts";
import type { ModelShare, TokenBatch } from "./step-work.ts";

export interface InferenceNetwork {
  readonly model: LanguageModel;
  /** Participants; the first issues prompts and emits tokens. */
  readonly machines: readonly Pick<Machine, "name" | "address">[];
  /** Whether every node participates. */
  readonly hasAllNodes: boolean;
  /** Each machine's share of the model. */
  readonly shares: readonly ModelShare[];
  /** Users per batch. */
  readonly groups: readonly number[];
  readonly promptTokens: number;
  readonly answerTokens: number;
  /** Message size for the states of this many tokens, bytes. */
  readonly stateBytes: (tokens: number) => number;
  /** Software overhead per pipeline hand-over. */
  readonly handlingUs: number;
  /** All-reduces per layer, and whether they go through the first machine. */
  readonly sums: { readonly perLayer: number; readonly through: "all" | "first" };
  /** Time without a token after which the prompt is repeated. */
  readonly tokenTimeoutUs: number;
}

/** The batch that a step computes: the whole prompt first, then one token. */
export function batchForStep(
  { groups, promptTokens }: InferenceNetwork,
  { group, written }: InferenceStep,
): TokenBatch {
  const users = groups[group];
  if (written === 0) return { users, tokens: promptTokens, before: 0 };
  return { users, tokens: 1, before: promptTokens + written - 1 };
}

/** Tokens of all conversations at full length, which size the KV cache. */
export function contextTokens({ groups: batchSizes, promptTokens, answerTokens }: InferenceNetwork): number {
  return sumOf(batchSizes) * (promptTokens + answerTokens);
}

/** Our choice: a token times out after this multiple of the compute time, plus a network allowance. */
const TOKEN_TIMEOUT = { times: 10, networkUs: 60e6 } as const;

/** The named or user-defined model. */
export function resolveModel({ model }: InferenceSettings): LanguageModel {
  return typeof model === "string" ? languageModels[model] : { ...model, name: "this model", source: "the scenario" };
}

/**
 * The participating machines; only the first for `one-machine`.
 * @throws ProtocolSettingError for a duplicate name
 */
export function selectMachines(settings: InferenceSettings, { machines }: ProtocolContext): readonly Machine[] {
  const { machines: names, split } = settings;
  const all = machines?.() ?? [];
  if (names !== undefined && new Set(names).size < names.length)
    throw new ProtocolSettingError("A machine is named twice.", ["machines"], "name each once");
  if (names !== undefined || split !== "pipeline") {
    const participants =
      names === undefined ? all : names.flatMap((name) => all.filter((machine) => machine.name === name));
    return split === "one-machine" ? participants.slice(0, 1) : participants;
  }
  const model = resolveModel(settings);
  const timeUs = (machine: Machine) => layerTimeUs(model, effectiveSpeed(model, machine));
  return [...all].sort((machine, other) => timeUs(other) - timeUs(machine));
}

/**
 * Splits the model among the machines.
 * @throws ProtocolSettingError if the split is impossible
 */
function assignShares(
  settings: InferenceSettings,
  model: LanguageModel,
  machines: readonly MachineSpeed[],
): readonly ModelShare[] {
  const { split, layers, users, prompt, answer } = settings;
  if (split === "tensor") {
    checkHeads(model, machines.length);
    const part = 1 / machines.length;
    const outputShare = (index: number) => (settings.sums.through === "all" ? part : Number(index === 0));
    return machines.map((_, index) => ({ layers: model.layers, part, output: outputShare(index) }));
  }
  if (machines.length > model.layers)
    throw new ProtocolSettingError(
      `More machines (${machines.length}) than the ${model.layers} layers of ${model.name}.`,
      ["machines"],
      "name fewer",
    );
  const partition =
    split === "pipeline" && layers !== undefined
      ? layers
      : partitionLayers(model, machines, { users, tokens: users * (prompt + answer) });
  const sum = sumOf(partition);
  if (partition.length !== machines.length || sum !== model.layers)
    throw new ProtocolSettingError(
      `${partition.length} machines with ${sum} layers; there are ${machines.length} machines, and ${model.name} has ${model.layers} layers.`,
      ["layers"],
      "assign layers to each machine, or omit this",
    );
  return partition.map((count, index) => ({ layers: count, part: 1, output: index === partition.length - 1 ? 1 : 0 }));
}

/** @throws ProtocolSettingError unless the machine count divides the KV heads */
function checkHeads({ name, keyHeads }: LanguageModel, machines: number): void {
  if (keyHeads % machines === 0) return;
  const divisors = Array.from({ length: keyHeads }, (_, i) => i + 1).filter((divisor) => keyHeads % divisor === 0);
  throw new ProtocolSettingError(
    `The ${keyHeads} key heads of ${name} cannot be split across ${machines} machines.`,
    ["machines"],
    `name ${divisors.join(" or ")} of them, or write split: pipeline`,
  );
}

/**
 * Builds the cluster configuration from the settings.
 * @throws ProtocolSettingError for inconsistent settings
 */
export function buildInferenceNetwork(settings: InferenceSettings, context: ProtocolContext): InferenceNetwork {
  const model = resolveModel(settings);
  const machines = selectMachines(settings, context);
  const speeds = machines.map((machine) => effectiveSpeed(model, machine));
  const shares = assignShares(settings, model, speeds);
  const { users, batch, prompt, answer, states, format, kept, handling, sums } = settings;
  const batchSizes = Array.from({ length: Math.ceil(users / batch) }, (_, group) =>
    Math.min(batch, users - group * batch),
  );
  const key = context.networkKey ?? streamKey("inference", "encoder");
  const computingUs = speeds.reduce((sum, speed, index) => {
    const { layers, part } = shares[index];
    return sum + layers * part * layerTimeUs(model, speed, prompt);
  }, 0);
  return {
    ...{ model, machines, shares, groups: batchSizes, sums },
    hasAllNodes: machines.length === context.machines?.().length,
    promptTokens: prompt,
    answerTokens: answer,
    stateBytes: createStateSizer(key, model.width, { states, format, kept }),
    handlingUs: handling,
    tokenTimeoutUs: TOKEN_TIMEOUT.networkUs + TOKEN_TIMEOUT.times * users * computingUs,
  };
}
