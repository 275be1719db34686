/** Means and paired ratios of a study's results. */
import assert from "node:assert/strict";
import { type Estimate, estimateMetric, estimateRatio } from "../../study/estimate.ts";
import { type Arm, type Parameters, parametersOf, type Study } from "../../study/study.ts";

const LIFETIME = "lifeDays.firstDead";
/** Lifetimes within this factor count as equal, as in docs/reference/conclusion.md. */
export const TIE_FACTOR = 1.05;

/** A mean over seeds with its 95 % confidence interval. */
export interface Value {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** A mean, with its interval if it has one. */
export type Quantity = Pick<Value, "mean"> & Partial<Value>;

/** @throws if the estimate has no interval */
export function toValue(estimate: Estimate | undefined): Value {
  assert.ok(estimate?.interval, "A result has no confidence interval.");
  return { mean: estimate.mean, ...estimate.interval };
}

export const meanOf = (arm: Arm, metric = LIFETIME): Value => toValue(estimateMetric(arm, metric, "student"));

export const ratioOf = (arm: Arm, baseline: Arm, metric = LIFETIME): Value =>
  toValue(estimateRatio(arm, baseline, metric, "student"));

/** One protocol's lifetime divided by another's, paired by seed. */
export type PairRatio = Value & { readonly of: string; readonly to: string };

/** Each arm's lifetime divided by that of each later one. */
export const listRatios = (arms: readonly Arm[]): readonly PairRatio[] =>
  arms.flatMap((arm, rank) =>
    arms.slice(rank + 1).map((other) => ({ of: arm.protocol, to: other.protocol, ...ratioOf(arm, other) })),
  );

function findArms({ arms }: Study, protocol: string, where: Parameters): readonly Arm[] {
  const matches = (arm: Arm) => Object.entries(where).every(([path, value]) => parametersOf(arm)[path] === value);
  return arms.filter((arm) => arm.protocol === protocol && matches(arm));
}

/** @throws unless exactly one arm matches */
export function findArm(study: Study, protocol: string, where: Parameters = {}): Arm {
  const arms = findArms(study, protocol, where);
  assert.equal(arms.length, 1, `${study.title}: ${arms.length} results for ${protocol} at ${JSON.stringify(where)}.`);
  return arms[0];
}
