/** Joins the files of a set into the rows of one signal, so that the sensor knows nothing about folders and formats. */

import { type Diagnostic, diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { didYouMean, quoted, quotedList, shortList } from "../../../../models/data/table/name-text.ts";
import type { TimeReading } from "../../../../models/data/table/time-format.ts";
import { LogError } from "../../../input/log/log-error.ts";
import {
  INCOMPLETE,
  LineTally,
  MAX_SIGNAL_ROWS,
  MAX_STATES,
  type SignalRows,
  UNLABELLED,
} from "../../recordings/models/api.ts";
import { type LabelledSpan, NO_STATE, wholeSpan } from "./edge-impulse.ts";
import { LABEL, largeSetError, type Member, type OpenedSet } from "./members.ts";
import { isPathPart, pathPart } from "./path-parts.ts";
import { type ReadSettings, runsBackwards } from "./sample-table.ts";

const ROLES = ["state", "node", "group"] as const;
const LISTED_FILES = 5;

/**
 * Reads the files that have all that the settings name, and warns of the others.
 * @throws SettingError if there is none, or one is malformed
 */
export function joinSet(
  { members, unread, strayLabels }: OpenedSet,
  settings: ReadSettings,
  setName: string,
): { readonly rows: SignalRows; readonly diagnostics: readonly Diagnostic[] } {
  const usable = withChannels(members, settings.channels).filter(
    (member) => findMissing(member, settings) === undefined,
  );
  if (usable.length === 0) throw missingColumnError(members, settings, setName);
  const maxRows = sumBy(usable, (member) => member.maxRows);
  if (maxRows > MAX_SIGNAL_ROWS) throw largeSetError(maxRows, usable.length, setName);
  const joiner = new RowJoiner(maxRows, settings);
  for (const member of usable) joiner.add(member);

  const names = new Set(usable.map(({ name }) => name));
  const reasons = new Map(unread.map((name) => [name, "no samples in a known format"]));
  for (const name of strayLabels) reasons.set(name, "it labels none of these files");
  for (const member of members.filter(({ name }) => !names.has(name))) {
    const missing = findMissing(member, settings);
    reasons.set(member.name, missing ? `no ${quoted(missing.name)}` : `${member.columns.length} columns`);
  }
  const listed = shortList(
    Array.from(reasons, ([name, reason]) => `${name} (${reason})`),
    LISTED_FILES,
  );
  const text = `Not read from ${setName}: ${listed}. Correct them if they are recordings; a pattern or list selects the others.`;
  const values = { count: reasons.size, files: [...reasons.keys()].slice(0, LISTED_FILES) };
  return {
    rows: joiner.finish(),
    diagnostics: [
      // The files of a set come from one program, so the first stands for all.
      ...members.flatMap(({ ofEncoding = [] }) => ofEncoding).slice(0, 1),
      ...(reasons.size > 0 ? [diagnose("recordings-skipped", text, { path: "sensor.file", values })] : []),
      ...(settings.heldOut === undefined ? testFileWarnings(findTestFiles(usable), setName) : []),
    ],
  };
}

function testFileWarnings(files: readonly string[], setName: string): readonly Diagnostic[] {
  if (files.length === 0) return [];
  const text = `The categories in ${setName} mark ${shortList(files, LISTED_FILES)} for testing, but the default split does not follow them. Name the held-out groups in sensor.heldOut, as init does.`;
  const values = { count: files.length, files: files.slice(0, LISTED_FILES) };
  return [diagnose("test-split-ignored", text, { path: "sensor.heldOut", values })];
}

/** The names of the files that Edge Impulse's categories set aside for testing, unless that leaves none for training. */
export function findTestFiles(members: readonly Member[]): readonly string[] {
  const names = members.filter(({ isForTesting }) => isForTesting).map(({ name }) => name);
  return names.length < members.length ? names : [];
}

/** The files that have these channels. Columns without a header match only in tables of the commonest width. */
export function withChannels(members: readonly Member[], channels: readonly string[]): readonly Member[] {
  const fitting = members.filter(({ columns }) => channels.every((name) => columns.includes(name)));
  if (!channels.every((name) => /^column \d+$/.test(name))) return fitting;
  const byWidth = [...Map.groupBy(fitting, ({ columns }) => columns.length).values()];
  return byWidth.reduce((best, group) => (group.length > best.length ? group : best), []);
}

/** The first setting that names something which the file lacks. */
function findMissing({ name: path, columns, labels }: Member, settings: ReadSettings) {
  const channel = settings.channels.find((name) => !columns.includes(name));
  if (channel !== undefined) return { setting: "channels", name: channel };
  for (const setting of ROLES) {
    const name = settings[setting];
    if (name === undefined || columns.includes(name) || (setting === "state" && name === LABEL && labels)) continue;
    if (!isPathPart(name) || pathPart(path, name) === undefined) return { setting, name };
  }
  return undefined;
}

function missingColumnError(members: readonly Member[], settings: ReadSettings, setName: string): SettingError {
  const nearest =
    withChannels(members, settings.channels)[0] ??
    members.find(({ columns }) => columns.includes(settings.channels[0])) ??
    members[0];
  const { setting, name } = findMissing(nearest, settings)!;
  const parts = setting === "channels" ? "" : ", or a part of its path: folder, folder:1, name, name:1 …";
  return new SettingError({
    path: setting,
    found: `no ${quoted(name)} in the table of ${nearest.name}, and no other file in ${setName} that fits`,
    expected: `one of its columns ${quotedList(nearest.columns)}${parts}`,
    hint:
      setting === "channels"
        ? didYouMean(name, nearest.columns, "The channels of a recording must be in one file.")
        : undefined,
  });
}

class RowJoiner {
  readonly #settings: ReadSettings;
  readonly #samples: Float32Array;
  readonly #lines: Uint32Array;
  readonly #recordings: Uint32Array;
  readonly #states: Int16Array;
  readonly #timesUs: Float64Array;
  readonly #recordingNames: SignalRows["recordingNames"][number][] = [];
  readonly #stateNames: SignalRows["stateNames"][number][] = [];
  readonly #incomplete = new LineTally();
  #firstIncomplete: string | undefined;
  readonly #notes: Diagnostic[] = [];
  readonly #timeColumns = new Map<string, TimeReading>();
  #hasTimes = false;
  #count = 0;

  constructor(maxRows: number, settings: ReadSettings) {
    this.#settings = settings;
    this.#samples = new Float32Array(maxRows * settings.channels.length);
    this.#lines = new Uint32Array(maxRows);
    this.#recordings = new Uint32Array(maxRows);
    this.#states = new Int16Array(maxRows);
    this.#timesUs = new Float64Array(maxRows);
  }

  add(member: Member): void {
    const { channels, rate, format, timestamp } = this.#settings;
    const [state, node, group] = ROLES.map((role) => member.columns.find((name) => name === this.#settings[role]));
    const rows = member.read({ channels, rate, format, timestamp, state, node, group });
    const { length } = rows.lines;
    const firstRecording = this.#recordingNames.length;
    for (const own of rows.recordingNames) {
      const name = rows.recordingNames.length > 1 ? `${member.name}#${own.name}` : member.name;
      const part = this.#settings.group ?? this.#settings.node ?? "file";
      this.#recordingNames.push({
        name,
        group: member.columns.includes(part) ? own.group : pathPart(member.name, part)!,
      });
    }
    const indices = rows.stateNames.map(({ name }) => this.#stateIndex(name));
    const spanStates = new Int16Array(length).fill(UNLABELLED);
    for (const { startIndex, endIndex, label } of state === undefined ? this.#spans(member) : [])
      spanStates.fill(this.#stateIndex(label), startIndex, endIndex + 1);
    const isReversed = format === undefined ? runsBackwards(rows) : format.order === "newest-first";
    for (let step = 0; step < length; step++) {
      const row = isReversed ? length - 1 - step : step;
      const at = this.#count++;
      const own = rows.states[row];
      rows.copyRow(row, this.#samples, at * channels.length);
      this.#lines[at] = rows.lines[row];
      this.#recordings[at] = firstRecording + rows.recordings[row];
      this.#states[at] = own === UNLABELLED ? spanStates[row] : own === INCOMPLETE ? own : indices[own];
      this.#timesUs[at] = rows.timesUs?.[row] ?? (step * US_PER_S) / rate;
      if (own === INCOMPLETE) this.#incomplete.add(rows.lines[row]);
    }
    this.#notes.push(...(rows.notes ?? []));
    for (const column of rows.timeColumns ?? []) this.#timeColumns.set(JSON.stringify(column), column);
    this.#hasTimes ||= rows.timesUs !== undefined;
    this.#firstIncomplete ??= rows.firstIncomplete && `${rows.firstIncomplete} of ${member.name}`;
  }

  #spans({ name, labels }: Member): readonly LabelledSpan[] {
    const { state } = this.#settings;
    if (state === undefined) return [];
    return state === LABEL ? labels!.filter(({ label }) => label !== NO_STATE) : wholeSpan(pathPart(name, state)!);
  }

  #stateIndex(name: string): number {
    const known = this.#stateNames.findIndex((state) => state.name === name);
    if (known >= 0) return known;
    if (this.#stateNames.length < MAX_STATES) return this.#stateNames.push({ name }) - 1;
    const cause = `${quoted(this.#settings.state!)} gives more than ${MAX_STATES} states, such as ${quoted(name)}`;
    throw new LogError({ path: "state", cause, cure: "Name the column or the part of the path with the ground truth" });
  }

  finish(): SignalRows {
    const samples = this.#samples;
    const count = this.#count;
    const width = this.#settings.channels.length;
    return {
      width,
      lines: this.#lines.subarray(0, count),
      recordings: this.#recordings.subarray(0, count),
      recordingNames: this.#recordingNames,
      states: this.#states.subarray(0, count),
      stateNames: this.#stateNames,
      timesUs: this.#hasTimes ? this.#timesUs.subarray(0, count) : undefined,
      timeColumns: [...this.#timeColumns.values()],
      incomplete: this.#incomplete,
      notes: [...Map.groupBy(this.#notes, ({ code }) => code).values()].map(mergeNotes),
      firstIncomplete: this.#firstIncomplete,
      copyRow(row, into, at) {
        for (let channel = 0; channel < width; channel++) into[at + channel] = samples[row * width + channel];
      },
    };
  }
}

/** One note for all files, since a set may have thousands. */
function mergeNotes([first, ...others]: readonly Diagnostic[]): Diagnostic {
  if (others.length === 0) return first;
  const otherRows = sumBy(others, ({ values }) => Number(values.count));
  return {
    ...first,
    values: { ...first.values, otherRows },
    text: `${first.text} Other files have ${otherRows} more.`,
  };
}
