/**
 * The reliability target, which keeps a protocol from winning by not delivering or not detecting. It is the same for all protocols and is
 * reported with the conclusion.
 */

import { countRunMisses, type RunMisses } from "../../run/metrics/miss-count.ts";
import { isInference } from "../candidates.ts";
import type { Arm, Measures } from "../study.ts";

/** Minimum PDR relative to the best: what an engineer would still call the same service. */
export const MIN_RELATIVE_PDR = 0.95;
/** Allowed miss rate above that of the best protocol. */
export const MAX_EXTRA_MISS_RATE = 0.02;
/** The same for changes of state. Our choice: accuracy is the finer measure there, so this only bars receivers that hardly follow. */
export const MAX_EXTRA_CHANGE_MISS_RATE = 0.2;
/** This many extra misses are tolerated as noise, unless they are half of all events or more. */
const FEW_EVENTS = 2;
/** Absolute limit, even if all protocols miss as much. Our choice. */
export const MAX_MISS_RATE = 0.1;
/** The same limit holds for lost commands. */
export const MIN_COMMAND_PDR = 1 - MAX_MISS_RATE;

/** A run's misses without the events that began too late to be detected, if the result has those figures. */
export function countSettledMisses(measures: Measures): RunMisses | null {
  const misses = countRunMisses(measures);
  const { settledEvents: total, settledMissedEvents: missed } = measures;
  if (misses === null || typeof total !== "number" || typeof missed !== "number") return misses;
  return total === 0 ? null : { ...misses, missed, total };
}

/** Sums of the settled figures over runs. They are accumulated incrementally, since a study sums its runs many times. */
export class ReliabilityTotals {
  /** No activity in any run. */
  isSilent = true;
  /** No run had anything to send after its warm-up, so there is no PDR. */
  isQuiet = true;
  /** Its subscribers hold states. An estimate that flickers "detects" every change, so misses count only if they are many. */
  holdsStates = false;
  deliveries = 0;
  expectedDeliveries = 0;
  commandsDue = 0;
  commandsLost = 0;
  missed = 0;
  events = 0;
  /** `events` without the duplicates for several subscribers. */
  distinctEvents = 0;

  readonly #arm: Pick<Arm, "kind">;

  constructor(arm: Pick<Arm, "kind">) {
    this.#arm = arm;
  }

  add(measures: Measures): void {
    this.isSilent &&= isSilentRun(this.#arm, measures);
    this.isQuiet &&= !isInference(this.#arm) && isQuietRun(measures);
    if (isInference(this.#arm)) return;
    this.holdsStates ||= typeof measures.accuracy === "number";
    const { settledDeliveries: settled, settledDeliveryRatio } = measures;
    this.deliveries += settled ? Math.round(settled * settledDeliveryRatio!) : measures.deliveries;
    this.expectedDeliveries += settled || measures.expectedDeliveries;
    const due = measures.commandDeliveriesDue ?? 0;
    this.commandsDue += due;
    this.commandsLost += Math.round(due * (1 - (measures.commandDeliveryRatio ?? 1)));
    const misses = countSettledMisses(measures);
    if (misses === null) return;
    this.missed += misses.missed;
    this.events += misses.total;
    this.distinctEvents += misses.total / misses.countsPerEvent;
  }
}

/** Whether an arm sent nothing in a run although it should have or, for a language model, generated nothing. */
export function isSilentRun(arm: Pick<Arm, "kind">, measures: Measures): boolean {
  return isInference(arm) ? !measures.tokensPerS : measures.transmissions === 0 && !isQuietRun(measures);
}

/**
 * Whether nothing was due after the warm-up: the nodes have neither samples nor traffic, or subscribers kept the estimates that they
 * received during it and missed no event.
 */
export function isQuietRun(measures: Measures): boolean {
  const { transmissions, expectedDeliveries, unknownShare, samples, offeredLoadBps } = measures;
  if (transmissions + expectedDeliveries > 0) return false;
  if (samples === 0 && typeof offeredLoadBps !== "number" && typeof unknownShare !== "number") return true;
  return (unknownShare ?? 1) < 1 && !countSettledMisses(measures)?.missed;
}

/** Sums an arm's results over the given seeds, by default all. */
export function sumReliability(arm: Arm, seedIndices: Iterable<number> = arm.worlds.keys()): ReliabilityTotals {
  const tally = new ReliabilityTotals(arm);
  for (const seedIndex of seedIndices) if (arm.worlds[seedIndex] !== undefined) tally.add(arm.worlds[seedIndex]);
  return tally;
}

/** The best PDR and miss rate over all arms. */
export interface BestReliability {
  readonly pdr: number;
  readonly missed: number;
}

/** Why an arm fails the target. */
export type TargetFailure = "silent" | "undelivered" | "missed" | "commands";

export function pooledPdr({ deliveries, expectedDeliveries }: ReliabilityTotals): number {
  return expectedDeliveries === 0 ? 0 : deliveries / expectedDeliveries;
}

/** Returns 1 if no command was due. */
export function pooledCommandPdr({ commandsLost, commandsDue }: ReliabilityTotals): number {
  return commandsDue === 0 ? 1 : 1 - commandsLost / commandsDue;
}

/** As with alarms, a few losses pass unless they are half of all. */
export function losesCommands(totals: ReliabilityTotals): boolean {
  const isFew = totals.commandsLost <= FEW_EVENTS && totals.commandsLost < totals.commandsDue / 2;
  return pooledCommandPdr(totals) < MIN_COMMAND_PDR && !isFew;
}

/** Returns 0 if there were no events. */
export function pooledMissRate({ missed, events }: ReliabilityTotals): number {
  return events === 0 ? 0 : missed / events;
}

export function bestReliability(allTotals: readonly ReliabilityTotals[]): BestReliability {
  const withEvents = allTotals.filter(({ events }) => events > 0);
  return {
    pdr: Math.max(0, ...allTotals.map(pooledPdr)),
    missed: withEvents.length === 0 ? 0 : Math.min(...withEvents.map(pooledMissRate)),
  };
}

/** Allowed miss rate. `undefined`: slightly more than the best, up to {@link MAX_MISS_RATE}; `as-the-best`: the same without that limit. */
export type MayMiss = number | "as-the-best" | undefined;

/** The lowest PDR and the highest miss rate that meet the target. The conclusion and the search both take their limits from here. */
export function targetLimits(
  totals: ReliabilityTotals,
  best: BestReliability,
  mayMiss: MayMiss,
): { readonly minPdr: number; readonly maxMissRate: number } {
  return {
    minPdr: MIN_RELATIVE_PDR * best.pdr,
    maxMissRate: absoluteMissLimit(totals, best, mayMiss) ?? best.missed + MAX_EXTRA_MISS_RATE,
  };
}

/** Returns why pooled totals fail the target, without a significance test; `undefined` if they meet it. */
export function checkReliabilityTarget(
  totals: ReliabilityTotals,
  best: BestReliability,
  mayMiss: MayMiss,
): TargetFailure | undefined {
  if (totals.isSilent) return "silent";
  const { minPdr, maxMissRate } = targetLimits(totals, best, mayMiss);
  if (!totals.isQuiet && pooledPdr(totals) < minPdr) return "undelivered";
  // A limit that is relative to the best protocol tolerates a few misses as noise.
  const isTolerated = absoluteMissLimit(totals, best, mayMiss) === undefined && !missesMoreThanBest(totals, best);
  return pooledMissRate(totals) > maxMissRate && !isTolerated ? "missed" : undefined;
}

/**
 * Returns the absolute limit on the miss rate, if one applies: the scenario's, or {@link MAX_MISS_RATE} if the best misses about as much.
 */
export function absoluteMissLimit(totals: ReliabilityTotals, best: BestReliability, mayMiss: MayMiss) {
  if (mayMiss === "as-the-best") return undefined;
  if (mayMiss !== undefined) return mayMiss;
  if (totals.holdsStates) return Math.min(1, best.missed + MAX_EXTRA_CHANGE_MISS_RATE);
  const isFew = totals.missed <= FEW_EVENTS * countsPerEvent(totals) && totals.missed < totals.events / 2;
  const isOverLimit = pooledMissRate(totals) > MAX_MISS_RATE && !isFew;
  return isOverLimit && !missesMoreThanBest(totals, best) ? MAX_MISS_RATE : undefined;
}

function missesMoreThanBest(totals: ReliabilityTotals, best: BestReliability): boolean {
  const { missed, events } = totals;
  const extraMisses = missed - best.missed * events;
  const isFew = extraMisses <= FEW_EVENTS * countsPerEvent(totals) && extraMisses < events / 2;
  return extraMisses > MAX_EXTRA_MISS_RATE * events && !isFew;
}

function countsPerEvent({ events, distinctEvents }: ReliabilityTotals): number {
  return distinctEvents === 0 ? 1 : events / distinctEvents;
}
