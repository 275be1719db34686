/** Parses numbers and units in table cells. */

const DECIMAL = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/;

/**
 * Parses a decimal number, or returns NaN. Strict: `NaN`, `inf`, `-` and grouped thousands are rejected.
 * @param decimalComma whether to accept a decimal comma
 */
export function parseDecimal(text: string, decimalComma: boolean): number {
  const plain = parsePlainDecimal(text);
  if (plain !== undefined) return plain;
  const normalized = decimalComma ? text.replace(",", ".") : text;
  if (!DECIMAL.test(normalized)) return Number.NaN;
  const value = Number(normalized);
  return Number.isFinite(value) ? value : Number.NaN;
}

const MINUS = 45;
const POINT = 46;
const ZERO = 48;
/** Integers of this many digits, and powers of ten as large, are exact doubles. */
const EXACT_DIGITS = 15;

/** Fast path for numbers such as -12.345. One division of exact operands rounds as `Number` does (W. Clinger, PLDI 1990). */
function parsePlainDecimal(text: string): number | undefined {
  const isNegative = text.charCodeAt(0) === MINUS;
  let integer = 0;
  let digits = 0;
  let divisor = 0;
  for (let at = isNegative ? 1 : 0; at < text.length; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    if (digit >= 0 && digit <= 9) {
      integer = integer * 10 + digit;
      divisor *= 10;
      digits++;
    } else if (digit === POINT - ZERO && divisor === 0) divisor = 1;
    else return undefined;
  }
  if (digits === 0 || digits > EXACT_DIGITS) return undefined;
  return (isNegative ? -integer : integer) / (divisor || 1);
}

/** The number format of a column. */
export interface NumberForm {
  readonly decimal: "point" | "comma";
  /** Whether thousands are separated by the other mark, spaces or apostrophes. */
  readonly isGrouped: boolean;
  /** The unit after the numbers, if any. Prefixed multiples (kW for W) are converted. */
  readonly unit: string | undefined;
}

/** Prefixes of units (SI brochure, 9th edition, table 7). */
const PREFIXES: { readonly [prefix: string]: number } = {
  ...{ n: 1e-9, µ: 1e-6, μ: 1e-6, u: 1e-6, m: 1e-3 },
  ...{ k: 1e3, K: 1e3, M: 1e6, G: 1e9, T: 1e12 },
};

const WITH_UNIT = /^([+\u2212-]?[\d.,'’\s\u202F]*\d[.,]?(?:[eE][+-]?\d+)?)\s*([^\d\s.,'’+\u2212-].*)$/;

/** Splits a cell into number and unit; `undefined` if it does not start with a number, or has no unit. */
export function splitUnit(cell: string): { readonly number: string; readonly unit: string } | undefined {
  const match = WITH_UNIT.exec(cell);
  return match === null || /^e[+-]?\d+$/i.test(match[2]) ? undefined : { number: match[1].trim(), unit: match[2] };
}

/** The name before a number, as firmware prints it: Temp=17.1. */
const LABEL = /^(\p{L}[\p{L}\d_]*)=(?=[+-]?\.?\d)/u;

/** Splits a cell such as Temp=17.1 into its label and the rest; `undefined` if it has no label. */
export function splitLabel(cell: string): { readonly label: string; readonly rest: string } | undefined {
  const match = LABEL.exec(cell);
  return match === null ? undefined : { label: match[1], rest: cell.slice(match[0].length) };
}

/** Creates a parser for a column's numbers. It returns NaN for cells in another format. */
export function numberReader({ decimal, isGrouped, unit }: NumberForm): (cell: string) => number {
  const hasComma = decimal === "comma";
  const groups = hasComma ? /[.'’\s\u202F](?=\d{3}(?!\d))/g : /[,'’\s\u202F](?=\d{3}(?!\d))/g;
  const parse = (text: string) => parseDecimal(isGrouped ? text.replace(groups, "") : text, hasComma);
  return (written) => {
    const value = parse(written);
    if (!Number.isNaN(value)) return value;
    const cell = splitLabel(written)?.rest ?? written;
    const parts = unit === undefined ? undefined : splitUnit(cell);
    if (parts === undefined) return parse(cell.replace("\u2212", "-"));
    const scale = unitScale(parts.unit, unit);
    if (scale === undefined) return Number.NaN;
    const number = parse(parts.number.replace("\u2212", "-"));
    return scale === 1 ? number : Number((number * scale).toPrecision(15));
  };
}

/** Conversion factor from `unit` to `base` (1000 for kW to W); `undefined` unless they differ only by a prefix. */
export function unitScale(unit: string, base: string | undefined): number | undefined {
  if (base === undefined) return undefined;
  if (unit === base) return 1;
  if (unit.length > 1 && unit.slice(1) === base) return PREFIXES[unit[0]];
  return base.length > 1 && base.slice(1) === unit && PREFIXES[base[0]] !== undefined
    ? 1 / PREFIXES[base[0]]
    : undefined;
}

/** Placeholders for a missing reading. */
const GAP =
  /^(?:|[-–—.?*]+|n\/?a|#(?:n\/?a|nv|value!|wert!|div\/0!|num!|zahl!)|nan|[(<]?null[)>]?|\\n|nil|none|m|unavailable|unknown|undefined|missing|no data|nodata|error|err|fault|offline)$/i;

/** Whether a cell marks a missing reading. */
export function isGap(cell: string): boolean {
  return GAP.test(cell);
}

// Units in column names, unit rows and cells.

const UNITS =
  "°c|°f|°|deg ?c|deg ?f|degc|degf|degrees?|celsius|fahrenheit|k|%|% ?rh|rh|pct|percent|‰|v|mv|kv|a|ma|µa|ua|w|mw|kw|va|kva|var|wh|kwh|mwh|j|kj|mj|hz|khz|mhz|rpm|1/min|pa|hpa|kpa|mbar|bar|psi|inhg|mmhg|ppm|ppb|µg/m³|ug/m3|µg/m3|mg/l|g/m³|g/m3|lx|lux|lm|w/m²|w/m2|w/m\\^2|m|mm|cm|km|in|ft|m/s|mm/s|in/s|m/s²|m/s2|km/h|mph|kn|g|kg|t|mg|l|ml|l/h|l/min|m³|m3|m³/h|m3/h|gal|db|dba|db\\(a\\)|dbm|ms|s|sec|min|h|d|µs/cm|us/cm|ms/cm|ntu|ph|counts?|n|nm|ohm|kohm|ω|kω|units?";
const UNIT = new RegExp(`^(?:${UNITS})$`, "i");
/** A unit as it reads in a file that is not UTF-8. Unless a row of such units is recognised, the names above it are lost. */
const GARBLED_UNIT = new RegExp(`^(?:${UNITS.replace(/[°µ²³‰]/g, "\ufffd")})$`, "i");
/** Other words that data loggers put in a unit row. */
const UNIT_ROW_WORDS =
  /^(?:ts|rn|avg|smp|max|min|std|tot|unitless|none|-|[ymdhs:/. -]{4,}|utc|local|datetime|date|time|string|float|int)$/i;

/** Units at the end of a name, after an underscore. A lone letter is none: freezer_a is not in amperes. */
const SUFFIXES: { readonly [suffix: string]: string } = {
  ...{ degc: "°C", celsius: "°C", degf: "°F", pct: "%", percent: "%", rh: "%" },
  ...{ kw: "kW", wh: "Wh", kwh: "kWh", mv: "mV", ma: "mA", hz: "Hz" },
  ...{
    pa: "Pa",
    hpa: "hPa",
    kpa: "kPa",
    mbar: "mbar",
    bar: "bar",
    psi: "psi",
    ppm: "ppm",
    ppb: "ppb",
    lux: "lx",
    lx: "lx",
  },
  ...{ mm: "mm", cm: "cm", m3: "m³", kg: "kg", db: "dB", dbm: "dBm" },
};

/** Whether a text is a unit or another valid entry of a unit row. */
export function isUnit(text: string): boolean {
  return UNIT.test(text) || GARBLED_UNIT.test(text) || UNIT_ROW_WORDS.test(text);
}

/** A quotient at the end of a name: "PM10_ug/m3", "flow kg/h". In "Volume/m3" and "t/s" the slash only precedes the unit. */
const QUOTIENT = /(^|[\s_,])([^\s_,/()[\]]+)\/(s[²2]?|min|h|d|c?m[²³23]?|m?l|kg)\s*(?:\(.*)?$/i;

/** Extracts the unit from a column name: "Temp (°C)", "Temp [°C]", "Temp, °C (S/N 42)", "Temp °C", "Druck in hPa", "energy_wh". */
export function unitInName(name: string): string | undefined {
  for (const [, unit] of name.matchAll(/[([]([^()[\]]+)[)\]]/g)) if (UNIT.test(unit.trim())) return unit.trim();
  const [, separator, numerator = "", denominator] = QUOTIENT.exec(name) ?? [];
  const quotient = `${numerator}/${denominator}`;
  if (
    UNIT.test(quotient) ||
    (separator && (UNIT.test(numerator) || /^[nuµμ]g$|^(?:particles|pcs|#)$/i.test(numerator)))
  )
    return quotient;
  const trailing = /[,/]\s*([^,/()[\]]+?)\s*(?:\(.*)?$/.exec(name)?.[1];
  if (trailing !== undefined && UNIT.test(trailing)) return trailing;
  const spelt = /(?<=\sin\s)\S+$|(?:°[CF]|%)$/.exec(name)?.[0];
  if (spelt !== undefined && UNIT.test(spelt)) return spelt;
  const suffix = /_([a-z0-9]+)$/i.exec(name)?.[1]?.toLowerCase();
  return suffix !== undefined && Object.hasOwn(SUFFIXES, suffix) ? SUFFIXES[suffix] : undefined;
}
