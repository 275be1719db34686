/** Measures a fault's impact on a protocol from paired runs with and without it. */
import type { FaultImpact } from "../../run/common-faults/fault-impact.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import type { Arm } from "../study.ts";
import { countRunMisses } from "./miss-count.ts";

/** Results by seed index. */
type ArmRuns = Pick<Arm, "worlds" | "fates">;

export interface FaultImpactOptions {
  /** Occurrences of the fault per run. */
  readonly strikes: number;
  readonly durationS: number;
}

/** Computes the impact; `undefined` if no seed has both runs. */
export function measureFaultImpact(
  faulted: ArmRuns,
  faultFree: ArmRuns,
  { strikes, durationS }: FaultImpactOptions,
): FaultImpact | undefined {
  const pairs = faulted.worlds.flatMap((world, seedIndex) => {
    const baseline = faultFree.worlds[seedIndex];
    return world === undefined || baseline === undefined ? [] : [{ world, usual: baseline, place: seedIndex }];
  });
  if (pairs.length === 0) return undefined;
  const fates = pairs.map(
    ({ place: seedIndex }) => [faulted.fates?.[seedIndex], faultFree.fates?.[seedIndex]] as const,
  );
  const alarmChanges = fates.every(([a, b]) => a !== undefined && b !== undefined)
    ? countAlarmChanges(fates as PairedOutcomes)
    : undefined;
  const missed = pairs.map(({ world, usual: baseline }) => {
    const [now, before] = [countRunMisses(world), countRunMisses(baseline)];
    return now === null || before === null ? undefined : now.missed - before.missed;
  });
  const recoveries = pairs.map(({ world }) => world.recoveryS ?? undefined);
  const unheard = pairs.map(({ world }) => world.unheardAfterFaults ?? undefined);
  const baselineJ = sumOf(pairs.map(({ usual: baseline }) => baseline.energyJ));
  const extraJ = sumOf(pairs.map(({ world }) => world.energyJ)) - baselineJ;
  return {
    strikes: strikes * pairs.length,
    missed: alarmChanges?.missed ?? (isKnown(missed) ? Math.max(0, sumOf(missed)) : undefined),
    late: alarmChanges?.late,
    heardAgainS: isKnown(recoveries) ? Math.max(...recoveries) : undefined,
    unheard: isKnown(unheard) ? Math.max(...unheard) : undefined,
    energyS: baselineJ > 0 ? (extraJ / baselineJ) * (durationS / strikes) : undefined,
  };
}

type PairedOutcomes = readonly (readonly [struck: AlarmOutcomes, calm: AlarmOutcomes])[];
type AlarmOutcomes = NonNullable<NonNullable<Arm["fates"]>[number]>;

/** Counts alarms detected without the fault that, with it, were missed or detected later than any fault-free alarm. */
function countAlarmChanges(worlds: PairedOutcomes): Required<Pick<FaultImpact, "missed" | "late">> {
  const slowestS = worlds.reduce(
    (slowest, [, faultFree]) => faultFree.reduce((most, { delayS }) => Math.max(most, delayS ?? 0), slowest),
    0,
  );
  let [missed, late] = [0, 0];
  for (const [faulted, calm] of worlds) {
    const detected = new Set(calm.filter(({ delayS }) => delayS !== null).map(alarmKey));
    for (const fate of faulted) {
      if (!detected.has(alarmKey(fate))) continue;
      if (fate.delayS === null) missed++;
      else if (fate.delayS > slowestS) late++;
    }
  }
  return { missed, late };
}

function alarmKey({ node, source, startMs }: AlarmOutcomes[number]): string {
  return JSON.stringify([node, source, startMs]);
}

function isKnown(values: readonly (number | undefined)[]): values is readonly number[] {
  return values.every((value) => value !== undefined);
}
