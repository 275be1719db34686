/** Fits each threshold in the sensor's unit to a log whose readings come in steps. */

import type { ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import type { AudienceSettings } from "../../scenario/resolved.ts";
import type { Anchor } from "../deadband-threshold.ts";
import type { Site } from "../site.ts";

/** A deadband that moves by less than this share stays, since it counts as equal anyway. */
const MOVED_SHARE = 0.01;

/**
 * On a log in steps, a deadband acts as one halfway between the largest change that it withholds and the smallest that it sends. A filter on
 * rounded readings needs that margin on both sides, so each threshold moves there.
 */
export function moveBetweenSteps(site: Site): void {
  const { deadbands } = site.draft;
  const summary = soleSummary(site);
  for (const [name, written] of deadbands) {
    const parsed = parseQuantity("sensor", written.value);
    if (!parsed.ok || parsed.value <= 0) continue;
    const moved = betweenSteps(parsed.value, summary);
    if (moved !== parsed.value)
      deadbands.set(name, { ...written, value: site.reading(moved), movedFrom: written.value });
  }
}

/** The deadband that a log in steps makes of a written one. */
export function betweenSteps(deadband: number, summary: ReadingSummary | undefined): number {
  if (summary?.changesAround === undefined) return deadband;
  const [withheld, sent] = summary.changesAround(deadband);
  // Within a wide gap, there is margin enough.
  const halfway = (withheld + Math.min(sent, 2 * deadband)) / 2;
  const stays = Math.abs(halfway / deadband - 1) <= MOVED_SHARE || (withheld === 0 && sent >= 2 * deadband);
  return stays ? deadband : Number(halfway.toPrecision(6));
}

/** `undefined` unless the site has exactly one sensor of numbers. */
export function soleSummary({ facts }: Site): ReadingSummary | undefined {
  return facts.length === 1 ? facts[0].summarise?.() : undefined;
}

/**
 * A derived range could put the levels halfway between a log's steps, which rounds every reading by the most, and one at a limit into an
 * alarm. The levels therefore meet the limits that the log reaches, or else one of its steps.
 */
export function anchorLevels(site: Site): void {
  const { deadbands } = site.draft;
  const summary = soleSummary(site);
  if (summary?.includes === undefined || !site.isDerived(["encoder", "range"])) return;
  for (const [name, written] of deadbands) {
    const isInSteps = written.movedFrom !== undefined || summary.hasFewLevels === true;
    const anchors = findAnchors(summary, site.settings.audience.alarm, isInSteps);
    deadbands.set(name, { ...written, anchors });
  }
}

/** @param meetsLowest whether the levels meet the lowest reading, unless they meet a limit */
export function findAnchors(summary: ReadingSummary, alarm: AudienceSettings["alarm"], meetsLowest: boolean): Anchor[] {
  const { outside, below = outside?.[0], above = outside?.[1] } = alarm ?? {};
  const limits = [
    { value: above, outwards: 1 },
    { value: below, outwards: -1 },
  ].filter((limit): limit is Anchor => limit.value !== undefined && summary.includes?.(limit.value) === true);
  return limits.length > 0 || !meetsLowest ? limits : [{ value: summary.low, outwards: 1 }];
}
