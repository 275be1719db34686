/** Validates the `tuning` of a user module's settings, since Node does not check its types. */

import { LADDER_SCALES, type Ladder, SITE_SERIES, SITE_TRAITS, TUNING_ROLES } from "../../../models/base/ladder.ts";
import type { Parameter, Parameters } from "../../../models/base/parameters.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { SettingsDecoder } from "../../scenario/decode.ts";
import { formatExpected } from "../../scenario/expected-text.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { isSettings } from "../../scenario/shape.ts";
import { describePath, hasMembers, numericForm, OWN_SECTION, toNumber } from "../../scenario/tune/tuning.ts";
import { describeValue } from "../../scenario/value-error.ts";

/** An error in a declaration: the path below `tuning`, what is there, and what should be. */
type LadderError = readonly [member: string, value: unknown, expected: string];

const WORDS: { readonly [key: string]: readonly unknown[] } = {
  role: TUNING_ROLES,
  times: Object.keys(LADDER_SCALES),
  spends: ["latency", "error"],
  unordered: [true],
  setsRange: [true],
};
const KEYS = [
  "values",
  "from",
  "to",
  "presets",
  "start",
  "per",
  "site",
  "when",
  "otherwise",
  "factors",
  "source",
  ...Object.keys(WORDS),
];

/**
 * Returns the first error in a setting's `tuning`.
 * @param siblings the settings beside it
 * @param sections the settings that `radio.`, `rpl.` and `encoder.` may name, of every kind
 */
export function checkTuning(parameter: Parameter, siblings: Parameters, sections: Parameters): LadderError | undefined {
  const { tuning } = parameter;
  if (tuning === undefined || TUNING_ROLES.includes(tuning as never)) return undefined;
  const describe = (key: string, inside: boolean): Parameter | undefined => {
    const keys = inside && !OWN_SECTION.test(key) ? ["", ...key.split(".")] : key.split(".");
    const along = describePath([OWN_SECTION.test(key) ? sections : inside ? { "": parameter } : siblings], keys);
    const last = along.at(-1);
    return along.length === keys.length || (keys.at(-1) === "kind" && last?.type === "variant") ? last : undefined;
  };
  return checkLadder(tuning as Ladder, parameter, describe).at(0);
}

function accepts(parameter: Parameter, value: unknown): boolean {
  if (parameter.type === "variant") return Object.hasOwn(parameter.catalogue, String(value));
  const decoder = new SettingsDecoder();
  decoder.decode(parameter, value);
  return typeof value !== "object" && decoder.errors.length === 0;
}

function checkLadder(
  ladder: Ladder,
  parameter: Parameter,
  describe: (key: string, inside: boolean) => Parameter | undefined,
): LadderError[] {
  if (!isSettings(ladder as unknown))
    return [["", ladder, `a ladder such as { values: [1, 2, 3], start: 1 }, or ${joinList(TUNING_ROLES, "or")}`]];
  const { presets, start = 0, site = {}, when = {}, otherwise, per } = ladder;
  const entriesOf = (
    member: string,
    map: unknown,
    check: (key: string, value: unknown) => string | false,
  ): LadderError[] =>
    isSettings(map)
      ? Object.entries(map).flatMap(([key, value]) => {
          const expected = check(key, value);
          return expected === false ? [] : [[`${member}.${key}`, value, expected] as const];
        })
      : [[member, map, "a mapping"]];
  const checkSetting = (inside: boolean) => (key: string, value: unknown) => {
    const described = describe(key, inside);
    if (described === undefined)
      return `the path of a setting ${inside ? "in this group" : "beside this one"}, or in radio, rpl or encoder`;
    // Radios differ in what they accept under one name, so the scenario checks those values.
    return !OWN_SECTION.test(key) && !accepts(described, value) && formatExpected(described);
  };
  const errors = [
    ...entriesOf("", ladder, (key, value) => {
      if (!KEYS.includes(key)) return `one of the keys ${joinList(KEYS, "or")}`;
      return value !== undefined && WORDS[key]?.includes(value) === false && joinList(WORDS[key].map(String), "or");
    }),
    ...entriesOf(".site", site, (key, value) =>
      SITE_TRAITS.includes(key as never) ? typeof value !== "boolean" && "true or false" : joinList(SITE_TRAITS, "or"),
    ),
    ...entriesOf(".when", when, (key, value) => {
      const values = [value].flat().filter((item) => item !== null);
      if (describe(key, false) === undefined) return checkSetting(false)(key, value);
      return values.map((value) => checkSetting(false)(key, value)).find(Boolean) ?? false;
    }),
  ];
  if (per !== undefined && (parameter.type !== "integer" || !parseQuantity("time", per).ok))
    errors.push([".per", per, "a time, for a setting that is an integer"]);
  if (ladder.factors !== undefined && !Array.isArray(ladder.factors))
    errors.push([".factors", ladder.factors, "a list"]);
  if ([ladder.values, ladder.from, presets].filter((source) => source !== undefined).length > 1)
    errors.push(["", ladder, "only one of values, from and presets"]);
  if (presets === undefined) errors.push(...checkValues(ladder, parameter));
  else if (!Array.isArray(presets) || presets.length === 0) errors.push([".presets", presets, "a list of mappings"]);
  else {
    errors.push(
      ...presets.flatMap((preset, i) => entriesOf(`.presets[${i}]`, preset, checkSetting(hasMembers(parameter)))),
    );
    if (typeof start !== "number" || !(start in presets))
      errors.push([".start", start, `the index of a preset, from 0 to ${presets.length - 1}`]);
  }
  const inner = otherwise === undefined ? [] : checkLadder(otherwise, parameter, describe);
  return [...errors, ...inner.map(([member, ...rest]): LadderError => [`.otherwise${member}`, ...rest])];
}

function checkValues(ladder: Ladder, parameter: Parameter): LadderError[] {
  const { values, from, to, start, times, per, spends, unordered } = ladder;
  const isNumeric = numericForm(parameter) !== undefined;
  const isMultiple = (value: unknown, key: string) =>
    times !== undefined && typeof value === "number" && (per === undefined || key === "start");
  const numberOf = (value: unknown, key: string) =>
    isMultiple(value, key) ? (value as number) : toNumber(parameter, value);
  const check = (key: string, value: unknown): LadderError[] => {
    const isValid = isMultiple(value, key) ? (value as number) >= 0 : accepts(parameter, value);
    return value === undefined || isValid ? [] : [[`.${key}`, value, formatExpected(parameter)]];
  };
  if (
    !isNumeric &&
    [from, to, times, typeof values === "string" ? values : undefined].some((field) => field !== undefined)
  )
    return [["", ladder, "a list of values, since the setting is not a number"]];
  const ends = [...check("from", from), ...check("to", to), ...check("start", start)];
  if (ends.length > 0) return ends;
  if (from !== undefined) {
    if (to === undefined) return [[".to", to, "the highest value"]];
    const isComparable = isMultiple(from, "from") === isMultiple(to, "to");
    const low = numberOf(from, "from")!;
    const high = numberOf(to, "to")!;
    return low > 0 && (low < high || !isComparable) ? [] : [[".from", from, "a value above 0 and below `to`"]];
  }
  if (values === undefined)
    return [to, start, times, spends].every((field) => field === undefined)
      ? []
      : [["", ladder, "values, from and to, or presets"]];
  if (SITE_SERIES.includes(values as never)) return [];
  if (!Array.isArray(values) || values.length === 0)
    return [[".values", values, `a list, ${joinList(SITE_SERIES, "or")}`]];
  const invalid = values.flatMap((value, i) => check(`values[${i}]`, value));
  if (invalid.length > 0) return invalid;
  const numbers = values.map((value) => numberOf(value, "values"));
  if (!unordered && numbers.some((step, i) => step! <= numbers[i - 1]!))
    return [[".values", values, "ascending values, or unordered: true"]];
  const isListed =
    start === undefined || values.includes(start) || numbers.includes(numberOf(start, "start") ?? Number.NaN);
  return isListed || times !== undefined
    ? []
    : [[".start", start, `one of the values: ${values.map((value) => describeValue(value)).join(", ")}`]];
}
