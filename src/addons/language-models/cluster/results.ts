/** Extracts simulation results for each strategy of distributing a language model. */

import { medianOf } from "../../../../models/base/median.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import type { Arm, Measures, Study } from "../../../study/study.ts";
import type { CostKind, TokenCounts } from "./estimate.ts";
import type { Strategy, StrategyKind, StrategyPart } from "./strategies.ts";

/** Performance of one strategy. */
export interface ClusterResult {
  readonly kind: StrategyKind;
  readonly strategy: Strategy;
  /** Generation rate, summed over users. */
  readonly tokensPerS: number;
  /** Time from prompt to first token. */
  readonly firstTokenS: number;
  /** Time from prompt to last token. */
  readonly answerS: number;
  /** Energy of the participating machines per generated token. */
  readonly tokenJ: number;
  readonly limit: CostKind;
}

/** Results of the simulated strategies, shortest response time first. */
export function collectResults(
  studies: readonly Study[],
  strategies: readonly Strategy[],
  tokenCounts: TokenCounts,
): readonly ClusterResult[] {
  const arms = studies.flatMap((study) => study.arms);
  const results = strategies.flatMap((strategy): ClusterResult[] => {
    const parts = strategy.parts.flatMap((part) => {
      const arm = arms.find(({ protocol }) => protocol === part.protocol);
      return (arm && measurePart(arm, part, tokenCounts)) ?? [];
    });
    if (parts.length < strategy.parts.length) return [];
    const tokensPerS = sumBy(parts, (part) => part.tokensPerS);
    const firstTokenS = Math.max(...parts.map((part) => part.firstTokenS));
    const answerS = Math.max(...parts.map((part) => part.answerS));
    const tokenJ = sumBy(parts, (part) => part.tokenJ * part.tokensPerS) / tokensPerS;
    const { limit } = strategy.parts[0].expected;
    return [{ kind: strategy.kind, strategy, tokensPerS, limit, firstTokenS, answerS, tokenJ }];
  });
  return results.toSorted((result, other) => result.answerS - other.answerS);
}

/** Medians over the runs; `undefined` if no token was generated. */
function measurePart({ worlds }: Arm, { times, split }: StrategyPart, { answer }: TokenCounts) {
  const productive = worlds.filter((run) => typeof run?.tokensPerS === "number");
  if (productive.length === 0) return undefined;
  const median = (read: (run: Measures) => number) => medianOf(productive.map((run) => read(run!)));
  const tokensPerS = median((run) => run.tokensPerS!);
  const firstTokenS = median((run) => run.firstTokenS?.p50 ?? 0);
  const perTokenS = split.users / tokensPerS;
  const tokenJ = median((run) => run.answerTokenJ ?? 0);
  return { tokensPerS: times * tokensPerS, firstTokenS, answerS: firstTokenS + (answer - 1) * perTokenS, tokenJ };
}

/** Relative difference up to which speeds count as equal, as in study conclusions. */
const TOLERANCE = 0.05;

/** Whether more seeds are unnecessary: each arm's speed varies little between runs. */
export function hasConverged(study: Study): boolean {
  const speeds = study.arms.map(({ worlds }) => worlds.map((run) => run?.tokensPerS ?? 0));
  return speeds.every((all) => {
    const half = (Math.max(...all) - Math.min(...all)) / 2;
    return all.length >= 2 && half <= TOLERANCE * medianOf(all);
  });
}
