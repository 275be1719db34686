/** Early elimination: finds arms so clearly beaten that more seeds would change neither the conclusion nor a reported figure. */
import { isFarMore } from "../experiment/statistics/far-more.ts";
import type { Arm, Study } from "../experiment/sweep/study.ts";
import type { ChoiceRule } from "./choice.ts";
import { comparable } from "./comparable.ts";
import { type Contest, contestOf } from "./contest.ts";
import { ratiosOf } from "./finding.ts";
import { groupsOf } from "./groups.ts";
import { type Kind, kindOf, meanNeedOf } from "./need.ts";
import { type Best, bestOf, failingOf, type MayMiss, missedShare, type Service, serviceIn } from "./service.ts";
import { silenceMapOf } from "./silence-map.ts";

const PERFECT: Best = { delivered: 1, missed: 0 };
const COMPARED = 2;

/**
 * Returns the ids of arms that need no more seeds.
 * An arm is beaten if, on each of at least `worlds` seeds, another arm of its contestant, or arms of two other contestants, cost far less
 * and meet the reliability target even relative to a perfect arm. A remaining arm must miss no more alarms, and removing arms must not
 * change which others meet the target.
 * Empty if the study reports figures for every arm: expectations, sensitivity analysis or a suppression map.
 */
export function beatenIn(study: Study, worlds: number): ReadonlySet<string> {
  const isOfFigures = study.expect !== undefined || study.flip !== undefined || silenceMapOf(study) !== undefined;
  if (isOfFigures) return new Set();
  const kind = kindOf(study);
  const groups = groupsOf(comparable(study).arms.filter(({ readsTruth }) => !readsTruth));
  return new Set(groups.flatMap((arms) => beatenAmong(arms, { kind, worlds, mayMiss: study.verdict?.mayMiss })));
}

interface Rule extends ChoiceRule {
  readonly worlds: number;
}

function beatenAmong(arms: readonly Arm[], { kind, worlds, mayMiss }: Rule): readonly string[] {
  const contest = contestOf(arms);
  const able = arms.filter((arm) => failingOf(serviceIn(arm), PERFECT, mayMiss) === undefined);
  const best = bestOfEach(able, contest, kind);
  const isOutclassed = (arm: Arm): boolean => {
    const own = contest.of(arm);
    const isBetter = (other: Arm) => isFarMore(ratiosOf(arm, other, [...arm.worlds.keys()], kind), worlds);
    if (best.some((other) => contest.of(other) === own && isBetter(other))) return true;
    // MQTT and Resonance are compared however far apart they are.
    if (contest.isOfSides && own !== "other") return false;
    const rivals = best.filter((other) => contest.of(other) !== own).slice(0, COMPARED);
    return rivals.length === COMPARED && rivals.every(isBetter);
  };
  const beaten = new Set(arms.filter(isOutclassed));
  const left = arms.filter((arm) => !beaten.has(arm));
  if (!isMeasuredAlike(left, mayMiss)) return [];
  return [...beaten].filter((arm) => left.some((other) => isAsAttentive(other, arm))).map(({ id }) => id);
}

/** Whether the same arms would meet the target if a perfect arm were added. */
function isMeasuredAlike(arms: readonly Arm[], mayMiss: MayMiss): boolean {
  const services = arms.map((arm) => serviceIn(arm));
  const best = bestOf(services);
  const isAble = (service: Service, beside: Best) => failingOf(service, beside, mayMiss) === undefined;
  return services.every((service) => isAble(service, best) === isAble(service, PERFECT));
}

/** Compared on the seeds of `other`. */
function isAsAttentive(one: Arm, other: Arm): boolean {
  const positions = [...other.worlds.keys()].filter((position) => other.worlds[position] !== undefined);
  return missedShare(serviceIn(one, positions)) <= missedShare(serviceIn(other, positions));
}

/** The cheapest arm of each contestant, cheapest first. */
function bestOfEach(arms: readonly Arm[], { of }: Contest, kind: Kind): readonly Arm[] {
  const needs = arms.map((arm) => ({ arm, need: meanNeedOf(arm, kind) }));
  const sorted = needs.toSorted((a, b) => a.need - b.need).map(({ arm }) => arm);
  return [...Map.groupBy(sorted, of).values()].map(([first]) => first!);
}
