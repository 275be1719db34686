/** Detects the values that stand for a missing reading in a log, such as -999. */

import { findFarLimits, isFar } from "../../../../models/sensor/far-readings.ts";
import { findValueRange } from "../../recordings/models/api.ts";

/** Nines (-999, 9999, -99.9), integer limits, and a DS18B20 library's value for a disconnected sensor. */
const MARKER = /^-?(?:9{2,}\.9+|9{3,}|32767|32768|65535|2147483647|4294967295)$|^-127$/;
/** Repeated round negative values, such as -200, also mean "no reading". */
const ROUND = 100;
const MIN_REPEATS = 3;
/** Minimum distance of a marker from the ordinary readings, in multiples of their range. */
const MARKER_DISTANCE = 2;
/** A value may be part of a peak if a far reading lies within this factor of its distance from the ordinary ones. Our choice. */
const PEAK_FACTOR = 2;

/** Finds the usual markers that lie well away from all other readings. Far readings do not widen the range of those. */
export function findMissingMarkers(values: Float64Array): readonly number[] {
  const round = findRoundMarker(values);
  const candidates = new Set(values.filter((value) => isMarker(value) || value === round));
  if (candidates.size === 0) return [];
  const others = values.filter((value) => !candidates.has(value));
  if (others.length === 0) return [];
  const limits = findFarLimits([others]);
  const { min, max } = findValueRange([limits ? others.filter((value) => !isFar(value, limits)) : others]);
  const excess = (value: number): number => value - Math.min(Math.max(value, min), max);
  const isInPeak = (value: number): boolean =>
    others.some((other) => {
      const ratio = excess(other) / excess(value);
      return ratio > 1 / PEAK_FACTOR && ratio < PEAK_FACTOR;
    });
  return [...candidates]
    .filter((value) => Math.abs(excess(value)) > MARKER_DISTANCE * Math.max(max - min, 1) && !isInPeak(value))
    .sort((a, b) => a - b);
}

/** The lowest round negative number that is repeated. */
function findRoundMarker(values: Float64Array): number | undefined {
  const round = values.filter((value) => value <= -ROUND && value % ROUND === 0).sort();
  return round.find((value, at) => round[at + MIN_REPEATS - 1] === value);
}

function isMarker(value: number): boolean {
  return (value > 90 || value < -90) && MARKER.test(String(value));
}
