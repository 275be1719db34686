/**
 * Parses a scenario's `expect` entries:
 * [PROTOCOL, … :] METRIC COMPARISON VALUE [in SHARE of seeds]
 * [PROTOCOL, … :] recovers within TIME [in SHARE of seeds]
 */

import { joinList } from "../../../models/base/text-format.ts";
import { US_PER_DAY, US_PER_S } from "../../../models/base/units.ts";
import { unitsOf } from "../../scenario/units.ts";
import { describeValue, didYouMean, excerpt, type InvalidValue } from "../../scenario/value-error.ts";
import { QuestionError } from "../input-error.ts";
import { splitGroupPath } from "../metrics/metric-columns.ts";
import {
  ABSOLUTE_ERRORS,
  findMetric,
  isAbsoluteError,
  isNamedCounter,
  type MetricEntry,
  type MetricUnit,
  metricParts,
  suggestMetric,
} from "../metrics/registry.ts";
import { expectedMetric, type NamedMetric, RECOVERY } from "./expected-metric.ts";

export type ComparisonOperator = "<" | "<=" | ">" | ">=" | "=";

/** A unit converts as `amount × times / per`; two integers make 1 % exactly 0.01. */
interface UnitWord {
  readonly word: string;
  readonly times: number;
  readonly per: number;
}

/** A parsed `expect` entry. */
export interface Expectation {
  /** As written in the scenario. */
  readonly text: string;
  /** The protocols that it applies to; `undefined`: all. */
  readonly about: readonly string[] | undefined;
  /** The text without the protocol list. */
  readonly claim: string;
  readonly metric: NamedMetric;
  /** Whether the count is compared as a share of its total. */
  readonly isShare: boolean;
  readonly comparison: ComparisonOperator;
  /** In the unit written. */
  readonly limit: number;
  readonly unit: UnitWord;
  /** The fraction of a sweep's seeds in which it must hold. */
  readonly worlds: number;
  /** Why only a stored scenario may have it. */
  readonly ambiguity?: ExpectationError;
}

const NUMBER_AND_UNIT = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d{1,2})?)\s*(\S*)$/iu;
const J_PER_WH = 3600;

/** Unit symbols with their factors to the metric's unit. */
type UnitFactors = { readonly [word: string]: readonly [times: number, per: number] };

const PERCENT: UnitFactors = { "%": [1, 100], "‰": [1, 1000], percent: [1, 100] };

const ENERGIES: UnitFactors = {
  J: [1, 1],
  µJ: [1, 1e6],
  uJ: [1, 1e6],
  mJ: [1, 1000],
  kJ: [1000, 1],
  MJ: [1e6, 1],
  mWh: [J_PER_WH, 1000],
  Wh: [J_PER_WH, 1],
  kWh: [1000 * J_PER_WH, 1],
};

/** Divides by whole numbers, so that 20 uA is exactly 2e-5. */
const CURRENTS: UnitFactors = Object.fromEntries(
  Object.entries(unitsOf("current").factors).map(([word, factor]) => [word, [1, Math.round(1 / Number(factor))]]),
);

function unitFactors(dimension: "time" | "size" | "data-rate", per: number): UnitFactors {
  return Object.fromEntries(
    Object.entries(unitsOf(dimension).factors).map(([word, factor]) => [word, [Number(factor), per]]),
  );
}

const UNITS_BY_METRIC: { readonly [unit in MetricUnit]: { readonly words: UnitFactors; readonly example: string } } = {
  s: { words: unitFactors("time", US_PER_S), example: "a time such as 10 s" },
  µs: { words: unitFactors("time", 1), example: "a time such as 10 ms" },
  d: { words: unitFactors("time", US_PER_DAY), example: "a time such as 2 years" },
  J: { words: ENERGIES, example: "an energy such as 40 J" },
  A: { words: CURRENTS, example: "a current such as 20 uA" },
  B: { words: unitFactors("size", 1), example: "a size such as 20 kB" },
  "bit/s": { words: unitFactors("data-rate", 1), example: "a rate such as 20 kbit/s" },
  share: { words: PERCENT, example: "a share such as 95 % or 0.95" },
  "": { words: {}, example: "a number without a unit, such as 0.03" },
};

/**
 * Parses a value for a metric.
 * @param isCounted whether the metric is part of a total, so that a percentage is allowed
 * @param nameHasUnit whether the metric's name includes its unit, so that the value need not: `energyJ < 40`
 */
function readAmount(
  text: string,
  unit: MetricUnit,
  isCounted: boolean,
  nameHasUnit: boolean,
): { readonly amount: number; readonly unit: UnitWord } | InvalidValue {
  const { words: unitWords, example } = UNITS_BY_METRIC[unit];
  const words = isCounted ? { ...unitWords, ...PERCENT } : unitWords;
  const expected = isCounted ? "a number, or a share such as 1 %" : example;
  const [, digits, word = ""] = NUMBER_AND_UNIT.exec(text.replace(/^−/u, "-")) ?? [];
  if (digits === undefined)
    return { expected, ...(/^[+-]?\d+,\d/u.test(text) && { hint: "write decimals with a point" }) };
  const amount = Number(digits);
  if (word === "") {
    if (unit === "share" && amount > 1) return { expected, hint: `did you mean ${digits} %?` };
    if (isCounted && amount > 0 && amount < 1)
      return { expected, hint: `did you mean ${Number((amount * 100).toPrecision(12))} %?` };
    if (unit !== "" && unit !== "share" && !nameHasUnit) return { expected, hint: "add the unit" };
    return { amount, unit: { word: unit === "share" ? "" : unit, times: 1, per: 1 } };
  }
  const factor = Object.hasOwn(words, word) ? words[word] : undefined;
  if (factor !== undefined) return { amount, unit: { word, times: factor[0], per: factor[1] } };
  const minutes = word === "m" && Object.hasOwn(words, "min") ? "minutes are written min" : undefined;
  const hint = minutes ?? didYouMean(word, Object.keys(words));
  return { expected, ...(hint !== undefined && { hint }) };
}

/** The summary calls the NRMSE "error" and shows it in percent, so it is read as a share where it is written in either way. */
function writtenUnit(name: string, text: string, path: string, unit: MetricUnit): MetricUnit {
  return /nrmse$/iu.test(path) && (/error/iu.test(name) || text.includes("%")) ? "share" : unit;
}

/** A number without a unit after "error" is a share, but looks like a reading. Stored scenarios may have one. */
function bareErrorProblem(name: string, text: string, path: string): InvalidValue | undefined {
  const [, digits, word] = NUMBER_AND_UNIT.exec(text) ?? [];
  if (word !== "" || !ABSOLUTE_ERRORS.has(path) || !/error/iu.test(name)) return undefined;
  const percent = Number(digits) > 1 ? digits : Number((100 * Number(digits)).toPrecision(12));
  return {
    expected: "an error with its unit",
    hint: `for the readings' unit, add it or write ${ABSOLUTE_ERRORS.get(path)} instead of ${name}; for a share of their range, write ${percent} %`,
  };
}

/** Parses an error in the sensor's unit. Any word may be that unit, so the caller checks it. */
function readAbsoluteError(
  text: string,
  path: string,
): { readonly path: string; readonly amount: number; readonly word: string } | undefined {
  const [, digits, word = ""] = NUMBER_AND_UNIT.exec(text) ?? [];
  const absolute = ABSOLUTE_ERRORS.get(path) ?? path;
  const hasUnit = /^[^\d.,]/u.test(word) && (absolute === path || !Object.hasOwn(PERCENT, word));
  return isAbsoluteError(absolute) && hasUnit ? { path: absolute, amount: Number(digits), word } : undefined;
}

/** Parses a value of a metric, such as "95 %" or "2 years", into the metric's own unit. */
export function readMetricValue(
  name: string,
  written: string,
  { path, unit }: MetricEntry,
): MetricValue | InvalidValue {
  const text = written.trim();
  const absolute = readAbsoluteError(text, path);
  if (absolute !== undefined) return { metric: absolute.path, value: absolute.amount, sensorUnit: absolute.word };
  const parsed =
    bareErrorProblem(name, text, path) ??
    readAmount(text, writtenUnit(name, text, path, unit), false, unit === "B" || name === path);
  return "expected" in parsed ? parsed : { metric: path, value: (parsed.amount * parsed.unit.times) / parsed.unit.per };
}

/** The unit decides which form of the error a value is. */
interface MetricValue {
  readonly metric: string;
  readonly value: number;
  /** Present if the value names it. */
  readonly sensorUnit?: string;
}

/** Our choice: several times the longest sensible entry. */
const MAX_LENGTH = 300;
/** Default fraction of seeds in which an expectation must hold. Our choice: one exception in ten. */
export const DEFAULT_SEED_SHARE = 0.9;

const COMPARISONS: { readonly [word: string]: ComparisonOperator } = {
  "<": "<",
  below: "<",
  under: "<",
  "less than": "<",
  "<=": "<=",
  "≤": "<=",
  "at most": "<=",
  ">": ">",
  above: ">",
  over: ">",
  "more than": ">",
  ">=": ">=",
  "≥": ">=",
  "at least": ">=",
  "=": "=",
  "==": "=",
};
const COMPARISON = /<=|>=|≤|≥|==?|<|>|(?<=\s)(?:below|under|less than|at most|above|over|more than|at least)(?=\s)/iu;
const NAME = /^[\p{L}\p{N}\s.*'_-]+$/u;
const RECOVERS = /^recovers?\s+within\s+(.*)$/iu;
export const SEED_SHARE_SUFFIX =
  /\sin\s+(?:at\s+least\s+)?([\d.]+)\s*%\s+of\s+(?:all\s+|the\s+)?(?:seeds|worlds|runs)$/iu;
const EXAMPLE = "such as missedAlarms < 1 %, or recovers within 5 min";

/** An error with the offending part of the text. */
export type ExpectationError = InvalidValue & {
  readonly found: string;
  /** Set if a stored scenario may have the text, which then keeps its meaning. */
  readonly isValidIfStored?: true;
};

/**
 * Parses one entry.
 * @param protocols the scenario's protocol names; `undefined` accepts any
 */
export function readExpectation(text: string, protocols?: readonly string[]): Expectation | ExpectationError {
  if (text.length > MAX_LENGTH) return { found: describeValue(text), expected: `at most ${MAX_LENGTH} characters` };
  const colon = text.indexOf(":");
  const about = colon < 0 ? undefined : parseProtocolNames(text.slice(0, colon));
  const unknown = protocols && about?.find((name) => !protocols.includes(name));
  if (unknown !== undefined) return unknownProtocol(unknown, protocols!);
  const claim = text.slice(colon + 1).trim();
  const share = SEED_SHARE_SUFFIX.exec(claim);
  const seedShare = share === null ? DEFAULT_SEED_SHARE : Number(share[1]) / 100;
  if (!(seedShare > 0 && seedShare < 1)) {
    const hint = "no number of seeds can rule out an exception";
    return { found: `${share![1]} % of seeds`, expected: "a share above 0 % and below 100 %", hint };
  }
  const parsed = readClaim(share === null ? claim : claim.slice(0, share.index));
  return "expected" in parsed ? parsed : { text, about, claim, ...parsed, worlds: seedShare };
}

function parseProtocolNames(text: string): readonly string[] | undefined {
  const names = text.split(/,|\sand\s/u).map((name) => name.trim());
  return names.length === 1 && names[0].toLowerCase() === "all" ? undefined : names;
}

function unknownProtocol(name: string, protocols: readonly string[]): ExpectationError {
  const hint = didYouMean(name, protocols) ?? (findMetric(name) && "a metric is followed by a comparison, not a colon");
  return {
    found: describeValue(name),
    expected: `a protocol: ${joinList(protocols, "or")}`,
    ...(hint && { hint }),
  };
}

type Claim = Pick<Expectation, "metric" | "isShare" | "comparison" | "limit" | "unit" | "ambiguity">;

function readClaim(claim: string): Claim | ExpectationError {
  const recovers = RECOVERS.exec(claim);
  if (recovers !== null) return buildClaim(RECOVERY, "<=", recovers[1], "");
  const match = COMPARISON.exec(claim);
  if (match === null) {
    const hint = "comparisons are <, <=, >, >= and =";
    return { found: describeValue(claim), expected: `a metric, a comparison and a value, ${EXAMPLE}`, hint };
  }
  const name = claim.slice(0, match.index).trim();
  const metric = resolveMetric(name);
  if ("expected" in metric) return metric;
  const comparison = COMPARISONS[match[0].toLowerCase()];
  return buildClaim(metric, comparison, claim.slice(match.index + match[0].length), name);
}

function buildClaim(
  metric: NamedMetric,
  comparison: ComparisonOperator,
  value: string,
  name: string,
): Claim | ExpectationError {
  const isCounted = metric.among !== undefined;
  const text = value.trim();
  const absolute = readAbsoluteError(text, metric.paths[0]);
  if (absolute !== undefined) {
    const unit = { word: absolute.word, times: 1, per: 1 };
    return { metric: { paths: [absolute.path], unit: "" }, isShare: false, comparison, limit: absolute.amount, unit };
  }
  const nameHasUnit = metric.unit === "B" || metric.paths.includes(name);
  const parsed = readAmount(text, writtenUnit(name, text, metric.paths[0], metric.unit), isCounted, nameHasUnit);
  const bare = bareErrorProblem(name, text, metric.paths[0]);
  if ("expected" in parsed) return { found: describeValue(text), ...(bare ?? parsed) };
  const { amount, unit } = parsed;
  const ambiguity = bare && { ambiguity: { found: describeValue(text), ...bare } };
  return {
    metric,
    isShare: isCounted && Object.hasOwn(PERCENT, unit.word),
    comparison,
    limit: amount,
    unit,
    ...ambiguity,
  };
}

function resolveMetric(name: string, example = excerpt(EXAMPLE)): NamedMetric | ExpectationError {
  const entry = findMetric(name);
  // Not arithmetic, such as "energy / 2", unless it is a label, such as "tokens/s".
  const isName = NAME.test(name) || name === entry?.label;
  if (entry !== undefined && isName && !isNamedCounter(entry.path)) return expectedMetric(entry);
  const found = describeValue(name);
  const parts = NAME.test(name) ? metricParts(name) : [];
  if (parts.length > 0) return { found, expected: `one of its numbers: ${joinList(parts, "or")}` };
  const hint =
    entry !== undefined && isName
      ? "a counter cannot be named here; --metric and `results` show it"
      : (suggestMetric(name) ?? "all metrics are listed in docs/reference/metrics.md");
  return { found, expected: `a metric, ${example}`, hint };
}

/** Validates all expectations against the scenario's protocols and named groups; an error has the index of its entry. */
export function expectationErrors(
  texts: readonly string[] = [],
  protocols: readonly string[],
  groups: readonly string[] = [],
  sensorUnit?: string,
): readonly (ExpectationError & { readonly index: number })[] {
  return texts.flatMap((text, index) => {
    const parsed = readExpectation(text, protocols);
    const error = "expected" in parsed ? parsed : contextError(parsed, groups, sensorUnit);
    return error === undefined ? [] : [{ ...error, index }];
  });
}

/** Validates the group and the sensor's unit that an entry names. */
export function contextError(
  {
    metric: {
      paths: [path],
    },
    unit: { word },
    limit,
    ambiguity,
  }: Expectation,
  groups: readonly string[],
  sensorUnit: string | undefined,
): ExpectationError | undefined {
  if (ambiguity !== undefined) return { ...ambiguity, isValidIfStored: true };
  if (!isAbsoluteError(path) || word === "" || word === sensorUnit) return groupError(path, groups);
  const expected = sensorUnit
    ? `an error in the sensor's unit, ${sensorUnit}, or error <= 3 %`
    : `a plain number, as in ${path} <= ${limit}, since no setting gives the sensor a unit`;
  return { found: describeValue(`${limit} ${word}`), expected };
}

/** Validates an entry of `show`. */
export function metricNameError(name: string, groups: readonly string[]): ExpectationError | undefined {
  const metric = resolveMetric(name, "such as p99 latency");
  return "expected" in metric ? metric : groupError(metric.paths[0], groups);
}

/** The `show` field of a result or study, from names that were validated earlier. */
export function showField({ show }: { readonly show?: readonly string[] | undefined }): {
  readonly show?: readonly string[];
} {
  return show === undefined ? {} : { show: [...new Set(show.flatMap((name) => findMetric(name)?.path ?? []))] };
}

/** The error for a metric of a group that the scenario does not name. */
export function groupError(path: string, groups: readonly string[]): ExpectationError | undefined {
  const group = splitGroupPath(path)?.group;
  if (group === undefined || groups.includes(group)) return undefined;
  const hint = didYouMean(group, groups);
  return { found: `no group named ${group}`, expected: "a name in nodes.groups", ...(hint && { hint }) };
}

/** The paths of the metrics that some expectations or limits need. */
export function metricsRead(expectations: readonly Expectation[]): readonly string[] {
  return expectations.flatMap(({ metric }) => [
    ...metric.paths,
    ...(metric.among === undefined ? [] : [metric.among]),
    ...(metric.atWorst === undefined ? [] : [metric.atWorst]),
  ]);
}

/**
 * Parses entries that were validated when their scenario was loaded.
 * @throws {QuestionError} for a stored one that cannot be read
 */
export function parseExpectations(texts: readonly string[] = []): readonly Expectation[] {
  return texts.map((text) => requireReadable(readExpectation(text)));
}

/** A stored limit is never skipped, since a conclusion without it would be another one. */
export function requireReadable<Parsed extends Expectation>(parsed: Parsed | ExpectationError): Parsed {
  if (!("expected" in parsed)) return parsed;
  throw new QuestionError(
    `These results have a limit or an expectation that cannot be read: found ${parsed.found}, expected ${parsed.expected}. Open them with the version that wrote them, or simulate them again.`,
  );
}
