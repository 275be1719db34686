/** Formats the outcome of a scenario's expectations, one sentence each. */

import { count, formatCountOf, formatShare, formatShareFigure } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { readingUnitOf } from "../../run/metrics/registry.ts";
import type { CheckedExpectation, FoundValue, RunResult } from "../../run/result/result.ts";
import {
  type ExpectedOfArm,
  findWorstCaseMetric,
  type StudyExpectation,
  seedsToDecide,
} from "../../study/conclusion/index.ts";
import { metricNoun } from "../conclusion/entry-text.ts";
import { type Titled, titleOrKey } from "../protocols/arm-names.ts";
import { columnFor } from "../protocols/metric-column.ts";
import { formatSeeds } from "../protocols/metric-text.ts";
import type { SettingNames } from "../study/setting-names.ts";

/** Default and maximum number of significant digits. */
const DIGITS = 3;
const DIGITS_MAX = 17;
/** Limits on the groups listed (protocols with equal pass counts) and on the names per group. */
const GROUPS_MAX = 3;
const NAMES_MAX = 4;

/** Formats a run's expectations. Older results have none. */
export function expectationLines(result: Pick<RunResult, "expectations" | "protocolTitles">): readonly string[] {
  return (result.expectations ?? []).map((expectation) => {
    const values = Object.entries(expectation.protocols);
    const failing = values.filter(([, { isMet }]) => !isMet);
    const formatList = (some: typeof values) =>
      joinList(
        some.map(
          ([name, value]) =>
            `${titleOrKey(result, name)}${value.isAtWorst ? `: ${worstCaseNoun(expectation)}` : ""} ${formatValue(value, expectation)}`,
        ),
      );
    if (failing.length === 0) return `Expectation met: ${expectation.text} (${formatList(values)}).`;
    const met = values.filter(([, { isMet }]) => isMet);
    const rest = met.length === 0 ? "" : `; met with ${formatList(met)}`;
    return `Expectation not met: ${expectation.text} (${formatList(failing)}${rest}).`;
  });
}

/** The name of the metric that an expectation judges at its worst, such as "worst-case lifetime". */
function worstCaseNoun({ text }: { readonly text: string }): string {
  const path = findWorstCaseMetric(text);
  if (path === undefined) return "worst case";
  return path.includes("lifeAtWorstDays") ? "worst-case lifetime" : metricNoun(path);
}

function formatValue({ value, why, limit: relative }: FoundValue, { limit, unit }: CheckedExpectation): string {
  if (why !== undefined) return `not known, since ${why}`;
  // Stored results represent infinity as `null`.
  const format = (number: number | null, near: number | null): string =>
    number === null || !Number.isFinite(number)
      ? "without end"
      : `${formatNearLimit(number, near ?? Number.POSITIVE_INFINITY)}${unit && ` ${unit}`}`;
  if (relative === undefined) return format(value, limit);
  const bound = Number.isFinite(relative) ? `a limit of ${format(relative, value)}` : "no finite limit";
  return `${format(value, relative)} against ${bound}`;
}

/** Formats a value with enough digits to show which side of the limit it is on: 1.0003, not 1. */
function formatNearLimit(value: number, limit: number): string {
  if (Number.isInteger(value)) return count(value);
  const side = Math.sign(value - limit);
  for (let digits = DIGITS; digits < DIGITS_MAX; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.sign(rounded - limit) === side) return Number.isInteger(rounded) ? count(rounded) : String(rounded);
  }
  return String(value);
}

const OUTCOMES = { met: "met", "not met": "not met", open: "not certain yet" } as const;

/**
 * Formats a study's expectations.
 * @param words formatter of swept settings
 */
export function studyExpectationLines(
  expectations: readonly StudyExpectation[],
  words: Pick<SettingNames, "list">,
  study: Titled = {},
): readonly string[] {
  return expectations.map((expectation) => {
    const { outcome, text, wanted, protocols } = expectation;
    if (expectation.relative !== undefined) return formatRelative(expectation, words, study);
    const deciding = protocols.filter((arm) => arm.outcome === outcome).toSorted((a, b) => a.share.low - b.share.low);
    const groups = [...Map.groupBy(deciding, ({ holds, worlds }) => `${holds} of ${worlds}`).values()];
    const clauses = groups.slice(0, GROUPS_MAX).map((arms) => formatPassCounts(arms, expectation, words, study));
    const left = groups.length > clauses.length ? ["and others"] : [];
    return `Expectation ${OUTCOMES[outcome]} in ${formatShare(wanted)} of seeds: ${text} (${[...clauses, ...left].join("; ")}).${formatSeedsNeeded(expectation)}`;
  });
}

/** "Expectation met: lazy: pdr >= stock - 1 % (lazy − stock: −0.2 points, 95 % CI −0.6 to 0.2, 20 paired seeds)." */
function formatRelative(expectation: StudyExpectation, words: Pick<SettingNames, "list">, study: Titled): string {
  const { outcome, text, protocols, unit: written } = expectation;
  const { metric, factor, offset } = expectation.relative!;
  const distance = ({ difference }: ExpectedOfArm): number => Math.abs((difference?.mean ?? offset) - offset);
  const deciding = protocols
    .filter((arm) => arm.outcome === outcome)
    .toSorted((a, b) => distance(a) - distance(b) || 0);
  const clauses = deciding.slice(0, GROUPS_MAX).map((arm) => {
    const { difference, baseline, why } = arm;
    const name = armName(arm, words, study);
    if (difference === undefined) return `${name}: ${why}`;
    const { mean, interval, n } = difference;
    const column = columnFor(metric, [Math.abs(mean)]);
    const { unit, perBase } = written === "%" || column.unit === "%" ? { unit: "points", perBase: 100 } : column;
    const format = (value: number): string => formatRange([value * perBase], offset * perBase).replace(/^-/u, "−");
    const other = `${factor === 1 ? "" : `${factor} × `}${titleOrKey(study, baseline!)}`;
    if (!Number.isFinite(mean))
      return `${mean < 0 ? other : name} has no finite value, and ${mean < 0 ? name : other} has one`;
    const range = interval ? `, 95 % CI ${format(interval.low)} to ${format(interval.high)}` : "";
    return `${name} − ${other}: ${`${format(mean)} ${readingUnitOf(metric, {}) === undefined ? unit : written}`.trim()}${range}, ${formatCountOf(n, "paired seed")}`;
  });
  const left = deciding.length > clauses.length ? ["and others"] : [];
  const more = seedsToDecide(expectation);
  const advice = more === undefined ? "" : ` Try --seeds ${more + Math.max(...protocols.map(({ worlds }) => worlds))}.`;
  const isExact =
    outcome === "open" &&
    offset === 0 &&
    factor === 1 &&
    deciding.some(({ difference }) => difference?.interval && difference.mean === 0);
  const margin = isExact
    ? " No number of seeds shows that two shares are equal, so allow a distance, such as 1 %."
    : "";
  return `Expectation ${OUTCOMES[outcome]}: ${text} (${[...clauses, ...left].join("; ")}).${advice}${margin}`;
}

function armName({ protocol, settings }: ExpectedOfArm, words: Pick<SettingNames, "list">, study: Titled): string {
  const list = words.list(settings);
  return titleOrKey(study, protocol) + (list === "" ? "" : ` (${list})`);
}

/** A sentence, with a leading space, on the total seeds needed if all pass; "" if already decided or any seed failed. */
function formatSeedsNeeded(expectation: StudyExpectation): string {
  const more = seedsToDecide(expectation);
  if (more === undefined || expectation.protocols.some(({ holds, worlds }) => holds < worlds)) return "";
  const all = more + Math.max(...expectation.protocols.map(({ worlds }) => worlds));
  return ` If it holds for all other seeds, ${formatSeeds(all)} would confirm it: --seeds ${all}.`;
}

/** Formats protocols with the same pass count: "32 of 32 with mqtt and coap, so 90 to 100 % of all, typically 1.4 to 1.7 J". */
function formatPassCounts(
  arms: readonly ExpectedOfArm[],
  expectation: StudyExpectation,
  words: Pick<SettingNames, "list">,
  study: Titled,
): string {
  const { limit, unit } = expectation;
  const { holds, worlds, share } = arms[0];
  const names = arms.slice(0, NAMES_MAX).map((arm) => armName(arm, words, study));
  const left = arms.length - names.length;
  const armList = joinList(left > 0 ? [...names, `${count(left)} more`] : names);
  if (worlds === 0) return `not simulated with ${armList}`;
  const typical = arms.flatMap(({ typical }) => typical ?? []);
  const atWorst = arms.some(({ isAtWorst }) => isAtWorst) ? `${worstCaseNoun(expectation)} ` : "";
  const why = arms.find((arm) => arm.why !== undefined)?.why;
  return [
    `${count(holds)} of ${count(worlds)} with ${armList}`,
    `so ${formatShareFigure(share.low, 0)} to ${formatShare(share.high, 0)} of all`,
    ...(typical.length === 0 ? [] : [`${atWorst}typically ${formatRange(typical, limit)}${unit && ` ${unit}`}`]),
    ...(why === undefined ? [] : [`without a value where ${why}`]),
  ].join(", ");
}

function formatRange(values: readonly number[], limit: number): string {
  const ends = [Math.min(...values), Math.max(...values)];
  const [low, high] = ends.map((value) => (Number.isFinite(value) ? formatNearLimit(value, limit) : "without end"));
  return low === high ? low : `${low} to ${high}`;
}
