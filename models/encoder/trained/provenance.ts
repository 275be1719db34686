/** What a model was trained on and with which settings, and the check that a scenario still agrees with it. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SignalWindows, WindowLabels } from "../../base/signal-windows.ts";
import { sumBy } from "../../base/sums.ts";
import type { Work } from "../../base/work.ts";
import type { TrainedSettings } from "./settings.ts";

/** Hashes of the training groups' data. */
export interface Fingerprint {
  /** Of the first window of each recording, which does not depend on the hop. */
  readonly starts: string;
  /** Of all labels and evenly spaced windows, with this hop. */
  readonly windows: string;
  readonly hop: number;
  /** Of their vectors, if these come from a table. */
  readonly vectors?: string | undefined;
}

/** The outputs of a user's model, which take the place of the encoder's network. */
export interface GivenVectors {
  /** By window. */
  readonly vectors: readonly Int8Array[];
  readonly fingerprint: string;
  /** A node's cost of computing one. */
  readonly work: Work;
  /** How the table was read. */
  readonly diagnostics?: readonly Diagnostic[];
}

/** Plain JSON; `null` stands for a setting that was left out. */
export interface Provenance {
  readonly sensor: Pick<SignalWindows, "channels" | "rateHz" | "length" | "states">;
  readonly settings: {
    readonly [Name in Exclude<keyof TrainedSettings, "model">]: NonNullable<TrainedSettings[Name]> | null;
  };
  /** Sorted. */
  readonly trainingGroups: readonly string[];
  readonly fingerprint: Fingerprint;
}

/** Every process that runs the model computes the fingerprint, so each hash reads at most this many values. Our choice. */
const HASHED_VALUES = 1 << 22;

const fingerprints = new WeakMap<SignalWindows, Fingerprint>();

/** Hashes the training groups of a sensor, once. */
export function trainingFingerprint(signal: SignalWindows, labels: WindowLabels): Fingerprint {
  const known = fingerprints.get(signal);
  if (known !== undefined) return known;
  const samples = new Float32Array(signal.length * signal.channels.length);
  const words = new Int32Array(samples.buffer);
  const hashOf = (windows: Int32Array): string => {
    const step = Math.ceil((windows.length * samples.length) / HASHED_VALUES);
    let hash = 1;
    windows.forEach((window, at) => {
      hash = mixWord(hash, labels.stateOf(window));
      if (at % step !== 0) return;
      signal.read(window, samples);
      for (let i = 0; i < words.length; i++) hash = mixWord(hash, words[i]);
    });
    return (hash >>> 0).toString(16);
  };
  const all = windowsOfSplit(signal, "training");
  const recordings = signal.recordings.filter(({ isHeldOut, count }) => !isHeldOut && count > 0);
  const firsts = Int32Array.from(recordings, ({ first }) => first);
  const fingerprint = { starts: hashOf(firsts), windows: hashOf(all), hop: signal.hop };
  fingerprints.set(signal, fingerprint);
  return fingerprint;
}

/** Hashes the vectors of the training groups. */
export function vectorsFingerprint(signal: SignalWindows, vectors: readonly Int8Array[]): string {
  const hash = windowsOfSplit(signal, "training").reduce((sum, window) => vectors[window].reduce(mixWord, sum), 1);
  return (hash >>> 0).toString(16);
}

/** A round of xxHash32: enough to notice an edit, and as fast in a page, which has no WebAssembly. */
function mixWord(hash: number, word: number): number {
  const sum = (hash + Math.imul(word, 0x85ebca77)) | 0;
  return Math.imul((sum << 13) | (sum >>> 19), 0x9e3779b1);
}

/** All windows of the training groups or of the held-out ones, ascending. */
export function windowsOfSplit({ recordings }: SignalWindows, split: "training" | "held-out"): Int32Array {
  const chosen = recordings.filter(({ isHeldOut }) => isHeldOut === (split === "held-out"));
  const windows = new Int32Array(sumBy(chosen, ({ count }) => count));
  let at = 0;
  for (const { first, count } of chosen) for (let i = 0; i < count; i++) windows[at++] = first + i;
  return windows;
}

/** The sorted groups of one split. */
export function groupsOfSplit({ recordings }: SignalWindows, split: "training" | "held-out"): readonly string[] {
  const chosen = recordings.filter(({ isHeldOut }) => isHeldOut === (split === "held-out"));
  return [...new Set(chosen.map(({ group }) => group))].sort();
}

/** The provenance of a model that is trained for these settings and this sensor. */
export function provenanceOf(
  settings: TrainedSettings,
  signal: SignalWindows,
  fingerprint: Fingerprint,
  table?: GivenVectors,
): Provenance {
  const { channels, rateHz, length, states } = signal;
  const {
    dimensions,
    weights,
    objective,
    seed,
    input,
    hidden,
    features = null,
    filters = null,
    steps = null,
  } = settings;
  const knownStates = settings.knownStates === undefined ? null : [...new Set(settings.knownStates)].sort();
  return {
    sensor: { channels, rateHz, length, states },
    settings: { dimensions, weights, objective, knownStates, seed, input, features, filters, hidden, steps },
    trainingGroups: groupsOfSplit(signal, "training"),
    fingerprint: { ...fingerprint, ...(table && { vectors: table.fingerprint }) },
  };
}

const SENSOR_NAMES: { readonly [name: string]: string } = { rateHz: "rate in Hz", length: "samples per window" };
/** Characters of a value in a message. */
const SHOWN_LENGTH = 100;

/** How a model's settings differ from the expected ones, as phrases such as `weights "int8" instead of "ternary"`. */
export function settingDifferences(found: object, expected: object): string[] {
  const shown = (json: string) =>
    json === "null" ? "unset" : json.length > SHOWN_LENGTH ? `${json.slice(0, SHOWN_LENGTH)}…` : json;
  return Object.entries(expected).flatMap(([name, value]) => {
    const [foundText, other] = [found[name as never] ?? null, value].map((each) => JSON.stringify(each));
    return foundText === other ? [] : [`${SENSOR_NAMES[name] ?? name} ${shown(foundText)} instead of ${shown(other)}`];
  });
}

/** How a model differs from the one that a scenario needs, in its settings and its data. */
export function provenanceDifferences(model: Provenance, needed: Provenance): readonly string[] {
  const data = settingDifferences(model.sensor, needed.sensor);
  const had = new Set(model.trainingGroups);
  const needs = new Set(needed.trainingGroups);
  const odd = [...had, ...needs].find((group) => had.has(group) !== needs.has(group));
  if (odd !== undefined) data.push(`other training groups (${had.has(odd) ? "with" : "without"} ${odd})`);
  const found = model.fingerprint;
  const expected = needed.fingerprint;
  const isSameData =
    found.starts === expected.starts && (found.hop !== expected.hop || found.windows === expected.windows);
  if (data.length === 0 && !isSameData) data.push("other samples or labels in the training groups");
  if (found.vectors !== undefined && expected.vectors === undefined) return ["a table of vectors"];
  if (found.vectors === undefined && expected.vectors !== undefined) return ["an encoder of its own, not a table"];
  if (data.length === 0 && found.vectors !== expected.vectors) data.push("other vectors");
  return [...settingDifferences(model.settings, needed.settings), ...data];
}
