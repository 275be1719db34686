/** The deaths and the loss of service in a network's life, and how an ordinary run observes them. */

import { US_PER_DAY } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import type { NodeLifetimes } from "../energy/battery-lifetime.ts";
import type { ServiceRecord } from "./service-record.ts";

/** Times are calendar days. */
export interface LifeHistory {
  readonly lifetimes: NodeLifetimes;
  /** Ascending: the death of each battery-powered node, from whatever cause, or `Infinity`. A panel revives its node. */
  readonly deathDays: readonly number[];
  /** Ascending: the end of each pair's service, or `Infinity`. Empty if an ordinary run saw no death. */
  readonly serviceEndDays: readonly number[];
  /** Present if the life was followed. */
  readonly followed?: { readonly endDays: number; readonly simulatedDays: number };
}

/** A pair of living nodes counts as cut off after this many missed heartbeats, and this share of the run in silence. Our choice. */
const MISSED_HEARTBEATS = 3;
const SILENT_SHARE = 0.1;

/** Returns the history of a run without skips. */
export function observeLife(world: World, service: ServiceRecord, lifetimes: NodeLifetimes): LifeHistory {
  const { nowUs } = world.kernel;
  const hasDeaths = world.diedUs.some(Number.isFinite);
  return {
    lifetimes,
    deathDays: hasDeaths ? batteryDeathDays(world, world.diedUs) : [],
    serviceEndDays: hasDeaths ? ascendingDays(service.endsUs(nowUs - patienceUs(service, nowUs), world.diedUs)) : [],
  };
}

/** How long a silence must have lasted, at the end of a run without skips, to count as the end of service. */
export function patienceUs({ heartbeatUs }: ServiceRecord, runUs: number): number {
  return Math.max(MISSED_HEARTBEATS * heartbeatUs, SILENT_SHARE * runUs);
}

/** Returns the days on which the battery-powered nodes died, in ascending order. */
export function batteryDeathDays({ spec }: World, diedUs: Float64Array): number[] {
  return ascendingDays(Array.from(diedUs).filter((_, node) => spec.nodes[node].battery !== undefined));
}

/** Converts times to days, and sorts them. */
export function ascendingDays(timesUs: readonly number[]): number[] {
  return Array.from(Float64Array.from(timesUs, (atUs) => atUs / US_PER_DAY).sort());
}
