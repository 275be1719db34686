/** Selects the arms against which a recommendation is checked. */
import type { Arm, Measures } from "../../study/study.ts";
import { type Need, needOf } from "./fresh.ts";

export interface ContenderRule {
  readonly need: Need;
  /** Share of the alarms; `undefined`: any. */
  readonly mayMiss: number | undefined;
  /** Ids of the arms that the answer refers to. */
  readonly named: ReadonlySet<string>;
}

/** The arms that an answer names, and each protocol's best arm on the answer's own seeds. */
export function contendersIn(arms: readonly Arm[], { need, mayMiss = 1, named }: ContenderRule): readonly Arm[] {
  const realisable = arms.filter(
    ({ readsTruth, worlds }) => !readsTruth && worlds.some((world) => world !== undefined),
  );
  const best = [...Map.groupBy(realisable, ({ protocol }) => protocol).values()].map((own) =>
    own.reduce((one, other) => (isBetter(other, one, need, mayMiss) ? other : one)),
  );
  return arms.filter((arm) => named.has(arm.id) || best.includes(arm));
}

function isBetter(a: Arm, b: Arm, need: Need, mayMiss: number): boolean {
  const excess = (arm: Arm) => Math.max(0, missedShare(completedRuns(arm)) - mayMiss);
  return excess(a) < excess(b) || (excess(a) === excess(b) && meanNeed(a, need) < meanNeed(b, need));
}

function completedRuns({ worlds }: Arm): readonly Measures[] {
  return worlds.filter((world) => world !== undefined);
}

function missedShare(worlds: readonly Measures[]): number {
  const events = worlds.reduce((sum, world) => sum + (world.events ?? 0), 0);
  return events === 0 ? 0 : worlds.reduce((sum, world) => sum + (world.missedEvents ?? 0), 0) / events;
}

function meanNeed(arm: Arm, need: Need): number {
  const worlds = completedRuns(arm);
  return worlds.reduce((sum, world) => sum + needOf(world, need), 0) / worlds.length;
}
