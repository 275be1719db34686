/** The order of arms in all answers, tables and charts. */
import type { Arm } from "../experiment/sweep/study.ts";
import { recommendedIn } from "./answer.ts";
import type { Finding } from "./finding.ts";
import { type Kind, needOf } from "./need.ts";
import { bestOf, type Failing, failingOf, type MayMiss, missedShare, serviceIn } from "./service.ts";
import { typicalOf } from "./spread.ts";

export interface OrderRule {
  readonly finding: Finding | undefined;
  readonly mayMiss: MayMiss;
}

/**
 * Ranks recommended arms first, then those that meet the reliability target by cost, then the rest by miss rate.
 * @param arms with results and the same factors
 */
export function inOrder(arms: readonly Arm[], kind: Kind, { finding, mayMiss }: OrderRule): readonly Arm[] {
  const recommended = new Set(finding === undefined ? [] : recommendedIn(finding));
  const failures = failuresIn(arms, mayMiss);
  const kinds: readonly Kind[] = kind === "firstBattery" ? ["firstBattery", "batteries"] : [kind];
  const placed = arms.map((arm) => ({
    arm,
    isAble: !failures.has(arm),
    needs: kinds.map((one) => typicalOf(arm, (world) => needOf(world, one)) ?? Number.POSITIVE_INFINITY),
    missed: missedShare(serviceIn(arm)),
  }));
  return placed
    .toSorted((a, b) => {
      const first = Number(recommended.has(b.arm)) - Number(recommended.has(a.arm));
      if (first !== 0 || a.isAble !== b.isAble) return first || Number(b.isAble) - Number(a.isAble);
      const byNeed = a.needs.reduce((found, need, i) => found || need - b.needs[i]!, 0);
      return a.isAble ? byNeed || a.missed - b.missed : a.missed - b.missed || byNeed;
    })
    .map(({ arm }) => arm);
}

export type Unable = Failing | "reads truth";

/**
 * Maps the arms that fail the target on their pooled results to the reason.
 * @param arms with the same factors
 */
export function failuresIn(arms: readonly Arm[], mayMiss: MayMiss): ReadonlyMap<Arm, Unable> {
  const services = arms.map((arm) => ({ arm, service: serviceIn(arm) }));
  const best = bestOf(services.flatMap(({ arm, service }) => (arm.readsTruth ? [] : [service])));
  return new Map(
    services.flatMap(({ arm, service }) => {
      const failure = arm.readsTruth ? "reads truth" : failingOf(service, best, mayMiss);
      return failure === undefined ? [] : [[arm, failure]];
    }),
  );
}
