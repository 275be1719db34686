/** Paired comparisons of lifetime, and the rule that names a winner. */
import assert from "node:assert/strict";
import { isEqualError } from "../../src/study/error-metric.ts";
import { type Estimate, estimateMetric, estimateRatio, ratioEstimate, valuesBySeed } from "../../src/study/estimate.ts";
import { compareAt, type MatchTarget } from "../../src/study/matched-comparison.ts";
import { type Arm, type Parameters, parametersOf, type Study } from "../../src/study/study.ts";

export const LIFETIME = "lifeDays.firstDead";
/** Lifetimes within this factor count as equal, as in docs/statistics.md. */
export const TIE_FACTOR = 1.05;

/** A mean over seeds with its 95 % confidence interval. */
export interface Value {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** Resonance against one rival at equal error. */
export interface Contest {
  readonly at: MatchTarget;
  readonly resonanceDays: Value;
  /** `null` if the rival misses the target in some seed. `ratio` is then a lower bound: it uses the rival's longest-lived setting. */
  readonly rivalDays: Value | null;
  readonly ratio: Value;
}

export type Winner = "Resonance" | "rival" | "tie" | "not known";

export function chooseWinner({ ratio: { low, high }, rivalDays }: Pick<Contest, "ratio" | "rivalDays">): Winner {
  const isBound = rivalDays === null;
  if (!isBound && low >= 1 / TIE_FACTOR && high <= TIE_FACTOR) return "tie";
  if (low > 1) return "Resonance";
  return high < 1 && !isBound ? "rival" : "not known";
}

function toValue(estimate: Estimate | undefined): Value {
  assert.ok(estimate?.interval, "A result has no confidence interval.");
  return { mean: estimate.mean, ...estimate.interval };
}

export const meanOf = (arm: Arm, metric = LIFETIME): Value => toValue(estimateMetric(arm, metric, "student"));

export const ratioOf = (arm: Arm, baseline: Arm, metric = LIFETIME): Value =>
  toValue(estimateRatio(arm, baseline, metric, "student"));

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

function toContest(at: MatchTarget, resonance: Arm, rival: Arm): Contest {
  return { at, resonanceDays: meanOf(resonance), rivalDays: meanOf(rival), ratio: ratioOf(resonance, rival) };
}

/** Compares two protocols without swept filters. @throws unless their errors count as equal */
export function compareFixed(study: Study, resonance: string, rival: string, where: Parameters = {}): Contest {
  const metric = "overallNrmse";
  const arms = [resonance, rival].map((name) => findArm(study, name, where));
  const [own, other] = arms.map((arm) => meanOf(arm, metric));
  assert.ok(isEqualError(metric, own, other), `The errors of ${resonance} and ${rival} differ.`);
  return toContest({ metric, value: own.mean }, arms[0], arms[1]);
}

/** Compares the protocol `resonance` with a rival where their curves reach a target, as `report --at` does. */
export function compareCurves(study: Study, at: MatchTarget, rival: string, where: Parameters = {}): Contest {
  const matched = compareAt(study, at).study;
  const resonance = findArm(matched, "resonance", where);
  if (findArms(matched, rival, where).length > 0) return toContest(at, resonance, findArm(matched, rival, where));
  const lifetimes = findArms(study, rival, where).map((arm) => valuesBySeed(arm, LIFETIME));
  const longest = study.seeds.map((_, seed) => Math.max(...lifetimes.map((bySeed) => bySeed[seed]!)));
  const ratio = toValue(ratioEstimate(valuesBySeed(resonance, LIFETIME), longest, "student"));
  return { at, resonanceDays: meanOf(resonance), rivalDays: null, ratio };
}
