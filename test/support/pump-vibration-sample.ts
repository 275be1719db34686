/**
 * Generates `scenarios/data/pump-vibration-sample.csv`: twelve hours of vibration of twelve pumps in mm/s, every 30 seconds.
 * Each pump has its own baseline, drift and noise, and occasional anomalies: cavitation (a step) or a growing load (a slow ramp).
 * The data is synthetic.
 */

import { normalFromUniforms } from "../../models/base/maths.ts";
import { deriveKey, streamKey, uniform } from "../../models/base/random.ts";

const PUMPS = 12;
const ROWS = 1440;
const STEP_S = 30;
const START_MS = Date.UTC(2024, 2, 4, 6);
/** Mean time between a pump's anomalies. */
const EVERY_S = 2.5 * 3600;

/** Ranges of an anomaly's parameters: vibration rises by `by` mm/s over `ramp` rows, holds for `stays` rows, and ramps back. */
interface Anomaly {
  readonly ramp: readonly [number, number];
  readonly stays: readonly [number, number];
  readonly by: readonly [number, number];
}
const ANOMALIES: readonly Anomaly[] = [
  { ramp: [1, 1], stays: [1, 6], by: [5, 8] },
  { ramp: [15, 45], stays: [3, 15], by: [4, 5.5] },
];

/** The text of the file. */
export function pumpVibrationSample(): string {
  const names = Array.from({ length: PUMPS }, (_, pump) => `pump-${pump + 1}`);
  const columns = names.map((_, pump) => vibrationOf(pump));
  const rows = Array.from({ length: ROWS }, (_, k) => {
    const time = new Date(START_MS + k * STEP_S * 1000).toISOString().slice(0, 19).replace("T", " ");
    return [time, ...columns.map((column) => column[k]!.toFixed(1))].join();
  });
  return `${[["time", ...names].join(), ...rows].join("\n")}\n`;
}

function vibrationOf(pump: number): readonly number[] {
  const key = deriveKey(streamKey("pump-vibration-sample", "sensor"), `pump-${pump}`);
  let drawn = 0;
  const draw = ([from, to]: readonly [number, number]) => from + (to - from) * uniform(key, drawn++);
  const normal = () => normalFromUniforms(draw([0, 1]), draw([0, 1]));
  const level = draw([2, 3]);
  let drift = 0;
  let now: { readonly from: number; readonly ramp: number; readonly stays: number; readonly by: number } | undefined;
  return Array.from({ length: ROWS }, (_, k) => {
    drift = 0.95 * drift + 0.05 * normal();
    if (now !== undefined && k >= now.from + 2 * now.ramp + now.stays) now = undefined;
    if (now === undefined && draw([0, 1]) < STEP_S / EVERY_S) {
      const { ramp, stays, by } = ANOMALIES[Math.floor(draw([0, ANOMALIES.length]))]!;
      now = { from: k, ramp: Math.round(draw(ramp)), stays: Math.round(draw(stays)), by: draw(by) };
    }
    const grown =
      now === undefined
        ? 0
        : Math.min(1, (k - now.from + 1) / now.ramp, (now.from + 2 * now.ramp + now.stays - k) / now.ramp);
    return Math.max(0.3, level + drift + 0.1 * normal() + grown * (now?.by ?? 0));
  });
}
