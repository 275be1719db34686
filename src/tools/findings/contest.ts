/** Paired comparisons of lifetime, with the winner of their conclusion. */
import assert from "node:assert/strict";
import { concludeStudy } from "../../study/conclusion/conclusion.ts";
import type { Entry } from "../../study/conclusion/decision.ts";
import { isEqualError } from "../../study/error-metric.ts";
import { type Estimate, estimateMetric, estimateRatio, ratioEstimate, valuesBySeed } from "../../study/estimate.ts";
import type { MatchTarget } from "../../study/matching.ts";
import { type Arm, type Parameters, parametersOf, type Study } from "../../study/study.ts";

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
  /** `null` if no setting of the rival reaches the target. `ratio` is then a lower bound: it uses the rival's longest-lived setting. */
  readonly rivalDays: Value | null;
  readonly ratio: Value;
  readonly winner: Winner;
}

export type Winner = "Resonance" | "rival" | "tie" | "not known";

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

/** Draws the conclusion for two protocols at one combination of factors. */
function conclude(
  study: Study,
  at: MatchTarget | null,
  names: readonly [resonance: string, rival: string],
  where: Parameters,
) {
  const arms = names.flatMap((name) => findArms(study, name, where));
  const [{ outcome, entries }, ...others] = concludeStudy({ ...study, arms }, { at }).groups;
  assert.equal(others.length, 0, `${study.title}: several combinations at ${JSON.stringify(where)}.`);
  const [own, rival] = names.map((name) => entries.find(({ arm }) => arm.protocol === name)!);
  const misses = ({ limits }: Entry) => limits.some(({ status }) => status === "missed");
  assert.ok(!misses(own), `${study.title}: ${names[0]} misses the target.`);
  const first = entries[0] === own ? "Resonance" : "rival";
  return {
    arm: own.arm,
    resonanceDays: toValue(own.value),
    rivalDays: misses(rival) ? null : toValue(rival.value),
    ratio: ratioOf(own.arm, rival.arm),
    winner: ({ winner: first, tie: "tie", undecided: "not known", none: "not known" } as const)[outcome],
  };
}

/** Compares two protocols without swept filters. @throws unless their errors count as equal */
export function compareFixed(study: Study, resonance: string, rival: string, where: Parameters = {}): Contest {
  const metric = "overallNrmse";
  const arms = [resonance, rival].map((name) => findArm(study, name, where));
  const [own, other] = arms.map((arm) => meanOf(arm, metric));
  assert.ok(isEqualError(metric, own, other), `The errors of ${resonance} and ${rival} differ.`);
  const { arm: _, ...contest } = conclude(study, null, [resonance, rival], where);
  return { at: { metric, value: own.mean }, ...contest };
}

/** Compares the protocol `resonance` with a rival where their curves reach a target, as `report --at` does. */
export function compareCurves(study: Study, at: MatchTarget, rival: string, where: Parameters = {}): Contest {
  const { arm: resonance, ...contest } = conclude(study, at, ["resonance", rival], where);
  if (contest.rivalDays !== null) return { at, ...contest };
  const lifetimes = findArms(study, rival, where).map((arm) => valuesBySeed(arm, LIFETIME));
  const longest = study.seeds.map((_, seed) => Math.max(...lifetimes.map((bySeed) => bySeed[seed]!)));
  const ratio = toValue(ratioEstimate(valuesBySeed(resonance, LIFETIME), longest, "student"));
  return { at, ...contest, ratio };
}
