/** Compares filters of texts, by the messages that they save at equal losses of alarms and all-clears. */

import { MAX_ALARMS } from "../../run/evaluation/alarm-outcomes.ts";
import { MESSAGES_SAVED, MISSED_ALARMS, MISSED_ALL_CLEARS, UNDERSTOOD } from "../../run/metrics/registry.ts";
import { estimateMetric } from "../estimate.ts";
import { missStatistics } from "../missed-alarms.ts";
import { type Arm, completedRuns, type Study } from "../study.ts";
import { QUALITIES } from "./claim.ts";

interface Side {
  readonly arm: Arm;
}

const meanOf = ({ arm }: Side, metric: string): number | undefined => estimateMetric(arm, metric, "none")?.mean;
const missedBy = (side: Side): number | undefined => meanOf(side, MISSED_ALARMS);
/** The shares of the alarms and of the all-clears that a side misses, added up. */
const lostBy = (side: Side): number => (missedBy(side) ?? 0) + (meanOf(side, MISSED_ALL_CLEARS) ?? 0);

/** The share of the texts that a side does not send. */
export const savedBy = (side: Side): number => meanOf(side, MESSAGES_SAVED) ?? 0;

const fewestMisses = (sides: readonly Side[]): number =>
  sides.reduce((fewest, side) => Math.min(fewest, lostBy(side)), Infinity);

/** The costs that break ties, in order. The encoder's time stands for its energy where that is not measured, or idle power hides it. */
const TIE_COSTS = ["energyJ", "encodingComputeS", "bytesOnAir"];
/** Costs within this factor of the least count as equal, so that a tiny difference does not outweigh the next cost. Our choice. */
const EQUAL_COST_FACTOR = 1.05;

function cheapest<One extends Side>(sides: readonly One[], metric: string): readonly One[] {
  const costs = sides.map((side) => meanOf(side, metric) ?? 0);
  const limit = Math.min(...costs) * EQUAL_COST_FACTOR;
  return sides.filter((_, at) => costs[at] <= limit);
}

/** Of the sides within a share of misses, the one that saves most. Misses, misread texts and then costs break ties. */
function bestWithin<One extends Side>(sides: readonly One[], mayMiss: number): One | undefined {
  const by = (metric: string, a: One, b: One): number => meanOf(a, metric)! - meanOf(b, metric)! || 0;
  const byQuality = (a: One, b: One): number =>
    savedBy(b) - savedBy(a) || lostBy(a) - lostBy(b) || by(UNDERSTOOD, b, a);
  const ranked = sides.filter((side) => lostBy(side) <= mayMiss).sort(byQuality);
  const tied = ranked.filter((side) => byQuality(side, ranked[0]) === 0);
  return TIE_COSTS.reduce<readonly One[]>(cheapest, tied).at(0);
}

/** The rival that saves most, unless it misses notably more than another. */
export function bestRival<One extends Side>(rivals: readonly One[]): One | undefined {
  const fewest = fewestMisses(rivals);
  return bestWithin(rivals, Math.max(fewest * QUALITIES.missed.factor, fewest + QUALITIES.missed.amount));
}

/**
 * The side that saves most without missing more than a rival, or else the one that misses least. Where misses are not known, a coarser
 * threshold always seems to gain, so the side with the nearest saving is taken.
 */
export function matchMisses<One extends Side>(sides: readonly One[], rival: Side): One {
  const gap = (side: Side): number => Math.abs(savedBy(side) - savedBy(rival));
  if (missedBy(rival) === undefined) return sides.toSorted((a, b) => gap(a) - gap(b))[0];
  return bestWithin(sides, Math.max(lostBy(rival), fewestMisses(sides)))!;
}

/** The terms on which two filters of texts are compared. */
export interface Saving {
  /** The lead's missed alarms against its rival's; `unmatched` if they are more at each of several thresholds. */
  readonly misses: "equal" | "fewer" | "more" | "unmatched" | "unknown";
  /** The distinct alarms of which the lead's misses are a share; left out if those are not known. */
  readonly alarms?: number;
  /** The lead's threshold, if that is its filter. */
  readonly threshold?: string | number;
  /** Each side's updates and keep-alives together, if heartbeats take back a notable part of a saving. */
  readonly withKeepAlives?: readonly number[];
  /** Present if other words count as another alarm, and other numbers do not. Both favour a rival that masks numbers. */
  readonly isByWording?: true;
  /** Present if the log has all-clears: their number, and the share of them that each side misses. */
  readonly allClears?: { readonly count: number; readonly missed: readonly number[] };
}

/** Whether a study's alarms are told apart only by their words. */
export function countsByWording({ diagnostics = [] }: Study): boolean {
  // With `splitAlarms` or devices, numbers tell alarms apart too.
  return diagnostics.some(
    ({ code, values }) => code === "alarms-by-wording" && (values.splitAlarms ?? values.hasDeviceNumbers) === undefined,
  );
}

/** Heartbeats are notable above this share of the texts. Our choice. */
const HEARTBEAT_SHARE = 0.05;

function countKeepAlives(sides: readonly Side[]): Pick<Saving, "withKeepAlives"> {
  const countOf = (side: Side, metric: string): number => meanOf(side, metric) ?? 0;
  const isNotable = sides.some(
    (side) => countOf(side, "transmissions") - countOf(side, "updates") > HEARTBEAT_SHARE * countOf(side, "samples"),
  );
  return isNotable
    ? { withKeepAlives: sides.map((side) => countOf(side, "updates") + countOf(side, "keepAlives")) }
    : {};
}

/** A run with too many alarms does not list them, so the same alarms of a log cannot be told from new ones on another seed. */
function countAlarms(arm: Arm): number {
  const { alarms, everMissed } = missStatistics(arm)!;
  const perRun = Math.round(alarms / completedRuns(arm).length);
  return everMissed === undefined && perRun > MAX_ALARMS ? perRun : alarms;
}

function describeAllClears(sides: readonly Side[]): Pick<Saving, "allClears"> {
  const missed = sides.flatMap((side) => meanOf(side, MISSED_ALL_CLEARS) ?? []);
  if (missed.length < sides.length) return {};
  return { allClears: { count: Math.round(meanOf(sides[0], "allClears")!), missed } };
}

/** Describes a pair. @param isMatched whether {@link matchMisses} chose the lead for this rival, from several thresholds */
export function describeSaving(study: Study, [lead, rival]: readonly [Side, Side], isMatched: boolean): Saving {
  const { filter } = lead.arm;
  const terms = { ...(filter?.path === "threshold" && { threshold: filter.value }), ...countKeepAlives([lead, rival]) };
  const [own, other] = [lead, rival].map(missedBy);
  if (own === undefined || other === undefined) return { misses: "unknown", ...terms };
  const counting = {
    alarms: countAlarms(lead.arm),
    ...(countsByWording(study) && { isByWording: true as const }),
    ...describeAllClears([lead, rival]),
  };
  if (own > other)
    return { misses: isMatched && lostBy(lead) > lostBy(rival) ? "unmatched" : "more", ...terms, ...counting };
  return { misses: own < other ? "fewer" : "equal", ...terms, ...counting };
}
