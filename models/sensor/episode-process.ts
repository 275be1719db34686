/** Anomaly episodes of one node: start, end and offset, drawn from an alternating renewal process. */

import { type Diagnostic, diagnose } from "../base/diagnostics/diagnostic.ts";
import { exp, exponentialFromUniform } from "../base/maths.ts";
import { choice, describe, quantity, type Value } from "../base/parameters.ts";
import { deriveKey, type RngKey, uniform } from "../base/random.ts";
import { SettingError } from "../base/setting-error.ts";
import type { TimeWindow } from "../base/time-window.ts";

/** Means in µs, magnitudes in sensor units. */
export interface EpisodeProcess {
  /** Mean time from the end of an episode to the start of the next. */
  readonly gapUs: number;
  readonly lastsUs: number;
  readonly magnitude: readonly [number, number];
  /** Default: `both`. */
  readonly direction?: Direction;
}

export const DIRECTION_SETTING = choice(["both", "up", "down"], {
  doc: "Whether the shift raises the value, as a leak of gas does, lowers it, or does either at random.",
  default: "both",
  source: "own choice",
});

type Direction = Value<typeof DIRECTION_SETTING>;

/** The sign of a shift, for a uniform draw from 0 to 1. */
export function signOfShift(draw: number, direction: Direction = "both"): 1 | -1 {
  return direction === "up" || (direction === "both" && draw < 0.5) ? 1 : -1;
}

/** Settings for the timing of a synthetic machine's anomalies. */
export const episodeTimingSettings = describe({
  every: quantity("time", {
    isTimeScale: true,
    setsEventRate: true,
    minimum: 1,
    doc: "Mean gap between anomalies, or before the first (exponential, end to start).",
  }),
  lasts: quantity("time", { isTimeScale: true, minimum: 1, doc: "Mean anomaly duration (exponential)." }),
});

/** The episodes of one node in time order: disjoint, and at least 1 µs long. */
export interface Episodes {
  readonly windows: readonly TimeWindow[];
  /** Signed offset that each episode adds to the value. */
  readonly offsets: readonly number[];
}

/** Shared by all nodes without episodes. */
const NO_EPISODES: Episodes = { windows: [], offsets: [] };

/** Memory limit: an episode takes a few hundred bytes. */
const MAX_EPISODES = 10_000_000;

/**
 * Draws the episodes that start before `durationUs`. A node is healthy at time 0. Episode n uses draw n, so a longer run only appends
 * episodes.
 * @throws SettingError if more than ten million episodes are expected for one node
 */
export function drawEpisodes(
  key: RngKey,
  { gapUs, lastsUs, magnitude, direction }: EpisodeProcess,
  durationUs: number,
): Episodes {
  checkEpisodeCount(durationUs / (gapUs + lastsUs));
  const gapKey = deriveKey(key, "gap");
  const lengthKey = deriveKey(key, "length");
  const magnitudeKey = deriveKey(key, "magnitude");
  const signKey = deriveKey(key, "sign");
  const [low, high] = magnitude;
  const windows: TimeWindow[] = [];
  const offsets: number[] = [];
  let endUs = 0;
  for (let n = 0; ; n++) {
    const startUs = endUs + wholeUs(exponentialFromUniform(uniform(gapKey, n), gapUs));
    if (startUs >= durationUs) break;
    endUs = startUs + wholeUs(exponentialFromUniform(uniform(lengthKey, n), lastsUs));
    windows.push([startUs, endUs]);
    const size = low + (high - low) * uniform(magnitudeKey, n);
    offsets.push(size * signOfShift(uniform(signKey, n), direction));
  }
  if (windows.length === 0) return NO_EPISODES;
  // Copying drops the arrays' spare capacity.
  return { windows: [...windows], offsets: [...offsets] };
}

/** Returns the index of the first episode that ends after `timeUs`. */
export function firstEndingAfter({ windows }: Episodes, timeUs: number): number {
  let low = 0;
  let high = windows.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (windows[middle][1] > timeUs) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns the index of the episode active at `timeUs`, or −1. */
export function episodeAt(episodes: Episodes, timeUs: number): number {
  const next = firstEndingAfter(episodes, timeUs);
  return next < episodes.windows.length && episodes.windows[next][0] <= timeUs ? next : -1;
}

/**
 * Warns if at least 1 % of the episodes fall between two samples. An episode of length L is missed with probability max(0, 1 − L/period);
 * for exponential L with mean m, that averages 1 − (m/period)·(1 − e^(−period/m)).
 * @param episodes the noun to use in the warning
 */
export function missedEpisodeWarnings(periodUs: number, lastsUs: number, episodes: string): Diagnostic[] {
  const missedShare = 1 - (lastsUs / periodUs) * (1 - exp(-periodUs / lastsUs));
  if (missedShare < 0.01) return [];
  const percent = Math.round(missedShare * 1000) / 10;
  const text = `About ${percent} % of the ${episodes} fall between two samples: undetectable, and not counted.`;
  return [diagnose("episodes-between-samples", text, { path: "sensor.every", values: { missedShare } })];
}

/** Rounds a duration to at least 1 µs. */
export function wholeUs(durationUs: number): number {
  return Math.max(1, Math.round(durationUs));
}

/** @throws SettingError if so many episodes on one node exceed the memory limit */
export function checkEpisodeCount(expected: number): void {
  if (expected <= MAX_EPISODES) return;
  throw new SettingError({
    path: "episode.every",
    found: `about ${Math.round(expected)} episodes on each node`,
    expected: `at most ${MAX_EPISODES}`,
    hint: "Make episodes rarer or longer, or the run shorter.",
  });
}
