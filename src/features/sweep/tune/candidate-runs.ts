/** Runs the candidates of one protocol's search. It fits each one's warm-up to its start-up, repeats no run, and counts the runs. */

import { EVENT_LIMIT_MIN } from "../../../study/event-limit.ts";
import { TOO_MANY_EVENTS } from "../../../study/job.ts";
import { longerWarmupUs, type RunLength } from "../../../study/search/run-lengths.ts";
import { mostEvents, type Trial } from "../../../study/search/score.ts";
import type { ProtocolSearch } from "../../../study/search/summary.ts";
import { type Parameters, parametersKey } from "../../../study/study.ts";
import { type Condition, conditionOverrides } from "../../variations/index.ts";
import type { ExpectedTrial } from "./expected-jobs.ts";
import { lengthChanges, type SearchJob } from "./search-jobs.ts";
import type { TrialOutcome, TrialRunner } from "./trial-runner.ts";

/** A candidate's runs on some consecutive seeds of the search. */
export interface RunRequest {
  readonly settings: Parameters;
  /** The changes that cut out a part of the site; `{}` for all of it. */
  readonly cutOut: Parameters;
  readonly condition?: Condition | undefined;
  /** The position of the first seed, and the number of seeds. */
  readonly firstSeed: number;
  readonly seeds: number;
  /** The request is refused if it would take the search beyond this many runs. */
  readonly runsMax: number;
  /** A run ends once it has fired this many events for each µs of its duration. */
  readonly eventRateMax?: number | undefined;
  /** By default, the runs have the search's length. */
  readonly length?: RunLength;
}

export class CandidateRuns {
  /** The distinct runs so far, whether simulated or stored. */
  count = 0;
  /** The candidates whose runs were ended for their number of events. */
  ended = 0;
  /** Whether a request was refused for its `runsMax`. */
  isBudgetSpent = false;
  failed: ProtocolSearch["failed"];
  /** Whether a scenario's followed lives are kept. Otherwise they are projected. */
  followsLives = false;
  readonly #job: SearchJob;
  readonly #runner: TrialRunner;
  readonly #onProgress: () => void;
  /** The trial with the most seeds, by first seed and overrides. */
  readonly #trials = new Map<string, Trial>();
  /** The failures on further seeds. They replace no trial, since a search that is continued may have it as its leader. */
  readonly #failures = new Map<string, TrialOutcome>();
  /** Each candidate's warm-up, by its values and cut-out. */
  readonly #warmupsUs = new Map<string, number>();

  constructor(job: SearchJob, runner: TrialRunner, onProgress: () => void) {
    this.#job = job;
    this.#runner = runner;
    this.#onProgress = onProgress;
  }

  /** The length of the runs of a candidate that has been measured. */
  lengthOf({ settings, cutOut, length }: Pick<RunRequest, "settings" | "cutOut" | "length">): RunLength {
    const warmupUs = this.#warmupsUs.get(parametersKey({ ...settings, ...cutOut }))!;
    return length ?? { warmupUs, measuredUs: this.#job.length.measuredUs };
  }

  /** The overrides that a request's runs have beside the factors and the candidate's values. */
  changesOf(
    { cutOut, condition }: Pick<RunRequest, "cutOut" | "condition">,
    { warmupUs, measuredUs }: RunLength,
  ): Parameters {
    const { changes, length, scenario } = this.#job;
    const base = {
      ...changes,
      ...cutOut,
      ...lengthChanges({ ...length, measuredUs }, warmupUs),
      ...(scenario.settings.lifetime !== undefined && !this.followsLives && { lifetime: null }),
    };
    return condition ? conditionOverrides(condition, scenario, base) : base;
  }

  /** Runs a candidate with a warm-up that covers its start-up. Its first runs decide how long that is. */
  async measure(request: RunRequest): Promise<TrialOutcome> {
    const key = parametersKey({ ...request.settings, ...request.cutOut });
    if (request.length !== undefined || this.#warmupsUs.has(key)) return this.#run(request, this.lengthOf(request));
    const base = this.#job.length;
    for (let { warmupUs } = base; ;) {
      const outcome = await this.#run(request, { ...base, warmupUs });
      const longerUs = "arm" in outcome ? longerWarmupUs(base, warmupUs, outcome) : undefined;
      if (longerUs === undefined) {
        if ("arm" in outcome) this.#warmupsUs.set(key, warmupUs);
        return outcome;
      }
      warmupUs = longerUs;
    }
  }

  /** Replaces the requests that idle workers may begin. None counts until {@link measure} gets it. */
  expect(requests: Iterable<RunRequest>): void {
    this.#runner.expect(this, this.#toTrials(requests));
  }

  *#toTrials(requests: Iterable<RunRequest>): Iterable<ExpectedTrial> {
    const { protocol, factors, length: base } = this.#job;
    for (const request of requests) {
      const { settings, cutOut, firstSeed, seeds } = request;
      const length = this.#warmupsUs.has(parametersKey({ ...settings, ...cutOut }))
        ? this.lengthOf(request)
        : (request.length ?? base);
      yield {
        cell: { protocol, parameters: { ...factors, ...settings } },
        changes: this.changesOf(request, length),
        firstSeed,
        seeds,
        eventLimit: eventLimitOf(request, length),
      };
    }
  }

  async #run(request: RunRequest, length: RunLength): Promise<TrialOutcome> {
    const { settings, firstSeed, seeds, runsMax } = request;
    const { protocol, factors } = this.#job;
    const changes = this.changesOf(request, length);
    const key = `${firstSeed} ${parametersKey({ ...settings, ...changes })}`;
    const known = this.#trials.get(key);
    if (known !== undefined && known.diagnostics.length >= seeds) return firstSeeds(known, seeds);
    let outcome = this.#failures.get(key);
    if (outcome === undefined) {
      const added = seeds - (known?.diagnostics.length ?? 0);
      if (this.count + added > runsMax) {
        this.isBudgetSpent = true;
        return { failure: "the budget is spent", isRefused: true };
      }
      const eventLimit = eventLimitOf(request, length);
      outcome = await this.#runner.run(
        { protocol, parameters: { ...factors, ...settings } },
        { firstSeed, seeds, changes, eventLimit },
      );
      // The folder may hold a run that an earlier search let finish.
      if ("arm" in outcome && mostEvents(outcome.arm) > (eventLimit ?? Infinity))
        outcome = { failure: TOO_MANY_EVENTS };
      if ("arm" in outcome) this.#trials.set(key, outcome);
      else this.#failures.set(key, outcome);
      if ("arm" in outcome || !outcome.isRefused) this.count += added;
      if ("failure" in outcome && !outcome.isRefused) this.#noteFailure(settings, outcome.failure);
      this.#onProgress();
    }
    return outcome;
  }

  #noteFailure(settings: Parameters, failure: string): void {
    if (failure === TOO_MANY_EVENTS) {
      this.ended++;
      return;
    }
    const first = this.failed ?? { candidates: 0, settings, failure };
    this.failed = { ...first, candidates: first.candidates + 1 };
  }
}

function eventLimitOf({ eventRateMax }: RunRequest, { warmupUs, measuredUs }: RunLength): number | undefined {
  return eventRateMax && Math.max(EVENT_LIMIT_MIN, Math.ceil(eventRateMax * (warmupUs + measuredUs)));
}

function firstSeeds({ arm, diagnostics }: Trial, count: number): Trial {
  return { arm: { ...arm, worlds: arm.worlds.slice(0, count) }, diagnostics: diagnostics.slice(0, count) };
}
