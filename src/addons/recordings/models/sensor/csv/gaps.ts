/** Finds the gaps of a log, and whether its rows keep a period. */

import { duration } from "../../../../../../models/base/number-format.ts";
import { sumOf } from "../../../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../../../models/base/units.ts";
import { ABSENT_PERIODS } from "../../../../../../models/sensor/sensor.ts";
import type { Recordings } from "../../recording/recording.ts";
import type { Rows } from "../../recording/rows.ts";
import { LineTally } from "../../table/line-tally.ts";

/** Gaps in a recording. */
export interface Gaps {
  /** The first line after each gap. */
  readonly lines: LineTally;
  /** The longest interval between two rows. */
  readonly longestUs: number;
  /** The share of the nodes' time that they take. */
  readonly share: number;
  /** Whether the rows are too irregular for a periodic log with outages. */
  readonly lacksPeriod: boolean;
}

/** Gaps that take more of the time than this decide the lifetimes. Our choice. */
export const MAX_GAP_SHARE = 0.5;
/** Of changes at random times, an eighth follow a gap, and those gaps take 38 % of the time. Outages are rarer. Our choices. */
const MAX_GAPS_PER_STEP = 0.05;
const MAX_OUTAGES = 2;
/** An interval keeps the period if it is this near to one, two or three periods. Our choice. */
const JITTER_PERIODS = 0.25;
/** The share of the time that the other intervals may take, apart from the outages. Between changes at random times, they take two thirds. Our choice. */
const MAX_IRREGULAR_SHARE = 0.25;

/** Finds intervals between a node's samples that exceed {@link ABSENT_PERIODS} periods, in log time. */
export function findGaps({ nodes }: Pick<Recordings, "nodes">, periodUs: number): Gaps {
  const tally = new LineTally();
  let longestUs = 0;
  let gapsUs = 0;
  let spansUs = 0;
  let steps = 0;
  let irregularUs = 0;
  let outagesUs = 0;
  for (const { timesUs, lines } of nodes) {
    if (timesUs.length === 0) continue;
    spansUs += timesUs.at(-1)! - timesUs[0];
    steps += timesUs.length - 1;
    const irregularStepsUs: number[] = [];
    for (let k = 1; k < timesUs.length; k++) {
      const stepUs = timesUs[k] - timesUs[k - 1];
      const periods = stepUs / periodUs;
      const isGap = stepUs > ABSENT_PERIODS * periodUs;
      longestUs = Math.max(longestUs, stepUs);
      if (isGap) {
        tally.add(lines[k]);
        gapsUs += stepUs;
      }
      if (isGap || Math.abs(periods - Math.max(1, Math.round(periods))) > JITTER_PERIODS) irregularStepsUs.push(stepUs);
    }
    outagesUs += sumOf(irregularStepsUs.sort((a, b) => b - a).splice(0, MAX_OUTAGES));
    irregularUs += sumOf(irregularStepsUs);
  }
  const share = gapsUs / (spansUs || 1);
  const lacksPeriod =
    share > MAX_GAP_SHARE ||
    tally.count > Math.max(MAX_OUTAGES, MAX_GAPS_PER_STEP * steps) ||
    irregularUs > MAX_IRREGULAR_SHARE * (spansUs - outagesUs);
  return { lines: tally, longestUs, share, lacksPeriod };
}

/** Asks whether the values of a log without a period hold between its rows; `undefined` for any other log. */
export function wordBetweenRowsQuestion(log: {
  readonly fileName: string;
  readonly rows: Rows;
  readonly recordings: Recordings;
  readonly gaps: Gaps;
}): string | undefined {
  const { fileName, rows, recordings, gaps } = log;
  // Several nodes' rows that are read as one have a false period, and a warning of their own.
  if (!gaps.lacksPeriod || rows.likelyNodeColumn !== undefined) return undefined;
  const [usual, longest] = [recordings.periodUs, gaps.longestUs].map((us) => duration(us / US_PER_S));
  return `The rows of ${fileName} keep no period: they are typically ${usual} apart, and up to ${longest}. Does a value hold until the next row, or are readings missing?`;
}
