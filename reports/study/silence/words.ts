/** Where report by exception extends the lifetime, in sentences. */

import { LIFE_HORIZON_YEARS, EQUIVALENCE_MARGIN } from "../../../src/verdict/need.ts";
import type { SuppressionEffect, SilenceCell, SilenceMap } from "../../../src/verdict/silence-map.ts";
import { count } from "../../number.ts";
import { short, formatYears } from "../../protocols/gauge.ts";
import { percentOf } from "../../verdict/compared.ts";
import type { NamedAxis } from "../settings.ts";

export interface SuppressionText {
  readonly headline: string;
  /** Where it gains little or nothing, and whether the seeds agree. */
  readonly sentences: readonly string[];
}

/** The method and its limits. */
export const SUPPRESSION_METHOD = `Lifetimes are capped at ${LIFE_HORIZON_YEARS} years, and count as equal within ${percentOf(EQUIVALENCE_MARGIN)}. Both protocols see the same readings and losses.`;

export function suppressionText(map: SilenceMap, axes: readonly [NamedAxis, NamedAxis]): SuppressionText {
  const fair = map.cells.filter(({ failing }) => failing === undefined);
  const of = (effect: SuppressionEffect) => fair.filter((cell) => cell.effect === effect);
  const [paying, costing] = [of("pays"), of("costs")];
  const others = [
    ...(costing.length === 0 ? [] : [lossSentence(costing, axes)]),
    ...failureSentences(map, axes),
    agreementSentence(map),
  ];
  if (fair.length === 0)
    return { headline: "In no case do both protocols meet the reliability target.", sentences: others };
  if (paying.length === 0)
    return {
      headline: "Report by exception extends the network lifetime in no case.",
      sentences: others,
    };
  const best = paying.reduce((a, b) => (b.factor > a.factor ? b : a));
  const [now, before] = [formatYears(best.yearsWithChanges), formatYears(best.yearsWithAll)];
  const most = `by a factor of up to ${short(best.factor)}, from ${before} to ${now} (${cellSettings(best, axes)})`;
  const idle = noGainSentence(fair, axes);
  const where =
    paying.length === fair.length ? "in every case" : `in ${count(paying.length)} of ${count(fair.length)} cases`;
  return {
    headline: `Report by exception extends the network lifetime ${where}, ${most}.${idle === "" ? "" : ` ${idle}`}`,
    sentences: others,
  };
}

/** "sampling interval 10 s, polling interval 20 s". */
function cellSettings({ across, up }: SilenceCell, [x, y]: readonly [NamedAxis, NamedAxis]): string {
  return `${x.title} ${x.steps[across]!}, ${y.title} ${y.steps[up]!}`;
}

/** The ends of the axes without a gain: "It gains nothing where the sampling interval is 5 min or more." */
function noGainSentence(cells: readonly SilenceCell[], [x, y]: readonly [NamedAxis, NamedAxis]): string {
  const ends = [noGainEnds(x, cells, "across"), noGainEnds(y, cells, "up")].flat();
  return ends.length === 0 ? "" : `It gains nothing where ${ends.join(", and where ")}.`;
}

function noGainEnds(
  { title, steps }: NamedAxis,
  cells: readonly SilenceCell[],
  axis: "across" | "up",
): readonly string[] {
  const pays = steps.map((_, step) => cells.some((cell) => cell[axis] === step && cell.effect === "pays"));
  const [first, last] = [pays.indexOf(true), pays.lastIndexOf(true)];
  const of = (step: number, more: string, isEnd: boolean) =>
    `the ${title} is ${steps[step]!}${isEnd ? "" : ` or ${more}`}`;
  return [
    ...(first > 0 ? [of(first - 1, "less", first === 1)] : []),
    ...(last < steps.length - 1 ? [of(last + 1, "more", last === steps.length - 2)] : []),
  ];
}

function lossSentence(costing: readonly SilenceCell[], axes: readonly [NamedAxis, NamedAxis]): string {
  const worst = costing.reduce((a, b) => (b.factor < a.factor ? b : a));
  return `In ${count(costing.length)} ${costing.length === 1 ? "case" : "cases"} it shortens the lifetime, by a factor down to ${short(worst.factor)} (${cellSettings(worst, axes)}).`;
}

/** Lifetimes are not compared where one of the two misses the reliability target. */
function failureSentences({ cells }: SilenceMap, axes: readonly [NamedAxis, NamedAxis]): readonly string[] {
  return [false, true].flatMap((isQuiet) => {
    const own = cells.filter(({ failing }) => failing?.isQuiet === isQuiet);
    if (own.length === 0) return [];
    const who = `${isQuiet ? "report by exception" : "sending every reading"} misses the reliability target`;
    return [
      `In ${count(own.length)} ${own.length === 1 ? "case" : "cases"} ${who}: ${cellSettings(own[0]!, axes)}${own.length > 1 ? " and others" : ""}.`,
    ];
  });
}

/** Whether another seed may change a cell. */
function agreementSentence({ cells }: SilenceMap): string {
  const seeds = Math.max(...cells.map(({ worlds }) => worlds));
  if (seeds === 1) return "One seed was simulated; another may change some cells.";
  const open = cells.filter(({ isAgreed }) => !isAgreed).length;
  return open === 0
    ? `All ${count(seeds)} seeds agree on each cell.`
    : `The ${count(seeds)} seeds disagree in ${count(open)} of ${count(cells.length)} cells, which have a question mark.`;
}
