/** Limits that are measured from another protocol, or from the best. They are judged by the differences on the same seeds. */

import { appliesTo, HOLDS, judgeInterval } from "../../run/expect/check.ts";
import type { ComparisonOperator } from "../../run/expect/parse-expectation.ts";
import { BEST, type Reference, subtractReference } from "../../run/expect/parse-reference.ts";
import {
  type Estimate,
  estimateMetric,
  type IntervalMethod,
  meanEstimate,
  type RunQuantity,
  unseenShare,
  valuesBySeed,
} from "../estimate.ts";
import { type Arm, armKey, completedRuns, type LimitOutcome, type Measures, parametersOf } from "../study.ts";

/** A bound of `factor` times the reference's value, plus `offset`. */
export interface Relation extends Reference {
  /** In the metric's own unit. */
  readonly offset: number;
  /** The protocols that it limits; `undefined`: all. */
  readonly about: readonly string[] | undefined;
}

export interface RelativeLimit extends RunQuantity {
  readonly comparison: ComparisonOperator;
  readonly relation: Relation;
}

/** The setting from which an arm's limit is measured. */
export interface Baseline {
  readonly arm: Arm;
  /** The bound that its mean gives. */
  readonly bound: number;
  /** Its run on the seed of a run of any arm, if it has one. */
  readonly partnerOf: (run: Measures) => Measures | undefined;
}

/** The runs from which baselines are taken. */
export interface BaselineSource {
  /** The settings that may become a baseline, on the seeds that choose it. */
  readonly candidates: readonly Arm[];
  /** Lists of arms, within each of which a position means one seed. */
  readonly seedSets: readonly (readonly Arm[])[];
  /** Narrows some candidates to those that meet all other limits. */
  readonly listEligible?: (rivals: readonly Arm[]) => readonly Arm[];
}

/** Whether a relative limit holds a protocol to it. */
export const isLimited = ({ relation }: RelativeLimit, protocol: string): boolean =>
  appliesTo({ about: relation.about, reference: relation }, protocol);

/**
 * Returns a function that finds an arm's baseline. Of the named protocol's settings that agree with the arm's, or of all at its factors,
 * that is the best eligible one in the limited metric.
 */
export function createBaselineFinder(
  limit: RelativeLimit,
  { candidates, seedSets, listEligible = (rivals) => rivals }: BaselineSource,
): (arm: Arm) => Baseline | undefined {
  const { name, factor, offset } = limit.relation;
  const own = candidates.filter((arm) => (name === BEST ? !arm.readsTruth : arm.protocol === name));
  const paths = [...new Set(own.flatMap((arm) => Object.keys(name === BEST ? arm.circumstances : parametersOf(arm))))]
    // Rivals must face the same best, so a factor that only some protocols read does not separate them.
    .filter((path) => name !== BEST || candidates.every((arm) => path in arm.circumstances));
  const places = new Map<Measures, { readonly set: number; readonly seed: number; readonly arm: Arm }>();
  for (const [set, arms] of seedSets.entries())
    for (const arm of arms)
      for (const [seed, run] of arm.worlds.entries()) if (run) places.set(run, { set, seed, arm });

  function chooseBaseline(values: readonly unknown[]): Baseline | undefined {
    const agrees = (arm: Arm): boolean => {
      const parameters = parametersOf(arm);
      return paths.every(
        (path, i) => values[i] === undefined || !(path in parameters) || parameters[path] === values[i],
      );
    };
    const rivals = own.filter(agrees);
    const eligible = rivals.length > 1 ? listEligible(rivals) : rivals;
    const sign = limit.comparison.startsWith(">") ? -1 : 1;
    const [best] = (eligible.length > 0 ? eligible : rivals)
      .flatMap((arm) => {
        const mean = estimateMetric(arm, limit, "none")?.mean;
        return mean === undefined ? [] : { arm, mean };
      })
      .sort((a, b) => sign * (a.mean - b.mean) || 0);
    if (best === undefined) return undefined;
    const runs = seedSets.map((arms) => arms.find((arm) => armKey(arm) === armKey(best.arm))?.worlds);
    const partnerOf = (run: Measures): Measures | undefined => {
      const place = places.get(run);
      return place && runs[place.set]?.[place.seed];
    };
    return { arm: best.arm, bound: factor * best.mean + offset, partnerOf };
  }

  const chosen = new Map<string, Baseline | undefined>();
  return (arm) => {
    // A view may hand in an arm without its swept values, so its runs identify it.
    const owner = places.get(completedRuns(arm)[0])?.arm;
    const parameters = Object.keys(parametersOf(arm)).length === 0 && owner ? parametersOf(owner) : parametersOf(arm);
    const values = paths.map((path) => parameters[path]);
    const key = JSON.stringify(values);
    if (!chosen.has(key)) chosen.set(key, chooseBaseline(values));
    return chosen.get(key);
  };
}

export interface PairedOutcome {
  /** The arm's value minus `factor` times the baseline's, which the limit compares with `offset`. */
  readonly difference: Estimate;
  readonly bySeed: readonly number[];
  readonly status: LimitOutcome["status"];
  readonly isMetByMean: boolean;
}

/** Judges a relative limit on the seeds in which both sides have a value; `undefined` if there are none. */
export function judgePaired(
  arm: Arm,
  { partnerOf }: Baseline,
  limit: RelativeLimit,
  method: IntervalMethod,
): PairedOutcome | undefined {
  const partners = arm.worlds.map((run) => run && partnerOf(run));
  const others = valuesBySeed({ worlds: partners }, limit);
  const bySeed = valuesBySeed(arm, limit).flatMap((value, seed) =>
    value === undefined || others[seed] === undefined ? [] : subtractReference(value, others[seed], limit.relation),
  );
  const estimate = meanEstimate(bySeed, method);
  if (estimate === undefined) return undefined;
  const { mean, interval } = estimate;
  const isMetByMean = HOLDS[limit.comparison](mean, limit.relation.offset);
  const isItself = arm.worlds.every((run, seed) => run === partners[seed]);
  if (interval === undefined || isItself) {
    const isFinal = isItself || method === "none" || !Number.isFinite(mean);
    return {
      difference: estimate,
      bySeed,
      isMetByMean,
      status: !isFinal ? "borderline" : isMetByMean ? "met" : "missed",
    };
  }
  // Two counted shares are often equal in every seed, without being certain.
  const unseen = unseenShare(arm, limit.metric);
  const low = Math.min(interval.low, mean - unseen);
  const high = Math.max(interval.high, mean + unseen);
  const status = judgeInterval({ low, high }, limit.comparison, limit.relation.offset);
  return { difference: { ...estimate, interval: { low, high } }, bySeed, status, isMetByMean };
}
