/** Gives a table's columns their roles. Which column matters depends on the user's question, so a role that several could have is asked for. */

import { shellCommand } from "../../../../models/base/shell-command.ts";
import { LIST_COLUMN } from "../../../../models/data/table/json-records.ts";
import { quoted, quotedList, shortList, splitNames } from "../../../../models/data/table/name-text.ts";
import { isNodeHeading } from "../../../../models/data/table/node-column.ts";
import { isGap, unitInName } from "../../../../models/data/table/number.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { lazily } from "../../../../models/sensor/alarm-windows.ts";
import { type Column, columnKind } from "../../../input/log/column.ts";
import type { ColumnChoice, ColumnQuestion } from "../../../input/log/column-question.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { type LogHints, NONE } from "../../../input/log/log-hints.ts";
import { parseRowTimes } from "../../../input/log/time-column.ts";
import { isLineFormat, isNoEvent } from "../../recordings/models/api.ts";
import {
  findBinaryStates,
  hasFractions,
  holdsReadings,
  isEvenSeries,
  isMeasured,
  isTimeOrRowNumber,
  mayHoldNames,
  mayNumberNodes,
  namesPlaces,
  namesSources,
  takesTurns,
  variesWithin,
} from "./column-content.ts";
import { forEachRow, type LogTable } from "./log-table.ts";
import { MAX_STATES, ValueCounts } from "./value-counts.ts";

/** One of the quantities that a column names. */
export interface Metric {
  readonly column: Column;
  readonly name: string;
}

/** The columns have only the sampled rows of the metric, if one is chosen. */
export interface ColumnRoles {
  /** One column of readings or texts, or one of readings for each node. */
  readonly values: readonly Column[];
  /** The same, or while that is open, the columns to choose from. */
  readonly candidates: readonly Column[];
  readonly node: Column | undefined;
  readonly metric: Metric | undefined;
  /** Without `values`, all but the cells that mean "no event" are alarms. */
  readonly event: { readonly column: Column; readonly values: readonly string[] | undefined } | undefined;
  /** The columns without a role. */
  readonly unread: readonly Column[];
  /** Each row's time; NaN if it has none. */
  readonly timesUs: readonly number[];
}

/** The value of `--value` for one column per node. */
const ALL = "all";

/**
 * Assigns the columns that the user named, and those that alone can have their role. The roles hold only if there are no questions.
 * @throws LogError if a named column does not exist, or no column has values
 */
export function assignRoles(
  text: LogText,
  logTable: LogTable,
  hints: LogHints,
  fileName: string,
): ColumnRoles & { readonly questions: readonly ColumnQuestion[] } {
  const { table, time, mayBeLines } = logTable;
  const metric =
    typeof hints.metric === "string" ? findMetric(table.columns, hints.metric, fileName) : findTimedList(logTable);
  const columns = filterRows(table.columns, metric);
  const timesUs = parseRowTimes(columns, time);
  const taken = [...time.columns, metric?.column].map((column) => column?.index);
  const free = columns.filter(({ index }) => !taken.includes(index));
  const counts = lazily(() => countValues(text, logTable, metric, fileName));
  const countsOf = (column: Column) => counts()[column.index];
  const timedCount = timesUs.filter((us) => !Number.isNaN(us)).length;
  const given = withOwnHeadings(hints, free, isLineFormat(table.separator), timedCount);
  const node = typeof given.node === "string" ? requireColumn(columns, "node", given.node, fileName) : undefined;
  const event = typeof given.event === "string" ? findEvent(free, given.event, fileName) : undefined;
  const open = free.filter((column) => column !== node && !isTimeOrRowNumber(column));
  const isSource = (column: Column) => namesSources(column) && open.some(holdsReadings);
  const candidates =
    given.value === undefined
      ? listValueCandidates(
          open.length > 0 ? open.filter((column) => !isSource(column)) : free.filter(holdsReadings),
          event?.column,
          countsOf,
        )
      : findValues(columns, open, given.value, fileName);
  if (candidates.length === 0) throw noValuesError(logTable, fileName);
  const isValueOpen = given.value === undefined && (candidates.length > 1 || mayBeLines);
  const values = isValueOpen ? [] : candidates;
  const unread = free.filter((column) => ![...values, node, event?.column].includes(column));
  const others = unread.filter((column) => open.includes(column) || mayNumberNodes(column));
  const unanswered = { ...given, ...(values.length > 1 && { node: null, metric: null }) };
  const questions = [
    ...(isValueOpen ? [askValue(candidates, open, mayBeLines, countsOf)] : []),
    ...askOthers({ others, candidates, node, timesUs, countsOf }, unanswered),
  ];
  return { values, candidates, node, metric, event, unread, timesUs, questions };
}

/** The roles of log lines follow from their format. So do those of a table in which each column is headed by the name of its role. */
function withOwnHeadings(hints: LogHints, free: readonly Column[], areLines: boolean, timedCount: number): LogHints {
  const names = free.map(({ name }) => name);
  const filled = (name: string) => free[names.indexOf(name)].cells.filter((cell) => cell !== "");
  const complete = (value: string | undefined, node: string | false, event: string | false): LogHints => ({
    ...hints,
    value: hints.value ?? value,
    node: hints.node === undefined ? node || null : hints.node,
    event: hints.event === undefined ? event || null : hints.event,
    metric: hints.metric ?? null,
  });
  if (areLines) {
    // Rows without a node are left out, so nearly all must name their host.
    const hasHosts = new Set(filled("host")).size > 1 && filled("host").length >= 0.9 * timedCount;
    return complete("text", hasHosts && "host", false);
  }
  const own = [
    ["value", "node"],
    ["text", "node", "event"],
  ].find((roles) => names.includes(roles[0]) && names.every((name) => roles.includes(name)));
  if (own === undefined || (hints.value ?? own[0]) !== own[0]) return hints;
  return complete(own[0], names.includes("node") && "node", names.includes("event") && "event");
}

type CountsOf = (column: Column) => ValueCounts;

/** Counts each column's values in the rows that have a time. */
function countValues(text: LogText, logTable: LogTable, metric: Metric | undefined, fileName: string) {
  const counts = logTable.table.columns.map(() => new ValueCounts());
  forEachRow(text, logTable, fileName, (cells) => {
    if (isOfMetric(cells, metric)) for (let at = 0; at < counts.length; at++) counts[at].add((cells[at] ?? "").trim());
  });
  return counts;
}

const varies = ({ values }: ValueCounts): boolean => values.filter((value) => !isGap(value)).length > 1;

/** The columns that change, or else all that have values. The column of alarms may hold the texts too, if no other does. */
function listValueCandidates(open: readonly Column[], event: Column | undefined, countsOf: CountsOf) {
  if (open.length === 1) return open;
  const filled = open.filter((column) => countsOf(column).values.some((value) => !isGap(value)));
  const changing = filled.filter((column) => varies(countsOf(column)));
  const others = changing.filter((column) => column !== event);
  // If only a column of names changes, each node may repeat one message.
  if (changing.length === 1 && mayHoldNames(changing[0])) return filled;
  return [others, changing].find(({ length }) => length > 0) ?? filled;
}

/** @param open the columns that `all` may stand for */
function findValues(columns: readonly Column[], open: readonly Column[], requested: string, fileName: string) {
  const names = columns.map(({ name }) => name);
  if (requested !== ALL || names.includes(ALL))
    return splitNames(requested, names).map((name) => requireColumn(columns, "value", name, fileName));
  const numbers = open.filter(({ kind }) => kind === "number");
  const units = listUnits(numbers);
  if (units.length < 2) return numbers;
  throw new LogError({
    path: "value",
    cause: `The columns of ${fileName} have different units (${quotedList(units)}), so they are not all nodes`,
    cure: `Name those that are, as in ${shellCommand("--value", `${numbers[0].name} + ${numbers[1].name}`)}`,
  });
}

const listUnits = (columns: readonly Column[]): readonly string[] => [
  ...new Set(columns.flatMap(({ name, unit }) => unit ?? unitInName(name) ?? [])),
];

const NAME_SAMPLES = 3;

function askValue(
  candidates: readonly Column[],
  open: readonly Column[],
  mayBeLines: boolean,
  countsOf: CountsOf,
): ColumnQuestion {
  const choices: ColumnChoice[] = candidates.map((column) => {
    const sample = quoted(countsOf(column).values.find((value) => !isGap(value)) ?? column.cells[0]);
    const about = column.heading === undefined ? sample : `${sample} (${column.heading})`;
    return { name: column.name, about, holds: holdsReadings(column) ? "readings" : "messages" };
  });
  const numbers = open.filter(({ kind }) => kind === "number");
  if (mayBeLines) choices.push({ name: "text", about: "each line is a message", holds: "lines" });
  else if (numbers.length > 1 && listUnits(numbers).length < 2)
    choices.push({ name: ALL, about: "each column of numbers is a node", holds: "nodes" });
  return { flag: "value", text: "Which column holds the readings or the messages?", choices };
}

interface OpenColumns {
  /** The columns that have no role so far. */
  readonly others: readonly Column[];
  /** Those that hold, or could hold, the values. */
  readonly candidates: readonly Column[];
  readonly node: Column | undefined;
  readonly timesUs: readonly number[];
  readonly countsOf: CountsOf;
}

/** The questions about nodes, quantities and alarms. A single candidate is asked about too, since a log may have none of these. */
function askOthers({ others, candidates, node, timesUs, countsOf }: OpenColumns, hints: LogHints): ColumnQuestion[] {
  const isEven = lazily(() => isEvenSeries(timesUs));
  // In an even series of rows, nodes or quantities would take turns.
  const names = lazily(() => {
    const recurring = others.filter(
      (column) => mayHoldNames(column) && (!isEven() || takesTurns(column)) && varies(countsOf(column)),
    );
    const groups = [
      ...recurring.filter(({ kind, name }) => kind === "text" || isNodeHeading(name)),
      ...(node ? [node] : []),
    ];
    return recurring.filter((column) => !isMeasured(column, groups, timesUs));
  });
  const ask = (flag: ColumnQuestion["flag"], text: string, none: string, choices: readonly ColumnChoice[]) =>
    choices.length === 0 ? [] : [{ flag, text, choices: [...choices, { name: NONE, about: none }] }];
  const nodes = (hints.node === undefined ? names() : []).map((column) => ({
    name: column.name,
    about: countsOf(column).formatSamples(NAME_SAMPLES),
  }));
  const readings = candidates.filter(holdsReadings);
  const metrics = (hints.metric === undefined && readings.length > 0 ? names() : [])
    .filter((column) => column.kind === "text" && findBinaryStates(column) === undefined && !namesPlaces(column))
    .filter((column) => node === undefined || variesWithin(node, column))
    .map((column) => ({
      name: column.name,
      about: countsOf(column).formatSamples(MAX_STATES),
      values: countsOf(column).values,
    }));
  const events = (hints.event === undefined && readings.length < candidates.length ? others : [])
    .filter((column) => !hasFractions(column) && !namesPlaces(column))
    .filter((column) => countsOf(column).values.length <= MAX_STATES || !isMeasured(column, [], timesUs))
    .flatMap((column) => toEventChoice(column, countsOf(column)));
  return [
    ...ask("node", "Which column names the nodes?", "all rows are of one node", nodes),
    ...ask("metric", "For readings: if a column names quantities, which is read?", "all rows are read", metrics),
    ...ask("event", "For messages: which rows are alarms?", "missed alarms are not counted", events),
  ];
}

/** A column may mark alarms by a few values, or name incidents in some rows only. */
function toEventChoice({ name }: Column, counts: ValueCounts): readonly ColumnChoice[] {
  const { values } = counts;
  const hasBlanks = counts.countOf("") > 0;
  if (values.length + Number(hasBlanks) < 2) return [];
  if (values.length <= MAX_STATES) return [{ name, about: counts.formatCounts(), values: counts.rarestFirst }];
  const about = `each row that names an incident: ${counts.formatSamples(NAME_SAMPLES)}`;
  return hasBlanks || values.some(isNoEvent) ? [{ name, about }] : [];
}

/** Finds the column of texts that has a quantity's name. */
function findMetric(columns: readonly Column[], name: string, fileName: string): Metric | undefined {
  const texts = columns.filter(({ kind }) => kind === "text");
  const column = texts.find(({ cells }) => cells.includes(name));
  if (column !== undefined) return { column, name };
  const names = new Set(texts.filter(mayHoldNames).flatMap(({ cells }) => cells.filter((cell) => cell !== "")));
  throw new LogError({
    path: "format.metric",
    cause: `${fileName} holds no quantity ${quotedCells([name])}${names.size === 0 ? "" : ` (there are ${shortList([...names])})`}`,
    cure: "Choose another with --metric, or omit it",
  });
}

/** Of several lists in one JSON object, the only one that has times. */
function findTimedList({ table, time }: LogTable): Metric | undefined {
  const column = table.columns.find(({ name }) => table.separator === "json" && name === LIST_COLUMN);
  const [name, ...others] = new Set(column?.cells.filter((_, row) => time.columns[0].cells[row] !== ""));
  return column && others.length === 0 && column.cells.some((cell) => cell !== name) ? { column, name } : undefined;
}

/** Whether a row is of the chosen quantity. Without one, all are. */
export const isOfMetric = (cells: readonly string[], metric: Metric | undefined): boolean =>
  metric === undefined || cells[metric.column.index]?.trim() === metric.name;

/** Keeps the sampled rows of the chosen quantity. */
export function filterRows(columns: readonly Column[], metric: Metric | undefined): readonly Column[] {
  if (metric === undefined) return columns;
  return columns.map((column) => {
    const cells = column.cells.filter((_, row) => metric.column.cells[row] === metric.name);
    return { ...column, cells, kind: columnKind(cells) };
  });
}

/** @param requested "COLUMN" or "COLUMN=VALUE,VALUE" */
function findEvent(free: readonly Column[], requested: string, fileName: string): ColumnRoles["event"] {
  const exactMatch = free.find(({ name }) => name === requested);
  if (exactMatch !== undefined) return { column: exactMatch, values: undefined };
  const [, name = requested, list] = /^(.*?)(?<!\s)\s*=\s*(.*)$/s.exec(requested) ?? [];
  const column = free.find((column) => column.name === name);
  const values = list?.split(",").flatMap((name) => name.trim() || []);
  if (column !== undefined && values?.length !== 0) return { column, values };
  throw new LogError({
    path: "event",
    cause:
      column === undefined
        ? `${fileName} has no column ${quotedCells([name])}`
        : `--event specifies no value for ${quotedCells([name])}`,
    cure: `Write --event COLUMN, or --event "COLUMN=VALUE,VALUE", or --event ${NONE}. COLUMN is one of its columns: ${shortList(free.map((column) => column.name))}`,
  });
}

/**
 * Returns the column that the user named.
 * @throws LogError if there is none
 */
export function requireColumn(columns: readonly Column[], flag: string, name: string, fileName: string): Column {
  const column = columns.find((column) => column.name === name);
  if (column !== undefined) return column;
  const orNone = flag === "node" ? `; --node ${NONE} reads all rows as one node` : "";
  const cure = `Choose one of its columns with --${flag}: ${shortList(columns.map((column) => column.name))}${orNone}`;
  throw new LogError({ path: flag, cause: `${fileName} has no column ${quotedCells([name])}`, cure });
}

function noValuesError({ table }: LogTable, fileName: string): LogError {
  return new LogError({
    path: "value",
    cause: `${fileName} has no column of readings besides the time (${quotedCells(table.first)})`,
    cure: "Name a column with --value, or save the readings as CSV in a column of their own, such as time,value",
  });
}
