/** Accuracy of cluster predictions against published measurements. */
import { formatShare } from "../../../../models/base/number-format.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { estimate, type Split } from "./estimate.ts";
import { parseMachines } from "./machines.ts";
import { parseClusterNetwork } from "./network-option.ts";
import { publishedTokensPerS } from "./published/published-run.ts";
import { publishedRuns } from "./published/published-runs.ts";
import type { ClusterResult } from "./results.ts";

const NAMES = { pipeline: "pipelines", tensor: "tensor parallelism" } as const;
type Kind = keyof typeof NAMES;

/** Typical of published runs, where the KV cache is negligible. */
const TOKEN_COUNTS = { prompt: 1, answer: 100 };

/**
 * Relative errors for published clusters (0.1: predicted 10 % too fast), using the catalogue's machines as a user would. Excludes runs used
 * to fit a constant.
 */
export function predictionErrors(
  kind: Kind,
  minMachines = 1,
  maxMachines = Number.POSITIVE_INFINITY,
): readonly number[] {
  return publishedRuns.flatMap((run) => {
    const { board, isFitted, cluster } = run;
    const { model, machines, settings, network } = cluster;
    if (board === undefined || isFitted || settings.split !== kind) return [];
    if (machines.length < minMachines || machines.length > maxMachines) return [];
    const speeds = machines.map(() => parseMachines(board)[0].speed);
    const shares = machines.map((_, index) =>
      kind === "tensor"
        ? { layers: model.layers, part: 1 / machines.length, output: 1 / machines.length }
        : { layers: settings.layers![index], part: 1, output: Number(index === machines.length - 1) },
    );
    const split: Split = { kind, machines: speeds, shares, users: 1, batch: 1 };
    const { tokensPerS } = estimate(model, split, parseClusterNetwork(network.network), TOKEN_COUNTS);
    return [tokensPerS / publishedTokensPerS(run) - 1];
  });
}

/** States the accuracy for the kinds of split in the results; "" if there is none. */
export function accuracyText(results: readonly ClusterResult[]): string {
  const kinds = (["pipeline", "tensor"] as const).filter((kind) => results.some((result) => result.kind === kind));
  if (kinds.length === 0) return "";
  const errors = kinds.map((kind) => {
    const all = predictionErrors(kind).toSorted((error, other) => Math.abs(error) - Math.abs(other));
    const fast = all.filter((error) => error > 0).length;
    const median = Math.abs(all[all.length >> 1]);
    return `${formatShare(median)} for ${NAMES[kind]} (${all.length} published clusters, ${fast} of them slower than predicted, the worst by ${formatShare(Math.abs(all.at(-1)!))})`;
  });
  return `The median error against published measurements is ${joinList(errors)}. Ranges span the measured speeds of such clusters relative to their predictions, without the slowest tenth.${largeClusterNote(results)}`;
}

/** Size from which published clusters were much slower than predicted. */
const MANY = 8;

/** Lowest and highest plausible tokens/s. */
export type SpeedRange = readonly [low: number, high: number];

/** Batching b users gave b to this power times the tokens of one: 71 instead of 24 a second for eight (llama.cpp, pull request 10581). */
const BATCHING_EXPONENT = Math.log(71 / 24) / Math.log(8);

/** The predicted speed, scaled by what published clusters reached. One machine with one user has no range: its speed is fitted. */
export function speedRange({ tokensPerS, strategy }: ClusterResult, results: readonly ClusterResult[]): SpeedRange {
  const { kind, machines, users } = strategy.parts[0].split;
  const batch = Math.max(...strategy.parts.map(({ split }) => split.batch));
  const batched = tokensPerS * batch ** (BATCHING_EXPONENT - 1);
  if (kind === "one-machine") return [batched, tokensPerS];
  const sizes = kind === "pipeline" ? [] : machines.length < MANY ? [1, MANY - 1] : [MANY];
  const reached = predictionErrors(kind, ...sizes)
    .map((error) => 1 / (1 + error))
    .toSorted((factor, other) => factor - other);
  // Rounded outwards to tenths, since a few clusters do not locate the ends more exactly.
  const low = (batched * Math.floor(10 * reached[Math.floor(reached.length / 10)])) / 10;
  const high = tokensPerS * Math.max(1, Math.ceil(10 * reached.at(-1)!) / 10);
  // For one user the stages of a pipeline take turns, so no error lets it overtake a machine that is predicted to be faster.
  const faster = results.filter((result) => result.kind === "alone" && result.tokensPerS >= tokensPerS);
  const isCapped = kind === "pipeline" && users === 1 && faster.length > 0;
  const cap = isCapped ? Math.max(...faster.map((result) => result.tokensPerS)) : high;
  return [low, Math.min(high, cap)];
}

/** Caveat for tensor parallelism over a large cluster. */
function largeClusterNote(results: readonly ClusterResult[]): string {
  const split = results.find(({ kind }) => kind === "tensor")?.strategy.parts.flatMap(({ machines }) => machines) ?? [];
  if (split.length < MANY) return "";
  const reached = predictionErrors("tensor", MANY).map((error) => 1 / (1 + error));
  const min = Math.min(...reached);
  const max = Math.max(...reached);
  return ` The ${reached.length} clusters of ${MANY} or more machines reached ${formatShare(min)} to ${formatShare(max)} of the prediction; the cause is not known.`;
}
