/** What worlds that an answer never saw say about one of its claims, with 95 %. */
import type { Interval } from "../../../../src/run/statistics/confidence-sequence.ts";
import { wilsonInterval } from "../../../../src/run/statistics/wilson-interval.ts";
import type { ClaimedQuantity } from "../../../../src/study/conclusion/claims.ts";
import type { Measures } from "../../../../src/study/study.ts";

/** What protocols are compared by. */
export type Need = "energy" | "power" | "bytes" | "firstBattery" | "batteries";

/** An arm's results, a value for each fresh world: the same worlds for all arms. */
export type Worlds = readonly Measures[];

export interface Estimate extends Interval {
  readonly value: number;
}

/** What is asked of fresh worlds. */
export interface Asked {
  readonly quantity: ClaimedQuantity;
  readonly worlds: Worlds;
  /** Of the arm that it is compared with. */
  readonly against?: Worlds;
  readonly need: Need;
  /** Different alarms of a log that all these worlds repeat; left out where each world has its own. */
  readonly alarms?: number;
}

/** `undefined` where these worlds cannot tell: there was no alarm. */
export function estimateOf({ quantity, worlds, against, need, alarms }: Asked): Estimate | undefined {
  switch (quantity) {
    case "life":
      return medianOf(worlds.map(({ lifeDays }) => yearsOf(lifeDays?.firstDead)));
    case "halfLife":
      return medianOf(worlds.map(({ lifeDays }) => yearsOf(lifeDays?.median)));
    case "missed":
      return shareOf(
        // Without a rule of alarm there are events, but nobody knows which were missed: that is not none.
        worlds.map(({ missedEvents, events }) =>
          missedEvents === null || events === null ? { hits: 0, of: 0 } : { hits: missedEvents, of: events },
        ),
        alarms,
      );
    case "need":
      return against && medianOf(worlds.map((world, i) => quotient(needOf(world, need), needOf(against[i]!, need))));
  }
}

const DAYS_A_YEAR = 365.25;
/** Batteries that last longer make no difference to people; answers say so, and count lives beyond it as this long. */
const LIFE_MAX = 10;

/** What an arm needed in one world: J, W, B or battery changes a year. */
export function needOf(world: Measures, need: Need): number {
  switch (need) {
    case "energy":
      return world.energyJ;
    case "power":
      return world.aliveS > 0 ? world.energyJ / world.aliveS : 0;
    case "bytes":
      return world.bytesOnAir;
    case "firstBattery":
      return 1 / Math.min(LIFE_MAX, yearsOf(world.lifeDays?.firstDead));
    case "batteries":
      return 1 / Math.min(LIFE_MAX, yearsOf(world.lifeDays?.median));
  }
}

/** A life without end is `null` in results. */
function yearsOf(days: number | null | undefined): number {
  return (days ?? Number.POSITIVE_INFINITY) / DAYS_A_YEAR;
}

function quotient(a: number, b: number): number {
  return a === b ? 1 : a / b;
}

/** Probability that the interval misses the truth. */
const ERROR = 0.05;

/** The median and the sign test's interval, which holds for every distribution. Without enough values it has no end. */
export function medianOf(values: readonly number[]): Estimate | undefined {
  const sorted = values.toSorted((a, b) => (a === b ? 0 : a - b));
  const count = sorted.length;
  if (count === 0) return undefined;
  const middle = [sorted[(count - 1) >> 1]!, sorted[count >> 1]!];
  // How many values on either side may be left out: the tail of the binomial distribution with a probability of one half.
  let [left, tail, term] = [0, 2 ** -count, 2 ** -count];
  while (2 * tail <= ERROR) {
    left++;
    term *= (count - left + 1) / left;
    tail += term;
  }
  return {
    value: middle[0] === middle[1] ? middle[0]! : (middle[0]! + middle[1]!) / 2,
    low: sorted[left - 1] ?? Number.NEGATIVE_INFINITY,
    high: sorted[count - left] ?? Number.POSITIVE_INFINITY,
  };
}

interface Counted {
  readonly hits: number;
  readonly of: number;
}

/** @param different cases among those counted; left out: the worlds say how much the cases of one have in common */
function shareOf(worlds: readonly Counted[], different?: number): Estimate | undefined {
  const hits = worlds.reduce((sum, one) => sum + one.hits, 0);
  const cases = worlds.reduce((sum, one) => sum + one.of, 0);
  if (cases === 0 || different === 0) return undefined;
  const value = hits / cases;
  const interval = wilsonInterval(different === undefined ? worlds : [{ hits: value * different, of: different }]);
  return interval && { value, ...interval };
}
