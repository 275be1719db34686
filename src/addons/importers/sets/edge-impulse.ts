/** Reads Edge Impulse's exports: a JSON file per recording, and their labels. Follows edge-impulse-cli, shared/bounding-box-file-types.ts (64dbc03). */
import { posix } from "node:path";
import { MS_PER_S } from "../../../../models/base/units.ts";
import type { Waveform } from "./waveform.ts";

const INFO_FILE = "info.labels";
const SPANS_FILE = "structured_labels.labels";
/** Test recordings of no class carry the name of their category as a label. */
export const NO_STATE = "testing";

/** A label of the samples from `startIndex` to `endIndex`, inclusive. */
export interface LabelledSpan {
  readonly startIndex: number;
  readonly endIndex: number;
  readonly label: string;
}

/** What a file of labels states about a recording. */
export interface Annotation {
  readonly labels: readonly LabelledSpan[];
  /** Whether its category is `testing`. */
  readonly isForTesting?: boolean;
}

/** Whether a path is that of a file of labels. */
export function isLabelsFile(name: string): boolean {
  return [INFO_FILE, SPANS_FILE].includes(posix.basename(name));
}

/** The files of labels, with the spans last, since they replace a recording's single label. */
export function labelsFiles<File extends { readonly name: string }>(files: readonly File[]): readonly File[] {
  return [INFO_FILE, SPANS_FILE].flatMap((kind) => files.filter(({ name }) => posix.basename(name) === kind));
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
  if (odd >= 0) throw new Error(`sample ${odd + 1} has ${rows[odd].length} values for ${sensors.length} sensors`);
  return {
    channels: sensors.map(({ name }) => String(name)),
    rateHz: MS_PER_S / intervalMs,
    samples: sensors.map((_, at) =>
      Float32Array.from(rows, (row) => (typeof row[at] === "number" ? row[at] : Number.NaN)),
    ),
  };
}

/**
 * Reads `info.labels` or `structured_labels.labels`, and returns each file's name in the set with its annotation.
 * @throws Error if it is malformed
 */
export function readLabelsFile(name: string, bytes: Buffer): (readonly [string, Annotation])[] {
  const { files, structuredLabels } = JSON.parse(bytes.toString().trim());
  const entry = (path: string, labels: unknown, more = {}) => {
    if (!Array.isArray(labels) || !labels.every(isSpan)) throw new Error(`the label of ${path} is of an unknown kind`);
    return [posix.join(posix.dirname(name), path).normalize(), { labels, ...more }] as const;
  };
  if (posix.basename(name) === SPANS_FILE) {
    if (!(structuredLabels instanceof Object)) throw new Error("it has no structuredLabels");
    return Object.entries(structuredLabels).map(([path, spans]) => entry(path, spans));
  }
  if (!Array.isArray(files)) throw new Error("it has no list of files");
  return files.map(({ path, label, category }) =>
    entry(path, label?.type === "label" ? wholeSpan(label.label) : (label?.labels ?? []), {
      isForTesting: category === "testing",
    }),
  );
}

function isSpan({ startIndex, endIndex, label }: LabelledSpan): boolean {
  return startIndex >= 0 && endIndex >= startIndex && typeof label === "string";
}

/** One label for a whole recording. */
export function wholeSpan(label: string): readonly LabelledSpan[] {
  return [{ startIndex: 0, endIndex: Number.POSITIVE_INFINITY, label }];
}
