/** Requests to the engine that have one answer, as promises. */
import type { Engine, EngineResponse, RequestBody, RunSpec } from "./messages.ts";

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
