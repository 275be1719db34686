/** Matches the rows of a table with a sensor's windows, by recording and start. */
import type { Recording, SignalWindows } from "../../base/signal-windows.ts";
import { quoted, quotedList } from "../../data/table/name-text.ts";
import { quantiseToInt8 } from "../quantise.ts";
import { type GivenVectors, vectorsFingerprint } from "../trained/provenance.ts";
import { type TrainedSettings, trainedSettings } from "../trained/settings.ts";
import { columnDiagnostics } from "./component-columns.ts";
import { checkSettingsApply, INPUTS_HINT, type TableSettings, tableWork } from "./settings.ts";
import {
  cachedReader,
  type FileAccess,
  isRowIndex,
  type RowKeys,
  type RowMatcher,
  readVectors,
  tableError,
} from "./vector-file.ts";

/** A window's recording, and its first sample in it. */
interface WindowStart {
  readonly recording: Recording;
  readonly sample: number;
}

/** The start of every window, in order. */
export function windowStarts({ recordings, hop }: SignalWindows): readonly WindowStart[] {
  return recordings.flatMap((recording) =>
    Array.from({ length: recording.count }, (_, at) => ({ recording, sample: (recording.offset ?? 0) + at * hop })),
  );
}

/**
 * A table's vectors with their cost, and the settings by which the networks that read them are trained. The cost affects no training.
 * @throws SettingError
 */
export function openWindowTable(
  table: TableSettings,
  signal: SignalWindows,
  access: FileAccess,
): { readonly settings: TrainedSettings; readonly table: GivenVectors; readonly surplusRows: number } {
  checkSettingsApply(table, "windows");
  const work = tableWork(table);
  const { vectors, fingerprint, surplusRows, columns } = readWindowVectors(signal, table, access);
  const { model, features, knownStates, seed = trainedSettings.seed.default, steps } = table;
  return {
    settings: { ...FIXED_SETTINGS, model: model!, dimensions: vectors[0].length, features, knownStates, seed, steps },
    table: { vectors, fingerprint, work, diagnostics: columnDiagnostics(table.file, columns) },
    surplusRows,
  };
}

/** Those of a trained encoder that a table lacks; they leave the rivals' networks at their defaults. */
const FIXED_SETTINGS = {
  weights: "int8",
  objective: "labels",
  input: "auto",
  filters: undefined,
  hidden: trainedSettings.hidden.default,
} as const;

const readWindowVectors = cachedReader((signal: SignalWindows, pieces, { file, ignore }) => {
  const starts = windowStarts(signal);
  const keys: RowKeys = {
    count: signal.count,
    noun: "windows",
    describe: (window) => `${quoted(starts[window].recording.name)} at ${starts[window].sample / signal.rateHz} s`,
    match: (names) => matchWindows(names, starts, signal, file),
  };
  const read = readVectors(pieces, file, keys, ignore);
  const vectors = read.vectors.map(quantiseToInt8);
  return { ...read, vectors, fingerprint: vectorsFingerprint(signal, vectors) };
});

function matchWindows(
  names: readonly string[],
  starts: readonly WindowStart[],
  { rateHz, length, channels }: SignalWindows,
  file: string,
): RowMatcher {
  const [start, end] = ["start", "end"].map((key) => names.findIndex((name) => [key, `${key} (s)`].includes(name)));
  const leading = [...names.keys()].filter((at) => at < start && !isRowIndex(names[at]));
  const named = ["group", "recording"].map((name) => names.indexOf(name));
  const isNamed = leading.length > 2 && named.every((at) => leading.includes(at));
  const keys = isNamed ? named : leading;
  if (keys.length < 1 || keys.length > 2 || names.includes(`${channels[0].toLowerCase()}[0]`))
    throw tableError(
      `the columns ${quotedList(names)} in ${file}`,
      "group (optional), recording, start (s), end (s) (optional) and the components, without the samples",
      INPUTS_HINT,
    );
  const keyOf = (parts: readonly string[], sample: number) =>
    `${parts.map((part) => part.trim()).join("\0")}\0${sample}`;
  const windows = new Map(
    starts.map(({ recording: { group, name }, sample }, at) => [keyOf([group, name].slice(-keys.length), sample), at]),
  );
  if (windows.size < starts.length)
    throw tableError(
      `recordings that ${file} cannot tell apart`,
      "the columns group and recording, with a distinct pair for each",
      INPUTS_HINT,
    );
  return {
    lastKey: Math.max(start, end),
    ...(keys.length > 1 && `${keys}` !== `${named}` && { guessedKeys: keys.map((at) => names[at]) }),
    sampleOf(cells, numberAt) {
      const samples = end < 0 ? length : Math.round((numberAt(end) - numberAt(start)) * rateHz);
      if (samples !== length)
        throw tableError(`windows of ${samples} samples in ${file}`, `${length}, as the sensor's`, INPUTS_HINT);
      const recording = keys.map((at) => cells[at]);
      return windows.get(keyOf(recording, Math.round(numberAt(start) * rateHz)));
    },
  };
}
