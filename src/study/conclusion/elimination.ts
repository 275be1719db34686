/** Early elimination: finds arms so clearly beaten that more seeds would change neither the conclusion nor a reported figure. */
import { isClearlyWorse } from "../../run/statistics/paired-comparison.ts";
import { type Side, sideOf } from "../candidates.ts";
import type { Arm, Study } from "../study.ts";
import { type CostMetric, logCostRatios, meanCost } from "./cost-metric.ts";
import { groupByFactors, toComparableStudy } from "./factor-groups.ts";
import { poseQuestion } from "./question.ts";
import {
  type BestReliability,
  bestReliability,
  checkReliabilityTarget,
  type MayMiss,
  pooledMissRate,
  sumReliability,
} from "./reliability-target.ts";
import { buildSuppressionMap } from "./suppression-map.ts";

const PERFECT: BestReliability = { pdr: 1, missed: 0 };
const CANDIDATES_COMPARED = 2;
/** Outputs quote the ratio between the first two of these that a study has, however far behind they are. */
const SIDES: readonly Side[] = ["MQTT", "Resonance", "other"];

/**
 * Returns the ids of arms that need no more seeds.
 * An arm is beaten if, on each of at least `minSeeds` seeds, another arm of its candidate, or arms of two other candidates, cost far less
 * and meet the reliability target even relative to a perfect arm. A remaining arm must miss no more alarms, and removing arms must not
 * change which others meet the target.
 * Empty if the study reports figures for every arm: expectations, sensitivity analysis or a suppression map. Likewise with stated
 * limits or an objective that is no cost.
 */
export function findBeatenArms(study: Study, minSeeds: number): ReadonlySet<string> {
  const needsAllArms =
    study.expect !== undefined || study.flip !== undefined || buildSuppressionMap(study) !== undefined;
  const {
    objective: { kind },
    limits,
    mayMiss,
  } = poseQuestion(study);
  if (needsAllArms || limits.length > 0 || kind === "other") return new Set();
  const groups = groupByFactors(toComparableStudy(study).arms.filter(({ readsTruth }) => !readsTruth));
  // Runs that several groups or protocols share go on while any of them needs them.
  const needed = new Set(
    groups.flatMap((arms) => {
      const beaten = new Set(beatenAmong(arms, kind, mayMiss, minSeeds));
      return arms.flatMap(({ id, sameAs = id }) => (beaten.has(id) ? [] : sameAs));
    }),
  );
  return new Set(groups.flat().flatMap(({ id, sameAs = id }) => (needed.has(sameAs) ? [] : sameAs)));
}

function beatenAmong(arms: readonly Arm[], kind: CostMetric, mayMiss: MayMiss, minSeeds: number): readonly string[] {
  const isOneProtocol = arms.every(({ protocol }) => protocol === arms[0].protocol);
  const candidateOf = ({ id, protocol }: Arm): string => (isOneProtocol ? id : protocol);
  const quotedSides = SIDES.filter((side) => arms.some((arm) => sideOf(arm) === side)).slice(0, 2);
  const meetsTarget = (arm: Arm, best: BestReliability) => !checkReliabilityTarget(sumReliability(arm), best, mayMiss);
  const eligible = arms.filter((arm) => meetsTarget(arm, PERFECT));
  const best = bestPerCandidate(eligible, candidateOf, kind);
  const isOutclassed = (arm: Arm): boolean => {
    const candidate = candidateOf(arm);
    const isBetter = (other: Arm) => isClearlyWorse(logCostRatios(arm, other, [...arm.worlds.keys()], kind), minSeeds);
    if (best.some((other) => candidateOf(other) === candidate && isBetter(other))) return true;
    const side = sideOf(arm);
    if (quotedSides.includes(side) && !best.some((other) => sideOf(other) === side && isBetter(other))) return false;
    const rivals = best.filter((other) => candidateOf(other) !== candidate).slice(0, CANDIDATES_COMPARED);
    return rivals.length === CANDIDATES_COMPARED && rivals.every(isBetter);
  };
  const beaten = new Set(arms.filter(isOutclassed));
  const remaining = arms.filter((arm) => !beaten.has(arm));
  // The same arms must meet the target if a perfect arm were added.
  const reference = bestReliability(remaining.map((arm) => sumReliability(arm)));
  if (remaining.some((arm) => meetsTarget(arm, reference) !== eligible.includes(arm))) return [];
  return [...beaten].filter((arm) => remaining.some((other) => missesNoMore(other, arm))).map(({ id }) => id);
}

/** Compared on the seeds of `other`. */
function missesNoMore(arm: Arm, other: Arm): boolean {
  const positions = [...other.worlds.keys()].filter((position) => other.worlds[position] !== undefined);
  return pooledMissRate(sumReliability(arm, positions)) <= pooledMissRate(sumReliability(other, positions));
}

/** The cheapest arm of each candidate, cheapest first. */
function bestPerCandidate(arms: readonly Arm[], candidateOf: (arm: Arm) => string, kind: CostMetric): readonly Arm[] {
  const costs = arms.map((arm) => ({ arm, cost: meanCost(arm, kind) }));
  const sorted = costs.toSorted((a, b) => a.cost - b.cost).map(({ arm }) => arm);
  return [...Map.groupBy(sorted, candidateOf).values()].map(([first]) => first);
}
