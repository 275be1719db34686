/** Page-side client of the engine: starts workers from the bundled script and routes responses to their requests. */
import type { RunResult } from "../../../../run/result/result.ts";
import type { AdviceRequest, Engine, EngineResponse, RunSpec } from "../messages.ts";
import { fetchResponse } from "../requests.ts";
import { MAX_WORKERS, type RequestHandle, WorkerPool } from "./worker-pool.ts";

export interface PageEngine extends Engine {
  /**
   * Returns the output of `resonance run --json`.
   * @throws Error listing the scenario's errors
   */
  readonly run: (scenario: string, options?: Omit<RunSpec, "scenario">) => Promise<RunResult>;
  /** Requests advice, which can be finished early. */
  readonly advise: (body: AdviceRequest, onAnswer: (answer: EngineResponse) => void) => RequestHandle;
  /** Terminates all workers. */
  readonly end: () => void;
}

/**
 * Creates an engine; workers start on demand.
 * @param script source text of the bundled engine
 */
export function createEngine(script: string | Promise<string>, workers = MAX_WORKERS): PageEngine {
  const pool = new WorkerPool(script, workers);
  const ask: Engine["ask"] = (body, onAnswer) => pool.add(body, onAnswer).stop;
  return {
    ask,
    advise: (body, onAnswer) => pool.add({ ...body, kind: "advise" }, onAnswer),
    run: async (scenario, options) => {
      const response = await fetchResponse({ ask }, { kind: "run", asked: { ...options, scenario } }, "ran");
      // Round trip through JSON, so that infinite lifetimes become null.
      return JSON.parse(JSON.stringify(response!.result)) as RunResult;
    },
    end: () => pool.end(),
  };
}
