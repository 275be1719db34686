/** Configuration shared by an inference cluster: the model, its partition and message sizes. */
import type { Machine } from "../../mesh/machine.ts";
import type { LanguageModel } from "./language-model.ts";
import type { InferenceStep } from "./message.ts";
import type { TokenBatch, ModelShare } from "./token-work.ts";

export interface InferenceNetwork {
  readonly model: LanguageModel;
  /** Participants; the first issues prompts and emits tokens. */
  readonly machines: readonly Pick<Machine, "name" | "address">[];
  /** Whether every node participates. */
  readonly isAlone: boolean;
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
export function batchForStep({ groups, promptTokens }: InferenceNetwork, { group, written }: InferenceStep): TokenBatch {
  const users = groups[group]!;
  if (written === 0) return { users, tokens: promptTokens, before: 0 };
  return { users, tokens: 1, before: promptTokens + written - 1 };
}

/** Tokens of all conversations at full length, which size the KV cache. */
export function contextTokens({ groups, promptTokens, answerTokens }: InferenceNetwork): number {
  return groups.reduce((sum, users) => sum + users, 0) * (promptTokens + answerTokens);
}
