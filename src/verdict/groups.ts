/** Arms are compared only within the same combination of factors. */
import type { Arm, Parameters } from "../experiment/sweep/study.ts";

/** Groups arms by their factors, in order of first appearance. */
export function groupByFactors(arms: readonly Arm[]): readonly (readonly Arm[])[] {
  return [...Map.groupBy(arms, ({ circumstances }) => factorKey(circumstances)).values()];
}

function factorKey(circumstances: Parameters): string {
  return JSON.stringify(Object.entries(circumstances).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
