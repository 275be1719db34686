/** Reads Edge Impulse's exports: a JSON file per recording, and their labels. */
import { posix } from "node:path";
import { MS_PER_S } from "../../../../models/base/units.ts";
import type { Waveform } from "./waveform.ts";

export const LABELS_FILE = "info.labels";
/** Test recordings of no class carry the name of their category as a label. */
export const NO_STATE = "testing";

/** A label of the samples from `startIndex` to `endIndex`, inclusive. */
export interface LabelledSpan {
  readonly startIndex: number;
  readonly endIndex: number;
  readonly label: string;
}

/** Whether a file begins as one of its recordings. */
export function isEdgeImpulse(head: Buffer): boolean {
  const text = head.toString();
  return /^\s*\{/.test(text) && /"interval_ms"\s*:/.test(text) && /"(?:sensors|values)"\s*:\s*\[/.test(text);
}

/**
 * Reads a recording.
 * @throws Error if it is malformed
 */
export function readEdgeImpulse(bytes: Buffer): Waveform {
  const content = JSON.parse(bytes.toString().trim());
  const { interval_ms: intervalMs, sensors, values } = content.payload ?? content;
  if (!(Number.isFinite(intervalMs) && intervalMs > 0 && Array.isArray(sensors) && Array.isArray(values)))
    throw new Error("it needs a positive interval_ms, and lists of sensors and values");
  const rows: unknown[][] = values.map((row) => (Array.isArray(row) ? row : [row]));
  const odd = rows.findIndex(({ length }) => length !== sensors.length);
  if (odd >= 0) throw new Error(`sample ${odd + 1} has ${rows[odd]!.length} values for ${sensors.length} sensors`);
  return {
    channels: sensors.map(({ name }) => String(name)),
    rateHz: MS_PER_S / intervalMs,
    samples: sensors.map((_, at) =>
      Float32Array.from(rows, (row) => (typeof row[at] === "number" ? row[at] : Number.NaN)),
    ),
  };
}

/**
 * Reads `info.labels`, and returns each file's name in the set with its labels.
 * @throws Error if it is malformed
 */
export function readLabelsFile(name: string, bytes: Buffer): (readonly [string, readonly LabelledSpan[]])[] {
  const { files } = JSON.parse(bytes.toString().trim());
  if (!Array.isArray(files)) throw new Error("it has no list of files");
  return files.map(({ path, label }) => {
    const spans = label?.type === "label" ? wholeSpan(label.label) : (label?.labels ?? []);
    if (!Array.isArray(spans) || !spans.every(isSpan)) throw new Error(`the label of ${path} is of an unknown kind`);
    return [posix.join(posix.dirname(name), path).normalize(), spans];
  });
}

function isSpan({ startIndex, endIndex, label }: LabelledSpan): boolean {
  return startIndex >= 0 && endIndex >= startIndex && typeof label === "string";
}

/** One label for a whole recording. */
export function wholeSpan(label: string): readonly LabelledSpan[] {
  return [{ startIndex: 0, endIndex: Number.POSITIVE_INFINITY, label }];
}
