/** Arms are compared only within the same combination of factors. */
import type { Arm, Parameters } from "../experiment/sweep/study.ts";

/** Groups arms by their factors, in order of first appearance. */
export function groupsOf(arms: readonly Arm[]): readonly (readonly Arm[])[] {
  return [...Map.groupBy(arms, ({ circumstances }) => keyOf(circumstances)).values()];
}

function keyOf(circumstances: Parameters): string {
  return JSON.stringify(Object.entries(circumstances).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
