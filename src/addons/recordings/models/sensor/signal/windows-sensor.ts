/** Sensor that cuts labelled recordings of several channels into windows. */

import { diagnosticText } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { defineModel, describe, quantity, type Values } from "../../../../../../models/base/parameters.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import type { Recording, SignalWindows } from "../../../../../../models/base/signal-windows.ts";
import { baseName, quoted } from "../../../../../../models/data/table/name-text.ts";
import type { Sensor, SensorContext } from "../../../../../../models/sensor/sensor.ts";
import {
  heldOutParameter,
  selectHeldOut,
  signalSensor,
  wholeSamples,
} from "../../../../../../models/sensor/signal/signal-sensor.ts";
import { MAX_CHANNELS, readSignalRows, type SignalRows } from "../../recording/signal-rows.ts";
import { cutStretches, type Stretch } from "../../recording/signal-stretches.ts";
import { defaultFormat } from "../../table/default-format.ts";
import { formatParameters } from "../../table/format.ts";
import { checkStates, gapWarnings, spellingWarnings } from "./recording-checks.ts";

const parameters = describe({
  file: {
    type: "file",
    doc: "Table with one row per sample, such as CSV. Its format is detected unless format is given.",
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
  window: quantity("time", { minimum: 1, doc: "Length of a window; a whole number of samples." }),
  every: quantity("time", {
    minimum: 1,
    optional: true,
    doc: "From the start of one window to that of the next; a whole number of samples. Default: window.",
  }),
  node: { type: "text", optional: true, doc: "Column that names a recording. Default: each group is one recording." },
  group: {
    type: "text",
    optional: true,
    doc: "Column by which training and test data are split, such as the person or machine. Default: each recording is a group.",
  },
  state: { type: "text", doc: "Column with the ground truth; an empty cell is not scored." },
  heldOut: heldOutParameter,
  timestamp: {
    type: "text",
    optional: true,
    doc: "Time column, used only to find gaps and a wrong rate, or none. Default: detected with the format.",
  },
  format: { type: "group", optional: true, members: formatParameters, doc: "Table format, as for the sensor csv." },
});

type WindowsSettings = Values<typeof parameters>;

/** The catalogue entry `windows`. See {@link signalSensor}. */
export const windows = defineModel({
  summary: "Windows of a recorded multichannel signal, labelled with states",
  source: "own definition; gaps and held-out groups as documented with its settings",
  parameters,
  build(settings, context: SensorContext): Sensor {
    const { file, channels, rate: rateHz, window, every = window, state } = settings;
    checkSettings(settings);
    const length = wholeSamples("window", window, rateHz);
    const hop = wholeSamples("every", every, rateHz);
    const fileName = baseName(file);
    const pieces = context.long?.(file) ?? [context.text(file)];
    const format = settings.format ?? defaultFormat(pieces, fileName, { timestamp: state, value: channels[0]! });
    const timestamp = settings.timestamp === "none" ? undefined : settings.timestamp;
    const rows = readSignalRows(pieces, fileName, { ...settings, timestamp }, format);
    const { order, stretches, jumps } = cutStretches(rows, rateHz, format.order === "newest-first", fileName);
    const usable = stretches.filter(({ count }) => count >= length);
    const gaps = gapWarnings(
      rows,
      jumps,
      stretches.filter(({ count }) => count < length).map(({ first }) => order[first]!),
      fileName,
    );
    if (usable.length === 0) throw noWindowError(length, stretches, gaps.map(diagnosticText), fileName);

    const recordings = listRecordings(rows, usable, { length, hop }, settings);
    const starts = new Uint32Array(recordings.at(-1)!.first + recordings.at(-1)!.count);
    recordings.forEach(({ first, count }, at) => {
      for (let i = 0; i < count; i++) starts[first + i] = usable[at]!.first + i * hop;
    });
    const unsorted = new Int16Array(starts.length).map((_, at) => rows.states[order[starts[at]! + length - 1]!]!);
    const used = new Set(unsorted);
    const stateNames = rows.stateNames.filter((_, at) => used.has(at)).sort((a, b) => (a.name < b.name ? -1 : 1));
    const sortedIndex = rows.stateNames.map((one) => stateNames.indexOf(one));
    const labels = unsorted.map((at) => sortedIndex[at] ?? -1);
    const states = stateNames.map(({ name }) => name);
    const read = windowReader(rows, order, starts, length, channels.length);
    const signal = { channels, rateHz, length, hop, count: starts.length, recordings, states, read };
    const groups = rows.recordingNames.map(({ group, line }) => ({ name: group, line }));
    const diagnostics = [
      ...gaps,
      ...spellingWarnings("states", stateNames, fileName),
      ...spellingWarnings("groups", groups, fileName),
      ...checkStates(recordings, labels, stateNames, fileName),
    ];
    return signalSensor({ signal, labels, periodUs: every, diagnostics, origin: [] });
  },
});

function checkSettings({ channels, node, group, state, format }: WindowsSettings): void {
  if (node === undefined && group === undefined)
    throw new SettingError({
      path: "group",
      found: "neither group nor node, so one group only",
      expected: "the column by which training and test data are split",
      hint: "Name the column of the person, machine or day; add one if the file has none.",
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

/** One recording for each stretch. */
function listRecordings(
  { recordingNames }: SignalRows,
  stretches: readonly Stretch[],
  { length, hop }: Pick<SignalWindows, "length" | "hop">,
  settings: WindowsSettings,
): Recording[] {
  const groups = [...new Set(stretches.map(({ recording }) => recordingNames[recording]!.group))];
  if (groups.length === 1)
    throw new SettingError({
      path: settings.group === undefined ? "node" : "group",
      found: `one group only in ${baseName(settings.file)}: ${quoted(groups[0]!)}, from line ${recordingNames[stretches[0]!.recording]!.line} on`,
      expected: "at least two groups with a whole window, one to train on and one to replay",
      hint: "Set group to a column that differs between people, machines or days, or label the parts of a long recording as groups.",
    });
  const heldOut = selectHeldOut(groups, settings.heldOut);
  let end = 0;
  return stretches.map((stretch) => {
    const { name, group } = recordingNames[stretch.recording]!;
    const count = Math.floor((stretch.count - length) / hop) + 1;
    end += count;
    return { name, group, isHeldOut: heldOut.has(group), first: end - count, count };
  });
}

/** @param starts each window's first index into `order` */
function windowReader(
  { copyRow }: SignalRows,
  order: Uint32Array,
  starts: Uint32Array,
  length: number,
  width: number,
): SignalWindows["read"] {
  return (window, into) => {
    for (let sample = 0; sample < length; sample++) copyRow(order[starts[window]! + sample]!, into, sample * width);
  };
}

function noWindowError(
  length: number,
  stretches: readonly Stretch[],
  gaps: readonly string[],
  fileName: string,
): SettingError {
  const longest = stretches.reduce((most, { count }) => Math.max(most, count), 0);
  return new SettingError({
    path: "window",
    found: `${length} samples, but no recording in ${fileName} has more than ${longest} without a gap`,
    expected: "a window that fits the recordings",
    hint: ["Shorten it, or check rate, node and group.", ...gaps.slice(0, -1)].join(" "),
  });
}
