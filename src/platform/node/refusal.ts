/** The one refusal of a scenario that does not load, with what its input files, its sweep and its set-up add. */

import { readFileSync } from "node:fs";
import { networkRunner } from "../../addons/assembled.ts";
import type { ReadFile } from "../../loader/input-files.ts";
import { parseScenario } from "../../loader/load.ts";
import { type CheckText, findWholeRefusal, type Refusal } from "../../loader/refusal/whole-refusal.ts";
import { firstCell } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import { singleValueOverrides } from "../../loader/sweep/set-options.ts";
import { build } from "../../run/setup/build.ts";
import type { ScenarioProblem } from "../../scenario/problem.ts";
import type { Request } from "./command.ts";
import { inputReader, type OpenResult, openLoaded, setupProblem, withFragment } from "./scenario-file.ts";
import { tryRead } from "./try-read.ts";

/** A refusal loads its sweep many times, and should not wait for a large network. Our choices. */
const MAX_CHECKED_CELLS = 100;
const MAX_SET_UP_NODES = 500;

/**
 * Adds to a scenario's problems all that they hid.
 * @param use a sweep need not state what its cells set, but a single run must
 * @param read reads an input file
 */
export function completeRefusal(
  request: Request,
  problems: readonly ScenarioProblem[],
  use: "run" | "sweep",
  read: ReadFile = inputReader(),
): Refusal {
  const input = request.text ?? tryRead(() => readFileSync(request.file));
  const check: CheckText = (text, set, setsUp) => {
    const work = () => findProblems({ ...request, text, set }, { use, setsUp, read });
    return networkRunner?.withoutEncoding(work).value ?? work();
  };
  const whole = input === undefined ? undefined : findWholeRefusal(input, request, check);
  if (whole === undefined || whole.problems.length === 0) return { problems };
  if (whole.completed !== undefined) return whole;
  // Such as an error in a late cell, or in the set-up.
  const unseen = problems.filter(
    ({ question, path }) => question === undefined && !whole.problems.some((problem) => problem.path === path),
  );
  return unseen.length === 0 ? whole : { problems: [...whole.problems, ...unseen] };
}

function findProblems(
  request: Request & { readonly text: string },
  { use, setsUp, read }: { readonly use: "run" | "sweep"; readonly setsUp: boolean; readonly read: ReadFile },
): readonly ScenarioProblem[] {
  const { file, set, seed } = request;
  const inlined = withFragment(Buffer.from(request.text), file);
  if (!inlined.ok) return inlined.problems;
  const options = { file, set, read, ...(seed !== undefined && { seed }) };
  const base = { file, seed, set: singleValueOverrides(set) };
  const problemsOf = (opened: OpenResult): readonly ScenarioProblem[] => {
    if (!opened.ok) return opened.problems;
    try {
      if (setsUp && (opened.scenario.settings.nodes.count ?? 0) <= MAX_SET_UP_NODES)
        build(opened.scenario, opened.text);
      return [];
    } catch (error) {
      return [setupProblem(base, opened.scenario, error)];
    }
  };
  const sweep = loadSweep(inlined.bytes, { ...options, maxCheckedCells: MAX_CHECKED_CELLS });
  if (use === "run") {
    const single = problemsOf(openLoaded(parseScenario(inlined.bytes, options), base, read));
    return [...single, ...(sweep.ok ? [] : sweep.problems)];
  }
  if (!sweep.ok) return sweep.problems;
  return problemsOf(openLoaded(sweep.scenario(firstCell(sweep.axes, sweep.except)!.parameters), base, read));
}

/** The lines that end a refusal in which only questions remain. */
export function completedLines(completed: string | undefined): readonly string[] {
  if (completed === undefined) return [];
  return [
    "",
    "This is your file with the first answers, each under a comment. Check them, and save it:",
    "",
    completed.trimEnd(),
  ];
}
