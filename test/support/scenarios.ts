/** Loads and runs scenarios for tests: from text, or those that ship with the project. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { parseScenario } from "../../src/loader/load.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import type { RunResult } from "../../src/run/result/result.ts";
import { type RunOptions, type RunOutput, run } from "../../src/run/run.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import type { Scenario } from "../../src/scenario/resolved.ts";
import { fileOfShipped, SHIPPED } from "../../src/tools/scenarios.ts";

export { fileOfShipped, SHIPPED };

/** Loads a scenario as the command line would, so it must answer its questions. Reads no log. @throws Error listing its problems */
export function derivedScenarioOf(text: string, set: readonly string[] = [], file = "test.yaml"): Scenario {
  const loaded = parseScenario(text, { file, set });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

/** Loads a scenario as it is stated: nothing is asked or derived, so the test of a model depends on no rule for left-out settings. */
export function scenarioOf(text: string, set: readonly string[] = [], file = "test.yaml"): Scenario {
  return derivedScenarioOf(text, [...set, "resolved=true"], file);
}

const BEARING_MODEL = resolve(import.meta.dirname, "../../scenarios/data/bearing-encoder.json");
const readModel = (path: string) => (resolve(path) === BEARING_MODEL ? readFileSync(path, "utf8") : "");

/** Runs a scenario given as text, as it is stated. Files that it names are empty, except the model of {@link bearings}. */
export function runText(text: string, set: readonly string[] = [], options: RunOptions = {}): RunResult {
  return run(scenarioOf(text, set), readModel, options).result;
}

/** Like {@link runText}, with the questions and the derived values. */
export function runDerived(text: string, set: readonly string[] = [], options: RunOptions = {}): RunResult {
  return run(derivedScenarioOf(text, set), readModel, options).result;
}

/** Runs a scenario that ships with the project. */
export function runShipped(name: string, set: readonly string[] = [], options: RunOptions = {}): RunResult {
  return outputOfShipped(name, set, options).result;
}

/** Runs a shipped scenario and returns the run's full output. */
export function outputOfShipped(name: string, set: readonly string[] = [], options: RunOptions = {}): RunOutput {
  const { scenario, text } = loadScenario(fileOfShipped(name), { set });
  return run(scenario, text, options);
}

/** Overrides for the sensor `bearing` with its shipped model. */
export const bearings = (every: string) => [
  `sensor={ kind: bearing, every: ${every} }`,
  `encoder={ kind: trained, model: ${JSON.stringify(BEARING_MODEL)} }`,
];
