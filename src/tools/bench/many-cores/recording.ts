/** Records the result and the processor time of each simulation, and answers a sweep's jobs from those records. */

import { meanOf, sumOf } from "../../../../models/base/sums.ts";
import { simulateJob } from "../../../platform/node/simulate-job.ts";
import { handleJob, type WorkerJob } from "../../../platform/node/worker-job.ts";
import {
  endedAfter,
  endedFailure,
  failedJob,
  type GroupResult,
  type JobArm,
  type JobResult,
  type RunJob,
  type SweepJob,
  type TrialJob,
  type TrialResult,
} from "../../../study/job.ts";
import { threadCpuSeconds } from "../measure.ts";
import type { TimedResult } from "./virtual-cores.ts";

export interface Recording {
  /** Each arm is recorded alone, since the number of cores decides which arms share a job. */
  readonly simulations: Map<string, TimedResult>;
  /** The times of the trials, by protocol, and by protocol and scenario. */
  readonly trialTimesS: Map<string, number[]>;
  /** Whether each arm is recorded on one seed only, whose result and time stand for all. */
  readonly repeatsFirstSeed: boolean;
  /** The example run with its tables, and the time that they took beyond its arms' records. */
  example?: TimedResult<GroupResult["tabulated"]>;
}

/** This many of each protocol's first simulations run twice, so that their times leave out most of the compilation. Our choice. */
const WARMING_RUNS = 3;

const keyOf = ({ repeatsFirstSeed }: Recording, kind: string, { key }: JobArm, seed: string) =>
  `${kind} ${key} ${repeatsFirstSeed ? "" : seed}`;
const groupsOf = ({ arms: [{ protocol }], scenarioJson }: SweepJob) => [`${protocol} ${scenarioJson}`, protocol];

/** Returns a function that simulates what the recording lacks of a job, and then answers it. */
export function recordInto(recording: Recording): (job: WorkerJob) => TimedResult {
  const { simulations, trialTimesS } = recording;
  const counts = new Map<string, number>();
  const record = (job: RunJob | TrialJob): void => {
    const [arm] = job.arms;
    const key = keyOf(recording, job.kind, arm, job.seed);
    if (simulations.has(key)) return;
    counts.set(arm.protocol, (counts.get(arm.protocol) ?? 0) + 1);
    if (counts.get(arm.protocol)! <= WARMING_RUNS && !recording.repeatsFirstSeed) simulateJob(job);
    const beforeS = threadCpuSeconds();
    const result = simulateJob(job);
    const cpuS = threadCpuSeconds() - beforeS;
    simulations.set(key, { result, cpuS });
    if (job.kind === "trial")
      for (const group of groupsOf(job)) trialTimesS.set(group, [...(trialTimesS.get(group) ?? []), cpuS]);
  };
  return (job) => {
    if (job.kind === "trial") record(job);
    if (job.kind !== "run") return replay(recording, job);
    for (const arm of job.arms) record({ ...job, arms: [arm], collectsTables: false });
    if (job.collectsTables) {
      const armsS = replay(recording, { ...job, collectsTables: false }).cpuS;
      const beforeS = threadCpuSeconds();
      const [{ tabulated }] = simulateJob(job);
      recording.example = { result: tabulated, cpuS: Math.max(0, threadCpuSeconds() - beforeS - armsS) };
    }
    return replay(recording, job);
  };
}

/** Answers a job from a recording of the same sweep. The check of the cells runs here, and so counts as the coordinator's work. */
export function replay(recording: Recording, job: WorkerJob): TimedResult {
  if (job.kind === "trial") return replayTrial(recording, job);
  // A probe runs beside the jobs, and nothing waits for it.
  if (job.kind === "probe") return { result: failedJob(job, 0, "a replay times no probe"), cpuS: 0 };
  if (job.kind !== "run" && job.kind !== "prepare") return { result: handleJob(job), cpuS: 0 };
  const recorded = (arm: JobArm) => {
    const simulation = recording.simulations.get(keyOf(recording, "run", arm, job.seed));
    if (simulation === undefined) throw new Error("The recording is of another sweep: delete it.");
    return simulation as TimedResult<JobResult<RunJob>>;
  };
  const timeS = (arms: readonly JobArm[]) => sumOf(arms.map((arm) => recorded(arm).cpuS));
  if (job.kind === "prepare") return { result: job.arms.map(({ id }) => ({ arm: id })), cpuS: timeS(job.arms) };
  const outcomes = job.arms.map((arm) => ({ ...recorded(arm).result[0].outcomes[0], arm: arm.id, seed: job.seed }));
  const example = job.collectsTables ? recording.example : undefined;
  const unprepared = job.arms.filter(({ id }) => !job.prepared?.some(({ arm }) => arm === id));
  return {
    result: [{ ...recorded(job.arms[0]).result[0], outcomes, tabulated: example?.result }],
    cpuS: timeS(unprepared) + (example?.cpuS ?? 0),
  };
}

/** A trial that the search never asks for has no record. It takes the mean time of similar trials. */
function replayTrial(recording: Recording, job: TrialJob): TimedResult {
  const { simulations, trialTimesS } = recording;
  const recorded = simulations.get(keyOf(recording, job.kind, job.arms[0], job.seed)) as
    | TimedResult<TrialResult>
    | undefined;
  if (recorded === undefined) {
    const cpuS = meanOf(trialTimesS.get(groupsOf(job).find((group) => trialTimesS.has(group))!)!);
    return { result: failedJob(job, cpuS, "this run was not recorded"), cpuS };
  }
  const { outcome } = recorded.result;
  const events =
    "failure" in outcome ? endedAfter(outcome.failure) : (outcome.metrics as { kernelEvents: number }).kernelEvents;
  const { eventLimit = Infinity } = job;
  if (events <= eventLimit) return recorded;
  const cpuS = (recorded.cpuS * eventLimit) / events;
  return { result: failedJob(job, cpuS, endedFailure(eventLimit)), cpuS };
}
