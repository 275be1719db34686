/** Finds the invalid cells of a sweep without simulating: loads each, and sets up its network and protocols. */

import type { ReadFile } from "../../loader/input-files.ts";
import { type Cell, countCells, firstCell, firstCells, sampleCells, withChanges } from "../../loader/sweep/cells.ts";
import { toChanges, writtenConditions } from "../../loader/sweep/check-conditions.ts";
import { type LoadedSweep, type LoadSweepOptions, loadSweep } from "../../loader/sweep/load-sweep.ts";
import { assignAxes, axesOf, axisGroups, restrictToAxes } from "../../loader/sweep/protocol-axes.ts";
import { singleValueOverrides } from "../../loader/sweep/set-options.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { build } from "../../run/setup/build.ts";
import { checkMemory, estimateMemory, type MemoryNeed } from "../../run/setup/memory.ts";
import { formatProblem, inCell, type ScenarioProblem } from "../../scenario/problem.ts";
import type { Count } from "../../study/progress.ts";
import { selectInSweep, selectProtocols } from "../../study/protocol-selection.ts";
import type { Request } from "./command.ts";
import { machineMemoryBytes } from "./machine-memory.ts";
import { inputReader, openLoaded, setupProblem } from "./scenario-file.ts";
import type { Within } from "./time-limit.ts";

/** The check ends after this many cells, or nodes in all cells. Our choice: some seconds of work. */
const MAX_CELLS = 10_000;
const MAX_NODES = 250_000;
/** Nodes with positions also count by pairs: the path loss of this many takes about as long as setting up a node. */
const PAIRS_PER_NODE = 50;
/** Loading and setting up a protocol takes about as long as this many nodes. */
const NODES_PER_PROTOCOL = 100;
/** A cell is invalid if it fails with this many seeds; some set-up errors depend on the positions drawn. Our choice. */
const SEEDS_TRIED = 3;
/** Further problems seldom have another cause. */
const MAX_PROBLEMS = 10;

/** A sweep to check. */
export interface CellCheckOptions extends LoadSweepOptions {
  /** The scenario. */
  readonly text: string;
  /** The protocols to check; by default, all. */
  readonly only?: readonly string[] | undefined;
  /** The check ends after this many nodes in all cells. */
  readonly maxNodes?: number;
}

/** This job checks a sweep in a worker thread, where users' modules are watched. */
export interface CellCheckJob {
  readonly kind: "check-cells";
  readonly sweep: CellCheckOptions;
}

export interface CellCheck {
  /** Each distinct problem, in the first cell that has it. */
  readonly problems: readonly ScenarioProblem[];
  /** Number of cells checked, which includes those that only recombine checked settings unless a limit was reached. */
  readonly checked: number;
  /** The memory of each run checked. */
  readonly needs: readonly MemoryNeed[];
  /** Whether a time limit ended the check, so that it lacks the conditions. */
  readonly isStopped?: boolean;
}

/**
 * Checks each protocol once at each of its settings. Nodes out of range are no problem in a sweep.
 * @param onProgress called before each cell
 */
export function checkCells(
  { text, only, ...options }: CellCheckOptions,
  onProgress?: (progress: Count) => void,
): CellCheck {
  const read = inputReader();
  const whole = loadSweep(text, { ...options, read });
  if (!whole.ok) return { problems: whole.problems, checked: 0, needs: [] };
  return checkLoadedCells(selectInSweep(whole, only), { ...options, read }, (work) => work(), onProgress);
}

/**
 * Like {@link checkCells}, for a loaded sweep.
 * @param within may end the check early; the result then covers the cells so far
 */
export function checkLoadedCells(
  sweep: LoadedSweep,
  { maxNodes = MAX_NODES, read = inputReader(), ...options }: Omit<CellCheckOptions, "text" | "only">,
  within: Within,
  onProgress?: (progress: Count) => void,
): CellCheck {
  const request = { file: options.file, seed: options.seed, set: singleValueOverrides(options.set ?? []) };
  const protocolAxes = assignAxes(sweep.axes, sweep.except);
  /** The cell in which each protocol's settings are checked. */
  const checkedIn = new Map<string, number>();
  const isNew = ({ index, parameters }: Cell, protocol: string): boolean => {
    const key = JSON.stringify([protocol, restrictToAxes(parameters, sweep.axes, axesOf(protocolAxes, protocol))]);
    if (!checkedIn.has(key)) checkedIn.set(key, index);
    return checkedIn.get(key) === index;
  };
  let checked = 0;
  let nodes = 0;
  const needs: MemoryNeed[] = [];
  const machineBytes = machineMemoryBytes();
  const findProblems = (cell: Cell, seed: string): readonly ScenarioProblem[] => {
    const opened = openLoaded(sweep.scenario(cell.parameters, seed), request, read);
    if (!opened.ok) return opened.problems;
    const all = Object.keys(opened.scenario.settings.protocols);
    const names = all.filter((name) => isNew(cell, name));
    if (names.length === 0) return [];
    try {
      const scenario = names.length === all.length ? opened.scenario : selectProtocols(opened.scenario, names);
      const built = build(scenario, opened.text);
      const cellNeeds = estimateMemory(built);
      checkMemory(cellNeeds, machineBytes);
      needs.push(...cellNeeds);
      const { world, parts } = built;
      const { length } = world.nodes;
      const pairs = scenario.settings.topology === undefined ? (length * (length - 1)) / 2 : 0;
      nodes += (parts?.length ?? 1) * (length + pairs / PAIRS_PER_NODE) + names.length * NODES_PER_PROTOCOL;
      return [];
    } catch (error) {
      return [setupProblem(request, opened.scenario, error)];
    }
  };
  const [firstSeed, ...otherSeeds] = sweep.seeds.slice(0, SEEDS_TRIED);
  const problems = new Map<string, ScenarioProblem>();
  const isWhole = within(() => {
    const cells = newValuesFirst(sweep, axisGroups(protocolAxes));
    for (const cell of cells) {
      onProgress?.({ done: checked, total: cells.length });
      const found = findProblems(cell, firstSeed);
      const isInvalid = found.length > 0 && otherSeeds.every((seed) => findProblems(cell, seed).length > 0);
      for (const problem of isInvalid ? found : [])
        if (!problems.has(formatProblem(problem))) problems.set(formatProblem(problem), inCell(problem, cell));
      if (++checked === cells.length || nodes >= maxNodes || problems.size >= MAX_PROBLEMS) break;
    }
    return checked === cells.length && checked < MAX_CELLS;
  });
  const first = firstCell(sweep.axes, sweep.except)!;
  const ofConditions = problems.size === 0 ? within(() => checkConditionRuns(sweep, first, request, read)) : [];
  for (const problem of ofConditions ?? []) problems.set(formatProblem(problem), problem);
  return {
    isStopped: ofConditions === undefined,
    problems: [...problems.values()],
    checked: isWhole ? countCells(sweep.axes, sweep.except) : checked,
    needs,
  };
}

/** Sets up a cell under each named condition, so that a mistyped name, file or time is an error and not a result. */
function checkConditionRuns(
  sweep: LoadedSweep,
  { parameters }: Cell,
  request: Request,
  read: ReadFile,
): readonly ScenarioProblem[] {
  const written = sweep.scenario(parameters);
  if (!written.ok) return [];
  return writtenConditions(written.scenario.settings).flatMap(([name, changes]) => {
    const refuse = (found: string, expected: string, hint?: string) =>
      setupProblem(request, written.scenario, new SetupError(["verdict", "also", name], found, expected, hint));
    const inCondition = ({ found, expected, hint }: ScenarioProblem) => refuse(found, expected, hint);
    const opened = openLoaded(sweep.scenario(withChanges(parameters, toChanges(changes))), request, read);
    if (!opened.ok) return opened.problems.map(inCondition);
    try {
      const { diagnostics } = build(opened.scenario, opened.text);
      const isLate = "faults" in changes && diagnostics.some(({ code }) => code === "fault-after-run");
      return isLate
        ? refuse(
            "a fault after the end of the run",
            "faults within it",
            "move it, or give the condition a longer duration",
          )
        : [];
    } catch (error) {
      return inCondition(setupProblem(request, opened.scenario, error));
    }
  });
}

/** The cells in which some protocol has new settings, starting with those in which a swept value first occurs. */
function newValuesFirst({ axes, except }: LoadedSweep, groups: readonly (readonly number[])[]): readonly Cell[] {
  const cells = new Map<number, Cell>();
  for (const source of [sampleCells(axes, except), firstCells(axes, except, groups)]) {
    for (const cell of source) if (cells.set(cell.index, cell).size >= MAX_CELLS) return [...cells.values()];
  }
  return [...cells.values()];
}
