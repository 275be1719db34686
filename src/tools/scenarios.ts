/** Scenarios from text, and those that ship with the project. */
import { resolve } from "node:path";
import { parseScenario } from "../scenario/load.ts";
import { formatProblem } from "../scenario/problem.ts";
import type { Scenario } from "../scenario/resolved.ts";
import { root } from "./project.ts";

/** Parses and validates a scenario. @throws Error listing its problems */
export function scenarioOf(text: string, set: readonly string[] = [], file = "test.yaml"): Scenario {
  const loaded = parseScenario(text, { file, set });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

/** The file of a scenario that ships with the project. */
export function fileOfShipped(name: string): string {
  return resolve(root, "scenarios", `${name}.yaml`);
}

/** Names of the scenarios that ship with the project. */
export const SHIPPED = [
  "line-of-ten",
  "published-benchmark",
  "machine-temperature",
  "factory-hall",
  "battery-hall",
  "por-locking",
  "burst-parity",
  "alignment",
  "machine-messages",
  "town-mesh",
  "lorawan-field",
  "bearing-faults",
] as const;
