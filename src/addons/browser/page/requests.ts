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

/** The title of a valid scenario, or else its errors and open questions. */
export function checkScenario(
  engine: Engine,
  asked: RunSpec,
): Promise<{ readonly title?: string; readonly problems: readonly string[] }> {
  return new Promise((resolve) => {
    let title = "";
    engine.ask({ kind: "open", asked }, (response) => {
      if (response.kind === "site") title = response.title;
      if (response.kind === "refused") resolve({ problems: response.problems });
      // Only now is the worker free, so that the next request need not wait for a new one to load.
      if (response.kind === "done") resolve({ title, problems: [] });
    });
  });
}
