/** Page-side client of the engine: starts workers from the bundled script and routes responses to their requests. */
import type { RunResult } from "../../../../run/result.ts";
import type { AdviceRequest, Engine, EngineResponse, RequestBody, RunSpec } from "../messages.ts";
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

/**
 * Sends a request and waits for its response of one kind; `undefined` if there is none.
 * @throws Error with the engine's messages, one per line, if it refuses
 */
export function fetchResponse<Kind extends EngineResponse["kind"]>(
  engine: Engine,
  request: RequestBody,
  kind: Kind,
): Promise<Extract<EngineResponse, { readonly kind: Kind }> | undefined> {
  return new Promise((resolve, reject) => {
    let found: Extract<EngineResponse, { readonly kind: Kind }> | undefined;
    engine.ask(request, (response) => {
      if (response.kind === kind) found = response as typeof found;
      if (response.kind === "refused") reject(new Error(response.problems.join("\n")));
      if (response.kind === "done") resolve(found);
    });
  });
}

/** The errors and the open questions of a scenario. */
export function findProblems(engine: Engine, asked: RunSpec): Promise<readonly string[]> {
  return new Promise((resolve) => {
    engine.ask({ kind: "open", asked }, (response) => {
      if (response.kind === "refused") resolve(response.problems);
      if (response.kind === "done") resolve([]);
    });
  });
}
