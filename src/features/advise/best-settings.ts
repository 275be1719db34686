/** Selects each protocol's best settings among those tried. */

import { EQUIVALENCE_MARGIN, meanCost } from "../../study/conclusion/cost-metric.ts";
import { completedRuns } from "../../study/conclusion/quartiles.ts";
import {
  bestReliability,
  checkReliabilityTarget,
  pooledMissRate,
  sumReliability,
} from "../../study/conclusion/reliability-target.ts";
import type { Arm } from "../../study/study.ts";
import type { Choice } from "./choice.ts";
import type { Question } from "./question.ts";

/** Lifetimes within the margin are tied; the arm that misses less and reports more then wins. */
const TIE_FACTOR = 1 + EQUIVALENCE_MARGIN;

interface Chosen {
  readonly arm: Arm;
  readonly need: number;
  readonly doesWork: boolean;
}

/**
 * The best arm of each protocol. Ranks by reliability target, lifetime, fewest missed alarms, then most and earliest reports.
 * @param arms those tried, each with all its tunable settings
 */
export function bestPerProtocol(arms: readonly Arm[], question: Question): readonly Arm[] {
  return chooseBest(arms, question).map(({ arm }) => arm);
}

/** The best arm of each protocol, longest lifetime first. */
export function rankProtocols(arms: readonly Arm[], question: Question): readonly Arm[] {
  const chosen = chooseBest(arms, question);
  return chosen.toSorted((a, b) => Number(b.doesWork) - Number(a.doesWork) || a.need - b.need).map(({ arm }) => arm);
}

function chooseBest(arms: readonly Arm[], { protocols, choices, mayMiss }: Question): readonly Chosen[] {
  const tried = arms
    .filter((arm) => completedRuns(arm).length > 0)
    .map((arm) => ({
      arm,
      need: meanCost(arm, "firstBattery"),
      service: sumReliability(arm),
      rank: settingsRank(arm, choices),
    }));
  const best = bestReliability(tried.map(({ service }) => service));
  return Object.keys(protocols).flatMap((name): readonly Chosen[] => {
    const own = tried.filter(({ arm }) => arm.protocol === name);
    const able = own.filter(({ service }) => checkReliabilityTarget(service, best, mayMiss) === undefined);
    const least = Math.min(...able.map(({ need }) => need));
    const alike = able.length === 0 ? own : able.filter(({ need }) => need <= TIE_FACTOR * least);
    const [first] = alike.toSorted(
      (a, b) => pooledMissRate(a.service) - pooledMissRate(b.service) || a.rank - b.rank || a.need - b.need,
    );
    return first === undefined ? [] : [{ arm: first.arm, need: first.need, doesWork: able.length > 0 }];
  });
}

/** Position of an arm's settings in their lists. Sending every reading ranks first. */
function settingsRank({ choices: chosen }: Arm, choices: readonly Choice[]): number {
  return choices.reduce((rank, { path, values }) => {
    const place = chosen[path] === undefined ? 0 : values.indexOf(chosen[path]) + 1;
    return rank * (values.length + 1) + place;
  }, 0);
}
