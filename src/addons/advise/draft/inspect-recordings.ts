/** Lists labelled recordings with their groups and states, for `resonance inspect`. */
import { posix } from "node:path";
import { diagnosticText } from "../../../../models/base/diagnostics/diagnostic.ts";
import { count, formatCountOf } from "../../../../models/base/number-format.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { type Column, createAnswer, type Row, type Table } from "../../../../reports/answer/answer.ts";
import { AmbiguousSetError, type LogHints, type RecordingHints } from "../../importers/api.ts";
import { type Inspection, inspectFile } from "./inspect-log.ts";
import {
  type OpenedRecordings,
  openRecordings,
  summariseRecordings,
  summariseSplit,
  type WindowCount,
} from "./open-recordings.ts";

/** Our choice: the three tables then fit a screen. */
const MAX_ROWS = 12;

/**
 * Summarises labelled recordings, or else a log or mesh file.
 * @param recordingHints `undefined` if the source must be read as a log
 */
export function inspectFiles(
  sources: readonly string[],
  hints: LogHints,
  recordingHints: RecordingHints | undefined,
): Inspection<unknown> {
  let opened: OpenedRecordings | undefined;
  try {
    opened = recordingHints && openRecordings(sources, recordingHints, process.cwd());
  } catch (error) {
    if (error instanceof AmbiguousSetError) return inspectAmbiguousSet(error);
    throw error;
  }
  return opened === undefined ? inspectFile(sources[0], hints) : inspectRecordings(opened);
}

/** Lists what is known without the missing flags. */
function inspectAmbiguousSet({ files, questions }: AmbiguousSetError): Inspection<object> {
  const columns: readonly Column[] = [
    { title: "files", unit: "" },
    { title: "first", unit: "", isText: true },
  ];
  const rows = Array.from(
    Map.groupBy(files, ({ name }) => posix.dirname(name)),
    ([label, own]) => ({
      label,
      cells: [count(own.length), posix.basename(own[0].name)],
    }),
  );
  const names = [...new Set(files.flatMap((file) => file.columns))];
  const headline = [`${formatCountOf(files.length, "file")} with the columns ${shortList(names, MAX_ROWS)}.`];
  const undecided = questions.map(({ path, message }) => ({ flag: `--${path}`, message }));
  const sections = [{ id: "undecided", title: "Needed to read them", lines: undecided.map(({ message }) => message) }];
  const answer = createAnswer({ headline, tables: [table("folder", columns, rows)], sections });
  return { data: { files, undecided, diagnostics: [] }, answer, warnings: [] };
}

/** Summarises recordings. The data has all of them, and the tables the first few. */
function inspectRecordings(opened: OpenedRecordings): Inspection<object> {
  const { sensor, window, recordings, states, groups, notes, diagnostics } = opened;
  const columns: readonly Column[] = [
    { title: "group", unit: "", isText: true },
    { title: "states", unit: "", isText: true },
    { title: "rate", unit: "Hz" },
    { title: "duration", unit: "s" },
  ];
  const rows = recordings.map(({ name, group, states, rateHz, durationS }) => ({
    label: name,
    cells: [group === name ? "its own" : group, shortList(states) || null, { value: rateHz }, { value: durationS }],
  }));
  const tables = [
    table("recording", columns, rows),
    ...(groups.every(({ name }, at) => name === recordings[at]?.name) ? [] : [windowTable("group", groups)]),
    windowTable("state", states),
  ];
  const headline = [summariseRecordings(opened), summariseSplit(opened)];
  const sections = [{ id: "inferred", title: "Inferred", lines: notes }];
  const data = { sensor, window, recordings, groups, states, inferred: notes, diagnostics };
  return { data, answer: createAnswer({ headline, tables, sections }), warnings: diagnostics.map(diagnosticText) };
}

function windowTable(noun: string, counts: readonly WindowCount[]): Table {
  const columns = ["training", "held-out"].map((title) => ({ title, unit: "windows" }));
  const rows = counts.map(({ name, training, heldOut }) => ({ label: name, cells: [count(training), count(heldOut)] }));
  return table(noun, columns, rows);
}

function table(noun: string, columns: readonly Column[], rows: readonly Row[]): Table {
  const notes = rows.length > MAX_ROWS ? [`--json lists all ${count(rows.length)} ${noun}s.`] : [];
  const groups = [{ heading: "", rows: rows.slice(0, MAX_ROWS) }];
  return { id: `${noun}s`, caption: "", labelTitle: noun, columns, groups, notes };
}
