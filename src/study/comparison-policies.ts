/**
 * Every rule for "is A better than B?", side by side. Cheap questions use few seeds and therefore wider margins. All thresholds are our
 * choices.
 */
import { sumBy } from "../../models/base/sums.ts";

export interface Policy {
  /** Smaller differences are ties. */
  readonly margin: number;
  /** The margin is a share of the larger or the smaller value, or in the metric's own unit. */
  readonly scale: "larger" | "smaller" | "absolute";
  /** For per-seed values: whether the signs of the paired differences support a result. */
  readonly isConsistent?: (signs: readonly number[]) => boolean;
}

const isUnanimous = (signs: readonly number[]): boolean => new Set(signs).size === 1;

export const POLICIES = {
  /**
   * Protocols in a study. All see the same samples and losses, which removes most of the variance; a few per cent remain from the seed and
   * from boards that deviate from data-sheet currents. A certain result also needs the confidence sequence of `comparePaired`.
   */
  conclusion: { margin: 0.05, scale: "larger" },
  /** Settings of one protocol. Among ties the one with the fewest missed alarms wins, so the margin is narrow. */
  tuning: { margin: 0.02, scale: "smaller" },
  /** Radios, by the median lifetime of four seeds and without an interval. The margin is that of a conclusion, for the same reason. */
  radio: { margin: 0.05, scale: "larger" },
  /** Radios under a variation. One seed cannot resolve small differences. */
  radioVariation: { margin: 0.1, scale: "larger" },
  /** The recommended protocol against the best under a variation. One seed cannot resolve small differences. */
  protocolVariation: { margin: 0.1, scale: "smaller" },
  /** PDR of two mesh configurations. Less than two percentage points do not matter, and there are too few seeds for an interval. */
  meshDelivery: { margin: 0.02, scale: "absolute", isConsistent: isUnanimous },
  /** Network lifetime of two mesh configurations, likewise. */
  meshLifetime: { margin: 0.02, scale: "smaller", isConsistent: isUnanimous },
  /**
   * Answer times of inference strategies. Two thirds of published clusters were predicted within a factor of 1.2, and most of the others were
   * slower than predicted.
   */
  cluster: { margin: 0.2, scale: "smaller" },
  /** For sorting, where ties must be transitive. */
  exact: { margin: 0, scale: "absolute" },
} as const satisfies { readonly [name: string]: Policy };

/** One value, or a value per seed with `undefined` where there is none. */
export type ValuesBySeed = number | readonly (number | undefined)[];

/** Returns the values of the seeds that both have. */
export function pairBySeed(a: ValuesBySeed, b: ValuesBySeed): readonly (readonly [a: number, b: number])[] {
  const others = [b].flat();
  return [a].flat().flatMap((value, seed) => {
    const other = others[seed];
    return value === undefined || other === undefined ? [] : [[value, other] as const];
  });
}

/** Returns −1 if `a` is less than `b` under the policy, 1 if it is greater, otherwise 0. Per-seed values are compared by their means. */
export function compare(a: ValuesBySeed, b: ValuesBySeed, { margin, scale, isConsistent }: Policy): -1 | 0 | 1 {
  const pairs = pairBySeed(a, b);
  const mean = (side: 0 | 1) => sumBy(pairs, (pair) => pair[side]) / pairs.length;
  const low = Math.min(mean(0), mean(1));
  const high = Math.max(mean(0), mean(1));
  const isBeyondMargin = {
    larger: low < (1 - margin) * high,
    smaller: high > (1 + margin) * low,
    absolute: high > low && high - low >= margin,
  }[scale];
  if (!isBeyondMargin || isConsistent?.(pairs.map(([value, other]) => Math.sign(value - other))) === false) return 0;
  return mean(0) < mean(1) ? -1 : 1;
}
