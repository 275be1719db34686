/** Plans the trials of a run as jobs, and turns their outcomes into rows. The caller simulates the jobs. */

import { shellQuote } from "../../../models/base/shell-command.ts";
import type { Request } from "../../platform/node/command.ts";
import { type OpenedScenario, openScenario } from "../../platform/node/scenario-file.ts";
import { InputFiles } from "../../platform/node/sweep-inputs.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { findInactiveSettings } from "../../run/checks/inactive-settings.ts";
import { LIFETIME } from "../../run/metrics/registry.ts";
import type { SearchFigures } from "../../run/phases/protocol-run.ts";
import type { Metrics, ProtocolTrials, RunResult } from "../../run/result/result.ts";
import { build } from "../../run/setup/build.ts";
import { isWithin, scenarioOfProtocols } from "../../scenario/network-overrides.ts";
import { expandSeeds } from "../../scenario/sweep/seeds.ts";
import { estimateMetric } from "../../study/estimate.ts";
import { EVENT_FACTOR, EVENT_LIMIT_MIN } from "../../study/event-limit.ts";
import {
  DEADBAND_COLUMN,
  endedAfter,
  FOOTING_COLUMNS,
  SEARCH_COLUMNS,
  type SimulationOutcome,
  STEP_COLUMN,
  type TrialJob,
} from "../../study/job.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { computeCacheKeys, contentKey } from "../../study/store/cache-keys.ts";
import type { Arm, Measures, Study } from "../../study/study.ts";
import { findGain } from "../../study/versus/objection.ts";
import { type Candidate, listCandidates } from "./assignments.ts";
import { type AffectedProtocol, compareBy, findAffected } from "./goals.ts";

/** The run whose protocols are tried. */
export interface TrialSource {
  readonly opened: OpenedScenario;
  readonly result: RunResult;
  /** The events of the protocols whose runs counted them. */
  readonly kernelEvents: ReadonlyMap<string, number>;
  /** Returns the request that the run's command gives with these further values of `--set`. */
  requestWith(set: readonly string[]): Request;
}

/** A job that lacks only the hash of the code, which another thread checks. */
export type PlannedJob = Omit<TrialJob, "code">;

/** Yields lists of independent jobs, and receives their outcomes in the same order. */
export type TrialRounds = Generator<readonly PlannedJob[], readonly ProtocolTrials[], readonly SimulationOutcome[]>;

interface PlannedTrial extends Candidate {
  readonly opened: OpenedScenario;
  readonly job: PlannedJob;
}

/** The first round repeats the affected protocols whose events are not known, to count them. The second one has the trials. */
export function* trialRounds(source: TrialSource): TrialRounds {
  const { opened, result } = source;
  const plans = findAffected(result).map((affected) => {
    const written = toJob(source.requestWith([]), opened, affected.arm.protocol);
    const trials = planTrials(source, affected, written);
    return { affected, written, trials, repeats: trials.length === 0 ? [] : planOtherSeed(source, affected) };
  });
  const events = new Map(source.kernelEvents);
  const uncounted = plans.filter(({ affected, trials }) => trials.length > 0 && !events.has(affected.arm.protocol));
  const counted = yield uncounted.map(({ written }) => written);
  for (const [i, { affected }] of uncounted.entries()) events.set(affected.arm.protocol, countEvents(counted[i]));
  const jobs = plans.flatMap(({ affected, trials, repeats }) => {
    const eventLimit = Math.max(EVENT_LIMIT_MIN, EVENT_FACTOR * (events.get(affected.arm.protocol) ?? 0));
    return [...trials.map(({ job }) => job), ...repeats].map((job) => ({ ...job, eventLimit }));
  });
  const outcomes = [...(yield jobs)];
  const study = runAsStudy(result);
  return plans.map(({ affected, trials, repeats }) => {
    const tried = toTrials(study, affected, trials, outcomes.splice(0, trials.length));
    const [repeated] = outcomes.splice(0, repeats.length);
    if (repeated === undefined || "failure" in repeated) return tried;
    return { ...tried, otherSeed: { seed: repeated.seed, ...figuresOf(repeated) } };
  });
}

/** The job of the unchanged protocol, on the seed that follows the run's in a sweep; none if the loader refuses it. */
function planOtherSeed({ requestWith, opened: { scenario } }: TrialSource, { arm }: AffectedProtocol): PlannedJob[] {
  const [, seed] = expandSeeds({ count: 2 }, scenario.settings.seed);
  const request = { ...requestWith([]), seed };
  const opened = openScenario({ ...request, text: scenario.text });
  return opened.ok ? [toJob(request, opened, arm.protocol)] : [];
}

function countEvents(outcome: SimulationOutcome): number {
  return "failure" in outcome ? 0 : (outcome.metrics as SearchFigures).kernelEvents;
}

/** The candidates that the loader accepts, and that give the protocol settings which no other candidate does. */
function planTrials(source: TrialSource, affected: AffectedProtocol, written: PlannedJob): PlannedTrial[] {
  const { protocol } = affected.arm;
  const keys = new Set([written.arms[0].key]);
  return listCandidates(source.opened, affected).flatMap((candidate) => {
    const request = source.requestWith(candidate.set);
    const opened = openScenario({ ...request, text: source.opened.scenario.text });
    if (!opened.ok || isInactive(candidate, opened, protocol)) return [];
    const job = toJob(request, opened, protocol);
    if (keys.has(job.arms[0].key)) return [];
    keys.add(job.arms[0].key);
    return { ...candidate, opened, job };
  });
}

/** Whether the set-up would warn that the change has no effect on this protocol. */
function isInactive({ paths }: Candidate, { scenario }: OpenedScenario, protocol: string): boolean {
  const inactive = findInactiveSettings(scenarioOfProtocols(scenario, [protocol]).settings);
  const own = `protocols.${protocol}.`;
  return paths.every((path) =>
    inactive.some((setting) => isWithin(path, setting.path) || isWithin(path, own + setting.path)),
  );
}

/** Whether the set-up refuses a pasted row, which runs all protocols. A job that ran has already set up its own. */
function isRefused({ scenario, text }: OpenedScenario, outcome: SimulationOutcome): boolean {
  if (!("failure" in outcome) && Object.keys(scenario.settings.protocols).length === 1) return false;
  try {
    build(scenario, text);
    return false;
  } catch (error) {
    if (error instanceof SetupError) return true;
    throw error;
  }
}

/** The job has the resolved settings, so it keeps the defaults that the other protocols decide. */
function toJob({ file }: Request, { scenario, files, text }: OpenedScenario, protocol: string): PlannedJob {
  const inputs = new InputFiles(file);
  const placed = files.map((file) => ({ ...file, place: inputs.relativeName(file.absolute) }));
  const { world, arms } = computeCacheKeys(scenario, placed, text.usedVectors?.predatesRounding);
  const arm = arms.find((arm) => arm.protocol === protocol)!;
  return {
    kind: "trial",
    seed: scenario.settings.seed,
    scenarioIndex: 0,
    scenarioJson: JSON.stringify(world.settings),
    arms: [{ ...arm, id: 0, entry: JSON.stringify(arm.entry) }],
    directory: inputs.directory,
    hashes: Object.fromEntries(placed.map((file) => [file.place, contentKey(file)])),
    eventLimit: undefined,
  };
}

/** A job's outcome has these columns beside the metrics of a run. */
const STUDY_COLUMNS = new Set([
  ...SEARCH_COLUMNS.map(({ path }) => path),
  DEADBAND_COLUMN,
  STEP_COLUMN,
  FOOTING_COLUMNS,
]);

function figuresOf(outcome: Exclude<SimulationOutcome, { readonly failure: string }>): {
  digest: string;
  metrics: Metrics;
} {
  const metrics = Object.fromEntries(Object.entries(outcome.metrics).filter(([key]) => !STUDY_COLUMNS.has(key)));
  return { digest: outcome.digest, metrics: metrics as Metrics };
}

const lifetimeOf = (arm: Arm): number => estimateMetric(arm, LIFETIME, "none")?.mean ?? Number.NaN;

/**
 * The rows with the same task go first. Within each part, those that halve the lifetime follow the others, and then those with an
 * objection. The first goal orders each kind.
 */
function toTrials(
  study: Study,
  { arm: written, goals }: AffectedProtocol,
  trials: readonly PlannedTrial[],
  outcomes: readonly SimulationOutcome[],
): ProtocolTrials {
  const accepted = trials
    .map((trial, i) => ({ ...trial, outcome: outcomes[i] }))
    .filter(({ opened, outcome }) => !isRefused(opened, outcome));
  const entries = accepted.map(({ set, isLighter, outcome }): { arm: Arm; row: ProtocolTrials["rows"][number] } => {
    const change = { set, label: set.map(shellQuote).join(" --set "), isLighter };
    if ("failure" in outcome) {
      const { failure } = outcome;
      const status =
        endedAfter(failure) > 0 ? ({ status: "stopped" } as const) : ({ status: "failed", failure } as const);
      return { arm: { ...written, worlds: [] }, row: { ...change, ...status } };
    }
    const arm = { ...written, worlds: [outcome.metrics as Measures] };
    // The rule exempts two settings of one protocol, so the trial stands as a rival.
    const { objection } = findGain(study, [{ arm: { ...arm, protocol: change.label } }, { arm: written }]);
    const objected = objection?.failing.includes(0) && { objection: objection.cause };
    const costly = lifetimeOf(arm) < lifetimeOf(written) / 2 && ({ halvesLifetime: true } as const);
    return { arm, row: { ...change, status: "finished", ...objected, ...costly, ...figuresOf(outcome) } };
  });
  const rankOf = ({ isLighter, status, objection, halvesLifetime }: ProtocolTrials["rows"][number]): number =>
    status === "finished" ? 3 * Number(isLighter) + (objection ? 2 : halvesLifetime ? 1 : 0) : 6;
  const byGoal = compareBy(goals[0].metric);
  entries.sort((a, b) => rankOf(a.row) - rankOf(b.row) || byGoal(a.arm, b.arm));
  const metrics = [...new Set(goals.map(({ metric }) => metric))];
  return { protocol: written.protocol, goals: metrics, rows: entries.map(({ row }) => row) };
}
