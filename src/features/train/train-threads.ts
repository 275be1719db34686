/** Fits models with their jobs spread over worker threads. A job stays in one thread, so the number of threads changes no result. */
import { availableParallelism } from "node:os";
import { startThread } from "../../platform/node/thread.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { InputError } from "../../run/input-error.ts";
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

/** A job's networks, or the lines of an error such as a missing back end. */
export type FitAnswer = FittedNetworks | { readonly refusal: readonly string[] };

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
  const [modelInTurn, jobInTurn] = [limiter(workers, stops), limiter(workers, stops)];
  const runJob = async (path: string, request: FitRequest, stop: AbortSignal): Promise<FittedNetworks> => {
    const answer = await pool.call<FitAnswer, FitProgress>(request, stop, (progress) => {
      try {
        onProgress(path, progress);
      } catch (error) {
        failure.abort(error);
      }
    });
    if (answer instanceof Error) failure.abort(answer);
    else if ("refusal" in answer) failure.abort(new InputError(...answer.refusal));
    else return answer;
    throw stop.reason;
  };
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
