/**
 * Parses a scenario's `expect` entries:
 * [PROTOCOL, … :] METRIC COMPARISON VALUE [in SHARE of seeds]
 * [PROTOCOL, … :] METRIC COMPARISON [FACTOR *] PROTOCOL [± VALUE]
 * [PROTOCOL, … :] recovers within TIME [in SHARE of seeds]
 */

import { joinList } from "../../../models/base/text-format.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { describeValue, didYouMean, excerpt, type InvalidValue } from "../../scenario/value-error.ts";
import { QuestionError } from "../input-error.ts";
import { operandsOf, splitGroupPath } from "../metrics/metric-columns.ts";
import {
  ABSOLUTE_ERRORS,
  describeMetric,
  findErrorShare,
  findMetric,
  isAbsoluteError,
  isNamedCounter,
  metricParts,
  otherSensorOf,
  readingUnitOf,
  type SensorUnits,
  suggestMetric,
} from "../metrics/registry.ts";
import { expectedMetric, type NamedMetric, RECOVERY } from "./expected-metric.ts";
import {
  bareErrorProblem,
  PERCENT,
  readAbsoluteError,
  readAmount,
  type UnitWord,
  writtenUnit,
} from "./parse-amount.ts";
import { BEST, type Reference, splitReference } from "./parse-reference.ts";

export type ComparisonOperator = "<" | "<=" | ">" | ">=" | "=";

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
  /** In the unit written. With a reference, it is added to that. */
  readonly limit: number;
  readonly reference?: Reference;
  readonly unit: UnitWord;
  /** The fraction of a sweep's seeds in which it must hold. */
  readonly worlds: number;
  /** Why only a stored scenario may have it. */
  readonly ambiguity?: ExpectationError;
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
const NAME = /^[\p{L}\p{N}\s.*'_/()-]+$/u;
const RECOVERS = /^recovers?\s+within\s+(.*)$/iu;
export const SEED_SHARE_SUFFIX =
  /\sin\s+(?:at\s+least\s+)?([\d.]+)\s*%\s+of\s+(?:all\s+|the\s+)?(?:seeds|worlds|runs)$/iu;
const EXAMPLE = "such as missedAlarms < 1 %, or recovers within 5 min";
const RELATIVE_HINT = "to compare with a protocol, write stock - 1 % or 0.98 * stock, with its name for stock";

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
  if ("expected" in parsed) return parsed;
  const { name } = parsed.reference ?? {};
  if (name !== undefined && share !== null) {
    const hint = "remove the share of seeds";
    return { found: describeValue(claim), expected: "a comparison of means, since it names another protocol", hint };
  }
  return referenceError(name, about, protocols) ?? { text, about, claim, ...parsed, worlds: seedShare };
}

/** The name before an entry's comparison, whether or not it is a metric's. */
export function limitedName(text: string): string | undefined {
  const claim = text.slice(text.indexOf(":") + 1);
  const match = COMPARISON.exec(claim);
  return match === null ? undefined : claim.slice(0, match.index).trim();
}

/** Validates the protocol that a limit is measured from. */
function referenceError(
  name: string | undefined,
  about: readonly string[] | undefined,
  protocols: readonly string[] | undefined,
): ExpectationError | undefined {
  if (name === undefined || name === BEST || protocols === undefined) return undefined;
  const found = describeValue(name);
  if (protocols.includes(name))
    return (about ?? protocols).some((own) => own !== name)
      ? undefined
      : { found, expected: "another protocol than the one that is limited" };
  const hint = didYouMean(name, protocols);
  return { found, expected: `a value, ${BEST}, or a protocol: ${joinList(protocols, "or")}`, ...(hint && { hint }) };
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

type Claim = Pick<Expectation, "metric" | "isShare" | "comparison" | "limit" | "unit" | "reference" | "ambiguity">;

function readClaim(claim: string): Claim | ExpectationError {
  const recovers = RECOVERS.exec(claim);
  if (recovers !== null) return buildClaim(RECOVERY, "<=", recovers[1], "");
  const match = COMPARISON.exec(claim);
  if (match === null) {
    const hint = "comparisons are <, <=, >, >= and =";
    return { found: describeValue(claim), expected: `a metric, a comparison and a value, ${EXAMPLE}`, hint };
  }
  const name = claim.slice(0, match.index).trim();
  // The value's unit chooses the form of an error.
  const metric = resolveMetric(findErrorShare(name) ?? name);
  if ("expected" in metric) return metric;
  const comparison = COMPARISONS[match[0].toLowerCase()];
  const value = claim.slice(match.index + match[0].length).trim();
  const relative = splitReference(value);
  if (relative === undefined) return buildClaim(metric, comparison, value, name);
  // Both sides are nominal values, so that they are of one kind.
  const { atWorst: _, ...nominal } = metric;
  const parsed = buildClaim(nominal, comparison, relative.amount ?? zeroOf(metric, name), name);
  if ("expected" in parsed)
    return value.endsWith("%")
      ? { ...parsed, hint: `for a share of its value, write a factor, as in 0.98 * ${relative.reference.name}` }
      : parsed;
  const signed = { ...parsed, limit: relative.sign * parsed.limit, reference: relative.reference };
  return bestError(signed, claim) ?? signed;
}

/** No distance from a reference, in the unit that tables give the metric. */
function zeroOf({ unit, withoutAny, paths }: NamedMetric, name: string): string {
  const isPercent = writtenUnit(name, "", paths[0], unit) === "share" || withoutAny !== undefined;
  return `0 ${isPercent ? "%" : unit}`;
}

/** Refuses a limit that not even the best could meet, or that any share meets. */
function bestError({ metric, comparison, limit, unit, reference }: Claim, claim: string): ExpectationError | undefined {
  if (reference?.name !== BEST) return undefined;
  const isLower = comparison.startsWith(">");
  const { better = isLower ? "more" : "less" } = describeMetric(metric.paths[0]);
  const slacks = [(limit * unit.times) / unit.per, reference.factor - 1].map((slack) => (isLower ? -slack : slack));
  const isBelowOne = metric.unit !== "share" || slacks[0] < 1;
  if (comparison !== "=" && isLower === (better === "more") && Math.min(...slacks) >= 0 && isBelowOne) return undefined;
  const expected = "a distance from the best, such as accuracy >= best - 2 % or latency <= 1.5 * best";
  return { found: describeValue(claim), expected };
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
  if ("expected" in parsed) {
    const namesProtocol = /^[a-z]|[*×]|\sof\s/iu.test(text);
    return { found: describeValue(text), ...(namesProtocol && { hint: RELATIVE_HINT }), ...(bare ?? parsed) };
  }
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
  // The lookup ignores punctuation, but "energy + idle" is arithmetic, unless it is a label.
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
  units: SensorUnits = {},
): readonly (ExpectationError & { readonly index: number })[] {
  return texts.flatMap((text, index) => {
    const parsed = readExpectation(text, protocols);
    const error = "expected" in parsed ? parsed : contextError(parsed, groups, units);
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
  units: SensorUnits,
): ExpectationError | undefined {
  if (ambiguity !== undefined) return { ...ambiguity, isValidIfStored: true };
  const unknown = otherSensorError(path, units);
  const sensorUnit = readingUnitOf(path, units);
  if (unknown || sensorUnit === undefined || word === "" || word === sensorUnit)
    return unknown ?? groupError(path, groups);
  const expected = sensorUnit
    ? `an error in the sensor's unit, ${sensorUnit}${isAbsoluteError(path) ? ", or error <= 3 %" : ""}`
    : `a plain number, as in ${path} <= ${limit}, since no setting gives the sensor a unit`;
  return { found: describeValue(`${limit} ${word}`), expected };
}

/** The error for the metric of a sensor that the scenario does not name. */
export function otherSensorError(path: string, { otherUnits = {} }: SensorUnits): ExpectationError | undefined {
  const name = operandsOf(path)
    .flatMap((side) => otherSensorOf(side) ?? [])
    .find((own) => !Object.hasOwn(otherUnits, own));
  if (name === undefined) return undefined;
  const names = Object.keys(otherUnits);
  const expected = ["error, which is that of sensor", ...names.map((own) => `${own} error`)].join(", or ");
  return { found: `the error of ${describeValue(name)}, which is not under otherSensors`, expected };
}

/** Validates an entry of `show`. */
export function metricNameError(
  name: string,
  groups: readonly string[],
  units: SensorUnits = {},
): ExpectationError | undefined {
  const metric = resolveMetric(name, "such as p99 latency");
  return "expected" in metric
    ? metric
    : (otherSensorError(metric.paths[0], units) ?? groupError(metric.paths[0], groups));
}

/** The `show` field of a result or study, from names that were validated earlier. */
export function showField({ show, sensor, verdict }: Settings): { readonly show?: readonly string[] } {
  if (show === undefined) return {};
  // "error" is the table's own column, which has the share in these cases.
  const limited = metricsRead(parseExpectations(verdict?.require));
  const isShare = String(sensor?.kind) === "quantities" || limited.some((path) => ABSOLUTE_ERRORS.has(path));
  const paths = show.flatMap((name) => (isShare ? findErrorShare(name) : undefined) ?? findMetric(name)?.path ?? []);
  return { show: [...new Set(paths)] };
}

/** The error for a metric of a group that the scenario does not name. */
export function groupError(path: string, groups: readonly string[]): ExpectationError | undefined {
  const group = operandsOf(path)
    .flatMap((side) => splitGroupPath(side)?.group ?? [])
    .find((name) => !groups.includes(name));
  if (group === undefined) return undefined;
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
function requireReadable(parsed: Expectation | ExpectationError): Expectation {
  if (!("expected" in parsed)) return parsed;
  throw new QuestionError(
    `These results have a limit or an expectation that cannot be read: found ${parsed.found}, expected ${parsed.expected}. Open them with the version that wrote them, or simulate them again.`,
  );
}
