/** The arms that share one combination of factor values, and are ranked against each other. */
import type { Arm, Parameters, Study } from "../../src/experiment/sweep/study.ts";
import { lifeRange } from "../../src/verdict/answer.ts";
import { AS_LITTLE } from "../../src/verdict/choice.ts";
import type { Finding } from "../../src/verdict/finding.ts";
import { groupsOf } from "../../src/verdict/groups.ts";
import { type Kind, needOf } from "../../src/verdict/need.ts";
import { failuresIn, inOrder, type Unable } from "../../src/verdict/order.ts";
import { missedShare, serviceIn } from "../../src/verdict/service.ts";
import { typicalOf } from "../../src/verdict/spread.ts";
import type { Verdict } from "../../src/verdict/verdict.ts";
import type { Gauge } from "../protocols/gauge.ts";
import { type Summary, summariesOf } from "../protocols/summary.ts";
import { SettingWords } from "./settings.ts";

export interface Site {
  /** Unique in the study; "" if no factor was varied. */
  readonly label: string;
  readonly circumstances: Parameters;
  readonly finding: Finding;
  /** In the order of the study. */
  readonly arms: readonly Summary[];
  /** The best arm of each protocol with results (all arms if there is one protocol), best first. */
  readonly best: readonly Summary[];
  /** The arms of `best` that miss the reliability target, with the reason. */
  readonly unable: ReadonlyMap<Summary, Unable>;
}

/** Groups and ranks a study's arms by factor combination, in the order of `verdict.circumstances`. */
export function sitesOf(study: Study, verdict: Verdict, gauge: Gauge): readonly Site[] {
  const words = new SettingWords(study);
  const all = new Map(summariesOf(study, gauge, words).map((one) => [one.arm, one]));
  const mayMiss = study.verdict?.mayMiss;
  return groupsOf(study.arms).map((group, i) => {
    const finding = verdict.circumstances[i]!;
    const byArm = new Map(group.map((arm) => [arm, withRange(all.get(arm)!, verdict, finding)]));
    const known = group.filter(({ worlds }) => worlds.some((world) => world !== undefined));
    const arms = inOrder(known, verdict.kind, { finding, mayMiss });
    const failures = failuresIn(arms, mayMiss);
    const able = arms.filter((arm) => !failures.has(arm));
    const best = bestOf(arms, finding, (own) => standIn(own, able, verdict.kind));
    return {
      label: words.list(group[0]!.circumstances),
      circumstances: group[0]!.circumstances,
      finding,
      arms: group.map((arm) => byArm.get(arm)!),
      best: best.map((arm) => byArm.get(arm)!),
      unable: new Map(Array.from(failuresIn(best, mayMiss), ([arm, why]) => [byArm.get(arm)!, why])),
    };
  });
}

/** Adds the lifetime interval, if lifetime is the primary metric. */
function withRange(one: Summary, { kind }: Verdict, { judging }: Finding): Summary {
  return kind === "firstBattery" ? { ...one, range: lifeRange(one.arm, judging) } : one;
}

/**
 * @param arms in ranked order
 * @param bestSetting picks the best setting of a protocol that the sequential test did not compare
 */
function bestOf(arms: Study["arms"], { rivals, third }: Finding, standIn: (own: Study["arms"]) => Arm): Study["arms"] {
  if (new Set(arms.map(({ protocol }) => protocol)).size === 1) return arms;
  const chosen = [...rivals.map(({ arm }) => arm), ...(third === undefined ? [] : [third.arm])];
  const byProtocol = Map.groupBy(arms, ({ protocol }) => protocol);
  const best = new Set([...byProtocol.values()].map((own) => own.find((one) => chosen.includes(one)) ?? standIn(own)));
  return arms.filter((arm) => best.has(arm));
}

/**
 * The sequential test's rule: of the settings that meet the target and cost about as little as the best, the one that misses fewest alarms.
 */
function standIn(own: Study["arms"], able: readonly Arm[], kind: Kind): Arm {
  const [first] = own as [Arm];
  if (!able.includes(first)) return first;
  const need = (arm: Arm) => typicalOf(arm, (world) => needOf(world, kind))!;
  const most = AS_LITTLE * need(first);
  const alike = own.filter((one) => able.includes(one) && need(one) <= most);
  return alike.reduce((least, one) => (missedShare(serviceIn(one)) < missedShare(serviceIn(least)) ? one : least));
}
