/** Validates a page's run spec with the command line's scenario reader. */

import { resolve } from "node:path";
import { type ReadFile, rememberFiles } from "../../../../loader/input-files.ts";
import { parseScenario, ScenarioLoader } from "../../../../loader/load.ts";
import { respellText } from "../../../../loader/respell.ts";
import { rewriteYaml } from "../../../../loader/rewrite-yaml.ts";
import type { Request as FileRequest } from "../../../../platform/node/command.ts";
import { toFileContent } from "../../../../platform/node/file-text.ts";
import { completedLines, completeRefusal } from "../../../../platform/node/refusal.ts";
import {
  type OpenedScenario,
  type OpenResult,
  openLoaded,
  problemLines,
  readContent,
  setupProblem,
} from "../../../../platform/node/scenario-file.ts";
import { SetupError } from "../../../../run/base/setup-error.ts";
import { build } from "../../../../run/setup/build.ts";
import type { ScenarioProblem } from "../../../../scenario/problem.ts";
import { Refusal } from "../../platform/refusal.ts";
import { DEFAULT_SCENARIO_NAME, type RunSpec } from "../messages.ts";

/** Limited by browser memory (a few gigabytes) and waiting time (seconds). Our choice. */
const MAX_NODES = 20_000;

export interface OpenedSpec {
  readonly opened: OpenedScenario;
  readonly request: FileRequest;
}

/**
 * Parses and validates a spec.
 * @throws {Refusal} with all errors
 */
export function openRunSpec(spec: RunSpec): OpenedSpec {
  const { opened, request, read } = tryOpen(spec);
  if (opened.ok) return { opened, request };
  const { problems, completed } = completeRefusal({ ...request, text: spec.scenario }, opened.problems, "run", read);
  throw refuseProblems(problems, completed);
}

function tryOpen(spec: RunSpec): {
  readonly opened: OpenResult;
  readonly request: FileRequest;
  readonly read: ReadFile;
} {
  const request = toScenarioRequest(spec);
  const { file, set, seed } = request;
  const read = rememberFiles(createFileReader(spec.files));
  const loaded = parseScenario(spec.scenario, { file, set, read, ...(seed !== undefined && { seed }) });
  return { opened: openLoaded(loaded, request, read), request, read };
}

/** The paths of the settings that keep a spec from being simulated. */
export function listFaultySettings(spec: RunSpec): ReadonlySet<string> {
  const { opened, request } = tryOpen(spec);
  if (!opened.ok) return new Set(opened.problems.map(({ path }) => path));
  try {
    if ((opened.scenario.settings.nodes.count ?? 0) <= MAX_NODES) build(opened.scenario, opened.text);
    return new Set();
  } catch (error) {
    return new Set([setupProblem(request, opened.scenario, error).path]);
  }
}

/** Like {@link openRunSpec}, but also rejects scenarios too large for a page. */
export function openToSimulate(spec: RunSpec): OpenedSpec {
  const openedSpec = openRunSpec(spec);
  const { count = 0 } = openedSpec.opened.scenario.settings.nodes;
  if (count <= MAX_NODES) return openedSpec;
  throw new Refusal([
    `The scenario has ${count} nodes. A page can simulate up to ${MAX_NODES}: run it in a terminal, or use fewer.`,
  ]);
}

export function toScenarioRequest({ name = DEFAULT_SCENARIO_NAME, set = [], seed }: RunSpec): FileRequest {
  return { file: name, set, seed };
}

/** Returns a reader restricted to these files. */
export function createFileReader(files: RunSpec["files"] = {}): ReadFile {
  const texts = new Map(Object.entries(files).map(([name, text]) => [resolve(name), text]));
  return (absolute) => {
    const text = texts.get(absolute);
    if (text === undefined) return { reason: "it was not included" };
    return readContent(Buffer.from(toFileContent(text)));
  };
}

/** Converts a `SetupError` to a `Refusal`; returns other errors unchanged. */
export function setupErrorToRefusal(error: unknown, { opened, request }: OpenedSpec): unknown {
  if (!(error instanceof SetupError)) return error;
  return refuseProblems([setupProblem(request, opened.scenario, error)]);
}

/** Words problems as the command line does, but a suggestion such as "Did you mean count?" comes before the long list of keys, and before other problems. */
export function refuseProblems(problems: readonly ScenarioProblem[], completed?: string): Refusal {
  const isSuggestion = ({ remedy }: ScenarioProblem): boolean => remedy.endsWith("?");
  const suggestions = problems
    .filter(isSuggestion)
    .map((problem) => ({ ...problem, cause: problem.remedy, hint: problem.cause }));
  const lines = problemLines([...suggestions, ...problems.filter((problem) => !isSuggestion(problem))]);
  return new Refusal(completed === undefined ? lines : [...lines, completedLines(completed).join("\n").trim()]);
}

/** The scenario's text with its overrides written into it. */
export function textWithOverrides({ scenario, set = [], seed }: RunSpec): string {
  return rewriteYaml(
    respellText(scenario),
    new ScenarioLoader(scenario, { file: DEFAULT_SCENARIO_NAME, set, ...(seed && { seed }) }).raw(),
  );
}
