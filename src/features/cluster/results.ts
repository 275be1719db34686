/** Extracts simulation results for each way to distribute a language model. */
import { medianOf } from "../../run/statistics/averages.ts";
import type { Arm, Measures, Study } from "../../study/study.ts";
import type { Cost, TokenCounts } from "./estimate.ts";
import type { Strategy, StrategyKind, StrategyPart } from "./strategies.ts";

/** Performance of one way to run the model. */
export interface ClusterResult {
  readonly kind: StrategyKind;
  readonly way: Strategy;
  /** Generation rate, summed over users. */
  readonly tokensPerS: number;
  /** Time from prompt to first token. */
  readonly firstTokenS: number;
  /** Time from prompt to last token. */
  readonly answerS: number;
  /** Energy of the participating machines per generated token. */
  readonly tokenJ: number;
  readonly limit: Cost;
}

/** Results of the simulated ways, shortest response time first. */
export function collectResults(
  studies: readonly Study[],
  ways: readonly Strategy[],
  talk: TokenCounts,
): readonly ClusterResult[] {
  return ways
    .flatMap((way) => resultOf(studies, way, talk) ?? [])
    .toSorted((one, other) => one.answerS - other.answerS);
}

function resultOf(studies: readonly Study[], way: Strategy, talk: TokenCounts): ClusterResult | undefined {
  const parts = way.parts.flatMap((part) =>
    studies.flatMap(({ arms }) => {
      const arm = arms.find(({ protocol }) => protocol === part.protocol);
      return arm === undefined ? [] : (measurePart(arm, part, talk) ?? []);
    }),
  );
  if (parts.length < way.parts.length) return undefined;
  const tokensPerS = parts.reduce((sum, part) => sum + part.tokensPerS, 0);
  const slowest = parts.reduce((most, one) => (one.firstTokenS > most.firstTokenS ? one : most));
  return {
    ...{ kind: way.kind, way, tokensPerS, limit: way.parts[0]!.expected.limit },
    firstTokenS: slowest.firstTokenS,
    answerS: Math.max(...parts.map(({ answerS }) => answerS)),
    tokenJ: parts.reduce((sum, part) => sum + part.tokenJ * part.tokensPerS, 0) / tokensPerS,
  };
}

/** Medians over the runs; `undefined` if no token was generated. */
function measurePart({ worlds }: Arm, { times, split }: StrategyPart, { answer }: TokenCounts) {
  const written = worlds.filter((world) => typeof world?.tokensPerS === "number");
  if (written.length === 0) return undefined;
  const of = (read: (world: Measures) => number) => medianOf(written.map((world) => read(world!)));
  const tokensPerS = of((world) => world.tokensPerS!);
  const firstTokenS = of((world) => world.firstTokenS?.p50 ?? 0);
  const eachS = split.users / tokensPerS;
  const tokenJ = of((world) => world.answerTokenJ ?? 0);
  return { tokensPerS: times * tokensPerS, firstTokenS, answerS: firstTokenS + (answer - 1) * eachS, tokenJ };
}

/** Relative difference up to which speeds count as equal, as in study conclusions. */
const TOLERANCE = 0.05;

/** Whether more seeds are unnecessary: each arm's speed varies little between runs. */
export function hasConverged(study: Study): boolean {
  const speeds = study.arms.map(({ worlds }) => worlds.map((world) => world?.tokensPerS ?? 0));
  return speeds.every((all) => {
    const half = (Math.max(...all) - Math.min(...all)) / 2;
    return all.length >= 2 && half <= TOLERANCE * medianOf(all);
  });
}
