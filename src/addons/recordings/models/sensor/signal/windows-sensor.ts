/** Sensor that cuts labelled recordings of several channels into windows. */

import { type Diagnostic, diagnose, diagnosticText } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { choice, defineModel, describe, quantity, type Values } from "../../../../../../models/base/parameters.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import type { Recording, SignalWindows } from "../../../../../../models/base/signal-windows.ts";
import { US_PER_S } from "../../../../../../models/base/units.ts";
import { baseName, quoted, shortList } from "../../../../../../models/data/table/name-text.ts";
import type { Sensor, SensorContext } from "../../../../../../models/sensor/sensor.ts";
import { heldOutParameter, signalSensor, wholeSamples } from "../../../../../../models/sensor/signal/signal-sensor.ts";
import { readLabelTable } from "../../recording/label-table.ts";
import { resampleStretch } from "../../recording/resample.ts";
import { applyLabels } from "../../recording/signal-labels.ts";
import { checkRates } from "../../recording/signal-rates.ts";
import { MAX_CHANNELS, readSignalRows, type SignalRows } from "../../recording/signal-rows.ts";
import { cutStretches, lastAtMost, rowOfSample, type Stretch, sampleCount } from "../../recording/signal-stretches.ts";
import { defaultFormat } from "../../table/default-format.ts";
import { formatParameters } from "../../table/format.ts";
import { copyWarnings } from "./copied-rows.ts";
import { checkStates, gapWarnings, spellingWarnings } from "./recording-checks.ts";
import { type Part, splitStretches } from "./split.ts";
import { wildCellWarnings } from "./wild-cells.ts";

const fileParameter = { type: "file", doc: "A file, folder, zip or pattern." } as const;
const PATH_PARTS = "In a set also folder, folder:N, name or name:N, parts of each file's path.";

const parameters = describe({
  file: {
    type: "one-of",
    doc: "Table with one row per sample, or a set of CSV, WAV or Edge Impulse files: a folder, zip, pattern or list. Formats are detected unless format is given.",
    options: [fileParameter, { type: "list", minimumLength: 1, of: fileParameter, doc: "Several of them." }],
  },
  channels: {
    type: "list",
    minimumLength: 1,
    maximumLength: MAX_CHANNELS,
    of: { type: "text", doc: "A column of numbers." },
    doc: "Columns of the signal.",
  },
  rate: quantity("frequency", {
    exclusiveMinimum: 0,
    doc: "Rows per second in a recording. It may be rounded: 0.03333 Hz for a row every 30 s.",
  }),
  resample: {
    type: "boolean",
    optional: true,
    doc: "true: resample every recording whose times deviate from rate, also by jitter or a few lost samples. false: refuse other rates. Default: resample, with a warning, only where the rates differ between or within recordings.",
  },
  window: quantity("time", { minimum: 1, doc: "Length of a window; a whole number of samples." }),
  every: quantity("time", {
    isTimeScale: true,
    minimum: 1,
    optional: true,
    doc: "From the start of one window to that of the next in a recording; a whole number of samples. Default: window.",
  }),
  period: quantity("time", {
    minimum: 1,
    optional: true,
    doc: "Time between two windows at a node, to replay a short recording as rare bursts. Default: every.",
  }),
  node: { type: "text", optional: true, doc: "Column that names a recording. Default: each group is one recording." },
  group: {
    type: "text",
    optional: true,
    doc: `Column by which training and test data are split, such as the person or machine. ${PATH_PARTS} file makes each file a group, and none all of them one, which is split into blocks of time. With several recordings, it is asked for, unless heldOut names them.`,
  },
  state: {
    type: "text",
    optional: true,
    doc: `Column with the ground truth; an empty cell is not scored. ${PATH_PARTS} Required without labels.`,
  },
  labels: {
    type: "file",
    optional: true,
    doc: "Table of labelled intervals, instead of state. Its columns are recording, state, and either first and last (rows, from 1) or start and end (times).",
  },
  heldOut: heldOutParameter,
  order: choice(["listed", "shuffled"], {
    optional: true,
    doc: "Order in which the held-out recordings are replayed, and so how often the state changes. All seeds share one shuffle. Default: listed, as in the table or by path.",
  }),
  timestamp: {
    type: "text",
    optional: true,
    doc: "Time column, which shows gaps and each recording's rate, or none. Default: detected with the format.",
  },
  format: { type: "group", optional: true, members: formatParameters, doc: "Table format, as for the sensor csv." },
});

type WindowsSettings = Values<typeof parameters>;

/** A set of recordings, which `SensorContext.long` supplies as rows, oldest first, rather than as text. */
export interface SignalSource {
  readSignal(settings: WindowsSettings): { readonly rows: SignalRows; readonly diagnostics: readonly Diagnostic[] };
}

/** The catalogue entry `windows`. See {@link signalSensor}. */
export const windows = defineModel({
  summary: "Windows of a recorded multichannel signal, labelled with states",
  source: "own definition; gaps and held-out groups as documented with its settings",
  parameters,
  build(settings, context: SensorContext): Sensor {
    const { file, channels, rate: rateHz, window, every = window, period = every, resample } = settings;
    checkSettings(settings);
    const length = wholeSamples("window", window, rateHz);
    const hop = wholeSamples("every", every, rateHz);
    const fileName = shortList(
      [file].flat().map((path) => baseName(path.replace(/[\\/]+$/, ""))),
      2,
    );
    const source = readSource(settings, context, fileName);
    const { rows, labelWarnings } = labelRows(source, settings, context);
    const isNewestFirst = source.format.order === "newest-first";
    const timing = { rateHz, isNewestFirst, resample };
    const cut = cutStretches(rows, timing);
    const { order, jumps } = cut;
    const { stretches, rateWarnings } = checkRates(rows, cut, timing, fileName);
    const usable = stretches.filter((stretch) => sampleCount(stretch) >= length);
    const gaps = gapWarnings(
      rows,
      jumps,
      stretches.filter((stretch) => sampleCount(stretch) < length).map(({ first }) => order[first]),
      fileName,
    );
    if (usable.length === 0) throw noWindowError(length, stretches, gaps.map(diagnosticText), fileName);

    const { parts, splitWarnings } = splitStretches(rows, order, usable, length, settings.heldOut, fileName);
    const recordings = listRecordings(rows, order, parts, { length, hop });
    const unsorted = new Int16Array(recordings.at(-1)!.first + recordings.at(-1)!.count);
    recordings.forEach(({ first, count }, at) => {
      for (let i = 0; i < count; i++)
        unsorted[first + i] = rows.states[order[rowOfSample(parts[at], i * hop + length - 1)]];
    });
    const used = new Set(unsorted);
    const stateNames = rows.stateNames.filter((_, at) => used.has(at)).sort((a, b) => (a.name < b.name ? -1 : 1));
    const sortedIndex = rows.stateNames.map((state) => stateNames.indexOf(state));
    const labels = unsorted.map((at) => sortedIndex[at] ?? -1);
    const states = stateNames.map(({ name }) => name);
    const read = windowReader(rows, order, parts, recordings, { length, hop });
    const periodSamples = Math.round((period / every) * hop);
    const signal = { channels, rateHz, length, hop, periodSamples, count: labels.length, recordings, states, read };
    const stateFile = settings.labels === undefined ? fileName : baseName(settings.labels);
    const groups = rows.recordingNames.map(({ group, line }) => ({ name: group, line }));
    const diagnostics = [
      ...source.diagnostics,
      ...(source.rows.notes ?? []),
      ...gaps,
      ...labelWarnings,
      ...rateWarnings,
      ...splitWarnings,
      ...skippedSampleNotes(settings),
      ...wildCellWarnings(rows, order, usable, channels, fileName),
      ...copyWarnings(rows, order, parts, length, fileName),
      ...spellingWarnings("states", stateNames, stateFile),
      ...spellingWarnings("groups", groups, fileName),
      ...checkStates(recordings, labels, stateNames, stateFile),
    ];
    const sensor = signalSensor({
      signal,
      labels,
      periodUs: period,
      diagnostics,
      origin: [],
      isShuffled: settings.order === "shuffled",
    });
    return { ...sensor, timeColumns: source.rows.timeColumns };
  },
});

function readSource(settings: WindowsSettings, context: SensorContext, fileName: string) {
  const { file, channels, state = "" } = settings;
  const paths = [file].flat();
  // The first entry of a list stands for the set, but all of them key the sensor's cache.
  const [long] = paths.map((path) => context.long?.(path));
  const set = (long as Partial<SignalSource> | undefined)?.readSignal?.(settings);
  if (set !== undefined) {
    const format = { time: settings.format?.time ?? "any", decimal: "point", order: "oldest-first" } as const;
    return { rows: { ...set.rows, isSet: true }, diagnostics: set.diagnostics, format };
  }
  if (paths.length > 1)
    throw new SettingError({
      path: "file",
      found: "a list of files, which cannot be joined here",
      expected: "one table",
      hint: "Use the command line, or join them.",
    });
  const pieces = long ?? [context.text(paths[0])];
  const format = settings.format ?? defaultFormat(pieces, fileName, { timestamp: state, value: channels[0] });
  const timestamp = settings.timestamp === "none" ? undefined : settings.timestamp;
  return { rows: readSignalRows(pieces, fileName, { ...settings, timestamp }, format), diagnostics: [], format };
}

function labelRows({ rows, format }: ReturnType<typeof readSource>, settings: WindowsSettings, context: SensorContext) {
  const { labels, node, group, rate: rateHz } = settings;
  if (labels === undefined) return { rows, labelWarnings: [] };
  const pieces = context.long?.(labels) ?? [context.text(labels)];
  return applyLabels(rows, readLabelTable(pieces, baseName(labels), node ?? group, format), rateHz);
}

function skippedSampleNotes({ window, every = window, period }: WindowsSettings): Diagnostic[] {
  if (every <= window || period !== undefined) return [];
  const skippedShare = 1 - window / every;
  const text = `sensor.every skips ${Math.floor(100 * skippedShare)} % of each recording. To use all windows, one every ${every / US_PER_S} s, write period instead of every.`;
  return [diagnose("samples-skipped", text, { path: "sensor.every", values: { skippedShare } })];
}

function checkSettings({ channels, node, group, state, labels, format }: WindowsSettings): void {
  if ((state === undefined) === (labels === undefined))
    throw new SettingError({
      path: "state",
      found: state === undefined ? "neither state nor labels" : "both state and labels",
      expected: "one source of the ground truth",
      hint: "Name either a column under state, or a table of labelled intervals under labels.",
    });
  const reused = channels.find((name, at) => channels.indexOf(name) < at || [node, group, state].includes(name));
  if (reused !== undefined)
    throw new SettingError({
      path: "channels",
      found: `the column ${quoted(reused)} used twice`,
      expected: "distinct channels, none of which is the node, group or state",
    });
  const unused = (["states", "metricColumn", "metric", "quality"] as const).find((key) => format?.[key] !== undefined);
  if (unused !== undefined)
    throw new SettingError({
      path: `format.${unused}`,
      found: "a setting for logs of single readings",
      expected: "no such setting: each channel is a column of numbers",
    });
}

type WindowShape = Pick<SignalWindows, "length" | "hop">;

/** One recording for each part. */
function listRecordings(
  rows: SignalRows,
  order: Uint32Array,
  parts: readonly Part[],
  { length, hop }: WindowShape,
): Recording[] {
  const samplesSoFar = new Map<string, number>();
  let end = 0;
  let next = 0;
  return parts.map((part) => {
    const { recording, group, isHeldOut } = part;
    const { name } = rows.recordingNames[recording];
    const samples = sampleCount(part);
    while (rows.recordings[order[next]] !== recording) next++;
    const skipped = Math.round(((part.first - next) * samples) / part.count);
    const key = `${rows.recordingNames[recording].group}\n${name}`;
    const offset = (samplesSoFar.get(key) ?? 0) + skipped;
    samplesSoFar.set(key, offset + samples);
    next = part.first + part.count;
    const count = Math.floor((samples - length) / hop) + 1;
    end += count;
    return { name, group, isHeldOut, first: end - count, count, offset };
  });
}

/** Each part is resampled alone, so that the filter carries nothing across the split. */
function windowReader(
  { copyRow, width }: SignalRows,
  order: Uint32Array,
  parts: readonly Part[],
  recordings: readonly Recording[],
  { length, hop }: WindowShape,
): SignalWindows["read"] {
  const firstWindows = recordings.map(({ first }) => first);
  const firstRows = parts.map(({ first }) => first);
  const resampled = parts.map((part) => part.positions && resampleStretch({ copyRow, width }, order, part));
  return (window, into) => {
    const part = lastAtMost(firstWindows, window);
    const start = (window - firstWindows[part]) * hop;
    const samples = resampled[part];
    if (samples !== undefined) into.set(samples.subarray(start * width, (start + length) * width));
    else for (let i = 0; i < length; i++) copyRow(order[firstRows[part] + start + i], into, i * width);
  };
}

function noWindowError(
  length: number,
  stretches: readonly Stretch[],
  gaps: readonly string[],
  fileName: string,
): SettingError {
  const longest = stretches.reduce((most, stretch) => Math.max(most, sampleCount(stretch)), 0);
  return new SettingError({
    path: "window",
    found: `${length} samples, but no recording in ${fileName} has more than ${longest} without a gap`,
    expected: "a window that fits the recordings",
    hint: ["Shorten it, or check rate, node and group.", ...gaps.slice(0, -1)].join(" "),
  });
}
