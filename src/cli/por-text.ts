/** Text output of `resonance por`: a headline, sentences and a table. */
import { count, number, percent } from "../../reports/number-format.ts";
import { alignedLines, COLOURED, PLAIN, printable, type TableOptions, wrap } from "../../reports/terminal-text.ts";
import type { ChainFigures, ChainStudy, Mean } from "../features/por/chain-study.ts";
import type { GainStudy } from "../features/por/gain-study.ts";
import type { Range, VectorStudy } from "../features/por/vector-study.ts";

export interface PorAnswer {
  readonly headline: string;
  readonly sentences: readonly string[];
  /** The first row is the header. */
  readonly table: readonly (readonly string[])[];
}

const WIDTH = 100;

/** Formats the answer and its table, ending with a newline. */
export function formatPorAnswer(
  { headline, sentences, table }: PorAnswer,
  { width = WIDTH, colour = false }: TableOptions,
) {
  const style = colour ? COLOURED : PLAIN;
  const prose = (text: string) => wrap(printable(text), Math.min(width, WIDTH));
  const [titles, ...rows] = alignedLines(table, (column) => column > 0);
  return `${[...prose(headline).map(style.bold), ...sentences.flatMap(prose), "", style.bold(titles!), ...rows].join("\n")}\n`;
}

const CHAIN_ROWS: readonly (readonly [title: string, name: keyof ChainFigures, shown: (value: number) => number])[] = [
  ["Stability", "stability", (value) => value],
  ["Coherence", "coherence", (value) => value],
  ["Phase drift", "phaseDrift", (value) => value],
  ["PoR score", "porScore", (value) => value],
  ["Distance of the ends from their start", "endsMovedSquared", (square) => Math.sqrt(Math.max(0, square))],
];

export function chainAnswer(study: ChainStudy): PorAnswer {
  const { first, halfway, last, growth, lateGrowth, iterations, chains } = study;
  const isSmoother = growth.stability.low > 0;
  const isWalking = lateGrowth.endsMovedSquared.low > 0;
  const smooth = isSmoother ? "The chain gets smoother" : "The chain gets no smoother";
  const settles = isWalking
    ? `${isSmoother ? "but" : "and"} does not converge: its ends drift while the score ${trend(growth.porScore)}`
    : "and its ends do not measurably drift";
  const middle = Math.ceil(iterations / 2);
  const distance = (figures: ChainFigures) => decimals(Math.sqrt(figures.endsMovedSquared.mean));
  return {
    headline: `${smooth}, ${settles}.`,
    sentences: [
      `After ${count(middle)} iterations the ends were ${distance(halfway)} from where they began, after ${count(iterations)} ${distance(last)}. An iteration still moves each value by ${decimals(last.phaseDrift.mean)}, halfway by ${decimals(halfway.phaseDrift.mean)}.`,
      `Means of ${count(chains)} chains, with 95 % intervals.`,
    ],
    table: [
      ["After iterations", "1", count(middle), count(iterations)],
      ...CHAIN_ROWS.map(([title, name, shownAs]) => [
        title,
        ...[first, halfway, last].map((figures) => interval(figures[name], shownAs)),
      ]),
    ],
  };
}

function trend({ low, high }: Mean): string {
  return low > 0 ? "rises" : high < 0 ? "falls" : "stays";
}

function interval({ mean, low, high }: Mean, shownAs: (value: number) => number): string {
  return `${decimals(shownAs(mean))} (${decimals(shownAs(low))} to ${decimals(shownAs(high))})`;
}

export function vectorAnswer(study: VectorStudy): PorAnswer {
  const { related, unrelated, isGiven } = study;
  const [before, after] = [
    isApart(related.coherenceBefore, unrelated.coherenceBefore),
    isApart(related.coherenceAfter, unrelated.coherenceAfter),
  ];
  const name = isGiven ? "The given vectors" : "Related vectors";
  const [ofRelated, ofUnrelated] = [range(related.coherenceAfter), range(unrelated.coherenceAfter)];
  const others = ofRelated === ofUnrelated ? "and so do unrelated ones" : `unrelated ones at ${ofUnrelated}`;
  return {
    headline: `${name} end at a coherence of ${ofRelated}, ${others}: coherence ${after ? "still distinguishes them" : "cannot identify a match"}.`,
    sentences: [
      `Before the first step it was ${range(related.coherenceBefore)} and ${range(unrelated.coherenceBefore)}, which ${before ? "distinguishes" : "did not distinguish"} them.`,
      "Unrelated are the same vectors with the components of each second one in a random order.",
    ],
    table: [
      ["", isGiven ? "given" : "related", "unrelated"],
      ["Coherence before", range(related.coherenceBefore), range(unrelated.coherenceBefore)],
      ["Coherence after", range(related.coherenceAfter), range(unrelated.coherenceAfter)],
      ["Remaining share of the distance", spread(related.distanceLeft), spread(unrelated.distanceLeft)],
    ],
  };
}

/** Whether two ranges are disjoint at the displayed precision. */
function isApart(one: Range, other: Range): boolean {
  const shownAs = (value: number) => Number(decimals(value));
  return shownAs(one.lowest) > shownAs(other.highest) || shownAs(other.lowest) > shownAs(one.highest);
}

function range({ lowest, highest }: Range): string {
  const [low, high] = [decimals(lowest), decimals(highest)];
  return low === high ? low : `${low} to ${high}`;
}

function spread({ lowest, highest }: Range): string {
  const [low, high] = [lowest.toPrecision(2), highest.toPrecision(2)];
  return low === high ? low : `${low} to ${high}`;
}

export function gainAnswer({ tasks, meanGain, meanTotal, withoutTexts }: GainStudy): PorAnswer {
  const [total, emptyTotal] = [decimals(meanTotal), decimals(withoutTexts.meanTotal)];
  const unscored = tasks.filter(({ soloScore }) => soloScore === 0).length;
  const zeros =
    unscored === 0
      ? []
      : [`${count(unscored)} of ${count(tasks.length)} solo scores are 0, for which the gain is defined as 0.`];
  return {
    headline: `By the published formula, two alternating models gain ${percent(meanGain)} % over one.`,
    sentences: [
      ...zeros,
      `If every answer were empty, the gain would be the same, and the total score ${emptyTotal === total ? "too" : `${emptyTotal} instead of ${total}`}: the formula counts turns, and by how much the texts of a turn differ in length.`,
    ],
    table: [
      ["Task", "Solo", "Alternating", "Harmony", "No drift", "Total", "Gain, %"],
      ...tasks.map((task) => [
        printable(task.task),
        ...[task.soloScore, task.taskScore, task.harmonicScore, task.driftScore, task.porTotal].map(decimals),
        number(task.porGain * 100),
      ]),
    ],
  };
}

function decimals(value: number): string {
  return value.toFixed(3).replace(/^-(?=0\.000$)/, "");
}
