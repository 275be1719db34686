/** Analytical speed estimate for a split model. It selects what to simulate and for how long, and identifies the bottleneck. */
import { streamKey } from "../../../../models/base/random.ts";
import { BITS_PER_BYTE, US_PER_S } from "../../../../models/base/units.ts";
import type { MachineSpeed } from "../../../../sim/protocol/framework/machine.ts";
import type { LanguageModel } from "../protocol/inference/language-model.ts";
import { createStateSizer, type Format } from "../protocol/inference/state-message-size.ts";
import { type ModelShare, stepWork, type TokenBatch } from "../protocol/inference/step-work.ts";
import type { ClusterNetwork } from "./network-option.ts";

/** A component of the time per token. */
export type CostKind =
  "memory bandwidth" | "arithmetic" | "time per layer" | "network delay" | "network rate" | "program";

export interface SpeedEstimate {
  /** Summed over users. */
  readonly tokensPerS: number;
  /** Time from prompt to first token. */
  readonly firstUs: number;
  readonly limit: CostKind;
  /** Messages per token. */
  readonly messages: number;
}

/** Assignment of the model's parts to machines, and the user load. */
export interface Split {
  readonly kind: "one-machine" | "pipeline" | "tensor";
  readonly machines: readonly MachineSpeed[];
  readonly shares: readonly ModelShare[];
  readonly users: number;
  /** Users whose tokens are computed together. */
  readonly batch: number;
  readonly format?: Format;
  readonly states?: "f16" | "i8";
}

export interface TokenCounts {
  readonly prompt: number;
  readonly answer: number;
}

/** The default of `inference`, fitted to published exo pipelines. */
const HANDLING_US = 1800;
const ALL_REDUCES_PER_LAYER = 2;

type Costs = Readonly<Partial<Record<CostKind, number>>>;

/** Estimates the speed of a split, and its bottleneck. */
export function estimate(
  model: LanguageModel,
  split: Split,
  network: ClusterNetwork,
  counts: TokenCounts,
): SpeedEstimate {
  const { users, batch, machines } = split;
  const decode = stepTime(model, split, network, {
    users: batch,
    tokens: 1,
    before: counts.prompt + counts.answer / 2,
  });
  const prefill = stepTime(model, split, network, { users: batch, tokens: counts.prompt, before: 0 });
  const groups = Math.ceil(users / batch);
  // In a pipeline, machines work on different groups at once, so the slowest sets the rate.
  const cycleUs = Math.max(decode.totalUs, groups * decode.longestUs);
  return {
    tokensPerS: (users * US_PER_S) / cycleUs,
    firstUs: Math.max(prefill.totalUs, groups * prefill.longestUs),
    limit: maxBy(Object.entries(cycleUs > decode.totalUs ? decode.longest : decode.all), ([, us]) => us)[0] as CostKind,
    messages: split.kind === "tensor" ? 2 * model.layers * machines.length * (machines.length - 1) : machines.length,
  };
}

/** The costs of one step: of all machines and messages, and of the slowest machine. */
function stepTime(model: LanguageModel, split: Split, network: ClusterNetwork, batch: TokenBatch) {
  const { kind, machines, shares } = split;
  const computing = machines.map((machine, index) => computingCosts(model, machine, shares[index], batch));
  const longest = maxBy(computing, sumOf);
  const sequential = kind === "tensor" ? [longest] : computing;
  const all = sequential.concat(messageCosts(model, split, network, batch)).reduce(addCosts);
  return { all, totalUs: sumOf(all), longest, longestUs: sumOf(longest) };
}

function computingCosts(model: LanguageModel, machine: MachineSpeed, share: ModelShare, batch: TokenBatch): Costs {
  const { operations, bytes, layers = 0 } = stepWork(model, share, batch, 0);
  const arithmeticUs = (US_PER_S * operations) / machine.operationsPerS;
  const memoryUs = (US_PER_S * bytes) / machine.bytesPerS;
  return {
    "time per layer": layers * machine.layerUs,
    ...(arithmeticUs > memoryUs ? { arithmetic: arithmeticUs } : { "memory bandwidth": memoryUs }),
  };
}

function messageCosts(model: LanguageModel, split: Split, network: ClusterNetwork, batch: TokenBatch): Costs {
  const { oneWayUs, bitRate } = network;
  const { kind, machines, format = "v-frame", states = "f16" } = split;
  const others = machines.length - 1;
  if (others === 0) return {};
  const bytes = stateSizer(model.width, format, states)(batch.users * batch.tokens);
  const sendingUs = (US_PER_S * BITS_PER_BYTE * bytes) / bitRate;
  if (kind === "pipeline")
    return {
      "network delay": machines.length * oneWayUs,
      "network rate": others * sendingUs,
      program: others * HANDLING_US,
    };
  const allReduces = ALL_REDUCES_PER_LAYER * model.layers;
  return { "network delay": (allReduces + 2) * oneWayUs, "network rate": allReduces * others * sendingUs };
}

const stateSizers = new Map<string, (tokens: number) => number>();

/** Cached, since encoding a state takes milliseconds. */
function stateSizer(width: number, format: Format, states: "f16" | "i8"): (tokens: number) => number {
  const key = `${width} ${format} ${states}`;
  const sizer =
    stateSizers.get(key) ?? createStateSizer(streamKey("inference", "encoder"), width, { states, format, kept: 1 });
  stateSizers.set(key, sizer);
  return sizer;
}

function addCosts(costs: Costs, other: Costs): Costs {
  const names = new Set([...Object.keys(costs), ...Object.keys(other)]) as Set<CostKind>;
  return Object.fromEntries([...names].map((name) => [name, (costs[name] ?? 0) + (other[name] ?? 0)]));
}

function sumOf(costs: Costs): number {
  return Object.values(costs).reduce((sum, us) => sum + us, 0);
}

/** The first of the items with the largest value. */
export function maxBy<T>(items: readonly T[], value: (item: T) => number): T {
  return items.reduce((best, next) => (value(next) > value(best) ? next : best));
}
