/** Public API for loading scenario files. All problems are reported in one error. */
import type { ScenarioProblem } from "../../scenario/problem.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { Request } from "./command.ts";
import { type OpenedScenario, type OpenResult, openScenario, problemLines, setupProblem } from "./scenario-file.ts";
import { changesOf, type GivenProtocols } from "./user-modules/protocol-objects.ts";

/** All problems of a scenario. The message has one per line, each with its location. */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";
  /** Sorted by location. */
  readonly problems: readonly ScenarioProblem[];

  constructor(problems: readonly ScenarioProblem[]) {
    super(problemLines(problems).join("\n"));
    this.problems = problems;
  }
}

/** Overrides for a scenario file. */
export interface LoadOptions {
  /** Replaces the scenario's seed. */
  readonly seed?: string;
  /** Overrides, applied in order: "nodes.count=20", "protocols.mqtt=null". Paths in them are relative to the working directory. */
  readonly set?: readonly string[];
  /** Custom protocols, by their names in the scenario and in `set`. Those missing from the scenario are added. */
  readonly protocols?: GivenProtocols;
}

/** A validated scenario with its input files loaded, ready to run. */
export interface LoadedScenario extends OpenedScenario {
  /** The file and overrides that it was loaded from. */
  readonly request: Request;
}

/**
 * Reads and validates a scenario file and its input files.
 * @param file its path, to which input paths are relative
 * @throws {ScenarioError} with all problems, including unreadable files
 */
export function loadScenario(file: string, { seed, set = [], protocols }: LoadOptions = {}): LoadedScenario {
  const request: Request = { file, seed, set: [...changesOf(protocols), ...set] };
  const opened = requireOpened(openScenario(request));
  return { ...opened, request };
}

/**
 * Unwraps an opened scenario.
 * @throws ScenarioError if it has problems
 */
export function requireOpened(opened: OpenResult): OpenedScenario {
  if (!opened.ok) throw new ScenarioError(opened.problems);
  return opened;
}

/**
 * Runs `work` and maps setup errors to their location in the scenario.
 * @throws ScenarioError
 */
export function withSetupErrors<A>(request: Request, scenario: Scenario, work: () => A): A {
  try {
    return work();
  } catch (error) {
    throw new ScenarioError([setupProblem(request, scenario, error)]);
  }
}
