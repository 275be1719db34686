/** Fits models with their jobs spread over worker threads. A job stays in one thread, so the number of threads changes no result. */

import { availableParallelism } from "node:os";
import type { TaskProgress } from "../../platform/node/blocking-call.ts";
import { startThread } from "../../platform/node/thread.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { InputError } from "../../run/input-error.ts";
import type { DistilOutcome } from "./distil/distil-model.ts";
import type { DistilPlan } from "./distil/plan.ts";
import { type FittedNetworks, fitModel, type JobName, type NetworkName, type TrainingSet } from "./fit-model.ts";
import type { ModelPlan } from "./plan.ts";

const WORKER = new URL(import.meta.url.endsWith(".ts") ? "./train-worker.ts" : "./train-worker.js", import.meta.url);

/** Where networks are fitted. */
export interface FitOptions {
  readonly backend: "wasm" | "js" | "native";
  /** Most threads. Default: one per core. */
  readonly workers?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface FitRequest extends Pick<FitOptions, "backend"> {
  readonly set: TrainingSet;
  readonly job: JobName;
}

/** A job of the worker: networks of one model, or a whole distilled table. */
export type TrainRequest =
  ({ readonly kind: "networks" } & FitRequest) | { readonly kind: "distil"; readonly plan: DistilPlan };

/** A job's result, or the lines of an error such as a missing back end. */
export type FitAnswer<Result> = Result | { readonly refusal: readonly string[] };

interface FitProgress {
  readonly network: NetworkName;
  readonly done: number;
}

/**
 * Fits each plan's model, and returns them in the plans' order. The first failure ends all threads.
 * @param plans by the paths of their files
 * @throws {InputError} or the signal's reason
 */
export async function fitInThreads(
  plans: ReadonlyMap<string, ModelPlan>,
  { backend, workers = availableParallelism(), signal }: FitOptions,
  onProgress: (path: string, progress: FitProgress) => void,
) {
  const pool = new ThreadPool(() => startThread(WORKER));
  const failure = new AbortController();
  const stops = signal === undefined ? [failure.signal] : [signal, failure.signal];
  // Models wait for their turn too, since each holds its examples in memory.
  const modelInTurn = limiter(workers, stops);
  const jobInTurn = limiter(workers, stops);
  const runJob = (path: string, request: FitRequest, stop: AbortSignal): Promise<FittedNetworks> =>
    callWorker(pool, { kind: "networks", ...request }, { failure, stop }, (progress: FitProgress) =>
      onProgress(path, progress),
    );
  const fitPlan = async (path: string, plan: ModelPlan) => ({
    path,
    plan,
    ...(await fitModel(plan, (set, job) => jobInTurn((stop) => runJob(path, { backend, set, job }, stop)))),
  });
  try {
    return await Promise.all([...plans].map(([path, plan]) => modelInTurn(() => fitPlan(path, plan))));
  } finally {
    failure.abort();
    await pool.end();
  }
}

/**
 * Distils one table in a thread, so that the caller stays responsive.
 * @throws {InputError} or the signal's reason
 */
export async function distilInThread(
  plan: DistilPlan,
  signal: AbortSignal | undefined,
  onProgress: (progress: TaskProgress) => void,
): Promise<DistilOutcome> {
  signal?.throwIfAborted();
  const pool = new ThreadPool(() => startThread(WORKER));
  const failure = new AbortController();
  const stop = signal === undefined ? failure.signal : AbortSignal.any([signal, failure.signal]);
  try {
    return await callWorker(pool, { kind: "distil", plan }, { failure, stop }, onProgress);
  } finally {
    await pool.end();
  }
}

/** Runs a job. Any error aborts `failure`, which `stop` must follow. */
async function callWorker<Result extends object, Progress>(
  pool: ThreadPool,
  request: TrainRequest,
  { failure, stop }: { readonly failure: AbortController; readonly stop: AbortSignal },
  onProgress: (progress: Progress) => void,
): Promise<Result> {
  const answer = await pool.call<FitAnswer<Result>, Progress>(request, stop, (progress) => {
    try {
      onProgress(progress);
    } catch (error) {
      failure.abort(error);
    }
  });
  if (answer instanceof Error) failure.abort(answer);
  else if ("refusal" in answer) failure.abort(new InputError(...answer.refusal));
  else return answer;
  throw stop.reason;
}

/** Runs tasks in the order of their arrival, at most `limit` at a time, and none after a signal has aborted. */
function limiter(limit: number, signals: AbortSignal[]) {
  const waiting: (() => void)[] = [];
  let unfinished = 0;
  return async <T>(task: (signal: AbortSignal) => Promise<T>): Promise<T> => {
    if (++unfinished > limit) await new Promise<void>((resume) => waiting.push(resume));
    try {
      const signal = AbortSignal.any(signals);
      signal.throwIfAborted();
      return await task(signal);
    } finally {
      unfinished--;
      waiting.shift()?.();
    }
  };
}
