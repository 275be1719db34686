/** The segments of a vector for `otherSensors`, each with enough steps for its sensor's deadband. */

import { STEPS_FOR_EQUAL } from "../../../models/base/encoder.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { coveringRange, type ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import {
  type Anchor,
  dimensionsFor,
  fitFilter,
  type Scale,
  STEPS_MIN,
  type WrittenDeadband,
} from "../deadband-threshold.ts";
import type { Row } from "../row.ts";
import type { Site } from "../site.ts";
import { betweenSteps, findAnchors } from "./deadband-steps.ts";
import { DEADBANDS_MIN, testedLimits } from "./encoder.ts";

/** What a segment must resolve. */
export interface SegmentScale extends Omit<Scale, "steps"> {
  readonly written: WrittenDeadband;
  readonly anchors: readonly Anchor[];
  readonly summary: ReadingSummary;
  readonly hasFarEvents: boolean;
}

/** By the same rules as for the first sensor's range and threshold. */
export function segmentScales(site: Site): SegmentScale[] {
  return site.otherSensors.map(({ path, settings: { deadband: stated, alarm, unit }, facts }) => {
    const summary = facts.summarise!();
    const deadband = betweenSteps(stated, summary);
    const [low, high] = coveringRange([summary, ...testedLimits(site, [alarm], deadband)], DEADBANDS_MIN * deadband);
    return {
      ...{ deadband, low, high, unit, summary },
      written: { value: printQuantity("sensor", stated, unit), path: [...path, "deadband"] },
      // A switch has few values, which its levels should meet.
      anchors: findAnchors(summary, alarm, true),
      hasFarEvents: facts.farReadingsQuestion !== undefined,
    };
  });
}

/** The dimensions that give each of some quantities this many steps in its deadband. */
export function totalDimensions(scales: readonly Omit<Scale, "steps">[], steps: number): number {
  return sumBy(scales, (scale) => dimensionsFor(scale, steps));
}

/** The most steps, below those for an equal filter, with which all quantities fit. They become coarser alike. */
export function coarserSteps(scales: readonly Omit<Scale, "steps">[], limit: number): number {
  const span = sumBy(scales, ({ deadband, low, high }) => (2 * (high - low)) / deadband);
  // Each size is rounded up to an even number.
  return Math.min(STEPS_FOR_EQUAL, (limit - 2 * scales.length) / span);
}

/** Fills in a row's segments. One that cannot resolve its deadband gets the next wider one that it can. */
export function deriveSegments(site: Site, row: Row, scales: readonly SegmentScale[], steps: number): void {
  const segments = scales.map((scale) => {
    const dimensions = Math.max(4, dimensionsFor(scale, steps));
    const deadband = Math.max(scale.deadband, (2 * STEPS_MIN * (scale.high - scale.low)) / dimensions);
    return {
      dimensions,
      ...fitFilter({ ...scale, deadband, unit: undefined, steps: dimensions / 2 }, false, scale.anchors),
    };
  });
  site.derive(row.path("encoder", "segments"), segments, "a segment for the deadband of each other sensor");
}
