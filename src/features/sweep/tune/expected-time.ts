/** Estimates the time of a tuned sweep's stages, from timed runs of each protocol's starting values. */

import { formatRoundedDuration } from "../../../../models/base/durations.ts";
import { MS_PER_S, US_PER_DAY, US_PER_S } from "../../../../models/base/units.ts";
import { meanOf, sumOf } from "../../../run/statistics/averages.ts";
import type { SweepJob } from "../../../study/job.ts";
import type { Executor } from "../../../study/runner.ts";
import { FINAL_SEEDS } from "../../../study/search/large-sites.ts";
import { settingsAt } from "../../../study/search/pattern-search.ts";
import { planConfirmation, type RunLength, type SearchLength } from "../../../study/search/run-lengths.ts";
import { seedsPerPart } from "../../../study/search/score.ts";
import type { StudyPlan } from "../study-plan.ts";
import { USUAL_SEEDS } from "../variation-study.ts";
import { countFreshSeeds, isLargeSite, lengthChanges, type SearchJob, type Site } from "./search-jobs.ts";

/** Smaller studies, counted in nodes over all searches, end within minutes unless they follow lives. Our choice, as are the next three. */
const TIMED_NODES_MIN = 100;
/** The time is stated from this many processor seconds on. */
const STATED_FROM_S = 300;
/** A timed run ends after this long, and the estimate is then a lower bound. Further sites are timed for as long. */
const PROBE_MAX_S = 30;
/** The first runs also compile the code, so a run is timed this often, or until that has taken this long. */
const [REPEATS, REPEATED_FOR_S] = [4, 5];
/** A typical search takes this many runs for each choosing seed and parameter. Our estimate. */
const RUNS_PER_SEED_AND_PARAMETER = 0.7;
/** With fewer seeds, a first search takes as many runs as with these, since no race ends early. Our estimate. */
const RACED_SEEDS_MIN = 4;
/** The measured time takes at least this share of a timed run, whatever the noise of the timing. Our choice. */
const MEASURED_SHARE_MIN = 0.1;
/** A followed life simulates about this long, whatever the network's size. Our estimate. */
const FOLLOWED_LIFE_US = 40 * US_PER_DAY;
/** The three usual conditions, the gateway's outage and their baseline. */
const USUAL_RUNS = 5;

/** Processor seconds, by stage. */
export interface ExpectedTime {
  readonly searchS: number;
  readonly confirmationS: number;
  readonly followedLivesS: number;
  readonly conditionsS: number;
  readonly totalS: number;
  /** Whether a timed run was cut short. */
  readonly isLowerBound: boolean;
}

/** Returns the processor seconds of one run. */
type RunCost = (nodes: number, durationUs: number) => number;

interface TimedStart {
  readonly costOf: RunCost;
  /** The time that the timing itself took. */
  readonly spentS: number;
  readonly isCutShort: boolean;
}

interface TimingOptions {
  readonly code: string;
  readonly executor: Executor;
  readonly signal?: AbortSignal | undefined;
}

/** Returns `undefined` for a study that ends within a few minutes. */
export async function estimateTime(
  plan: StudyPlan,
  sites: readonly Site[],
  options: TimingOptions,
): Promise<ExpectedTime | undefined> {
  const nodes = sumOf(sites.map(({ parts, jobs }) => parts.whole.nodes * jobs.length));
  if (nodes < TIMED_NODES_MIN && sites.every(({ settings }) => settings.lifetime?.kind !== "followed"))
    return undefined;
  const fresh = countFreshSeeds(plan, sites);
  const timed: (TimedStart & { readonly protocol: string })[] = [];
  const work: ReturnType<typeof estimateStages>[] = [];
  // The largest sites take most of the time. Once the timing has taken long enough, their mean cost stands for the others'.
  for (const site of sites.toSorted((a, b) => b.parts.whole.nodes - a.parts.whole.nodes))
    for (const job of site.jobs) {
      let known = timed.filter(({ protocol }) => protocol === job.protocol);
      if (known.length === 0 || sumOf(timed.map(({ spentS }) => spentS)) < PROBE_MAX_S) {
        known = [{ protocol: job.protocol, ...(await timeStart(plan, site, job, options)) }];
        timed.push(...known);
      }
      const costOf: RunCost = (count, us) => meanOf(known.map((one) => one.costOf(count, us)));
      work.push(estimateStages(site, job, fresh, plan.varied.tune!.budget, costOf));
    }
  const isLowerBound = timed.some(({ isCutShort }) => isCutShort);
  const stagesS = (["search", "confirmation", "lives", "conditions"] as const).map((stage) =>
    Math.round(sumOf(work.map((one) => one[stage]))),
  );
  const [searchS, confirmationS, followedLivesS, conditionsS] = stagesS;
  const totalS = sumOf(stagesS);
  return totalS < STATED_FROM_S
    ? undefined
    : { searchS, confirmationS, followedLivesS, conditionsS, totalS, isLowerBound };
}

const durationUs = ({ warmupUs, measuredUs }: RunLength): number => warmupUs + measuredUs;

/** The processor seconds of each stage of one protocol. */
function estimateStages(
  site: Site,
  { stages, length, parameters, conditions }: SearchJob,
  freshSeeds: number,
  budget: number,
  costOf: RunCost,
) {
  const { whole, neighbourhood = whole } = site.parts;
  const { lifetime, verdict } = site.settings;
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
  const usualSeeds = isLargeSite(site) || verdict?.also !== undefined ? freshSeeds : USUAL_SEEDS;
  return {
    search: sumOf(searched) + (stages.length > 1 ? stages.length * FINAL_SEEDS * parts * shortS(whole.nodes) : 0),
    confirmation: freshSeeds * fullS,
    lives:
      lifetime?.kind === "followed"
        ? freshSeeds * costOf(whole.nodes, Math.min(FOLLOWED_LIFE_US, lifetime.horizon ?? Infinity))
        : 0,
    conditions: freshSeeds * conditions.length * fullS + usualSeeds * USUAL_RUNS * shortS(neighbourhood.nodes),
  };
}

/** Times a protocol's starting values at a site. */
async function timeStart(
  plan: StudyPlan,
  { parts }: Site,
  job: SearchJob,
  options: TimingOptions,
): Promise<TimedStart> {
  const part = parts.neighbourhood ?? parts.whole;
  const { warmupUs, measuredUs, isRecorded } = job.length;
  const time = (length: SearchLength) => timeRun(plan, { ...job, length }, part.cutOut, options);
  const timesS: number[] = [];
  while (timesS.length < REPEATS && sumOf(timesS) < REPEATED_FOR_S) timesS.push(await time(job.length));
  const tookS = Math.min(...timesS);
  const isCutShort = tookS >= PROBE_MAX_S;
  // The start-up often takes most of a short run, and a longer run does not repeat it.
  const warmupS = isRecorded || isCutShort ? 0 : await time({ ...job.length, measuredUs: US_PER_S });
  const measuredS = Math.max(tookS - warmupS, MEASURED_SHARE_MIN * tookS);
  return {
    costOf: (nodes, us) =>
      (nodes / part.nodes) * (tookS - measuredS + (measuredS * Math.max(0, us - warmupUs)) / measuredUs),
    spentS: sumOf(timesS) + warmupS,
    isCutShort,
  };
}

/** Times one run, without storing it. */
async function timeRun(
  plan: StudyPlan,
  job: SearchJob,
  cutOut: SearchJob["changes"],
  { code, executor, signal }: TimingOptions,
): Promise<number> {
  const { protocol, factors, parameters, changes, length } = job;
  const cell = { protocol, parameters: { ...factors, ...settingsAt(parameters) } };
  const keys = plan.addedCell(cell, {
    ...changes,
    ...cutOut,
    ...lengthChanges(length, length.warmupUs),
    lifetime: null,
  });
  if (keys === undefined) return 0;
  const probe: SweepJob = {
    code,
    seed: plan.seeds[0],
    worldPlace: 0,
    world: JSON.stringify(keys.world.settings),
    arms: keys.arms.map((arm, id) => ({ ...arm, id, entry: JSON.stringify(arm.entry) })),
    directory: plan.files.directory,
    hashes: plan.files.hashes,
    simulatesOutOfRange: true,
  };
  const [result] = await executor.run(
    probe,
    AbortSignal.any([AbortSignal.timeout(PROBE_MAX_S * MS_PER_S), ...(signal ? [signal] : [])]),
  );
  signal?.throwIfAborted();
  return result?.outcomes[0].tookS ?? PROBE_MAX_S;
}

/** States the expected time, and what shortens it. */
export function expectedTimeNote(
  { searchS, confirmationS, followedLivesS, conditionsS, totalS, isLowerBound }: ExpectedTime,
  sites: readonly Site[],
): string {
  const format = (timeS: number): string => formatRoundedDuration(Math.max(1, timeS) * US_PER_S);
  const stages = [
    `${format(searchS)} for the search`,
    `${format(confirmationS)} for the confirmation`,
    ...(followedLivesS > 0 ? [`${format(followedLivesS)} for the followed lives`] : []),
    `${format(conditionsS)} for the conditions`,
  ];
  const remedies = [
    ...(followedLivesS > 0 ? ["lifetime: projected saves the followed lives"] : []),
    ...(sites.flatMap(({ jobs }) => jobs).length > 1 ? ["--shard divides the searches among machines"] : []),
  ];
  const advice = remedies.length > 0 ? ` To shorten it: ${remedies.join(", and ")}.` : "";
  return `A new sweep will take ${isLowerBound ? "at least" : "roughly"} ${format(totalS)} of processor time, which the workers share: ${stages.join(", ")}.${advice}`;
}
