/** Gives the rows of a signal their states from labelled intervals. */
import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { US_PER_S } from "../../../../../models/base/units.ts";
import { baseName, quoted, shortList } from "../../../../../models/data/table/name-text.ts";
import { LineTally } from "../table/line-tally.ts";
import { FIRST_DATE_US, type LabelledInterval, type LabelTable } from "./label-table.ts";
import { INCOMPLETE, MAX_STATES, NO_LABEL, type SignalRows } from "./signal-rows.ts";
import { lastAtMost } from "./signal-stretches.ts";

/** Our choice: an end that was rounded up by this share of its recording is no sign of a wrong unit. */
const OVERHANG = 0.1;

/**
 * Returns the rows with their states. Those in no interval stay unlabelled.
 * @throws SettingError if intervals are ambiguous or contradictory, or if none covers a row
 */
export function applyLabels(
  rows: SignalRows,
  table: LabelTable,
  rateHz: number,
): { readonly rows: SignalRows; readonly labelWarnings: Diagnostic[] } {
  const { fileName, isByRows } = table;
  const intervals = table.intervals.filter(({ state }) => !NO_LABEL.test(state));
  const stateNames = Array.from(
    Map.groupBy(intervals, ({ state }) => state),
    ([name, own]) => ({ name, line: own[0].line }),
  );
  if (stateNames.length > MAX_STATES)
    throw labelError(`${stateNames.length} states in ${fileName}`, `at most ${MAX_STATES}`, "Merge them into classes.");
  const stateIndex = new Map(stateNames.map(({ name }, at) => [name, at]));
  const hasDates = !isByRows && intervals.every(({ from }) => from >= FIRST_DATE_US);
  const rowsByName = Map.groupBy(rows.recordings.keys(), (row) => rows.recordingNames[rows.recordings[row]].name);
  const names = [...rowsByName.keys()];
  const isShared = intervals.every(({ recording }) => recording === undefined);
  if (isShared && names.length > 1 && !hasDates)
    throw labelError(
      `no column of recordings in ${fileName}`,
      `one, since there are ${names.length} recordings`,
      "Add it under the heading recording.",
    );
  const shared = isShared ? buildTimeline(intervals, fileName) : undefined;
  const byName = Map.groupBy(isShared ? [] : intervals, recordingMatcher(names, fileName));

  const states = rows.states.slice();
  const fitting = new Set<LabelledInterval>();
  const unlabelled: string[] = [];
  for (const [name, own] of rowsByName) {
    const { starts, spans } = shared ?? buildTimeline(byName.get(name) ?? [], fileName);
    const clock = Float64Array.from(own, (row, at) =>
      isByRows ? at : (rows.timesUs?.[row] ?? Math.round((at * US_PER_S) / rateHz)),
    );
    const earliest = clock.reduce((least, time) => (Number.isNaN(time) ? least : Math.min(least, time)), Infinity);
    const latest = clock.reduce((most, time) => (Number.isNaN(time) ? most : Math.max(most, time)), -Infinity);
    const origin = earliest >= FIRST_DATE_US && !hasDates ? earliest : 0;
    const end = isByRows ? own.length : latest - origin + US_PER_S / rateHz + OVERHANG * (latest - earliest);
    const used = new Set<LabelledInterval>();
    own.forEach((row, at) => {
      const span = spans[lastAtMost(starts, clock[at] - origin)];
      if (span === undefined || clock[at] - origin >= span.to) return;
      if (states[row] !== INCOMPLETE) states[row] = stateIndex.get(span.state)!;
      used.add(span);
    });
    for (const span of used) if (hasDates || span.to <= end) fitting.add(span);
    if (used.size === 0) unlabelled.push(name);
    if (!isShared) byName.set(name, spans);
  }

  const hint = `Check the names (such as "${names[0]}") and units: first and last count a recording's rows, start and end are seconds or dates.`;
  if (unlabelled.length === names.length)
    throw labelError(`no interval in ${fileName} that covers a row`, "intervals within the recordings", hint);
  const unused = new LineTally();
  for (const span of shared?.spans ?? [...byName.values()].flat()) if (!fitting.has(span)) unused.add(span.line);
  const labelWarnings = [
    unused.count > 0 &&
      diagnose(
        "unused-labels",
        `The intervals on ${unused} of ${fileName} cover no row, or reach beyond their recording (${unused.count} in all). ${hint}`,
        { path: "sensor.labels", values: { file: fileName, count: unused.count, lines: String(unused) } },
      ),
    unlabelled.length > 0 &&
      diagnose(
        "unlabelled-recordings",
        `${fileName} labels no row of ${shortList(unlabelled, 5)}, whose windows are not scored; label or remove them.`,
        { path: "sensor.labels", values: { file: fileName, recordings: unlabelled } },
      ),
  ].filter((warning) => warning !== false);
  return { rows: { ...rows, states, stateNames }, labelWarnings };
}

/** Finds an interval's recording by its name, else without the extension or folder, else by its numbers: "1 2" is acc_exp01_user02.txt. */
function recordingMatcher(names: readonly string[], fileName: string) {
  const stem = (name: string) => name.replace(/\.[a-z]\w*$/i, "");
  const base = (name: string) => stem(baseName(name));
  const numbers = (name: string) => base(name).match(/\d+/g)?.map(Number).join(" ");
  const [byName, byStem, byBase, byNumbers] = [String, stem, base, numbers].map((key) => Map.groupBy(names, key));
  return ({ recording = "", line }: LabelledInterval): string | undefined => {
    const found =
      byName.get(recording) ??
      byStem.get(stem(recording)) ??
      byBase.get(stem(recording)) ??
      byStem.get(base(recording)) ??
      byNumbers.get(recording) ??
      [];
    if (found.length < 2) return found[0];
    throw labelError(
      `${quoted(recording)} on line ${line} of ${fileName}, which fits ${shortList(found, 3)}`,
      "one recording",
      "Write its full name, or leave the others out of file.",
    );
  };
}

/** Sorts intervals, and drops those within another of the same state. */
function buildTimeline(intervals: readonly LabelledInterval[], fileName: string) {
  const spans: LabelledInterval[] = [];
  for (const interval of intervals.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    const last = spans.at(-1);
    if (last !== undefined && interval.from < last.to && interval.state !== last.state)
      throw labelError(
        `${quoted(last.state)} and ${quoted(interval.state)} overlapping on lines ${last.line} and ${interval.line} of ${fileName}`,
        "one state at a time",
        "Shorten one: an interval includes its last row, but not its end time.",
      );
    if (last === undefined || interval.to > last.to) spans.push(interval);
  }
  return { spans, starts: spans.map(({ from }) => from) };
}

function labelError(found: string, expected: string, hint: string): SettingError {
  return new SettingError({ path: "labels", found, expected, hint });
}
