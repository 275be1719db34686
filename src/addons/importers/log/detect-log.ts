/**
 * Detects the format of a numeric sensor log: columns, separators, number and time formats, offsets. The result is explicit, so the
 * simulation's reader never guesses.
 */

import { shellCommand } from "../../../../models/base/shell-command.ts";
import { shortList, splitNames } from "../../../../models/data/table/name-text.ts";
import { unitInName } from "../../../../models/data/table/number.ts";
import { type LogText, sampleLog } from "../../../../models/data/table/sample.ts";
import type { Column } from "../../../input/log/column.ts";
import { findNodeColumn } from "../../../input/log/find-node-column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { type LogHints, resolveDeclined } from "../../../input/log/log-hints.ts";
import { isNewestFirst, parseRowTimes, type TimeColumn } from "../../../input/log/time-column.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";
import { type ColumnNames, isGoodQuality, readTextPrefix, type TableFormat } from "../../recordings/models/api.ts";
import { detectLines } from "./detect-lines.ts";
import { findTimedTable } from "./find-table.ts";
import { type DetectedNumberFormat, detectNumberFormat, hasDecimalComma } from "./number-format.ts";
import { findQuantityColumns, findTagColumn, requireColumn } from "./quantity-column.ts";
import { type ParsedLog, readFullLog } from "./read-full-log.ts";
import type { Table } from "./table-layout.ts";
import { offerMessages } from "./text-columns.ts";
import {
  findBinaryStates,
  findRivals,
  findStateColumn,
  isMetadata,
  isNamedReading,
  isReceivedSignal,
  mayBeReading,
  type RowsByNode,
  rankValueColumns,
  resolveMixedColumn,
  sameQuantityColumns,
} from "./value-column.ts";

export interface DetectedLog extends ParsedLog {
  readonly fileName: string;
  readonly columns: ColumnNames;
  readonly unit: string | undefined;
  /** Other columns with readings. */
  readonly otherValues: readonly string[];
  /** Columns that may each be a separate sensor, if only one is read. */
  readonly alikeValues: readonly string[];
  /** Whether another column may hold the reading. */
  readonly isValueGuessed?: boolean;
}

/**
 * Detects a log's format and reads it.
 * @throws SettingError if it is unreadable or ambiguous
 */
export function detectLog(text: LogText, fileName: string, requested: LogHints = {}): DetectedLog {
  rejectUnsupportedFormat(text.slice(0, 256), fileName);
  readTextPrefix(text.pieces(), fileName);
  const { table: rawTable, time } = findTimedTable(text, fileName, requested);
  const hints = resolveDeclined(requested, rawTable.columns);
  const resolved = resolveMixedColumn(rawTable.columns, hints.value, fileName);
  const table = { ...rawTable, columns: resolved.columns };
  const context = { hints, table, fileName };
  const metric = selectQuantity(context, time);
  const columns = metric === undefined ? table.columns : filterRows(table.columns, metric.column, metric.name);
  const filtered = (column: Column) => columns[column.index];
  const timeColumns = time.columns.map(filtered);
  const timesUs = parseRowTimes(columns, time);
  const assigned = metric === undefined ? timeColumns : [...timeColumns, filtered(metric.column)];
  const nodeColumn = selectNodeColumn(columns, assigned, timesUs, context);
  const taken = nodeColumn === undefined ? timeColumns : [...timeColumns, nodeColumn];
  const value = selectValueColumns(columns, taken, toSeries(timesUs, nodeColumn), context);
  // With one value column per node, a node column is used only on request.
  const node = value.columns.length > 1 && hints.node === undefined ? undefined : nodeColumn;
  const [first] = value.columns as readonly [Column];
  const cells = value.columns.length === 1 ? first.cells : value.columns.flatMap((column) => column.cells);
  const states = findBinaryStates(first);
  const stateNotes =
    states === undefined ? [] : [`${quotedCells([first.name])} is read as 0 for ${states[0]} and 1 for ${states[1]}`];
  const commas = { hasCommas: table.separator === "comma", hasDecimalCommas: columns.some(hasDecimalComma) };
  const number = detectNumberFormat({ ...first, cells }, { ...commas, decimal: hints.decimal, fileName });
  const columnNames: ColumnNames = {
    timestamp: time.name,
    value: value.columns.map(({ name }) => name).join(" + "),
    node: node?.name,
  };
  const order = isNewestFirst(timesUs, node, time.form) ? "newest-first" : "oldest-first";
  const format: TableFormat = {
    ...{ separator: table.separator, names: table.names, data: table.data, time: time.form, fraction: time.fraction },
    ...{ decimal: number.decimal, grouped: number.isGrouped, unit: number.unit },
    ...{ order, zone: undefined, gaps: undefined, states },
    ...{ metricColumn: metric?.column.name, metric: metric?.name, quality: qualityColumn(columns, columnNames)?.name },
  };
  const alikeValues = node === undefined && value.columns.length === 1 && value.peers.length > 1 ? value.peers : [];
  // The note on alike columns lists them already.
  const hasRivals = value.rivals.some((name) => !alikeValues.includes(name));
  const guess = `the reading ${quotedCells([first.name])} is a guess`;
  const guessNotes = hasRivals
    ? [`${guess}; choose with --value among ${shortList([first.name, ...value.rivals])}`]
    : hints.value === undefined && isReceivedSignal(first, columns)
      ? [`${guess}, and may describe the reception; confirm it or name another column with --value`]
      : [];
  const used = [...timeColumns, ...value.columns, node];
  const unread = columns.filter((column) => column.kind === "number" && !used.includes(column)).map(({ name }) => name);
  const unreadNotes =
    hints.value === ALL && first.name !== ALL && unread.length > 0
      ? [
          `--value all leaves out ${shortList(unread)}, which may not hold the quantity of ${quotedCells([first.name])}; to choose the columns, use ${shellCommand("--value", `${first.name} + ${unread[0]}`)}`,
        ]
      : [];
  const offer =
    hints.value !== undefined
      ? undefined
      : table.separator === "spaces" && detectLines(sampleLog(text).head)
        ? "to read the lines as messages, use --value text"
        : offerMessages(columns.filter((column) => column !== node));
  const notes = [guessNotes, offer ?? [], unreadNotes, time.notes, resolved.notes, number.notes, stateNotes].flat();
  return {
    fileName,
    columns: columnNames,
    unit: detectUnit(first, number, columns),
    otherValues: value.others,
    alikeValues,
    isValueGuessed: guessNotes.length > 0,
    ...readFullLog(text, { fileName, columnNames, format, time, hints, notes }),
  };
}

function toSeries(timesUs: readonly number[], node: Column | undefined): RowsByNode {
  const rows = [...timesUs.keys()].filter((row) => !Number.isNaN(timesUs[row])).sort((a, b) => timesUs[a] - timesUs[b]);
  return [...Map.groupBy(rows, (row) => node?.cells[row]).values()];
}

/** Finds a quality column that marks some readings as bad. */
function qualityColumn(columns: readonly Column[], { value, node }: ColumnNames): Column | undefined {
  return columns.find(({ name, cells }) => {
    if (!/qualit|valid|^good$|status|güte/i.test(name) || name === value || name === node) return false;
    const flags = cells.filter((cell) => cell !== "").map(isGoodQuality);
    // Numbers are OPC quality codes only if 192 (good) occurs.
    const areCodes = cells.some((cell) => /^\d+$/.test(cell));
    return flags.includes(false) && !flags.includes(undefined) && (!areCodes || cells.includes("192"));
  });
}

/** Selects the quantity to read if one column holds several. */
function selectQuantity(
  { table: { columns }, hints: { metric: requested, node }, fileName }: DetectionContext,
  time: TimeColumn,
): { readonly column: Column; readonly name: string } | undefined {
  if (requested === null) return undefined;
  const [reading] = rankValueColumns(columns, time.columns);
  const tagged = reading && findTagColumn(columns, reading);
  const quantities = [
    ...findQuantityColumns(columns, time.columns[0]),
    ...(tagged === undefined ? [] : [tagged]),
  ].filter(({ column }) => column.name !== node);
  if (requested !== undefined) {
    const quantity = quantities.find(({ names }) => names.includes(requested)) ?? quantities[0];
    if (quantity?.names.includes(requested)) return { column: quantity.column, name: requested };
    const available = quantity === undefined ? "" : ` (there are ${shortList(quantity.names)})`;
    throw new LogError({
      path: "format.metric",
      cause: `${fileName} holds no quantity ${quotedCells([requested])}${available}`,
      cure: "Choose another with --metric, or omit it",
    });
  }
  const multiValued = quantities.find(({ names }) => names.length > 1);
  if (multiValued === undefined) {
    const only = quantities.find(({ column, names: [name] }) =>
      column.cells.some((cell) => cell !== "" && cell !== name),
    );
    return only && { column: only.column, name: only.names[0] };
  }
  throw new LogError({
    path: "format.metric",
    cause: `${fileName} holds ${multiValued.names.length} quantities in one column: ${shortList(multiValued.names)}`,
    cure: `Choose one with --metric, such as ${shellCommand("--metric", multiValued.names[0])}; if they are sensors, use ${shellCommand("--node", multiValued.column.name)}`,
  });
}

/** Keeps the rows in which column `by` equals `text`. */
function filterRows(columns: readonly Column[], by: Column, text: string): readonly Column[] {
  const isKept = by.cells.map((cell) => cell === text);
  return columns.map((column) => ({ ...column, cells: column.cells.filter((_, row) => isKept[row]) }));
}

interface DetectionContext {
  readonly hints: LogHints;
  readonly table: Table;
  readonly fileName: string;
}

function selectNodeColumn(
  columns: readonly Column[],
  assigned: readonly Column[],
  timesUs: readonly number[],
  { hints, table, fileName }: DetectionContext,
): Column | undefined {
  if (hints.node === null) return undefined;
  if (hints.node !== undefined) return requireColumn(columns, "node", hints.node, fileName);
  const names = [hints.value];
  const unassigned = columns.filter(
    (column) => !assigned.includes(column) && !names.includes(column.name) && mayHoldNames(column),
  );
  return findNodeColumn(unassigned, timesUs, table.names > 0 || table.separator === "json");
}

/** Node names are words or integers, not readings. */
function mayHoldNames(column: Column): boolean {
  const { kind, cells } = column;
  return (
    (kind === "text" && findBinaryStates(column) === undefined) ||
    (kind === "number" && cells.every((cell) => /^\w*$/.test(cell)))
  );
}

interface ValueColumns {
  /** One column, or one per node. */
  readonly columns: readonly Column[];
  readonly others: readonly string[];
  /** Columns that seem to hold the same quantity for other nodes, including the chosen one. */
  readonly peers: readonly string[];
  /** Other candidates, if the choice is a guess. */
  readonly rivals: readonly string[];
}

/** Value of `--value` for one column per node. */
const ALL = "all";

function selectValueColumns(
  columns: readonly Column[],
  assigned: readonly Column[],
  series: RowsByNode,
  { hints: { value: requested }, table, fileName }: DetectionContext,
): ValueColumns {
  // With a column per node, a rising one is as good as the others.
  const numbers = rankValueColumns(columns, assigned, requested === ALL ? [] : series);
  const names = columns.map(({ name }) => name);
  const isAll = requested === ALL && !names.includes(ALL);
  const isNamed = numbers[0] !== undefined && isNamedReading(numbers[0]);
  const state = isNamed ? undefined : findStateColumn(columns, numbers.every(isMetadata));
  const readings = state === undefined ? numbers : [state, ...numbers];
  const [first] = readings;
  const texts = columns
    .filter((column) => column.kind === "text" && !assigned.includes(column))
    .map(({ name }) => name);
  const orTexts = texts.length === 0 ? "" : `; for a log of messages, name their column: ${shortList(texts)}`;
  if (first === undefined && (requested === undefined || isAll)) {
    throw new LogError({
      path: "value",
      cause: `${fileName} has no column of readings besides the time (${quotedCells(table.first)})`,
      cure: `Name a column of numbers with --value, or save the readings as CSV in a column of their own, such as time,value${orTexts}`,
    });
  }
  if (requested === undefined && state === undefined && isMetadata(first)) {
    throw new LogError({
      path: "value",
      cause: `No column of ${fileName} is clearly the reading: its numbers seem to be times, counters, ids or fields of receivers`,
      cure: `Choose one with --value: ${shortList(numbers.map(({ name }) => name))}${orTexts}`,
    });
  }
  const chosen = isAll
    ? sameQuantityColumns(readings, first)
    : requested === undefined
      ? [first]
      : splitNames(requested, names).map((name) => requireColumn(columns, "value", name, fileName));
  const others = readings.filter((column) => !chosen.includes(column) && mayBeReading(column));
  return {
    columns: chosen,
    others: others.map(({ name }) => name),
    peers: sameQuantityColumns(readings, chosen[0]).map(({ name }) => name),
    rivals: requested === undefined && state === undefined ? findRivals(numbers).map(({ name }) => name) : [],
  };
}

function detectUnit(value: Column, { unit }: DetectedNumberFormat, columns: readonly Column[]): string | undefined {
  const unitColumn = columns.find(
    ({ name, cells }) =>
      /^_?(?:units?|einheit|unit_of_measurement)$/i.test(name) && cells.every((cell) => cell === cells[0]),
  );
  const declared = /^(?:-|none|unitless)$/i.test(value.unit ?? "") ? undefined : value.unit;
  return unit ?? declared ?? unitInName(value.name) ?? (unitColumn?.cells[0] || undefined);
}
