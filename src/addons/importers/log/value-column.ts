/** Ranks numeric columns by how likely they hold sensor readings rather than counters, ids, diagnostics or states. */
import { countsRows } from "../../../../models/data/table/node-column.ts";
import { isGap, splitUnit, unitInName } from "../../../../models/data/table/number.ts";
import { type Column, columnKind } from "../../../input/log/column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { isMonotonic } from "../../../input/log/time-column.ts";

/** Generic names of a value column. */
const READING = /^_?(?:value|val|payload|state|varvalue|measurement_?value|messwert|wert|valeur|valor|data)$/i;
/** Names of measured quantities; such a column is preferred wherever it is. */
const MEASURED =
  /(?:^|[^a-z])(?:temp(?:erature?)?|temperatur|humidity|hum|feuchte|feuchtigkeit|moisture|pressure|druck|power|leistung|energy|energie|co2|pm ?\d+|lux|illuminance|noise|vibration|level|fuellstand|flow|durchfluss|weight|gewicht|speed|distance|rain|wind)(?:[^a-z]|\d|$)/i;
/** Names of ids, counters and transport metadata; never readings. */
const ID_NAMES =
  /^(?:#|no\.?|nr\.?|index|__index_level_\d+__|idx|row|rownum|record|rn|seq(?:uence)?(?:[ _-]?(?:no|nr|num|number))?|counter|id|table|epoch|(?:time|tiempo|zeit|tijd|temps|tempo)_?(?:ms|us|s)|timestamp|unix.*|.*[ _-]id|.*[a-z](?<!hum|liqu|flu|gr|ac|sol)id|.*eui|.*addr(?:ess)?|mac|imei|.*serial.*|sn|s\/n|f_?cnt(?:_?(?:up|down))?|nonce|frame_?(?:counter|count|no)|f_?port|port|from|to|.*[ _-]name|uptime|qos|retain|hop(?!per).*|spreading.*|.*airtime|payload_?(?:bytes|size|length)|year|month|day|hour|minute|second)$/i;
/** Names of a row number or of a reading. */
const VAGUE_NAMES = /^(?:count|reading|sample)$/i;
/** Words for a time or counter, if the values keep rising; a "response time" or "particle count" does not. */
const RISING_NAMES =
  /(?:^|[^a-z])(?:(?:up|run|date)?time(?:stamp)?|date|epoch|unix|utc|ts|elapsed|millis|micros|ticks?|zeit(?:stempel)?|seq|count(?:er)?|cnt)(?:[^a-z]|$)|[ _]at$/;
/** Unix times from 2001 to 2039, in s, ms, µs or ns. */
const UNIX_TIME = /^(?:1\d|2[01])\d{8}(?:\d{3}){0,3}(?:[.,]\d+)?$/;
/** Names of device, radio and battery diagnostics; lower case, without accents. */
const DIAGNOSTIC_NAMES = new RegExp(
  `^(?:${[
    ".*rssi|.*snr|lqi|link_?quality|dr|sf|freq(?:uency)?|channel|canal|signaa?l[ _-]?(?:starke|sterkte|strength|quality|level).*|senal|[tr]x[ _-].*|crc.*",
    "(?:.*[ _-])?(?:lat(?:itude)?|lon(?:g|gitude)?|lng)|alt(?:itude)?|elevation",
    "qn.*|quality|validity|valid|status|flags?|qc",
    "errors?|errores|erreurs|fehler|fouten|retries|reintentos|versuche|loop[ _-]?(?:ms|us|time|count)|(?:free|used|max)[ _-]?(?:mem|heap|ram|disk).*|heap.*|device_temperature|power_outage_count",
    "pa(?:ck|qu)ets?.*|pakete?.*|.*(?:paket|packet)[ _-]?(?:zahler|counter|count)|zahler(?:[ _-]pakete)?|contador",
    "bat(?:t(?:er(?:y|ie))?)?(?:$|[^a-z].*|(?:level|volt|v$|percent|pct|state|status|soc|charge|low|spannung|stand|ladung).*)|vbat.*|akku.*|bateria.*|batterij.*",
  ].join("|")})$`,
);
/** Quantities inside compound words in several languages: Außentemperatur, luchtvochtigheid. */
const MEASURED_WITHIN =
  /temperat|temp(?![a-z])|humid|humed|umidi|umidade|feucht|vocht|(?:druck|leistung|fullstand|helligkeit|niederschlag)(?![a-z])|presion|pression|pressao|potencia|puissance|vermogen/;
/** Short names of temperatures: t1, t_c, tmpf. */
const TEMPERATURE = /^t(?:mp)?[ _-]?(?:\d{1,2}|[cf]|in|out)$/;
/** Either a measurement or a battery diagnostic. */
const ELECTRIC = /volt(?:age|aje)?(?![a-z])|spannung|spanning|tension|current|corriente|courant|strom(?![a-z])/;

/**
 * Returns the candidate value columns, most likely first.
 * @param taken columns already assigned
 * @param series each node's rows in the order of time, if known
 */
export function rankValueColumns(
  columns: readonly Column[],
  taken: readonly Column[],
  series: RowsByNode = [],
): readonly Column[] {
  const free = columns.filter((column) => column.kind === "number" && !taken.includes(column));
  const hasLevels = free.some(({ name }) => /rssi|snr/i.test(name));
  const rankOf = (column: Column) => (hasLevels && isNumberedPayload(column) ? 0.5 : rankInSeries(column, series));
  const ranked = free.map((column) => ({ column, rank: rankOf(column) }));
  return ranked.sort((a, b) => b.rank - a.rank || a.column.index - b.column.index).map(({ column }) => column);
}

/** A range test sends the numbers of its packets, some of which are lost. */
function isNumberedPayload({ name, cells }: Column): boolean {
  if (!/^(?:payload|data|message|msg|text)$/i.test(name)) return false;
  const steps = cells.slice(1).map((cell, at) => Number(cell) - Number(cells[at]));
  return steps.includes(1) && steps.filter((step) => Number.isInteger(step) && step > 0).length >= 0.8 * steps.length;
}

/** Row indices by node, oldest first. */
export type RowsByNode = readonly (readonly number[])[];

/** Fewer steps may rise or stay constant by chance. Our choice. */
const MIN_STEPS = 8;

/** Symbols of temperature and humidity: T, T_air, Tamb, RH. */
const SYMBOL = /^(?:t|rh)(?:$|[ _-]|air|amb|ext|int)/i;
/** A column T that rises further, or from 0, is an elapsed time. Our choice. */
const MAX_RISE = 100;

/** Ranks a node's constant, such as its distance, and an unknown column that only rises, below the columns that fluctuate. */
function rankInSeries(column: Column, series: RowsByNode): number {
  const rank = rankColumn(column);
  if (rank < 4 || rank === 5) return rank;
  const steps = series.flatMap((rows) => {
    const values = rows.map((row) => Number.parseFloat(column.cells[row].replace(",", "."))).filter(Number.isFinite);
    return values.slice(1).map((value, at) => value - values[at]);
  });
  if (steps.length < MIN_STEPS) return rank;
  if (series.length > 1 && steps.every((step) => step === 0)) return 3;
  const rise = steps.reduce((sum, step) => sum + step) / series.length;
  if (SYMBOL.test(column.name) && rise < MAX_RISE && Number(column.cells[series[0][0]]) !== 0) return rank;
  const isUnknown = rank === 4 && !column.unit && unitInName(column.name) === undefined;
  return isUnknown && steps.every((step) => step >= 0) && steps.filter(Boolean).length * 2 > steps.length ? 3.5 : rank;
}

/** Whether a column may hold readings; counters and ids are read only on request. */
export function mayBeReading(column: Column): boolean {
  return rankColumn(column) >= 1;
}

/** Whether a column holds times, counters, ids or a receiver's fields, and so is never chosen as the reading. */
export function isMetadata(column: Column): boolean {
  return rankColumn(column) === 0;
}

/**
 * Returns the columns that may as well be the reading as the first; none if its name or unit, or a lack of alternatives, settles it.
 * @param ranked the result of {@link rankValueColumns}
 */
export function findRivals([first, ...others]: readonly Column[]): readonly Column[] {
  if (first === undefined) return [];
  if (rankColumn(first) < 3) return others.filter((column) => mayBeReading(column) || column.isReceiverField);
  const { name: ownName, heading: name = ownName, unit, cells } = first;
  const hasUnit = Boolean(unit || unitInName(name) || splitUnit(cells[0]));
  if (isNamedReading(first) || hasUnit || QUANTITIES.test(name)) return [];
  return others.filter((column) => rankColumn(column) >= 3);
}

/** Whether a column is a signal level in a log that names receivers, and so probably describes the reception. */
export function isReceivedSignal({ name }: Column, columns: readonly Column[]): boolean {
  return /rssi|snr/i.test(name) && columns.some((column) => column.isReceiverField);
}

/** Whether a column is named after a quantity, or as the reading itself. */
export function isNamedReading(column: Column): boolean {
  return rankColumn(column) > 4.2;
}

/** Names of quantities; columns that differ in these are different kinds of sensor. */
const QUANTITIES =
  /temp|hum|feucht|moist|^rh|press|druck|volt|spannung|current|strom|power|leistung|energ|co2|^co$|no2|^o3|so2|voc|pm\d|lux|light|licht|wind|rain|regen|niederschlag|speed|level|acc|gyr|mag|solar|strahl|flow|gas|water|wasser|noise|^\w$/i;
/** Names of derived columns: extremes, averages, apparent values, set points. */
const DERIVED =
  /(?:^|[^a-z])(?:min|max|hi|high|low|avg|average|mean|mittel|median|std|stddev|dpt)(?:[^a-z]|$)|minimum|maximum|dew|taupunkt|feels|heat.?index|wind.?chill|set.?point|soll|target|trend|delta|diff|total/i;

/**
 * Returns the columns with the same quantity as `first` (included), as candidates for one sensor each. Matches by unit, else by names such
 * as "temp 1" and "temp 2", or "Loft" and "Cellar".
 */
export function sameQuantityColumns(readings: readonly Column[], first: Column): readonly Column[] {
  const quantity = ({ name: ownName, heading: name = ownName, unit, cells }: Column) => {
    const explicitUnit = unit || unitInName(name) || splitUnit(cells.find((cell) => !isGap(cell)) ?? "")?.unit;
    if (explicitUnit !== undefined || /^(?:field|column \d)/i.test(name)) return explicitUnit ?? name;
    if (TEMPERATURE.test(normalizeName(name))) return "°";
    return QUANTITIES.test(name) ? name.toLowerCase().replace(/[\d\s_#.-]+/g, "") : "";
  };
  const isSensor = ({ name: ownName, heading: name = ownName }: Column) =>
    ![ID_NAMES, VAGUE_NAMES, DERIVED].some((names) => names.test(name)) && !DIAGNOSTIC_NAMES.test(normalizeName(name));
  return readings
    .filter(
      (column) =>
        column === first ||
        (isSensor(column) &&
          !column.isReceiverField &&
          !isTimeOrCount(column) &&
          !isNumberedPayload(column) &&
          quantity(column) === quantity(first)),
    )
    .sort((a, b) => a.index - b.index);
}

function rankColumn(column: Column): number {
  const { name: ownName, heading: name = ownName, cells } = column;
  const values = cells.filter((cell) => cell !== "");
  const isConstant = values.every((cell) => cell === values[0]);
  const normalized = normalizeName(name);
  if (column.isReceiverField || ID_NAMES.test(name)) return 0;
  if (READING.test(name)) return 5;
  if (VAGUE_NAMES.test(name)) return countsRows(values) ? 0 : 0.5;
  if (isTimeOrCount(column)) return 0;
  if (DIAGNOSTIC_NAMES.test(normalized)) return isConstant ? 1 : 2;
  if (isMeasured(normalized) && !DERIVED.test(name)) return isConstant ? 3 : 4.5;
  if (countsRows(values)) {
    // A quantity, too, may rise by one per row; row numbers start at 0 or 1.
    const mayBeQuantity = unitInName(name) || QUANTITIES.test(name) || Number(values[0]) > 1;
    return mayBeQuantity && !/^[ikn]$/i.test(name) ? 0.5 : 0;
  }
  if (isConstant) return 1;
  return ELECTRIC.test(normalized) ? 4.2 : 4;
}

/** Whether a column is a further time or a running count, by its name and values. */
function isTimeOrCount({ name: ownName, heading: name = ownName, cells }: Column): boolean {
  const normalized = normalizeName(name);
  const values = cells.filter((cell) => cell !== "");
  const isNamed = RISING_NAMES.test(normalized);
  const isUnix = values.every((cell) => UNIX_TIME.test(cell));
  if (!(isNamed || isUnix) || isMeasured(normalized) || unitInName(name)?.endsWith("Wh")) return false;
  return (isNamed && isUnix) || isMonotonic(values);
}

function isMeasured(normalized: string): boolean {
  return (
    MEASURED.test(normalized.replaceAll("_", " ")) || MEASURED_WITHIN.test(normalized) || TEMPERATURE.test(normalized)
  );
}

/** Splits camelCase, strips accents and converts to lower case. */
function normalizeName(name: string): string {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])/g, " ");
  return words.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

// Mixed columns, as in Home Assistant histories: numeric sensor values among textual switch states.

const MIXED_COLUMN_NAME = /^_?(?:state|value|val|payload|wert|data)$/i;

/**
 * Treats a mixed column as numeric if another column separates its numeric from its textual entities.
 * @param value the requested column
 * @throws LogError if most rows are text, which the simulation's reader would reject
 */
export function resolveMixedColumn(
  columns: readonly Column[],
  value: string | undefined,
  fileName: string,
): { readonly columns: readonly Column[]; readonly notes: readonly string[] } {
  const readings = columns.find(({ name, kind }) => kind === "text" && MIXED_COLUMN_NAME.test(name));
  const isOther = value === undefined ? columns.some(isNumericReading) : value !== readings?.name;
  if (readings === undefined || isOther) return { columns, notes: [] };
  for (const names of columns) {
    if (names.kind !== "text" || names === readings) continue;
    const textEntities = findNonNumericEntities(names.cells, readings.cells);
    if (textEntities === undefined) continue;
    const subject = `${quotedCells(textEntities.slice(0, 3))}${textEntities.length > 3 ? ` and ${textEntities.length - 3} more` : ""} of ${quotedCells([names.name])}`;
    const isTextRow = (row: number) => textEntities.includes(names.cells[row]);
    if (names.cells.filter((_, row) => isTextRow(row)).length * 2 > names.cells.length) {
      throw new LogError({
        path: "value",
        cause: `Most rows of ${fileName} contain text, not numbers: those of ${subject}`,
        cure: "Save only the numeric sensors",
      });
    }
    const note = `${subject} ${textEntities.length === 1 ? "contains" : "contain"} text, not numbers, and ${textEntities.length === 1 ? "is" : "are"} left out`;
    return {
      columns: columns.map((column) => (column === readings ? { ...column, kind: "number" } : column)),
      notes: [note],
    };
  }
  return { columns, notes: [] };
}

const isNumericReading = (column: Column) => column.kind === "number" && isNamedReading(column);

/** Returns the entities without numbers, provided that all others have only numbers. */
function findNonNumericEntities(names: readonly string[], readings: readonly string[]): readonly string[] | undefined {
  const filled = [...names.keys()].filter((row) => !isGap(readings[row]));
  const kinds = [...Map.groupBy(filled, (row) => names[row])].map(([name, rows]) => {
    return { name, kind: columnKind(rows.map((row) => readings[row])), rows: rows.length };
  });
  const numbers = kinds.filter(({ kind }) => kind === "number");
  const isSeparable = numbers.length > 0 && numbers.some(({ rows }) => rows > 1) && kinds.length * 2 <= names.length;
  return isSeparable ? kinds.filter(({ kind }) => kind !== "number").map(({ name }) => name) : undefined;
}

// Binary sensors, such as door contacts and presence detectors.

/** Words for 0 and 1. */
const STATE_WORDS = [
  ["false", "true"],
  ["off", "on"],
  ["closed", "open"],
  ["no", "yes"],
  ["clear", "detected"],
  ["dry", "wet"],
  ["aus", "an"],
  ["aus", "ein"],
  ["zu", "auf"],
  ["geschlossen", "offen"],
  ["nein", "ja"],
] as const;

/** Includes the names used by Zigbee2MQTT and Home Assistant. */
const BINARY_SENSOR_NAMES =
  /^(?:contact|occupancy|occupied|presence|motion|moving|door|window|opening|water_?leak|leak|smoke|gas|carbon_monoxide|vibration|tür|fenster|kontakt|bewegung|anwesenheit|rauch)$/i;

/** Returns a binary column's words for 0 and 1, as written there. */
export function findBinaryStates({ kind, cells }: Column): readonly string[] | undefined {
  if (kind !== "text") return undefined;
  const distinct = [...new Set(cells)].filter((cell) => !isGap(cell));
  if (distinct.length > 2) return undefined;
  const pair = STATE_WORDS.find((words) => distinct.every((cell) => words.some((word) => word === cell.toLowerCase())));
  return pair?.map((word) => distinct.find((cell) => cell.toLowerCase() === word) ?? word);
}

/**
 * Finds a binary sensor's column.
 * @param isAlone no column is numeric, so any binary column that changes is accepted
 */
export function findStateColumn(columns: readonly Column[], isAlone: boolean): Column | undefined {
  const found = columns.filter((column) => !column.isReceiverField && findBinaryStates(column) !== undefined);
  return (
    found.find(({ name }) => BINARY_SENSOR_NAMES.test(name)) ??
    (isAlone ? found.find(({ cells }) => cells.some((cell) => !isGap(cell) && cell !== cells[0])) : undefined)
  );
}
