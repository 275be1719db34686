/** Detects the message, node, event and priority columns of a text log. */

import { shellCommand } from "../../../../models/base/shell-command.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { isLogLevel } from "../../../../models/data/table/log-levels.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { countsRows, isNodeHeading } from "../../../../models/data/table/node-column.ts";
import { unitInName } from "../../../../models/data/table/number.ts";
import type { Column } from "../../../input/log/column.ts";
import { findNodeColumn } from "../../../input/log/find-node-column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { type LogHints, NONE } from "../../../input/log/log-hints.ts";
import { isNoEvent, isSeverity, MAX_COLUMN_STATES } from "../../recordings/models/api.ts";
import { requireColumn } from "./quantity-column.ts";
import type { Table } from "./table-layout.ts";
import { findBinaryStates, isNamedReading, mayBeReading, rankValueColumns } from "./value-column.ts";
import type { ValueCounts } from "./value-counts.ts";
import { withWordBreaks } from "./word-breaks.ts";

// Event and priority columns.

/** The column that labels each message's event. */
export interface EventColumn {
  readonly column: Column;
  /** Values that count as events; `undefined`: all except "no fault" values. */
  readonly values: readonly string[] | undefined;
}

/** A column that may mark events; the user must choose the values. */
export interface PriorityColumn {
  readonly column: string;
  /** Rarest first. */
  readonly values: readonly string[];
}

/** Names of event columns. */
const EVENT =
  /^(?:event|incident|fault|failure|anomaly|alarm|label|class|st(?:ö|oe)rung|ereignis|fehler)(?:[ _-]?(?:id|no|name|type))?$/i;
/** Names of severity or category columns, most reliable first. */
const PRIORITIES = [
  /^_?(?:alarm|log|event|message|msg|melde|alarm)?[ _-]?(?:priority|prio|priorität|prioritaet|severity|urgency|schweregrad|dringlichkeit)$|(?:级别|等级|优先级|严重程度|重要度|レベル)$/i,
  /^(?:log|alarm|event)?[ _-]?(?:level|stufe|category|kategorie|type|typ|art|kind)$|^(?:meldungs|melde)(?:art|typ|klasse)$/i,
];

/** A column that labels every row, such as a template's or Windows' event id, singles none out. */
function marksEvents({ name, cells }: Column): boolean {
  if (!EVENT.test(name)) return false;
  return /^event.?id$/i.test(name) ? shareOf(cells, isNoEvent) > 0.25 : cells.some(isNoEvent);
}

function shareOf(cells: readonly string[], test: (cell: string) => boolean): number {
  return cells.filter(test).length / Math.max(1, cells.length);
}

const filledCells = ({ cells }: Column) => cells.filter((cell) => cell !== "");

/** Whether at least half of a column's cells, or of its distinct values, are words such as warning or high. */
function holdsSeverities(column: Column): boolean {
  const isWord = (cell: string) => isLogLevel(cell) || (isSeverity(cell) && !/^(?:1|x|yes|true)$/i.test(cell));
  const cells = filledCells(column);
  return Math.max(shareOf(cells, isWord), shareOf([...new Set(cells)], isWord)) >= 0.5;
}

/**
 * Finds the event column.
 * @throws LogError if the requested column does not exist
 */
function findEventColumn(free: readonly Column[], hints: LogHints, fileName: string): EventColumn | undefined {
  const { event: requested, value, node } = hints;
  if (requested === null) return undefined;
  if (requested === undefined) {
    const column = free.find((column) => column.name !== value && column.name !== node && marksEvents(column));
    return column && { column, values: undefined };
  }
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
 * Names the columns that may hold priorities, likeliest first.
 * @param free columns other than text and node
 */
function rankPriorityColumns(free: readonly Column[]): readonly string[] {
  const named = (names: RegExp) => free.filter(({ name }) => names.test(name));
  const ranked = [named(PRIORITIES[0]), free.filter(holdsSeverities), named(PRIORITIES[1]), named(EVENT)].flat();
  return ranked.map(({ name }) => name);
}

/** Chooses the first candidate that has a few values in the whole file, or else one that has an alarm in some rows and is empty in the rest. */
export function findPriorityColumn(
  candidates: readonly string[],
  counts: ValueCounts,
  isAlarm: (value: string) => boolean,
): PriorityColumn | undefined {
  const columns = candidates.map((column) => ({ column, values: counts.valuesOf(column) }));
  return (
    columns.find(({ values }) => values.length >= 2 && values.length <= MAX_COLUMN_STATES) ??
    columns.find(({ column, values }) => values.length === 1 && isAlarm(values[0]) && counts.countOf(column, "") > 0)
  );
}

/** Names of message columns. */
const MESSAGE =
  /^(?:log|event|alarm|error|fault|status)?[ _-]?(?:message|msg|text|description|content)$|^(?:alarm|fehler|stör(?:ungs)?|ereignis|status)?(?:meldung|text|nachricht|beschreibung)(?:stext)?$|^(?:mensaje|messaggio|mensagem|melding)$|(?:消息|訊息|信息|内容|內容|描述|メッセージ)$/i;
/** Names of numeric metadata beside a message, such as severity or code. */
const METADATA_NAMES =
  /^_?(?:severity|priority|prio|priorität|(?:log)?[ _-]?level|(?:.*[ _-])?code|facility|line|thread|(?:duration|dauer)(?:[^a-z].*)?)$/i;
/** Names of columns with codes instead of messages. */
const CODE = /^(?:(?:alarm|error|fault|event|message|fehler|störungs|melde)[ _-]?)?code$/i;
/** Names of origin columns, however wordy their values. */
const MACHINE =
  /^(?:node|sensor|device|machine|host|hostname|station|asset|equipment|unit|line|plant|location|room|site|source|sender|tag|operator|user|maschine|anlage|gerät|geraet|linie|standort|raum|ort|bediener|schicht|shift|máquina|machina|équipement)(?:[ _-]?(?:id|name|no|nr))?$|(?:位置|地点|车间|来源|操作员|場所)$/i;
/** Names of origins that are nodes even if they are numbered, or their rows do not alternate. */
const DEVICE =
  /^_?(?:node|device|machine|hostname|computer|server|station|asset|equipment|turbine)(?:[ _-]?(?:id|name|no|nr|num|number))?$|^(?:设备|設備|节点|主机|机器|装置)(?:名称?|编号|号|id)?$/i;
/** Names of what kind a message is, or which part of a program wrote it. Such a column may separate the rows of a burst by chance. */
const KIND = /template|event|code|type|categor|stat(?:e|us)|component|process|thread|logger|module|caller/i;
/** Mean words per cell from which a column holds sentences rather than names. Our choice. */
const SENTENCE_WORDS = 2.5;
/** Mean words per cell from which a column holds messages rather than states such as "on". */
const MIN_MEAN_WORDS = 1.5;

/**
 * Assigns the columns by name, or else by content.
 * @param free the non-time columns
 * @returns `undefined` if the log holds readings, or no texts; candidates for a priority column only if no event column is found or declined
 */
export function findTextColumns(
  { columns, names }: Table,
  free: readonly Column[],
  timesUs: readonly number[],
  hints: LogHints,
  fileName: string,
) {
  const eventColumn = findEventColumn(free, hints, fileName);
  const others = free.filter((column) => column !== eventColumn?.column && column.name !== hints.node);
  const unflagged = findUnflaggedMessage(free, hints);
  // Naming the column of events or nodes changes neither the kind of log nor its texts.
  const message =
    others.find((column) => column === unflagged) ?? chooseMessageColumn(others, eventColumn?.column, hints);
  if (message === undefined) return undefined;
  const remaining = others.filter((column) => column !== message);
  const event = hints.event === undefined && message === eventColumn?.column ? undefined : eventColumn;
  const node =
    hints.node === undefined
      ? findOrigin(remaining, message, timesUs, names > 0)
      : hints.node === null
        ? undefined
        : requireColumn(columns, "node", hints.node, fileName);
  const rivals = findReadings(remaining)
    .filter((column) => column !== node)
    .map(({ name }) => name);
  const otherTexts =
    hints.value === undefined
      ? findOtherTexts(
          remaining.filter((column) => column !== node),
          message,
        )
      : [];
  const note = `the texts of ${quotedCells([message.name])} are read; --value chooses another column: ${shortList(rivals)}`;
  const notes = hints.value === undefined && rivals.length > 0 ? [note] : [];
  const priorities = event === undefined && hints.event !== null ? rankPriorityColumns(remaining) : [];
  const unread = remaining.filter((column) => column !== node && filledCells(column).length > 0);
  const needsValue = chooseMessageColumn(remaining, message, hints) !== message;
  const allAlarmsFlags = ["--event", message.name, ...(needsValue ? ["--value", message.name] : [])] as const;
  return { message, event, node, notes, otherTexts, priorities, unread, allAlarmsFlags };
}

/** Names the other columns of sentences whose headings suggest messages no less than the chosen one's. */
function findOtherTexts(columns: readonly Column[], chosen: Column): readonly string[] {
  return columns
    .filter(
      (column) =>
        column !== chosen && holdsSentences(column) && (MESSAGE.test(column.name) || !MESSAGE.test(chosen.name)),
    )
    .map(({ name }) => name);
}

/** The flags that choose among columns of texts. */
export function formatTextFlags(names: readonly string[]): string {
  return names.map((name) => shellCommand("--value", name)).join(" or ");
}

/** The column of messages as it is chosen without `--event` and `--node`. */
function findUnflaggedMessage(free: readonly Column[], { value }: LogHints): Column | undefined {
  const event = free.find((column) => column.name !== value && marksEvents(column));
  return chooseMessageColumn(
    free.filter((column) => column !== event),
    event,
    { value },
  );
}

/** @param others the columns besides the event column */
function chooseMessageColumn(
  others: readonly Column[],
  event: Column | undefined,
  hints: LogHints,
): Column | undefined {
  if (event?.kind === "text" && event.name === hints.value) return event;
  return findMessageColumn(others, hints) ?? eventAsMessage(event, others);
}

function findOrigin(
  columns: readonly Column[],
  message: Column,
  timesUs: readonly number[],
  hasHeader: boolean,
): Column | undefined {
  // Rows without a node are left out, so the column must be filled.
  const timed = ({ cells }: Column) => cells.filter((_, row) => !Number.isNaN(timesUs[row]));
  const filled = columns.filter((column) => shareOf(timed(column), (cell) => cell !== "") >= 0.9);
  const mayName = (column: Column) =>
    column.kind === "text" &&
    !KIND.test(column.name) &&
    !holdsSentences(column) &&
    !holdsSeverities(column) &&
    (hasOriginName(column) || (findBinaryStates(column) === undefined && sharesMessages(column, message)));
  const recurs = ({ cells }: Column) => new Set(cells).size > 1 && new Set(cells).size * 2 <= cells.length;
  return (
    findNodeColumn(filled.filter(mayName), timesUs, hasHeader) ??
    filled.find((column) => DEVICE.test(column.name) && recurs(column))
  );
}

const hasOriginName = ({ name }: Column) => MACHINE.test(name) || DEVICE.test(name) || isNodeHeading(name);

/**
 * Whether most rows have a text that occurs with several of a column's values. Nodes of one kind write the same texts, whereas a text has
 * only one alarm number, however many wordings that number has.
 */
function sharesMessages({ cells }: Column, { cells: texts }: Column): boolean {
  const shared = [...Map.groupBy(cells, (_, row) => texts[row]).values()].filter((values) => new Set(values).size > 1);
  return shared.flat().length * 2 > cells.length;
}

/** In an alarm list ("time, machine, alarm"), the event is also the message. */
function eventAsMessage(event: Column | undefined, others: readonly Column[]): Column | undefined {
  return event === undefined || !rankValueColumns(others, []).every(isRowNumber) ? undefined : wordiestColumn([event]);
}

/** Record numbers such as 29, 2a and 2b would otherwise pass for readings with a unit. */
function countsInHexadecimal({ cells }: Column): boolean {
  const rises = (cell: string, at: number) => at === 0 || Number(`0x${cell}`) > Number(`0x${cells[at - 1]}`);
  const lastLetters = new Set(cells.flatMap((cell) => /[a-f]$/i.exec(cell)?.[0] ?? []));
  return lastLetters.size > 1 && cells.every(rises);
}

const isRowNumber = (column: Column): boolean =>
  countsInHexadecimal(column) || (!mayBeReading(column) && countsRows(column.cells));

/** The numeric columns that are not known to describe a message. */
function findReadings(columns: readonly Column[]): readonly Column[] {
  const holdsAddresses = ({ cells }: Column) =>
    cells.some((cell) => /^\d+(?:\.\d+){3}$/.test(cell) && /\.\d\d?\b/.test(cell));
  return rankValueColumns(columns, []).filter(
    (column) =>
      mayBeReading(column) &&
      !holdsAddresses(column) &&
      !countsInHexadecimal(column) &&
      !METADATA_NAMES.test(column.name),
  );
}

/** Unlike a code, a measurement has the name of a quantity, a unit or decimals, and is in most rows. */
function isMeasurement(column: Column): boolean {
  const { name, unit, cells } = column;
  const isMarked =
    isNamedReading(column) ||
    /温度|湿度|压力|电压|电流|[值値]$/.test(name) ||
    Boolean(unit || unitInName(name)) ||
    cells.some((cell) => /\d[.,]\d*[1-9]|\d ?[^\d.,]+$/.test(cell));
  return isMarked && isMostlyFilled(column);
}

/** Whether a column holds a measured quantity, which is no state however few values it has. */
export function holdsQuantity(column: Column): boolean {
  const isFlag = filledCells(column).every((cell) => /^[01]$/.test(cell));
  return !isFlag && !/state$/i.test(column.name) && findReadings([column]).some(isMeasurement);
}

const isMostlyFilled = (column: Column) => filledCells(column).length * 2 > column.cells.length;

function holdsSentences(column: Column): boolean {
  const { kind, name } = column;
  const isName = hasOriginName(column) || (/name$/i.test(name) && !EVENT.test(name));
  return kind === "text" && !isName && meanWords(column) >= (MESSAGE.test(name) ? MIN_MEAN_WORDS : SENTENCE_WORDS);
}

/** Finds the column with a sentence in most rows: one named as a message, or else the most varied, since templates and categories repeat. */
function findSentenceColumn(columns: readonly Column[]): Column | undefined {
  const variety = (column: Column) => new Set(filledCells(column)).size;
  const found = columns.filter((column) => holdsSentences(column) && isMostlyFilled(column) && variety(column) > 1);
  return (
    found.find(({ name }) => MESSAGE.test(name)) ??
    found.sort((a, b) => variety(b) - variety(a) || meanWords(b) - meanWords(a))[0]
  );
}

/** The column of sentences that makes a table a log of messages, if any. */
export function findMessageSentences(columns: readonly Column[]): Column | undefined {
  return findSentenceColumn(columns) && findMessageColumn(columns, {});
}

function findMessageColumn(columns: readonly Column[], { value }: LogHints): Column | undefined {
  const texts = columns.filter(({ kind }) => kind === "text");
  if (value !== undefined) return texts.find(({ name }) => name === value);
  const named = texts.find(({ name }) => MESSAGE.test(name));
  const sentences = findSentenceColumn(texts);
  const readings = findReadings(columns);
  if (sentences !== undefined) {
    const hasLevels = columns.some(
      (column) => PRIORITIES[0].test(column.name) || shareOf(column.cells, isLogLevel) > 0.5,
    );
    if (!hasLevels && readings.some(isMeasurement)) return undefined;
    return named !== undefined && isMostlyFilled(named) && !MESSAGE.test(sentences.name) ? named : sentences;
  }
  if (named !== undefined) return readings.length > 0 ? undefined : named;
  // Beside short texts under another name, any numeric column may be the reading.
  if (!rankValueColumns(columns, []).every((column) => isRowNumber(column) || EVENT.test(column.name)))
    return undefined;
  return wordiestColumn(texts.filter(({ name }) => !MACHINE.test(name))) ?? texts.find(({ name }) => CODE.test(name));
}

function meanWords(column: Column): number {
  const cells = filledCells(column);
  // A cell without letters, such as "240 : 1", is one code.
  const countWords = (cell: string) => (/\p{L}/u.test(cell) ? withWordBreaks(cell).split(/\s+/).length : 1);
  return sumBy(cells, countWords) / Math.max(1, cells.length);
}

function wordiestColumn(columns: readonly Column[]): Column | undefined {
  const [first] = columns.toSorted((a, b) => meanWords(b) - meanWords(a));
  return first !== undefined && meanWords(first) >= MIN_MEAN_WORDS ? first : undefined;
}

/** Headings of alarms in many languages contain this, as in "TipoAlarma". */
const ALARM_STEM = /all?arm|alert/i;

/** Advice on reading a table as messages; `undefined` if no column may hold any. */
export function offerMessages(columns: readonly Column[]): string | undefined {
  const texts = columns.filter(
    (column) => column.kind === "text" && isMostlyFilled(column) && !MACHINE.test(column.name),
  );
  const besideCodes = findReadings(columns).some(isMeasurement) ? [] : texts;
  const column =
    findSentenceColumn(texts) ??
    texts.find(({ name }) => MESSAGE.test(name)) ??
    besideCodes.find(({ name }) => EVENT.test(name)) ??
    wordiestColumn(besideCodes) ??
    columns.find((column) => column.kind === "text" && ALARM_STEM.test(column.name));
  if (column === undefined) return undefined;
  const names = [column.name, ...findOtherTexts(texts, column)];
  return `to read the texts of ${names.length > 1 ? "a column" : quotedCells(names)} as messages, use ${formatTextFlags(names)}`;
}
