/** What makes a signal of episodes drift instead of jump: a rise time, and a slow cycle. */

import { sin } from "../base/maths.ts";
import { quantity, setting } from "../base/parameters.ts";
import { type Episodes, firstEndingAfter } from "./episode-process.ts";

export const RISE_PARAMETER = quantity("time", {
  isTimeScale: true,
  minimum: 1,
  optional: true,
  doc: "The shift builds up evenly over this time, and fades over the same time after the episode. The events are then the readings in alarm, as in a log. Left out: the reading jumps.",
});

export const CYCLE_PARAMETER = setting({
  type: "group",
  doc: "A slow sine wave around the baseline, with a random phase at each node. The events are then the readings in alarm, as in a log.",
  optional: true,
  members: {
    amplitude: quantity("sensor", { minimum: 0, doc: "Its largest distance from the baseline." }),
    every: quantity("time", { minimum: 1, doc: "Its period.", default: "1 d", source: "own choice: day and night" }),
  },
});

export interface Cycle {
  readonly amplitude: number;
  readonly every: number;
}

/** @param phase at time 0, as a share of the period */
export function cycleShift({ amplitude, every }: Cycle, phase: number, atUs: number): number {
  return amplitude * sin(2 * Math.PI * (phase + atUs / every));
}

/** The mean shift of the episodes over the last rise time, which turns each of their edges into a ramp. */
export function risenShift(episodes: Episodes, riseUs: number, atUs: number): number {
  const { windows, offsets } = episodes;
  const fromUs = atUs - riseUs;
  let shift = 0;
  for (let n = firstEndingAfter(episodes, fromUs); n < windows.length && windows[n][0] < atUs; n++)
    shift += (offsets[n] * (Math.min(windows[n][1], atUs) - Math.max(windows[n][0], fromUs))) / riseUs;
  return shift;
}
