/**
 * The reliability target, which keeps a protocol from winning by not delivering or not detecting. It is the same for all protocols and is
 * reported with the conclusion.
 */
import type { Arm, Measures } from "../experiment/sweep/study.ts";
import { isWriter } from "./contest.ts";
import { missesOf } from "./misses.ts";

/** Minimum PDR relative to the best: what an engineer would still call the same service. */
export const DELIVERED_MIN = 0.95;
/** Allowed miss rate above that of the best protocol. */
export const MISSED_MORE_MAX = 0.02;
/** This many extra misses are tolerated as noise, unless they are half of all events or more. */
export const FEW_EVENTS = 2;
/** Absolute limit, even if all protocols miss as much. Our choice. */
export const MISSED_MAX = 0.1;

/** Sums over runs. */
export interface Service {
  /** No activity in any run. */
  readonly isSilent: boolean;
  readonly deliveries: number;
  readonly expectedDeliveries: number;
  readonly missed: number;
  readonly events: number;
  /** `events` without the duplicates for several subscribers. */
  readonly distinct: number;
}

/** Accumulates totals incrementally, since a study sums its runs many times. */
export class Tally implements Service {
  isSilent = true;
  deliveries = 0;
  expectedDeliveries = 0;
  missed = 0;
  events = 0;
  distinct = 0;

  readonly #arm: Pick<Arm, "kind">;

  constructor(arm: Pick<Arm, "kind">) {
    this.#arm = arm;
  }

  add(measures: Measures): void {
    this.isSilent &&= isSilentIn(this.#arm, measures);
    if (isWriter(this.#arm)) return;
    this.deliveries += measures.deliveries;
    this.expectedDeliveries += measures.expectedDeliveries;
    const misses = missesOf(measures);
    if (misses === null) return;
    this.missed += misses.missed;
    this.events += misses.of;
    this.distinct += misses.of / misses.each;
  }
}

/** Whether an arm sent nothing in a run or, for a language model, generated nothing. */
export function isSilentIn(arm: Pick<Arm, "kind">, { transmissions, tokensPerS }: Measures): boolean {
  return isWriter(arm) ? !tokensPerS : transmissions === 0;
}

/** Sums an arm's results over the given seeds, by default all. */
export function serviceIn(arm: Arm, positions: Iterable<number> = arm.worlds.keys()): Service {
  const tally = new Tally(arm);
  for (const position of positions) if (arm.worlds[position] !== undefined) tally.add(arm.worlds[position]);
  return tally;
}

/** The best PDR and miss rate over all arms. */
export interface Best {
  readonly delivered: number;
  readonly missed: number;
}

/** Why an arm fails the target. */
export type Failing = "silent" | "undelivered" | "missed";

export function deliveredShare({ deliveries, expectedDeliveries }: Service): number {
  return expectedDeliveries === 0 ? 0 : deliveries / expectedDeliveries;
}

/** Returns 0 if there were no events. */
export function missedShare({ missed, events }: Service): number {
  return events === 0 ? 0 : missed / events;
}

export function bestOf(services: readonly Service[]): Best {
  const known = services.filter(({ events }) => events > 0);
  return {
    delivered: Math.max(0, ...services.map(deliveredShare)),
    missed: known.length === 0 ? 0 : Math.min(...known.map(missedShare)),
  };
}

/** Allowed miss rate. `undefined`: slightly more than the best, up to {@link MAX_MISS_RATE}; `as-the-best`: the same without that limit. */
export type MayMiss = number | "as-the-best" | undefined;

/** Returns why pooled totals fail the target, without a significance test; `undefined` if they meet it. */
export function failingOf(service: Service, best: Best, mayMiss: MayMiss): Failing | undefined {
  if (service.isSilent) return "silent";
  if (deliveredShare(service) < DELIVERED_MIN * best.delivered) return "undelivered";
  const most = mostMissed(service, best, mayMiss);
  if (most !== undefined) return missedShare(service) > most ? "missed" : undefined;
  return missesMore(service, best) ? "missed" : undefined;
}

/**
 * Returns the absolute limit on the miss rate, if one applies: the scenario's, or {@link MAX_MISS_RATE} if the best misses about as much.
 */
export function mostMissed(service: Service, best: Best, mayMiss: MayMiss): number | undefined {
  if (mayMiss === "as-the-best") return undefined;
  if (mayMiss !== undefined) return mayMiss;
  const isFew = service.missed <= FEW_EVENTS * copies(service) && service.missed < service.events / 2;
  return missedShare(service) > MISSED_MAX && !isFew && !missesMore(service, best) ? MISSED_MAX : undefined;
}

function missesMore(service: Service, best: Best): boolean {
  const { missed, events } = service;
  const more = missed - best.missed * events;
  const isFew = more <= FEW_EVENTS * copies(service) && more < events / 2;
  return more > MISSED_MORE_MAX * events && !isFew;
}

function copies({ events, distinct }: Service): number {
  return distinct === 0 ? 1 : events / distinct;
}
