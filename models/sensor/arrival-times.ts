/** The instants at which a node samples or generates traffic: periodic, jittered, or with random gaps, by its own clock. */

import { formatDuration } from "../base/durations.ts";
import { exponentialFromUniform } from "../base/maths.ts";
import { choice, describe, quantity } from "../base/parameters.ts";
import { deriveKey, type RngKey, uniform } from "../base/random.ts";
import { SettingError } from "../base/setting-error.ts";
import { type PeriodicTimes, periodicInstantsBefore, periodicTimes, type SeriesSpan } from "./periodic-times.ts";
import { limitClockRate, shortestGapUs, toLocalUs, toSimulationUs } from "./sampling-clock.ts";

/** The settings that synthetic sensors have beside `every`. */
export const arrivalParameters = describe({
  arrivals: choice(["periodic", "poisson"], {
    doc: "poisson: the gaps between samples are exponential, with mean `every`. Left out: periodic.",
    optional: true,
  }),
  jitter: quantity("time", {
    doc: "Each periodic instant is delayed by a uniform draw below this, which is at most `every`. Delays do not accumulate. Left out: none.",
    minimum: 0,
    optional: true,
  }),
});

/** Times in µs. */
export interface ArrivalSettings {
  readonly every: number;
  readonly arrivals?: "periodic" | "poisson" | undefined;
  readonly jitter?: number | undefined;
}

export interface ArrivalTimes extends PeriodicTimes {
  readonly hasRandomGaps?: true;
}

/** Whether the instants are exactly `every` apart. */
export function isStrictlyPeriodic({ arrivals, jitter = 0 }: Omit<ArrivalSettings, "every">): boolean {
  return arrivals !== "poisson" && jitter === 0;
}

/**
 * One node's instants.
 * @param key the node's RNG key for sensor data
 * @throws SettingError if the jitter exceeds the period, or comes with Poisson arrivals
 */
export function arrivalTimes(settings: ArrivalSettings, key: RngKey, span: SeriesSpan): ArrivalTimes {
  const { every: periodUs, arrivals, jitter: jitterUs = 0 } = settings;
  if (isStrictlyPeriodic(settings)) return periodicTimes({ periodUs, ...span });
  if (jitterUs > (arrivals === "poisson" ? 0 : periodUs))
    throw new SettingError({
      path: "jitter",
      found: formatDuration(jitterUs),
      expected: arrivals === "poisson" ? "none with Poisson arrivals" : `at most every, ${formatDuration(periodUs)}`,
      hint: "Jitter delays periodic instants within their period; Poisson arrivals are random already.",
    });
  const drawKey = deriveKey(key, "arrivals");
  if (arrivals === "poisson") return renewalTimes((k) => exponentialFromUniform(uniform(drawKey, k), periodUs), span);
  const clockRate = limitClockRate(periodUs, span.clockRate);
  const firstUs = toLocalUs(span.phaseUs, clockRate);
  const spreadUs = Math.min(jitterUs, periodUs + 1 - shortestGapUs(clockRate));
  const timeUs = (k: number) =>
    toSimulationUs(firstUs + k * periodUs + Math.floor(uniform(drawKey, k) * spreadUs), clockRate);
  const before = (endUs: number) => {
    const due = periodicInstantsBefore(toLocalUs(endUs, clockRate), firstUs, periodUs);
    return due > 0 && timeUs(due - 1) >= endUs ? due - 1 : due;
  };
  const countBefore = (atUs: number) => before(Math.min(atUs, span.durationUs));
  return { count: before(span.durationUs), clockRate, timeUs, countBefore };
}

/** One instant in this many is stored, and the others are drawn again. Our choice: a quarter of a byte per instant. */
const STORED_EVERY = 32;

/**
 * The instants of a renewal process. They are at least 1 µs apart.
 * @param gapUs the local time before instant k; pure
 */
export function renewalTimes(gapUs: (k: number) => number, span: SeriesSpan): ArrivalTimes {
  const { durationUs, bootUs = span.phaseUs, clockRate = 1 } = span;
  // The process runs in local time, so that rounding to whole µs does not swallow the drift of short gaps.
  const endUs = toLocalUs(durationUs, clockRate);
  const shortestUs = shortestGapUs(clockRate);
  const stepUs = (k: number) => Math.max(shortestUs, Math.round(gapUs(k)));
  const storedUs: number[] = [];
  let count = 0;
  for (let atUs = toLocalUs(bootUs, clockRate) + stepUs(0); ; atUs += stepUs(++count)) {
    if (count % STORED_EVERY === 0) storedUs.push(atUs);
    if (atUs >= endUs) break;
  }
  // Most reads are sequential, so the last instant is kept too.
  let last = 0;
  let lastUs = storedUs[0];
  const localUs = (ordinal: number) => {
    const block = Math.min(storedUs.length - 1, Math.floor(ordinal / STORED_EVERY));
    if (last > ordinal || last < block * STORED_EVERY) [last, lastUs] = [block * STORED_EVERY, storedUs[block]];
    while (last < ordinal) lastUs += stepUs(++last);
    return lastUs;
  };
  const countBefore = (timeUs: number) => {
    const atUs = toLocalUs(timeUs, clockRate);
    let low = 0;
    let high = storedUs.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if (storedUs[middle] < atUs) low = middle;
      else high = middle;
    }
    let ordinal = lastUs < atUs ? Math.max(last, low * STORED_EVERY) : low * STORED_EVERY;
    while (ordinal < count && localUs(ordinal) < atUs) ordinal++;
    return Math.min(ordinal, count);
  };
  const timeUs = (ordinal: number) => toSimulationUs(localUs(ordinal), clockRate);
  return { count, clockRate, timeUs, countBefore, hasRandomGaps: true };
}
