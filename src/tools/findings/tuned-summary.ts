/** What is stored of a tuned study: its conclusion, its conditions, its searches and its curves of living nodes. */
import { buildSurvivalPlot } from "../../features/plot/index.ts";
import { concludeStudy } from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import type { Study } from "../../study/study.ts";
import { summariseConclusion } from "./conclusion-summary.ts";
import { findArm, ratioOf } from "./contest.ts";

export const [MESSAGES, BYTES, MEDIAN_LIFE] = ["transmissions", "bytesOnAir", "lifeDays.median"];

/** Enough for a figure. Our choice. */
const STEPS_MAX = 60;

/** The mean share of living nodes and its interval, by protocol. Each value holds until the next day in the list. */
export function summariseLivingNodes(study: Study) {
  const curves = buildSurvivalPlot(concludeStudy(study)).curves.filter(({ metric }) => metric === "alive");
  return curves.map(({ protocol, points }) => {
    const stride = Math.ceil(points.length / STEPS_MAX);
    const kept = points.filter((_, i) => i % stride === 0 || i === points.length - 1);
    return {
      protocol,
      days: kept.map(({ days }) => days),
      mean: kept.map(({ estimate }) => estimate.mean),
      low: kept.map(({ estimate }) => estimate.interval?.low ?? estimate.mean),
      high: kept.map(({ estimate }) => estimate.interval?.high ?? estimate.mean),
    };
  });
}

/** @throws if the study is incomplete */
export function summariseTunedStudy(study: Study) {
  const { choosingSeeds, searches } = study.search!;
  const summary = summariseConclusion(study, [MESSAGES, BYTES, MEDIAN_LIFE]);
  const ranked = Object.keys(summary.groups[0].protocols).map((name) => findArm(study, name));
  const routed = ranked.find(({ protocol }) => protocol === "mqtt-sn");
  return {
    ...summary,
    choosingSeeds,
    searches: searches.map(({ protocol, runs, isBudgetSpent }) => ({ protocol, runs, isBudgetSpent })),
    /** The mean length of MQTT-SN's routes. */
    hops: routed && estimateMetric(routed, "routeHops.mean", "student")?.mean,
    /** Each protocol's lifetime divided by that of each later one, paired by seed. */
    ratios: ranked.flatMap((arm, rank) =>
      ranked.slice(rank + 1).map((other) => ({ of: arm.protocol, to: other.protocol, ...ratioOf(arm, other) })),
    ),
    conditions: (study.conditions ?? []).map(({ name, leftOut, cutOutNodes, outcomes }) => ({
      name,
      leftOut,
      cutOutNodes,
      outcomes: outcomes.map(({ protocol, status, missed, objective }) => ({ protocol, status, missed, objective })),
    })),
  };
}

export type TunedSummary = ReturnType<typeof summariseTunedStudy>;
