/** Reads a log of messages whose columns have their roles. */

import { shellCommand } from "../../../../models/base/shell-command.ts";
import { sumBy, sumOf } from "../../../../models/base/sums.ts";
import { LOG_COLUMNS } from "../../../../models/data/table/log-lines.ts";
import { quoted, shortList, splitNames } from "../../../../models/data/table/name-text.ts";
import type { Column } from "../../../input/log/column.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { NONE } from "../../../input/log/log-hints.ts";
import { type AlarmRule, type CellReader, isLineFormat, TextCollector } from "../../recordings/models/api.ts";
import { requireColumn } from "./column-roles.ts";
import { type OpenedLog, type ParsedLog, readFullLog } from "./read-full-log.ts";
import { ValueCounts } from "./value-counts.ts";

export interface DetectedTextLog extends ParsedLog {
  readonly fileName: string;
  readonly columns: {
    readonly timestamp: string;
    readonly text: string;
    readonly node: string | undefined;
    readonly event: string | undefined;
    readonly endTime: string | undefined;
  };
  /** Event values that count, if the user listed them. */
  readonly eventValues: readonly string[] | undefined;
  /** How the file shows its alarms to be told apart. */
  readonly alarmRule: AlarmRule;
  /** The number of rows that are all-clears. */
  readonly allClearCount: number;
  /** For log lines with levels, if the user named no alarms. Without an answer, the log has none. */
  readonly levelQuestion: ColumnQuestion | undefined;
  /** The columns of a table that have values, but no role. */
  readonly unreadColumns: readonly string[];
  /** The distinct texts. */
  readonly texts: readonly string[];
  /** The same as the file has them, without their states. */
  readonly writtenTexts: readonly string[];
  /** Number of rows that belong to an event. */
  readonly eventRowCount: number;
}

const [, HOST, SEVERITY] = LOG_COLUMNS;

/** @throws SettingError if the log is unreadable, or no row has the values of the alarms */
export function readMessages(log: OpenedLog): DetectedTextLog {
  const { fileName, hints, time, roles } = log;
  const { node, event } = roles;
  const areLines = isLineFormat(log.format.separator);
  const names = roles.unread.map(({ name }) => name);
  const ends = (hints.endTime === undefined ? [] : splitNames(hints.endTime, names)).map((name) =>
    requireColumn(roles.unread, "end-time", name, fileName),
  );
  const unread = areLines ? [] : roles.unread.filter((column) => column.kind !== "gap" && !ends.includes(column));
  const value = roles.values.map(({ name }) => name).join(" + ");
  const columns = { timestamp: time.name, text: value, node: node?.name, event: event?.column.name };
  const collector = new TextCollector(fileName, event?.values);
  const events = new ValueCounts();
  const hosts = new ValueCounts();
  const levels = new ValueCounts();
  const readCell: CellReader = (cell, eventCell, line, [host = "", level = ""]) => {
    events.add(eventCell);
    hosts.add(host);
    levels.add(level);
    return collector.read(cell, eventCell, line, []);
  };
  const { endTime } = hints;
  const quantities = areLines ? [HOST, SEVERITY] : [];
  const parsed = readFullLog(log, { ...columns, endTime, value, valueSetting: "text", quantities }, [], readCell);
  const { nodes } = parsed.recordings;
  const eventRowCount = sumBy(
    nodes,
    (recording) => collector.events.subjectsOf(recording).filter((subject) => subject > 0).length,
  );
  if (event?.values !== undefined && eventRowCount === 0)
    throw noEventsError(event.column, event.values, events, fileName);
  const messages = collector.texts();
  const notes = [node === undefined ? hostNote(hosts) : [], levelNote(levels), nulNote(log), endTimeNote(unread)];
  return {
    ...parsed,
    fileName,
    columns: { ...columns, endTime },
    rows: { ...parsed.rows, cut: collector.cut },
    notes: [...parsed.notes, ...notes.flat()],
    eventValues: event?.values,
    alarmRule: collector.rule,
    allClearCount: sumBy(nodes, (recording) => sumOf(collector.findAllClears(recording))),
    levelQuestion: hints.event === undefined && levels.values.length > 0 ? askLevels(levels) : undefined,
    unreadColumns: unread.map(({ name }) => name),
    texts: messages.texts,
    writtenTexts: messages.texts.map((_, index) => messages.withoutState(index)),
    eventRowCount,
  };
}

function askLevels(levels: ValueCounts): ColumnQuestion {
  const choices = [
    { name: SEVERITY, about: levels.formatCounts(), values: levels.rarestFirst },
    { name: NONE, about: "missed alarms are not counted" },
  ];
  return { flag: "event", text: "Which levels are alarms?", choices };
}

/** A line's host is no part of its text, so several hosts that are not the nodes need a note. */
function hostNote({ values }: ValueCounts): readonly string[] {
  if (values.length < 2) return [];
  return [`the hosts (${shortList(values)}) are left out of the texts; --node ${HOST} reads them as nodes`];
}

/** From this share of the messages on, those without a level get a note. Our choice. */
const NOTABLE_SHARE = 0.01;

function levelNote(levels: ValueCounts): readonly string[] {
  const withCount = sumBy(levels.values, (level) => levels.countOf(level));
  const withoutCount = levels.countOf("");
  const total = withCount + withoutCount;
  if (withCount === 0 || withoutCount < NOTABLE_SHARE * total) return [];
  return [
    `no level is recognised in ${withoutCount} of ${total} messages, so --event ${SEVERITY} finds no alarm among those`,
  ];
}

/** Log lines lose the NULs that a device's reset leaves in a serial capture. In a table, their rows count as unreadable. */
function nulNote({ text, format }: OpenedLog): readonly string[] {
  if (format.separator !== "lines") return [];
  let count = 0;
  for (const piece of text.pieces()) count += piece.length - piece.replaceAll("\0", "").length;
  return count === 0 ? [] : [`${count === 1 ? "1 NUL byte is" : `${count} NUL bytes are`} dropped as line noise`];
}

function endTimeNote(unread: readonly Column[]): readonly string[] {
  const column = unread.find(({ kind, cells }) => kind === "date" && cells.includes(""));
  if (column === undefined) return [];
  return [
    `if all-clears repeat their alarm's start, and have their own time in ${quoted(column.name)}, add ${shellCommand("--end-time", column.name)}`,
  ];
}

function noEventsError({ name }: Column, values: readonly string[], counts: ValueCounts, fileName: string): LogError {
  const held = counts.rarestFirst;
  return new LogError({
    path: "event",
    cause: `No message of ${fileName} has ${quotedCells(values)} in its column ${quotedCells([name])}`,
    cure:
      held.length > 0
        ? `That column holds ${shortList(held)}`
        : `That column is empty in every row: name another, or use --event ${NONE}`,
  });
}
