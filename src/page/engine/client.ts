/** Page-side client of the engine: starts workers from the bundled script and routes responses to their requests. */
import type { RunResult } from "../../run/result.ts";
import type { AdviceRequest, Engine, EngineRequest, EngineResponse, RequestBody, RunSpec } from "../messages.ts";
import { PageWorkerPool, type PoolTask } from "./worker-pool.ts";

/** Enough for two comparisons and two animations at once, even on few cores. Our choice. */
const WORKERS = 4;

export interface AdviceHandle {
  /** Cancels without an answer. */
  readonly stop: () => void;
  /** Finishes early with the results so far. */
  readonly conclude: () => void;
}

export interface PageEngine extends Engine {
  /**
   * Returns the output of `resonance run --json`.
   * @throws Error listing the scenario's errors
   */
  readonly run: (scenario: string, more?: Omit<RunSpec, "scenario">) => Promise<RunResult>;
  /** Requests advice, which can be finished early. */
  readonly advise: (body: AdviceRequest, onAnswer: (answer: EngineResponse) => void) => AdviceHandle;
  /** Terminates all workers. */
  readonly end: () => void;
  /** Maximum number of concurrent requests. */
  readonly workers: number;
}

/**
 * Creates an engine; workers start on demand.
 * @param script source text of the bundled engine
 */
export function createEngine(script: string | Promise<string>, workers = WORKERS): PageEngine {
  const scriptUrl = Promise.resolve(script).then((text) =>
    URL.createObjectURL(new Blob([text], { type: "text/javascript" })),
  );
  const pool = new PageWorkerPool(scriptUrl, workers, navigator.hardwareConcurrency);
  const begin = (body: RequestBody, onAnswer: (answer: EngineResponse) => void): PoolTask => {
    const task: PoolTask = {
      request: { ...body, id: pool.nextId() } as EngineRequest,
      onAnswer: (answer) => onAnswer(answer as EngineResponse),
    };
    pool.add(task);
    return task;
  };
  const ask: Engine["ask"] = (body, onAnswer) => {
    const task = begin(body, onAnswer);
    return () => pool.stop(task);
  };
  return {
    ask,
    advise: (body, onAnswer) => {
      const task = begin({ ...body, kind: "advise" }, onAnswer);
      return { stop: () => pool.stop(task), conclude: () => pool.conclude(task) };
    },
    run: (scenario, more) => runWith(ask, { ...more, scenario }),
    end: () => {
      pool.end();
      void scriptUrl.then(URL.revokeObjectURL);
    },
    workers,
  };
}

function runWith(ask: Engine["ask"], asked: RunSpec): Promise<RunResult> {
  return new Promise((resolve, reject) => {
    let result: RunResult | undefined;
    ask({ kind: "run", asked }, (answer) => {
      if (answer.kind === "ran") result = answer.result;
      if (answer.kind === "refused") reject(new Error(answer.problems.join("\n")));
      // Round trip through JSON, so that infinite lifetimes become null.
      if (answer.kind === "done" && result !== undefined) resolve(JSON.parse(JSON.stringify(result)) as RunResult);
    });
  });
}
