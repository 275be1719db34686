/** Estimates the time of a tuned sweep's stages, from a timed run of each protocol's starting values. */

import { meanOf, sumOf } from "../../../../models/base/sums.ts";
import { FINAL_SEEDS } from "../../../study/search/large-sites.ts";
import { settingsAt } from "../../../study/search/pattern-search.ts";
import { planConfirmation, type RunLength } from "../../../study/search/run-lengths.ts";
import { seedsPerPart } from "../../../study/search/score.ts";
import {
  followedUs,
  Prober,
  type RunCost,
  STATED_FROM_S,
  type StageTimes,
  type TimeEstimate,
  type TimingOptions,
  toExpectedTime,
  totalOf,
  USUAL_RUNS,
  withAllValues,
} from "../expected-time.ts";
import type { StudyPlan } from "../study-plan.ts";
import { USUAL_SEEDS } from "../variation-study.ts";
import { countFreshSeeds, isLargeSite, lengthChanges, type SearchJob, type Site } from "./search-jobs.ts";

/** A typical search takes this many runs for each choosing seed and parameter. Our estimate. */
const RUNS_PER_SEED_AND_PARAMETER = 0.7;
/** With fewer seeds, a first search takes as many runs as with these, since no race ends early. Our estimate. */
const RACED_SEEDS_MIN = 4;

/** Returns the processor seconds of one run. */
type SiteCost = (nodes: number, durationUs: number) => number;

const durationUs = ({ warmupUs, measuredUs }: RunLength): number => warmupUs + measuredUs;

/** Estimates the time of a tuned sweep. */
export async function estimateSearchTime(
  plan: StudyPlan,
  sites: readonly Site[],
  options: TimingOptions,
): Promise<TimeEstimate> {
  const fresh = countFreshSeeds(plan, sites);
  const jobCount = sumOf(sites.map(({ jobs }) => jobs.length));
  const prober = new Prober(plan, options);
  const timed: { readonly protocol: string; readonly cost: SiteCost }[] = [];
  const parts: Partial<StageTimes>[] = [];
  // The largest sites take most of the time. Once the timing has taken long enough, their mean cost stands for the others'.
  for (const site of sites.toSorted((a, b) => b.parts.whole.nodes - a.parts.whole.nodes))
    for (const [index, job] of site.jobs.entries()) {
      const { protocol, factors, parameters, changes, length } = job;
      const timesAt = (cost: SiteCost) =>
        withAllValues(plan, estimateStages(site, job, fresh, plan.varied.tune!.budget, cost));
      let known = timed.filter((run) => run.protocol === protocol);
      if (timed.length > 0 && prober.isSpent) known = known.length > 0 ? known : timed;
      else if (known.length === 0 || prober.canRepeat(known.length)) {
        const part = site.parts.neighbourhood ?? site.parts.whole;
        const scaled =
          (costOf: RunCost): SiteCost =>
          (nodes, us) =>
            (nodes / Math.max(1, part.nodes)) * costOf(us / durationUs(length));
        const start = plan.addedCell(
          { protocol, parameters: { ...factors, ...settingsAt(parameters) } },
          { ...changes, ...part.cutOut, ...lengthChanges(length, length.warmupUs), lifetime: null },
        );
        const enoughS = STATED_FROM_S / (jobCount * totalOf(timesAt(scaled((multiple) => multiple))));
        known = [{ protocol, cost: scaled(await prober.time(start, enoughS, site.jobs.length - index)) }];
        timed.push(...known);
      }
      parts.push(timesAt((nodes, us) => meanOf(known.map(({ cost }) => cost(nodes, us)))));
    }
  return toExpectedTime(plan, parts, prober);
}

/** The processor seconds of each stage of one protocol. */
function estimateStages(
  site: Site,
  { stages, length, parameters, conditions }: SearchJob,
  freshSeeds: number,
  budget: number,
  costOf: SiteCost,
): Partial<StageTimes> {
  const { whole, neighbourhood = whole } = site.parts;
  const parts = conditions.length + 1;
  const start = { base: length, warmupUs: length.warmupUs, trial: { diagnostics: [[]] } };
  const fullS = costOf(whole.nodes, durationUs(planConfirmation([start], site.settings)));
  const shortS = (nodes: number): number => costOf(nodes, durationUs(length));
  const open = parameters.filter(({ patches }) => patches.length > 1).length;
  const searched = stages.map(({ nodes, seeds }, at) => {
    const raced = at === 0 ? Math.max(seeds, RACED_SEEDS_MIN) : seeds;
    const runs = parts * seedsPerPart(raced, parts) * (1 + open * RUNS_PER_SEED_AND_PARAMETER);
    return shortS(nodes) * Math.min(budget, runs);
  });
  const usualSeeds = isLargeSite(site) || site.settings.verdict?.also !== undefined ? freshSeeds : USUAL_SEEDS;
  const lifeUs = followedUs(site.settings);
  return {
    searchS: sumOf(searched) + (stages.length > 1 ? stages.length * FINAL_SEEDS * parts * shortS(whole.nodes) : 0),
    confirmationS: freshSeeds * fullS,
    followedLivesS: lifeUs > 0 ? freshSeeds * costOf(whole.nodes, lifeUs) : 0,
    conditionsS: freshSeeds * conditions.length * fullS + usualSeeds * USUAL_RUNS * shortS(neighbourhood.nodes),
  };
}
