/** Detects the format of a log of text messages and reads it; `detectLog` in detect-log.ts handles numeric logs. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { sumBy, sumOf } from "../../../../models/base/sums.ts";
import { LOG_COLUMNS } from "../../../../models/data/table/log-lines.ts";
import { ASSUMED_YEAR } from "../../../../models/data/table/log-time.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { isRepeatCountHeading } from "../../../../models/data/table/node-column.ts";
import { type LogText, sampleLog } from "../../../../models/data/table/sample.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { type LogHints, NONE, resolveDeclined } from "../../../input/log/log-hints.ts";
import { isNewestFirst, parseRowTimes } from "../../../input/log/time-column.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";
import {
  type AlarmRule,
  type CellReader,
  MAX_COLUMN_STATES,
  readTextPrefix,
  type StateColumn,
  StateSearch,
  type TableFormat,
  TextCollector,
} from "../../recordings/models/api.ts";
import { type AlarmOffer, isKnownAlarm, offerAlarms, offerByValues } from "./alarm-offer.ts";
import { detectLines } from "./detect-lines.ts";
import { findTimedTable, TEXT_SEPARATORS, type TimedTable } from "./find-table.ts";
import { type ParsedLog, readFullLog } from "./read-full-log.ts";
import {
  type EventColumn,
  findPriorityColumn,
  findTextColumns,
  holdsQuantity,
  type PriorityColumn,
} from "./text-columns.ts";
import { findStateColumn, mayBeReading, rankValueColumns } from "./value-column.ts";
import { ValueCounts } from "./value-counts.ts";

export interface DetectedTextLog extends ParsedLog {
  readonly fileName: string;
  readonly columns: {
    readonly timestamp: string;
    readonly text: string;
    readonly node: string | undefined;
    /** Column of event labels, if detected. */
    readonly event: string | undefined;
  };
  /** Event values that count, if the user listed them. */
  readonly eventValues: readonly string[] | undefined;
  /** How the file shows its alarms to be told apart. */
  readonly alarmRule: AlarmRule;
  /** The number of rows that are all-clears. */
  readonly allClearCount: number;
  /** A column that may mark events; the user must choose the values. */
  readonly priority: PriorityColumn | undefined;
  /** The columns of a table that have values, but no role. */
  readonly unreadColumns: readonly string[];
  /** The unread column that tells the most rows with equal texts apart. */
  readonly state: StateColumn | undefined;
  /** The one of these two columns that is offered for `--event`. */
  readonly offer: AlarmOffer | undefined;
  /** Further columns whose values look like alarms; none if the user has chosen. */
  readonly otherOffers: readonly AlarmOffer[];
  /** Further columns that may equally hold the texts; none if the user has chosen. */
  readonly otherTexts: readonly string[];
  /** Whether a table's column was taken for several nodes without `--node`. */
  readonly areNodesGuessed: boolean;
  /** For a table without a column that may mark alarms: the flags that make every row one. */
  readonly allAlarmsFlags: readonly [string, ...string[]] | undefined;
  /** The distinct texts. */
  readonly texts: readonly string[];
  /** The same as the file has them, without their states. */
  readonly writtenTexts: readonly string[];
  /** Number of distinct texts. */
  readonly different: number;
  /** The first text. */
  readonly first: string;
  /** Number of rows that belong to an event. */
  readonly eventRowCount: number;
}

const [, HOST, SEVERITY] = LOG_COLUMNS;
const WITHOUT_YEAR = `the timestamps have no year: ${ASSUMED_YEAR} is assumed`;
const HOST_GUESSED =
  "the word after each time is read as a host, as in syslog; if it belongs to the text, save the log as CSV with the columns time and text";

/**
 * Reads a log of text messages.
 * @returns `undefined` if it holds readings, or no texts
 * @throws SettingError if it is unreadable or ambiguous
 */
export function detectTextLog(text: LogText, fileName: string, requested: LogHints = {}): DetectedTextLog | undefined {
  rejectUnsupportedFormat(text.slice(0, 256), fileName);
  const nulCount = countStrayNuls(text);
  if (nulCount === 0) readTextPrefix(text.pieces(), fileName);
  const timed = tryFindTable(text, fileName, requested);
  if (timed === undefined) return undefined;
  const { table, time } = timed;
  const isTable = table.separator !== "lines";
  // In a table, a NUL may stand for a lost digit.
  if (isTable && nulCount > 0) readTextPrefix(text.pieces(), fileName);
  const hints = resolveDeclined(requested, table.columns);
  const timesUs = parseRowTimes(table.columns, time);
  const unassigned = table.columns.filter((column) => time.columns.every(({ index }) => index !== column.index));
  const chosen = findTextColumns(table, unassigned, timesUs, hints, fileName);
  if (chosen === undefined) return undefined;
  const { message, event, node } = chosen;
  // Texts such as FAILURE mark their own alarms, if `--event` alone can name their column.
  const mayMarkAlarms = isTable && hints.event !== null && !event && !chosen.allAlarmsFlags.includes("--value");
  const priorities = chosen.priorities.concat(mayMarkAlarms && message.cells.some(isKnownAlarm) ? message.name : []);
  const columns = { timestamp: time.name, text: message.name, node: node?.name, event: event?.column.name };
  const collector = new TextCollector(fileName, event?.values);
  const unusedHost = !isTable && node === undefined ? [HOST] : [];
  const mayBeStates = chosen.unread
    .filter(({ name, cells }) => (isTable || name !== HOST) && new Set(cells).size <= MAX_COLUMN_STATES + 1)
    .filter((column) => priorities.includes(column.name) || !holdsQuantity(column))
    .filter(({ name }) => !isRepeatCountHeading(name))
    // Of two columns that change together, the one with words says more.
    .sort((a, b) => Number(a.kind === "number") - Number(b.kind === "number"))
    .map(({ name }) => name);
  const states = new StateSearch(mayBeStates);
  const listedEvent = event?.values ? [event.column.name] : [];
  const counts = new ValueCounts(
    [mayBeStates, node?.name ?? [], priorities, unusedHost, listedEvent, isTable ? [] : SEVERITY].flat(),
  );
  const columnNames = { ...columns, value: message.name, valueSetting: "text", quantities: counts.columns } as const;
  const readCell: CellReader = (cell, eventCell, line, counted) => {
    counts.addRow(counted);
    const index = collector.read(cell, eventCell, line, []);
    if (!Number.isNaN(index)) states.addRow(`${index} ${node ? counted[mayBeStates.length] : ""}`, counted);
    return index;
  };
  const order = isNewestFirst(timesUs, node, time.form) ? "newest-first" : "oldest-first";
  const format: TableFormat = {
    ...{ separator: table.separator, names: table.names, data: table.data, time: time.form, fraction: time.fraction },
    ...{ decimal: "point", grouped: false, unit: undefined, gaps: undefined, zone: undefined, order },
    ...{ metricColumn: undefined, metric: undefined, quality: undefined, states: undefined },
  };
  const parsed = readFullLog(text, { fileName, columnNames, format, time, hints, notes: time.notes, readCell });
  const notes = [
    parsed.notes,
    chosen.notes,
    hostNote(unusedHost.flatMap((host) => counts.valuesOf(host))),
    isTable ? [] : [...levelNote(counts), ...nulNote(nulCount)],
  ].flat();
  const eventRowCount = sumBy(
    parsed.recordings.nodes,
    (recording) => collector.events.subjectsOf(recording).filter((subject) => subject > 0).length,
  );
  if (event?.values !== undefined && eventRowCount === 0) throw noEventsError(event, counts, fileName);
  const messages = collector.texts();
  const { texts } = messages;
  const priority = findPriorityColumn(priorities, counts, isKnownAlarm);
  const isUnread = (column: string) => !parsed.rows.endColumns?.includes(column);
  const [state] = states
    .stateColumns(order === "newest-first")
    .filter(({ column }) => isUnread(column))
    .sort((a, b) => b.changeCount - a.changeCount);
  const lacksAlarms = isTable && hints.event === undefined && event === undefined && priority === undefined;
  const byValues = isTable && hints.event === undefined ? offerByValues(mayBeStates, counts) : [];
  const offer = offerAlarms(state, priority, counts) ?? (byValues.length === 1 ? byValues[0] : undefined);
  const eventInfo = {
    eventValues: event?.values,
    alarmRule: collector.rule,
    allClearCount: sumBy(parsed.recordings.nodes, (recording) => sumOf(collector.findAllClears(recording))),
    priority,
    state,
    offer,
    otherOffers: byValues.filter(({ column }) => event !== undefined || column !== offer?.column),
    allAlarmsFlags: lacksAlarms ? chosen.allAlarmsFlags : undefined,
  };
  const rows = { ...parsed.rows, cut: collector.cut };
  return {
    ...parsed,
    ...eventInfo,
    otherTexts: chosen.otherTexts,
    unreadColumns: isTable ? chosen.unread.map(({ name }) => name).filter(isUnread) : [],
    areNodesGuessed: isTable && hints.node === undefined && parsed.recordings.nodes.length > 1,
    notes,
    rows,
    fileName,
    columns,
    texts,
    writtenTexts: texts.map((_, index) => messages.withoutState(index)),
    different: texts.length,
    first: texts[0],
    eventRowCount,
  };
}

/** A line's host is no part of its text, so several hosts that are not the nodes need a note. */
function hostNote(hosts: readonly string[]): readonly string[] {
  if (hosts.length < 2) return [];
  return [`the hosts (${shortList(hosts)}) are left out of the texts; --node ${HOST} reads them as nodes`];
}

/** From this share of the messages on, those without a level get a note. Our choice. */
const NOTABLE_SHARE = 0.01;

function levelNote(counts: ValueCounts): readonly string[] {
  const withCount = sumBy(counts.valuesOf(SEVERITY), (level) => counts.countOf(SEVERITY, level));
  const withoutCount = counts.countOf(SEVERITY, "");
  const total = withCount + withoutCount;
  if (withCount === 0 || withoutCount < NOTABLE_SHARE * total) return [];
  const hasAlarms = counts.valuesOf(SEVERITY).some(isKnownAlarm);
  const consequence = hasAlarms ? `, so --event ${SEVERITY} finds no alarm among those` : "";
  return [`no level is recognised in ${withoutCount} of ${total} messages${consequence}`];
}

/** Text has at most this share of control characters; random bytes have ten times as many. Our choice. */
const MAX_CONTROL_SHARE = 0.01;

/** Counts the NULs that a device's reset leaves in a serial capture; 0 for a binary file. */
function countStrayNuls(text: LogText): number {
  let count = 0;
  for (const piece of text.pieces())
    for (let at = piece.indexOf("\0"); at >= 0; at = piece.indexOf("\0", at + 1)) count++;
  if (count === 0) return 0;
  const { head } = sampleLog(text);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is counted
  const controlCount = head.length - head.replace(/[\0-\x08\x0e-\x1a\x1c-\x1f]+/g, "").length;
  return controlCount <= MAX_CONTROL_SHARE * head.length ? count : 0;
}

function nulNote(count: number): readonly string[] {
  return count === 0 ? [] : [`${count === 1 ? "1 NUL byte is" : `${count} NUL bytes are`} dropped as line noise`];
}

function noEventsError({ column, values }: EventColumn, counts: ValueCounts, fileName: string): LogError {
  const held = counts.valuesOf(column.name);
  return new LogError({
    path: "event",
    cause: `No message of ${fileName} has ${quotedCells(values!)} in its column ${quotedCells([column.name])}`,
    cure:
      held.length > 0
        ? `That column holds ${shortList(held)}`
        : `That column is empty in every row: name another, or use --event ${NONE}`,
  });
}

/** Whether a table only splits the time from the rest, which hides the levels, and no flag relies on its columns. */
function isTimeAndText({ table }: TimedTable, { timestamp, event, node }: LogHints): boolean {
  const isNamed = table.columns.some(({ name }) => [timestamp, event, node].some((hint) => hint?.startsWith(name)));
  return table.columns.length === 2 && !isNamed;
}

/**
 * `undefined` if there is no table of texts; the error is then reported when the log is read as numeric.
 * @throws SettingError for log lines that are unreadable or ambiguous
 */
function tryFindTable(text: LogText, fileName: string, hints: LogHints): TimedTable | undefined {
  const attempt = (separators: typeof TEXT_SEPARATORS) => {
    try {
      return findTimedTable(text, fileName, hints, separators);
    } catch (error) {
      if (error instanceof SettingError) return undefined;
      throw error;
    }
  };
  const lines = (hints.value ?? "text") === "text" ? detectLines(sampleLog(text).head) : undefined;
  if (lines === undefined) return attempt(TEXT_SEPARATORS);
  if (lines.mayBeTable && hints.value === undefined) {
    const asTable = attempt(lines.hasCells ? TEXT_SEPARATORS : ["spaces"]);
    const found = asTable && lines.hasLevels && isTimeAndText(asTable, hints) ? undefined : asTable;
    if (found !== undefined && found.table.separator !== "spaces") return found;
    if (found && rankValueColumns(found.table.columns, found.time.columns).some(mayBeReading)) return undefined;
    if (found && findStateColumn(found.table.columns, true)) return undefined;
  }
  const { table, time } = findTimedTable(text, fileName, hints, ["lines"]);
  if (lines.isSinceBoot && time.form === "clock") return { table, time: { ...time, form: "elapsed-clock", notes: [] } };
  const notes = [time.notes, lines.isWithoutYear ? WITHOUT_YEAR : [], lines.isHostGuessed ? HOST_GUESSED : []].flat();
  return { table, time: { ...time, notes } };
}
