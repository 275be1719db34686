/** Searches one protocol's settings at one combination of factors. */

import { US_PER_S } from "../../../../models/base/units.ts";
import { withLevelsForQuestion } from "../../../run/diagnoses/relevance.ts";
import { InputError } from "../../../run/input-error.ts";
import { LIFETIME } from "../../../run/metrics/registry.ts";
import { isNeverProjected } from "../../../run/metrics/unprojected-lifetimes.ts";
import type { Settings } from "../../../scenario/resolved.ts";
import { cellOverrides } from "../../../scenario/sweep/cells.ts";
import type { TuneDefinition } from "../../../scenario/tune/read-tune.ts";
import { poseQuestion } from "../../../study/conclusion/index.ts";
import { dependsOnRange, withRanges } from "../../../study/search/error-range.ts";
import { screeningSeeds, searchSettings, settingsAt } from "../../../study/search/pattern-search.ts";
import {
  type ChosenRuns,
  longerWarmupUs,
  planConfirmation,
  type RunLength,
} from "../../../study/search/run-lengths.ts";
import { Scorer, type Trial } from "../../../study/search/score.ts";
import type { ProtocolSearch, SearchStep } from "../../../study/search/summary.ts";
import { type Parameters, parametersKey } from "../../../study/study.ts";
import { lengthChanges, type SearchJob } from "./search-jobs.ts";
import type { TrialOutcome, TrialRunner } from "./trial-runner.ts";

export interface FinishedSearch extends ChosenRuns {
  /** The chosen values, with paths from the scenario's root. */
  readonly chosen: Parameters;
  readonly summary: ProtocolSearch;
}

/** The service lifetime is never projected. It mostly ends with the first deaths, so the search optimises the first death instead. */
const SERVICE_LIFETIME = "serviceDays.tenthLost";

export class ProtocolSearcher {
  /** The distinct runs that it has used, whether simulated or stored. */
  runs = 0;
  leader: SearchStep | undefined;
  /** The path of the metric that it optimises, once known. */
  metric: string | undefined;
  readonly job: SearchJob;
  readonly #settings: Settings;
  readonly #tune: TuneDefinition;
  readonly #runner: TrialRunner;
  readonly #onProgress: () => void;
  /** The outcome with the most seeds, by the overrides of its runs. */
  readonly #outcomes = new Map<string, TrialOutcome>();
  /** Each candidate's warm-up, by its values. */
  readonly #warmupsUs = new Map<string, number>();
  #isFollowed = false;
  /** Whether a run was refused because it would have exceeded the budget. */
  #isBudgetSpent = false;
  /** Whether any candidate has run on all seeds. */
  #hasFullTrial = false;
  #failed: ProtocolSearch["failed"];

  constructor(job: SearchJob, settings: Settings, tune: TuneDefinition, runner: TrialRunner, onProgress: () => void) {
    this.job = job;
    this.#settings = settings;
    this.#tune = tune;
    this.#runner = runner;
    this.#onProgress = onProgress;
  }

  /** Runs the starting values on one seed, so that a caller can time the search. */
  async probe(): Promise<void> {
    await this.#run(settingsAt(this.job.parameters), this.job.length.warmupUs, 1);
  }

  /** @throws {InputError} if the starting values cannot be simulated */
  async search(): Promise<FinishedSearch> {
    const { protocol, factors, parameters, length, faultsLeftOut } = this.job;
    const { seeds, budget } = this.#tune;
    const { question, start } = await this.#pose();
    this.metric = question.objective.metric;
    const scorer = new Scorer(question, start.arm, seeds);
    // The confirmation's length depends on the choices, so the starting values stand in for them.
    const startRuns = { base: length, warmupUs: this.#warmupUsOf(settingsAt(parameters)), trial: start };
    const confirmation = planConfirmation([startRuns], this.#settings);
    const convertsErrors = dependsOnRange(question) && !length.isRecorded;
    const { settings, steps, isBudgetSpent } = await searchSettings({
      ...{ parameters, seeds, budget, spent: scorer.spent },
      measure: async (settings, count) => {
        const outcome = await this.#measure(settings, count);
        if (!("arm" in outcome)) return undefined;
        return scorer.score(convertsErrors ? this.#withRangesOf(confirmation, outcome, settings) : outcome);
      },
      runsSpent: () => this.runs,
      onLeader: (step) => (this.leader = step),
    });
    const trial = this.#require(await this.#measure(settings, seeds), settings);
    const warmupUs = this.#warmupUsOf(settings);
    const fewAlarms = parameters.length === 0 || length.isRecorded ? undefined : scorer.countIfFewAlarms(trial.arm);
    const prefix = `protocols.${protocol}.`;
    const own = Object.entries(settings).map(([path, value]) => [
      path.startsWith(prefix) ? path.slice(prefix.length) : path,
      value,
    ]);
    const summary: ProtocolSearch = {
      ...{
        protocol,
        factors,
        settings: Object.fromEntries(own),
        metric: this.metric,
        runs: this.runs,
        isBudgetSpent: isBudgetSpent || this.#isBudgetSpent,
        steps,
      },
      durationS: (warmupUs + length.measuredUs) / US_PER_S,
      warmupS: warmupUs / US_PER_S,
      isFollowed: this.#isFollowed,
      faultsLeftOut,
      ...(fewAlarms !== undefined && { fewAlarms }),
      ...(this.#failed && { failed: this.#failed }),
    };
    return { chosen: settings, summary, base: length, warmupUs, trial };
  }

  #warmupUsOf(settings: Parameters): number {
    return this.#warmupsUs.get(parametersKey(settings))!;
  }

  /** Divides a candidate's errors by the range that each seed's readings have in a run of the confirmation's length. */
  #withRangesOf(confirmation: RunLength, trial: Trial, settings: Parameters): Trial {
    const { factors, parameters, changes, length } = this.job;
    const site = { ...factors, ...settingsAt(parameters), ...changes };
    const own = { ...site, ...lengthChanges(length, this.#warmupUsOf(settings)) };
    const wanted = { ...site, ...lengthChanges({ ...length, ...confirmation }, confirmation.warmupUs) };
    const worlds = trial.arm.worlds.map(
      (run, seed) =>
        run && withRanges(run, this.#runner.readingRanges(own, seed), this.#runner.readingRanges(wanted, seed)),
    );
    return { ...trial, arm: { ...trial.arm, worlds } };
  }

  /** Poses the question on the start's runs. Lives are followed only if the scenario says so, and a projection cannot answer it. */
  async #pose() {
    const settings = settingsAt(this.job.parameters);
    const seeds = screeningSeeds(this.#tune.seeds);
    const { asked } = this.job;
    const projected = this.#require(await this.#measure(settings, seeds), settings);
    const question = poseQuestion({ arms: [projected.arm], ...asked });
    const isProxied = question.objective.metric === SERVICE_LIFETIME;
    const metrics = [...(isProxied ? [] : [question.objective]), ...question.limits].map(({ metric }) => metric);
    const isUnsound = withLevelsForQuestion(projected.diagnostics.flat(), asked).some(
      ({ code, level }) => level === "warning" && (code === "charge-read" || code === "deaths-projected"),
    );
    this.#isFollowed = this.#settings.lifetime?.kind === "followed" && (isUnsound || metrics.some(isNeverProjected));
    if (this.#isFollowed) return { question, start: this.#require(await this.#measure(settings, seeds), settings) };
    const objective = isProxied
      ? ({ kind: "firstBattery", metric: LIFETIME, isMoreBetter: true } as const)
      : question.objective;
    return { question: { ...question, objective }, start: projected };
  }

  #require(outcome: TrialOutcome, settings: Parameters): Trial {
    if ("arm" in outcome) return outcome;
    const overrides = cellOverrides(settings).join(", ");
    throw new InputError(
      `${this.job.protocol} cannot be tuned: ${outcome.failure}. The settings were ${overrides || "the scenario's"}. Write a value for the one that does not suit this site, or list its values under tune.`,
    );
  }

  /** Runs a candidate with a warm-up that covers its start-up. Its first runs decide how long that is. */
  async #measure(settings: Parameters, seeds: number): Promise<TrialOutcome> {
    const key = parametersKey(settings);
    const known = this.#warmupsUs.get(key);
    for (let warmupUs = known ?? this.job.length.warmupUs; ; ) {
      const outcome = await this.#run(settings, warmupUs, seeds);
      const longerUs =
        known === undefined && "arm" in outcome ? longerWarmupUs(this.job.length, warmupUs, outcome) : undefined;
      this.#warmupsUs.set(key, warmupUs);
      if (longerUs === undefined) return outcome;
      warmupUs = longerUs;
    }
  }

  async #run(settings: Parameters, warmupUs: number, seeds: number): Promise<TrialOutcome> {
    const { protocol, factors, changes, length } = this.job;
    const projects = this.#settings.lifetime !== undefined && !this.#isFollowed;
    const overrides = {
      ...factors,
      ...settings,
      ...changes,
      ...lengthChanges(length, warmupUs),
      ...(projects && { lifetime: null }),
    };
    const key = parametersKey(overrides);
    let outcome = this.#outcomes.get(key);
    if (outcome === undefined || ("arm" in outcome && outcome.diagnostics.length < seeds)) {
      const added = seeds - (outcome?.diagnostics.length ?? 0);
      // The pattern search cannot foresee the runs that a longer warm-up repeats. The starting values always run, so that there is a result.
      const isStart = parametersKey(settings) === parametersKey(settingsAt(this.job.parameters));
      // Until a candidate has run on all seeds, the budget must still cover those that the screened leader lacks.
      const allSeeds = this.#tune.seeds;
      const reserved = this.#hasFullTrial || seeds === allSeeds ? 0 : allSeeds - screeningSeeds(allSeeds);
      if (!isStart && this.runs + added + reserved > this.#tune.budget) {
        this.#isBudgetSpent = true;
        return { failure: "the budget is spent", isRefused: true };
      }
      outcome = await this.#runner.run({ protocol, parameters: overrides }, seeds);
      this.#outcomes.set(key, outcome);
      this.#hasFullTrial ||= "arm" in outcome && seeds === allSeeds;
      if ("arm" in outcome || !outcome.isRefused) this.runs += added;
      if ("failure" in outcome && !outcome.isRefused) {
        const first = this.#failed ?? { candidates: 0, settings, failure: outcome.failure };
        this.#failed = { ...first, candidates: first.candidates + 1 };
      }
      this.#onProgress();
    }
    return "arm" in outcome ? firstSeeds(outcome, seeds) : outcome;
  }
}

function firstSeeds({ arm, diagnostics }: Trial, count: number): Trial {
  const cut = { worlds: arm.worlds.slice(0, count), ...(arm.fates && { fates: arm.fates.slice(0, count) }) };
  return { arm: { ...arm, ...cut }, diagnostics: diagnostics.slice(0, count) };
}
