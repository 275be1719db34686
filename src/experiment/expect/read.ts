/**
 * Parses a scenario's `expect` entries:
 * [PROTOCOL, … :] METRIC COMPARISON VALUE [in SHARE of worlds]
 * [PROTOCOL, … :] recovers within TIME [in SHARE of worlds]
 */
import { formatAlternatives, didYouMean, excerpt, type InvalidValue, describeValue } from "../../scenario/fault.ts";
import { readAmount } from "./amounts.ts";
import type { ComparisonOperator, Expectation } from "./expectation.ts";
import { metricNames, type NamedMetric, findMetric, RECOVERY } from "./named-metrics.ts";

/** Our choice: several times the longest sensible entry. */
const MAX_LENGTH = 300;
/** Default fraction of seeds in which an expectation must hold. Our choice: one exception in ten. */
const DEFAULT_SEED_SHARE = 0.9;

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
const NAME = /^[\p{L}\p{N}\s.*'-]+$/u;
const RECOVERS = /^recovers?\s+within\s+(.*)$/iu;
const IN_WORLDS = /\sin\s+(?:at\s+least\s+)?([\d.]+)\s*%\s+of\s+(?:all\s+|the\s+)?worlds$/iu;
const EXAMPLE = "such as missedAlarms < 1 %, or recovers within 5 min";

/** An error with the offending part of the text. */
export type ExpectationError = InvalidValue & { readonly found: string };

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
  const share = IN_WORLDS.exec(claim);
  const worlds = share === null ? DEFAULT_SEED_SHARE : Number(share[1]) / 100;
  if (!(worlds > 0 && worlds < 1)) {
    const hint = "no number of seeds can rule out an exception";
    return { found: `${share![1]} % of worlds`, expected: "a share above 0 % and below 100 %", hint };
  }
  const read = readClaim(share === null ? claim : claim.slice(0, share.index));
  return "expected" in read ? read : { text, about, claim, ...read, worlds };
}

function parseProtocolNames(text: string): readonly string[] | undefined {
  const names = text.split(/,|\sand\s/u).map((name) => name.trim());
  return names.length === 1 && names[0]!.toLowerCase() === "all" ? undefined : names;
}

function unknownProtocol(name: string, protocols: readonly string[]): ExpectationError {
  const hint =
    didYouMean(name, protocols) ?? (findMetric(name) && "a metric is followed by a comparison, not a colon");
  return { found: describeValue(name), expected: `a protocol: ${formatAlternatives(protocols)}`, ...(hint && { hint }) };
}

type Claim = Pick<Expectation, "metric" | "isShare" | "comparison" | "limit" | "unit">;

function readClaim(claim: string): Claim | ExpectationError {
  const recovers = RECOVERS.exec(claim);
  if (recovers !== null) return buildClaim(RECOVERY, "<=", recovers[1]!, false);
  const found = COMPARISON.exec(claim);
  if (found === null) {
    const hint = "comparisons are <, <=, >, >= and =";
    return { found: describeValue(claim), expected: `a metric, a comparison and a value, ${EXAMPLE}`, hint };
  }
  const name = claim.slice(0, found.index).trim();
  const metric = resolveMetric(name);
  if ("expected" in metric) return metric;
  const comparison = COMPARISONS[found[0].toLowerCase()]!;
  const saysUnit = metric.unit === "B" || metric.paths.includes(name);
  return buildClaim(metric, comparison, claim.slice(found.index + found[0].length), saysUnit);
}

function buildClaim(
  metric: NamedMetric,
  comparison: ComparisonOperator,
  value: string,
  saysUnit: boolean,
): Claim | ExpectationError {
  const isCounted = metric.among !== undefined;
  const text = value.trim();
  const read = readAmount(text, metric.unit, { isCounted, saysUnit });
  if ("expected" in read) return { found: describeValue(text), ...read };
  const { amount, unit } = read;
  return { metric, isShare: isCounted && unit.word !== "", comparison, limit: amount, unit };
}

function resolveMetric(name: string): NamedMetric | ExpectationError {
  const meant = NAME.test(name) ? findMetric(name) : undefined;
  if (meant !== undefined && "paths" in meant) return meant;
  const found = describeValue(name);
  if (meant !== undefined) return { found, expected: `one of its numbers: ${formatAlternatives(meant.of)}` };
  const hint = didYouMean(name, metricNames()) ?? "reports/README.md lists all metrics";
  return { found, expected: `a metric, ${excerpt(EXAMPLE)}`, hint };
}
