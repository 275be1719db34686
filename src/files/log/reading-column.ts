/** Ranks numeric columns by how likely they hold sensor readings rather than counters, ids, diagnostics or states. */
import { isGap, splitUnit } from "../table/number.ts";
import type { Column } from "../table/table.ts";
import { unitInName } from "../table/units.ts";

/** Generic names of a value column. */
const READING = /^_?(?:value|val|payload|state|varvalue|measurement_?value|messwert|wert|valeur|valor|data)$/i;
/** Names of measured quantities; such a column is preferred wherever it is. */
const MEASURED =
  /(?:^|[^a-z])(?:temp(?:erature?)?|temperatur|humidity|hum|feuchte|feuchtigkeit|moisture|pressure|druck|power|leistung|energy|energie|co2|pm ?\d+|lux|illuminance|noise|vibration|level|fuellstand|flow|durchfluss|weight|gewicht|speed|distance|rain|wind)(?:[^a-z]|\d|$)/i;
/** Names of ids, counters and transport metadata; never readings. */
const ID_NAMES =
  /^(?:#|no\.?|nr\.?|index|idx|row|rownum|record|rn|seq(?:uence)?|counter|count|entry_?id|id|table|reading|sample|epoch|(?:time|tiempo|zeit|tijd|temps|tempo)_?(?:ms|us|s)|timestamp|unix.*|.*[ _-]id|.*(?<=[a-z])I[dD]|.*serial.*|sn|s\/n|f_?cnt|frame_?(?:counter|count|no)|f_?port|port|from|to|.*[ _-]name|uptime|qos|retain|hops?.*|payload_?(?:bytes|size|length)|year|month|day|hour|minute|second)$/i;
/** Names of device, radio and battery diagnostics; lower case, without accents. */
const DIAGNOSTIC_NAMES = new RegExp(
  `^(?:${[
    "rssi|snr|lqi|link_?quality|dr|sf|freq(?:uency)?|channel|canal|signaa?l[ _-]?(?:starke|sterkte|strength|quality|level).*|senal|[tr]x[ _-].*|crc.*",
    "lat(?:itude)?|lon(?:gitude)?|lng|alt(?:itude)?|elevation",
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
 */
export function rankValueColumns(columns: readonly Column[], taken: readonly Column[]): readonly Column[] {
  const free = columns.filter((column) => column.kind === "number" && !taken.includes(column));
  const ranked = free.map((column) => ({ column, rank: rankColumn(column) }));
  return ranked.sort((a, b) => b.rank - a.rank || a.column.index - b.column.index).map(({ column }) => column);
}

/** Whether a column may hold readings; counters and ids are read only on request. */
export function mayBeReading(column: Column): boolean {
  return rankColumn(column) > 0;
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
    const written = unit || unitInName(name) || splitUnit(cells.find((cell) => !isGap(cell)) ?? "")?.unit;
    if (written !== undefined || /^(?:field|column \d)/i.test(name)) return written ?? name;
    if (TEMPERATURE.test(normalizeName(name))) return "°";
    return QUANTITIES.test(name) ? name.toLowerCase().replace(/[\d\s_#.-]+/g, "") : "";
  };
  const isSensor = ({ name: ownName, heading: name = ownName }: Column) =>
    !ID_NAMES.test(name) && !DERIVED.test(name) && !DIAGNOSTIC_NAMES.test(normalizeName(name));
  return readings
    .filter((column) => column === first || (isSensor(column) && quantity(column) === quantity(first)))
    .sort((a, b) => a.index - b.index);
}

function rankColumn({ name: ownName, heading: name = ownName, cells }: Column): number {
  const values = cells.filter((cell) => cell !== "");
  const isConstant = values.every((cell) => cell === values[0]);
  const plain = normalizeName(name);
  if (READING.test(name)) return 5;
  if (ID_NAMES.test(name)) return 0; // unless there is nothing else
  if (DIAGNOSTIC_NAMES.test(plain)) return isConstant ? 1 : 2;
  if (isMeasured(plain) && !DERIVED.test(name)) return isConstant ? 3 : 4.5;
  if (isCounter(values)) return 0;
  if (isConstant) return 1;
  return ELECTRIC.test(plain) ? 4.2 : 4;
}

function isMeasured(plain: string): boolean {
  return MEASURED.test(plain.replaceAll("_", " ")) || MEASURED_WITHIN.test(plain) || TEMPERATURE.test(plain);
}

/** Splits camelCase, strips accents and converts to lower case. */
function normalizeName(name: string): string {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])/g, " ");
  return words.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

/** Whether cells count rows: 1, 2, 3 … */
function isCounter(cells: readonly string[]): boolean {
  const steps = cells.filter((cell, at) => at > 0 && Number(cell) === Number(cells[at - 1]) + 1).length;
  return cells.length > 3 && steps >= 0.9 * (cells.length - 1) && cells.every((cell) => /^\d+$/.test(cell));
}
