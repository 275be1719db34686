/** Infers the settings of the sensor `windows` from recordings, for `init` and `inspect`. */
import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import { diagnosticText } from "../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { quoted, quotedList, shortList } from "../../../../models/data/table/name-text.ts";
import { LogError } from "../../../input/log/log-error.ts";
import { NONE } from "../../../input/log/log-hints.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import type { SensorColumnQuestion } from "../../addon.ts";
import { MAX_CHANNELS, type SignalRows } from "../../recordings/models/api.ts";
import { rejectLongSignal } from "../log/detect-signal.ts";
import { askTableGroup, GROUP, RECORDING } from "../log/group-question.ts";
import { askSetGroup } from "./ask-group.ts";
import {
  AmbiguousSetError,
  type RecordingHints,
  type RecordingSummary,
  type RecordingsDescription,
} from "./description.ts";
import { NO_STATE } from "./edge-impulse.ts";
import { findFalseChannels } from "./false-channels.ts";
import { type ColumnRoles, inferColumns, type RisingColumn } from "./infer-columns.ts";
import { findTestFolder, inferHeldOut, inferStatePart } from "./infer-labels.ts";
import { inferRate } from "./infer-rate.ts";
import { findTestFiles, joinSet, withChannels } from "./join-set.ts";
import { LABEL, type Member } from "./members.ts";
import { mixedUnitWarnings } from "./mixed-units.ts";
import { isSet, nameSet, openSet } from "./open-set.ts";
import type { ReadSettings, SampleTable } from "./sample-table.ts";
import { ZIP } from "./set-files.ts";
import { openTextTable } from "./text-table.ts";

/**
 * Describes a set of recordings, or one labelled table. Without hints, any other single file gives `undefined`.
 * @param sources files, folders, archives or patterns
 * @throws SettingError if they are unreadable, or ambiguous without a flag, which it names
 */
export function describeRecordings(
  sources: readonly string[],
  hints: RecordingHints = {},
): RecordingsDescription | undefined {
  if (hints.state !== undefined && hints.labels !== undefined)
    throw new LogError({ path: "state", cause: "--state and --labels both give the states", cure: "Omit one" });
  const paths = sources.map((source) => resolve(source));
  if (paths.length === 1 && !isSet(paths[0])) return describeTable(sources[0], hints);
  try {
    return describeSet(paths, hints);
  } catch (error) {
    if (!(error instanceof LogError) || paths.length > 1 || !ZIP.test(paths[0])) throw error;
    // An archive whose states are known holds no logs.
    if (error.path === "file" || error.path === "group") throw error;
    const cure = `${error.expected}; or select one log, as in "${sources[0]}#${openSet(paths).members[0].name}"`;
    throw new LogError({ path: error.path, cause: error.found, cure });
  }
}

function describeTable(path: string, hints: RecordingHints): RecordingsDescription | undefined {
  const name = nameSet([path]);
  const opened = Object.values(hints).some((hint) => hint !== undefined) ? openTable(path, hints) : openIfSignal(path);
  if (opened === undefined) return undefined;
  const { text, table, roles } = opened;
  rejectLongSignal(text, name);
  const questions: LogError[] = [];
  const state = orAsk(questions, "state", () => {
    const named = hints.state ?? findStateColumn(roles, hints, name);
    if (named !== undefined || hints.labels !== undefined) return named;
    const cure = `Name one of ${quotedList(table.columns)} with --state, or give --labels FILE`;
    throw new LogError({ path: "state", cause: `No column of ${name} is named like a state`, cure });
  });
  const ofGroup =
    roles.group === undefined ? askTableGroup(table.sample!(), name, { channels: hints.channels, state }) : undefined;
  const settings = orAsk(questions, "rate", () => readSettings(roles, state, hints, name));
  if (ofGroup !== undefined) throw new AmbiguousSetError([...questions, toFlagQuestion(ofGroup)], [{ ...table, name }]);
  if (questions.length > 0) throw questions[0];
  const { rows, ...described } = describeRows(table.read, settings!, roles, hints, name);
  const notes = [...described.notes, ...mixedUnitWarnings(rows, name).map(diagnosticText)];
  return withSplit({ ...described, notes }, roles.group, inferHeldOut(described.recordings));
}

/** Returns what is inferred, or adds the error of this setting to the questions. */
function orAsk<Result>(questions: LogError[], setting: string, infer: () => Result): Result | undefined {
  try {
    return infer();
  } catch (error) {
    if (!(error instanceof LogError) || error.path !== setting) throw error;
    questions.push(error);
    return undefined;
  }
}

function toFlagQuestion({ setting, text, choices }: SensorColumnQuestion): LogError {
  const options = choices.map(({ name, about }) => `${shellCommand(`--${setting}`, name)} (${about})`);
  const cure = `Choose ${options.slice(0, -1).join(", ")} or ${options.at(-1)}`;
  const answers = Object.fromEntries(choices.map(({ name, about }) => [name, about]));
  return new LogError({ path: setting, cause: text.replace(/\.$/u, ""), cure, answers });
}

function openTable(path: string, hints: RecordingHints) {
  const name = nameSet([path]);
  const text = openLog(path, "recordings");
  rejectUnsupportedFormat(text.slice(0, 256), name);
  const table = openTextTable(name, text, () => text, new BoundedCache(1));
  if (table !== undefined) return { text, table, roles: inferColumns(table, hints, name) };
  throw new LogError({
    path: "file",
    cause: `${name} holds no table of numbers`,
    cure: "Save it as CSV, with a row per sample",
  });
}

function openIfSignal(path: string): ReturnType<typeof openTable> | undefined {
  // A pipe can be read only once.
  if (existsSync(path) && !statSync(path).isFile()) return undefined;
  try {
    const opened = openTable(path, {});
    return opened.roles.isLabelledSignal ? opened : undefined;
  } catch (error) {
    // The readers of logs and meshes have their own messages.
    if (error instanceof SettingError) return undefined;
    throw error;
  }
}

function describeSet(paths: readonly string[], hints: RecordingHints): RecordingsDescription {
  const name = nameSet(paths);
  const set = openSet(paths, hints.labels);
  const typical = findTypical(set.members, hints);
  const roles = inferColumns(typical, hints, typical.name);
  const fitting = withChannels(set.members, roles.channels);
  const files = fitting.map((member) => member.name);
  const questions: LogError[] = [];
  const state = orAsk(questions, "state", () => {
    const named = hints.state ?? findStateColumn(roles, hints, name);
    // Without files, reading names the missing channel.
    if (hints.labels !== undefined || files.length === 0) return named;
    return named ?? (fitting.some(({ labels }) => labels) ? LABEL : inferStatePart(files, hints.group, name));
  });
  const ofGroup =
    roles.group === undefined ? askSetGroup(fitting, name, { channels: hints.channels, state }) : undefined;
  const choices = ofGroup?.choices.map((choice) => choice.name) ?? [];
  const hasGroupColumn = choices.some((choice) => choice !== "file" && (GROUP.test(choice) || RECORDING.test(choice)));
  const split = roles.group === undefined && !hasGroupColumn ? findOwnSplit(fitting) : undefined;
  const group = roles.group ?? (split === undefined && choices.length === 1 ? NONE : "file");
  if (split === undefined && choices.length > 1) questions.push(toFlagQuestion(ofGroup!));
  // Reading takes long, and raises no further question if the rate is known.
  if (questions.length > 0 && ((roles.time === "known" && !roles.uptime) || hints.rateHz !== undefined))
    throw new AmbiguousSetError(questions, fitting);
  const read = (settings: ReadSettings) => joinSet(set, settings, name).rows;
  const found = orAsk(questions, "rate", () =>
    describeRows(read, readSettings({ ...roles, group }, state, hints, name), roles, hints, name),
  );
  if (found === undefined || questions.length > 0) throw new AmbiguousSetError(questions, fitting);

  const { sensor, recordings } = found;
  const notes = [...found.notes];
  const others = set.members.filter((member) => member.name === typical.name && member !== typical);
  if (others.length > 0)
    notes.push(
      `Each trial has further tables; --channels reads one of them instead: ${quotedList(others.map(({ columns }) => columns.at(-1)!))} …`,
    );
  if (state === LABEL && set.members.some(({ labels }) => labels?.some(({ label }) => label === NO_STATE)))
    notes.push(`Recordings labelled ${quoted(NO_STATE)} have no known state, and are not scored.`);
  if (split?.isByCategory) notes.push("The files of the category testing in info.labels are held out.");
  if (group === NONE && roles.group === undefined)
    notes.push("At least half of the states have only one file, so all files form one group.");
  const groups = new Set(recordings.map((recording) => recording.group));
  // A file that lacks a column is not read.
  const heldOut = split?.heldOut.filter((entry) => !split.isByCategory || groups.has(entry));
  return withSplit({ sensor, recordings, notes }, group, heldOut?.length ? heldOut : inferHeldOut(recordings));
}

/** The files that a set marks for testing, by their folder or by Edge Impulse's category. */
function findOwnSplit(members: readonly Member[]) {
  const folder = findTestFolder(members.map(({ name }) => name));
  const files = findTestFiles(members);
  if (folder !== undefined && files.every((file) => file.startsWith(folder)))
    return { heldOut: [folder], isByCategory: false };
  return files.length > 0 ? { heldOut: files, isByCategory: true } : undefined;
}

/** The first file with the commonest columns, among those that have the columns which the flags name. */
function findTypical(members: readonly Member[], { channels = [] }: RecordingHints): Member {
  const fitting = members.filter(({ columns }) => channels.every((name) => columns.includes(name)));
  const kinds = [...Map.groupBy(fitting.length > 0 ? fitting : members, ({ columns }) => columns.join()).values()];
  // Among equally common ones the first counts, unless it is as short as a table of results.
  const outranks = (a: readonly Member[], b: readonly Member[]) =>
    a.length === b.length ? a[0].maxRows > 10 * b[0].maxRows : a.length > b.length;
  return kinds.reduce((best, kind) => (outranks(kind, best) ? kind : best))[0];
}

function findStateColumn({ states }: ColumnRoles, { labels }: RecordingHints, name: string): string | undefined {
  if (labels !== undefined) return undefined;
  if (states.length < 2) return states[0];
  throw new LogError({
    path: "state",
    cause: `The columns ${quotedList(states)} of ${name} may each hold the states`,
    cure: "Choose one with --state",
  });
}

function readSettings(
  { channels, node, group, time, rising, uptime }: ColumnRoles,
  state: string | undefined,
  { rateHz }: RecordingHints,
  name: string,
): ReadSettings {
  if (channels.length === 0 || channels.length > MAX_CHANNELS)
    throw new LogError({
      path: "channels",
      cause: `${name} has ${channels.length} columns that look like a signal`,
      cure: `Name 1 to ${MAX_CHANNELS} with --channels; each row must be one sample`,
    });
  if (time === "none" && rateHz === undefined)
    throw new LogError({
      path: "rate",
      cause: `No column of ${name} is named like a time, so its rate is unknown`,
      cure: rising ? suggestRate(rising) : 'Give the samples per second, as in --rate "100 Hz"',
    });
  if (uptime !== undefined && rateHz === undefined)
    throw new LogError({ path: "rate", cause: `The times in ${name} have no unit`, cure: suggestRate(uptime) });
  return { channels, state, node, group, timestamp: undefined, rate: rateHz ?? Number.NaN };
}

function suggestRate({ name, step }: RisingColumn): string {
  // The coarsest unit that gives at least 1 Hz.
  const power = Math.min(3, Math.max(step < 1 ? 0 : 1, Math.ceil(Math.log10(step) / 3)));
  const unit = ["seconds", "milliseconds", "microseconds", "nanoseconds"][power];
  const perS = 1000 ** power;
  return `Give --rate "${Number((perS / step).toPrecision(3))} Hz" if ${quoted(name)} holds ${unit}, or else the true rate`;
}

/** Reads without the columns that are no signal, unless the user chose them or no other is left. */
function readChannels(read: SampleTable["read"], settings: ReadSettings, hints: RecordingHints) {
  const rows = read(settings);
  const reasons = findFalseChannels(rows);
  const channels = settings.channels.filter((_, at) => reasons[at] === undefined);
  const listed = settings.channels
    .flatMap((name, at) => (reasons[at] ? [`${quoted(name)} is ${reasons[at]}`] : []))
    .join("; ");
  if (listed === "") return { rows, channels, channelNotes: [] };
  if (hints.channels !== undefined || channels.length === 0)
    return {
      rows,
      channels: settings.channels,
      channelNotes: [`Check that a node can measure these channels: ${listed}.`],
    };
  // More files and rows may be complete now.
  return {
    rows: read({ ...settings, channels }),
    channels,
    channelNotes: [`Left out, unless --channels names them: ${listed}.`],
  };
}

function describeRows(
  read: SampleTable["read"],
  settings: ReadSettings,
  roles: ColumnRoles,
  hints: RecordingHints,
  name: string,
): RecordingsDescription & { readonly rows: SignalRows } {
  const { state, node } = settings;
  const { rows, channels, channelNotes } = readChannels(read, settings, hints);
  const { rateHz, resample, ratesHz, note } = inferRate(rows, hints.rateHz, roles.time === "unitless", name);
  const counts = new Uint32Array(rows.recordingNames.length);
  const seen = rows.recordingNames.map(() => new Set<number>());
  rows.recordings.forEach((recording, row) => {
    counts[recording]++;
    if (recording !== rows.recordings[row - 1] || rows.states[row] !== rows.states[row - 1])
      seen[recording].add(rows.states[row]);
  });
  const recordings = rows.recordingNames.map(({ name, group }, at): RecordingSummary => {
    const states = [...seen[at]].flatMap((index) => rows.stateNames[index]?.name ?? []).sort();
    return { name, group, states, rateHz: ratesHz[at], samples: counts[at], durationS: counts[at] / ratesHz[at] };
  });
  const notes = [
    `Channels (--channels): ${quotedList(channels)}${roles.unused.length > 0 ? `; not used: ${quotedList(roles.unused)}` : ""}.`,
    ...channelNotes,
    roles.slowEpoch === undefined || hints.rateHz !== undefined
      ? note
      : `${note} The unit of ${quoted(roles.slowEpoch)} is a guess; if it counts from boot, give --rate.`,
    state === undefined
      ? `States come from ${hints.labels}.`
      : `States (--state ${state}): ${shortList(rows.stateNames.map((state) => state.name).sort())}.`,
  ];
  return { sensor: { channels, rateHz, resample, state, labels: hints.labels, node }, recordings, notes, rows };
}

function withSplit(
  { sensor, recordings, notes }: RecordingsDescription,
  group: string | undefined,
  heldOut: readonly string[] | undefined,
): RecordingsDescription {
  const groups = [...new Set(recordings.map((recording) => recording.group))];
  const source = `Groups (--group ${group ?? sensor.node}): ${shortList(groups)}.`;
  const note =
    groups.length === 1 ? "With one group only (--group), training and test data are blocks of time." : source;
  return { sensor: { ...sensor, group, heldOut }, recordings, notes: [...notes, note] };
}
