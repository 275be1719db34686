/** Loads and runs scenarios for tests as the command line would, but from text instead of files. */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { decodeText } from "../../src/platform/node/file-text.ts";
import type { RunResult } from "../../src/run/result.ts";
import { type RunOptions, type RunOutput, run } from "../../src/run/run.ts";
import { fileOfShipped, SHIPPED, scenarioOf } from "../../src/tools/scenarios.ts";

export { fileOfShipped, SHIPPED, scenarioOf };

const BEARING_MODEL = resolve(import.meta.dirname, "../../scenarios/data/bearing-encoder.json");

/** Runs a scenario given as text. Files that it names are empty, except the model of {@link bearings}. */
export function runText(text: string, set: readonly string[] = [], options: RunOptions = {}): RunResult {
  const read = (path: string) => (resolve(path) === BEARING_MODEL ? readFileSync(path, "utf8") : "");
  return run(scenarioOf(text, set), read, options).result;
}

/** Runs a scenario that ships with the project. */
export function runShipped(name: string, set: readonly string[] = [], options: RunOptions = {}): RunResult {
  return outputOfShipped(name, set, options).result;
}

/** Runs a shipped scenario and returns the run's full output. */
export function outputOfShipped(name: string, set: readonly string[] = [], options: RunOptions = {}): RunOutput {
  const file = fileOfShipped(name);
  const scenario = scenarioOf(readFileSync(file, "utf8"), set, file);
  return run(scenario, (path) => decodeText(readFileSync(resolve(dirname(file), path))), options);
}

/** Overrides for the sensor `bearing` with its shipped model. */
export const bearings = (every: string) => [
  `sensor={ kind: bearing, every: ${every} }`,
  `encoder={ kind: trained, model: ${JSON.stringify(BEARING_MODEL)} }`,
];
