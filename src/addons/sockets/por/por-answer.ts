/** Presents the studies of the Proof-of-Resonance engine. */

import { count, number } from "../../../../models/base/number-format.ts";
import { type Answer, createAnswer, simpleTable } from "../../../../reports/answer/answer.ts";
import type { ChainFigures, ChainStudy, Mean } from "./chain-study.ts";
import type { GainStudy } from "./gain-study.ts";
import type { Range, VectorStudy } from "./vector-study.ts";

const CHAIN_ROWS: readonly (readonly [title: string, name: keyof ChainFigures, shown: (value: number) => number])[] = [
  ["Stability", "stability", (value) => value],
  ["Coherence", "coherence", (value) => value],
  ["Phase drift", "phaseDrift", (value) => value],
  ["PoR score", "porScore", (value) => value],
  ["RMS drift of the ends", "endsMovedSquared", (square) => Math.sqrt(Math.max(0, square))],
];

/** The metrics over time, and whether the chain converges. */
export function chainAnswer(study: ChainStudy): Answer {
  const { first, halfway, last, growth, lateGrowth, iterations, chains } = study;
  const isSmoother = growth.stability.low > 0;
  const isDrifting = lateGrowth.endsMovedSquared.low > 0;
  const smooth = isSmoother ? "The chain gets smoother" : "The chain gets no smoother";
  const settles = isDrifting
    ? `${isSmoother ? "but" : "and"} does not converge: its ends drift while the score ${trend(growth.porScore)}`
    : "and its ends do not measurably drift";
  const middle = Math.ceil(iterations / 2);
  const rows = CHAIN_ROWS.map(
    ([title, name, toDisplay]) =>
      [title, ...[first, halfway, last].map((figures) => interval(figures[name], toDisplay))] as const,
  );
  return createAnswer({
    tables: [simpleTable("chain", ["After iterations", "1", count(middle), count(iterations)], rows)],
    headline: [`${smooth}, ${settles}.`],
    method: `Means of ${count(chains)} chains, with 95 % confidence intervals.`,
  });
}

function trend({ low, high }: Mean): string {
  return low > 0 ? "rises" : high < 0 ? "falls" : "stays";
}

function interval({ mean, low, high }: Mean, toDisplay: (value: number) => number): string {
  return `${decimals(toDisplay(mean))} (${decimals(toDisplay(low))} to ${decimals(toDisplay(high))})`;
}

/** Coherence before and after, and whether it separates related from unrelated pairs. */
export function vectorAnswer(study: VectorStudy): Answer {
  const { related, unrelated, isGiven } = study;
  const before = areDisjoint(related.coherenceBefore, unrelated.coherenceBefore);
  const after = areDisjoint(related.coherenceAfter, unrelated.coherenceAfter);
  const name = isGiven ? "The given vectors" : "Related vectors";
  const relatedRange = range(related.coherenceAfter);
  const unrelatedRange = range(unrelated.coherenceAfter);
  const others = relatedRange === unrelatedRange ? "and so do unrelated ones" : `unrelated ones at ${unrelatedRange}`;
  const table = simpleTable(
    "vectors",
    ["", isGiven ? "given" : "related", "unrelated"],
    [
      ["Coherence before", range(related.coherenceBefore), range(unrelated.coherenceBefore)],
      ["Coherence after", relatedRange, unrelatedRange],
      [
        "Remaining share of the distance",
        range(related.distanceLeft, twoDigits),
        range(unrelated.distanceLeft, twoDigits),
      ],
    ],
  );
  return createAnswer({
    tables: [table],
    headline: [
      `${name} end at a coherence of ${relatedRange}, ${others}: coherence ${after ? "still distinguishes them" : "cannot identify a match"}.`,
      `Before the first step it ${before ? "distinguished" : "did not distinguish"} them.`,
    ],
    method:
      "Unrelated pairs are the same vectors with the components of the second one shuffled. Ranges are minimum to maximum.",
  });
}

/** Whether two ranges are disjoint at the displayed precision. */
function areDisjoint(range: Range, other: Range): boolean {
  const toDisplay = (value: number) => Number(decimals(value));
  return toDisplay(range.lowest) > toDisplay(other.highest) || toDisplay(other.lowest) > toDisplay(range.highest);
}

function range({ lowest, highest }: Range, format = decimals): string {
  const low = format(lowest);
  const high = format(highest);
  return low === high ? low : `${low} to ${high}`;
}

const twoDigits = (value: number): string => value.toPrecision(2);

/** The scores by task, and how little the texts contribute to them. */
export function gainAnswer({ tasks, meanGain, meanTotal, withoutTexts }: GainStudy): Answer {
  const total = decimals(meanTotal);
  const emptyTotal = decimals(withoutTexts.meanTotal);
  const unscored = tasks.filter(({ soloScore }) => soloScore === 0).length;
  const zeros =
    unscored === 0
      ? []
      : [`${count(unscored)} of ${count(tasks.length)} solo scores are 0, for which the gain is defined as 0.`];
  const rows = tasks.map(
    (task) =>
      [
        task.task,
        ...[task.soloScore, task.taskScore, task.harmonicScore, task.driftScore, task.porTotal].map(decimals),
        number(task.porGain * 100),
      ] as const,
  );
  return createAnswer({
    tables: [
      simpleTable("gain", ["Task", "Solo", "Alternating", "Harmony", "No drift", "Total", "Gain, %"], rows, {
        notes: zeros,
      }),
    ],
    headline: [
      `By the published formula, two alternating models gain ${number(100 * meanGain)} % over one.`,
      `If every answer were empty, the gain would be the same, and the total score ${emptyTotal === total ? "too" : `${emptyTotal} instead of ${total}`}: the formula counts turns and the length difference between the texts of a turn.`,
    ],
  });
}

function decimals(value: number): string {
  return value.toFixed(3).replace(/^-(?=0\.000$)/, "");
}
