/** What is stored of a tuned study with followed lives: its conclusion, its searches and its curves of living nodes. */
import { buildSurvivalPlot } from "../../features/plot/index.ts";
import { concludeStudy } from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";
import { summariseConclusion } from "./conclusion-summary.ts";

export const SERVICE_LIFETIME = "serviceDays.tenthLost";
export const ROUTE_HOPS = "routeHops.mean";

/** Enough for a figure. Our choice. */
const STEPS_MAX = 60;

/** The mean share of living nodes and its interval, by protocol. Each value holds until the next day in the list. */
function summariseLivingNodes(study: Study) {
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
  return {
    ...summariseConclusion(study, [SERVICE_LIFETIME, ROUTE_HOPS]),
    choosingSeeds,
    searches: searches.map(({ protocol, runs, isBudgetSpent }) => ({ protocol, runs, isBudgetSpent })),
    livingNodes: summariseLivingNodes(study),
  };
}
