/** Units in column names, unit rows and cells. */

const UNITS =
  "°c|°f|°|deg ?c|deg ?f|degc|degf|degrees?|celsius|fahrenheit|k|%|% ?rh|rh|pct|percent|‰|v|mv|kv|a|ma|µa|ua|w|mw|kw|va|kva|var|wh|kwh|mwh|j|kj|mj|hz|khz|mhz|rpm|1/min|pa|hpa|kpa|mbar|bar|psi|inhg|mmhg|ppm|ppb|µg/m³|ug/m3|µg/m3|mg/l|g/m³|g/m3|lx|lux|lm|w/m²|w/m2|w/m\\^2|m|mm|cm|km|in|ft|m/s|mm/s|in/s|m/s²|m/s2|km/h|mph|kn|g|kg|t|mg|l|ml|l/h|l/min|m³|m3|m³/h|m3/h|gal|db|dba|db\\(a\\)|dbm|ms|s|sec|min|h|d|µs/cm|us/cm|ms/cm|ntu|ph|counts?|n|nm|ohm|kohm|ω|kω|units?";
const UNIT = new RegExp(`^(?:${UNITS})$`, "i");
/** Other words that data loggers put in a unit row. */
const UNIT_ROW_WORDS =
  /^(?:ts|rn|avg|smp|max|min|std|tot|unitless|none|-|[ymdhs:/. -]{4,}|utc|local|datetime|date|time|string|float|int)$/i;

/** Units at the end of a name, after an underscore. */
const SUFFIXES: { readonly [suffix: string]: string } = {
  ...{ c: "°C", degc: "°C", celsius: "°C", f: "°F", degf: "°F", pct: "%", percent: "%", rh: "%" },
  ...{ w: "W", kw: "kW", wh: "Wh", kwh: "kWh", v: "V", mv: "mV", a: "A", ma: "mA", hz: "Hz" },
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
  ...{ mm: "mm", cm: "cm", m: "m", m3: "m³", l: "l", kg: "kg", g: "g", db: "dB", dbm: "dBm" },
};

/** Whether a text is a unit or another valid entry of a unit row. */
export function isUnit(text: string): boolean {
  return UNIT.test(text) || UNIT_ROW_WORDS.test(text);
}

/** Extracts the unit from a column name: "Temp (°C)", "Temp [°C]", "Temp, °C (S/N 42)", "energy_wh". */
export function unitInName(name: string): string | undefined {
  for (const [, unit] of name.matchAll(/[([]([^()[\]]+)[)\]]/g)) if (UNIT.test(unit!.trim())) return unit!.trim();
  const behind = /[,/]\s*([^,/()[\]]+?)\s*(?:\(.*)?$/.exec(name)?.[1];
  if (behind !== undefined && UNIT.test(behind)) return behind;
  const suffix = /_([a-z0-9]+)$/i.exec(name)?.[1]?.toLowerCase();
  return suffix !== undefined && Object.hasOwn(SUFFIXES, suffix) ? SUFFIXES[suffix] : undefined;
}
