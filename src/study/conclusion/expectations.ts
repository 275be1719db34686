/** Tests a scenario's `expect` assertions statistically over a study's runs. */

import { appliesTo, evaluateExpectation, HOLDS } from "../../run/expect/check.ts";
import { type Expectation, parseExpectations } from "../../run/expect/parse-expectation.ts";
import { bisectFirst } from "../../run/statistics/bisect.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import { type BoundErrors, proportionBounds } from "../../run/statistics/proportion-sequence.ts";
import type { Estimate } from "../estimate.ts";
import { quartiles } from "../quartiles.ts";
import { type Arm, completedRuns, type Parameters, parametersOf, type Study } from "../study.ts";
import { STUDY_ALPHA } from "./conclusion.ts";
import { type LimitStatus, toLimit } from "./question.ts";
import { createBaselineFinder, judgePaired, type RelativeLimit } from "./relative-limits.ts";

/** `open`: not yet certain. */
export type ExpectedOutcome = "met" | "not met" | "open";

/** The outcome of an expectation for one arm. */
export interface ExpectedOfArm {
  readonly protocol: string;
  /** The arm's swept values. */
  readonly settings: Parameters;
  readonly outcome: ExpectedOutcome;
  /** Number of runs in which it holds; unknown counts as not holding. */
  readonly holds: number;
  readonly worlds: number;
  /** Confidence bounds on the fraction of runs in which it holds. */
  readonly share: Interval;
  /** Median of the known values, in the expectation's unit. */
  readonly typical: number | null;
  /** Set if that is a worst-case value. */
  readonly isAtWorst?: true;
  /** Why the value is unknown, for the first such run. */
  readonly why?: string;
  /** For a relative expectation: the arm's value minus the factor times the other protocol's, paired by seed, in the metric's own unit. */
  readonly difference?: Estimate;
  /** The protocol from which that is measured. */
  readonly baseline?: string;
}

/** The outcome of an expectation over all arms. */
export interface StudyExpectation {
  /** As written in the scenario. */
  readonly text: string;
  readonly outcome: ExpectedOutcome;
  /** Required fraction of runs. A relative expectation ignores it, since it is judged by `difference`. */
  readonly wanted: number;
  /** Present if it is relative: its metric's path, and the bound on the difference in that metric's own unit. */
  readonly relative?: { readonly metric: string; readonly factor: number; readonly offset: number };
  readonly limit: number;
  readonly unit: string;
  /** Anytime-valid error probability of the outcome. */
  readonly error: number;
  readonly protocols: readonly ExpectedOfArm[];
}

const WORST_FIRST: readonly ExpectedOutcome[] = ["not met", "open", "met"];

type ExpectingStudy = Pick<Study, "expect" | "arms" | "isUntilCertain">;

/** Evaluates each expectation. It is met only if met by every arm that it applies to. */
export function evaluateExpectations(study: ExpectingStudy): readonly StudyExpectation[] {
  return parseExpectations(study.expect).flatMap((expectation) => {
    const matchingArms = study.arms.filter(({ protocol }) => appliesTo(expectation, protocol));
    if (matchingArms.length === 0) return [];
    // A false "met" needs an error in one particular arm; a false "not met" can come from any, hence the Bonferroni correction.
    const errors = { low: STUDY_ALPHA, high: STUDY_ALPHA / matchingArms.length };
    const { relation, ...stated } = toLimit(expectation);
    const protocols = relation
      ? evaluatePaired({ ...stated, relation }, matchingArms, study, errors)
      : matchingArms.map((arm) => evaluateArm(expectation, arm, errors));
    const relative = relation && {
      relative: { metric: stated.metric, factor: relation.factor, offset: relation.offset },
    };
    const { text, worlds: wanted, limit, unit } = expectation;
    const outcome = WORST_FIRST.find((worst) => protocols.some((arm) => arm.outcome === worst))!;
    return [{ text, outcome, wanted, ...relative, limit, unit: unit.word, error: STUDY_ALPHA, protocols }];
  });
}

/** The path of the metric that an expectation judges at its worst, if it has one. */
export function findWorstCaseMetric(text: string): string | undefined {
  return parseExpectations([text]).at(0)?.metric.atWorst;
}

/** Whether no expectation is open. */
export function areExpectationsDecided(expectations: readonly StudyExpectation[]): boolean {
  return expectations.every(({ outcome }) => outcome !== "open");
}

const MAX_FORECAST_SEEDS = 10_000;

/** Minimum number of further seeds to settle an expectation, if it holds in all of them or its differences stay as they are; `undefined` if it is settled or needs too many. */
export function seedsToDecide({ outcome, wanted, relative, error, protocols }: StudyExpectation): number | undefined {
  if (outcome !== "open") return undefined;
  if (relative !== undefined) {
    const open = protocols.filter((arm) => arm.outcome === "open");
    const more = open.reduce((most, { difference }) => Math.max(most, seedsToSeparate(difference, relative.offset)), 1);
    return more <= MAX_FORECAST_SEEDS ? more : undefined;
  }
  const isMet = (extraSeeds: number) =>
    protocols.every(({ holds, worlds }) => {
      const counts = { holds: holds + extraSeeds, worlds: worlds + extraSeeds };
      return proportionBounds(counts, { low: error, high: error }).low >= wanted;
    });
  let upperBound = 1;
  while (!isMet(upperBound)) {
    upperBound *= 2;
    if (upperBound > MAX_FORECAST_SEEDS) return undefined;
  }
  return bisectFirst(Math.floor(upperBound / 2), upperBound, isMet);
}

/** The further seeds after which an interval would exclude a bound, if the mean and the spread stayed as they are. */
function seedsToSeparate(difference: Estimate | undefined, bound: number): number {
  if (difference?.interval === undefined) return Number.POSITIVE_INFINITY;
  const { mean, interval, n } = difference;
  return Math.ceil(n * ((interval.high - interval.low) / 2 / (mean - bound)) ** 2) - n;
}

const OUTCOMES: { readonly [status in LimitStatus]: ExpectedOutcome } = {
  met: "met",
  missed: "not met",
  borderline: "open",
};

function evaluatePaired(
  limit: RelativeLimit,
  limited: readonly Arm[],
  { arms, isUntilCertain }: ExpectingStudy,
  errors: BoundErrors,
): readonly ExpectedOfArm[] {
  const baselineOf = createBaselineFinder(limit, { candidates: arms, seedSets: [arms] });
  return limited.map((arm) => {
    const baseline = baselineOf(arm);
    const paired = baseline && judgePaired(arm, baseline, limit, isUntilCertain ? "anytime-valid" : "student");
    const { bySeed = [] } = paired ?? {};
    const holds = bySeed.filter((value) => HOLDS[limit.comparison](value, limit.relation.offset)).length;
    const counts = { holds, worlds: bySeed.length };
    // The runs that failed may be those that would have missed.
    const status = paired === undefined || (arm.hasFailed && paired.status === "met") ? "borderline" : paired.status;
    return {
      protocol: arm.protocol,
      settings: parametersOf(arm),
      outcome: OUTCOMES[status],
      ...counts,
      share: proportionBounds(counts, errors),
      typical: null,
      ...(paired
        ? { difference: paired.difference, baseline: baseline.arm.protocol }
        : { why: "no seed has a value for both protocols" }),
    };
  });
}

function evaluateArm(expected: Expectation, arm: Arm, errors: BoundErrors): ExpectedOfArm {
  const values = completedRuns(arm).map((run) => evaluateExpectation(expected, run));
  const counts = { holds: values.filter(({ isMet }) => isMet).length, worlds: values.length };
  const mayHold = counts.holds + values.filter(({ isTooShort }) => isTooShort).length;
  const share = {
    ...proportionBounds(counts, errors),
    high: proportionBounds({ ...counts, holds: mayHold }, errors).high,
  };
  const { worlds: required } = expected;
  const why = values.find((value) => value.why !== undefined)?.why;
  return {
    protocol: arm.protocol,
    settings: parametersOf(arm),
    outcome: share.low >= required ? "met" : share.high < required ? "not met" : "open",
    ...counts,
    share,
    typical: quartiles(values.flatMap(({ value }) => value ?? []))?.median ?? null,
    ...(values.some(({ isAtWorst }) => isAtWorst) && { isAtWorst: true as const }),
    ...(why !== undefined && { why }),
  };
}

/** The paths of the metrics that a study's expectations name. */
export function expectedMetrics({ expect }: Pick<Study, "expect">): readonly string[] {
  return parseExpectations(expect).flatMap(({ metric }) => metric.paths);
}
