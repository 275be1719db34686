/** Measures a fault's impact on a protocol from paired runs with and without it. */
import type { Harm } from "../experiment/common-faults/told.ts";
import { sumOf } from "../experiment/statistics/averages.ts";
import type { Arm } from "../experiment/sweep/study.ts";
import { missesOf } from "./misses.ts";

/** Results by seed index. */
type Simulated = Pick<Arm, "worlds" | "fates">;

export interface HarmOptions {
  /** Occurrences of the fault per run. */
  readonly strikes: number;
  readonly durationS: number;
}

/** Computes the impact; `undefined` if no seed has both runs. */
export function harmOf(struck: Simulated, calm: Simulated, { strikes, durationS }: HarmOptions): Harm | undefined {
  const pairs = struck.worlds.flatMap((world, place) => {
    const usual = calm.worlds[place];
    return world === undefined || usual === undefined ? [] : [{ world, usual, place }];
  });
  if (pairs.length === 0) return undefined;
  const fates = pairs.map(({ place }) => [struck.fates?.[place], calm.fates?.[place]] as const);
  const told = fates.every(([a, b]) => a !== undefined && b !== undefined) ? fatesChanged(fates as Fates) : undefined;
  const missed = pairs.map(({ world, usual }) => {
    const [now, before] = [missesOf(world), missesOf(usual)];
    return now === null || before === null ? undefined : now.missed - before.missed;
  });
  const recoveries = pairs.map(({ world }) => world.recoveryS ?? undefined);
  const unheard = pairs.map(({ world }) => world.unheardAfterFaults ?? undefined);
  const usualJ = sumOf(pairs.map(({ usual }) => usual.energyJ));
  const extraJ = sumOf(pairs.map(({ world }) => world.energyJ)) - usualJ;
  return {
    strikes: strikes * pairs.length,
    missed: told?.missed ?? (isKnown(missed) ? Math.max(0, sumOf(missed)) : undefined),
    late: told?.late,
    heardAgainS: isKnown(recoveries) ? Math.max(...recoveries) : undefined,
    unheard: isKnown(unheard) ? Math.max(...unheard) : undefined,
    energyS: usualJ > 0 ? (extraJ / usualJ) * (durationS / strikes) : undefined,
  };
}

type Fates = readonly (readonly [struck: World, calm: World])[];
type World = NonNullable<NonNullable<Arm["fates"]>[number]>;

/** Counts alarms detected without the fault that, with it, were missed or detected later than any fault-free alarm. */
function fatesChanged(worlds: Fates): Required<Pick<Harm, "missed" | "late">> {
  const slowestS = worlds.reduce(
    (slowest, [, calm]) => calm.reduce((most, { delayS }) => Math.max(most, delayS ?? 0), slowest),
    0,
  );
  let [missed, late] = [0, 0];
  for (const [struck, calm] of worlds) {
    const noticed = new Set(calm.filter(({ delayS }) => delayS !== null).map(keyOf));
    for (const fate of struck) {
      if (!noticed.has(keyOf(fate))) continue;
      if (fate.delayS === null) missed++;
      else if (fate.delayS > slowestS) late++;
    }
  }
  return { missed, late };
}

function keyOf({ node, source, startMs }: World[number]): string {
  return JSON.stringify([node, source, startMs]);
}

function isKnown(values: readonly (number | undefined)[]): values is readonly number[] {
  return values.every((value) => value !== undefined);
}
