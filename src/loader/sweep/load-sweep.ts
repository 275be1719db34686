/** Loads a sweep from a scenario file and the command line: its axes, its seeds and the scenario of each cell. */

import { isWithin, overriddenPaths } from "../../scenario/network-overrides.ts";
import { MAXIMUM_PROBLEMS } from "../../scenario/parse-yaml.ts";
import {
  formatProblem,
  inCell,
  type ProblemLocation,
  problemAt,
  type ScenarioProblem,
  sortProblems,
} from "../../scenario/problem.ts";
import { listTitles } from "../../scenario/protocol-titles.ts";
import { parseQuantity, printQuantity, quantityText } from "../../scenario/quantity.ts";
import type { DerivedSetting, Scenario } from "../../scenario/resolved.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { Parameters } from "../../scenario/sweep/axis.ts";
import { derivedParameters, formatAssignment } from "../../scenario/sweep/format-value.ts";
import { expandSeeds, MAXIMUM_SEEDS, readRepeat } from "../../scenario/sweep/seeds.ts";
import type { ReadFile } from "../input-files.ts";
import { type LoadOptions, type LoadResult, ScenarioLoader } from "../load.ts";
import { readTune, type TuneContext, type TuneDefinition } from "../tune/read-tune.ts";
import { type Cell, cellOverrides, firstCell, sampleCells, withChanges } from "./cells.ts";
import { checkConditions, writtenConditions } from "./check-conditions.ts";
import { classifyAxis } from "./classify-axis.ts";
import { FIND_INTERVALS_MIN, FIND_SEEDS, FIND_SERIES_MAX, listOtherFactors } from "./find.ts";
import { readSweep, type SweepDefinition } from "./read-sweep.ts";
import { singleValueOverrides } from "./set-options.ts";

/** Here `set` may give several values: `path=v1,v2` or `path=1..5`. */
export interface LoadSweepOptions extends LoadOptions {
  /** Number of seeds. Default: the scenario's. */
  readonly seeds?: number;
  /** How many cells are validated up front, at most. */
  readonly maxCheckedCells?: number;
}

export interface LoadedSweep extends SweepDefinition {
  /** Distinct; a larger count extends the same list. */
  readonly seeds: readonly string[];
  /** `undefined` if the scenario is not tuned. */
  readonly tune: TuneDefinition | undefined;
  /** The derived values that all cells take, where each would derive its own: the shortest warm-up. */
  readonly shared: readonly DerivedSetting[];
  /**
   * Loads a cell's scenario. Problems with a swept value are located in the sweep.
   * @param seed default: the first
   */
  scenario(parameters: Parameters, seed?: string): LoadResult;
}

export type LoadedSweepResult = LoadedSweep | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

/** Cells validated up front, so that invalid values are reported together. */
const MAX_PRECHECKED_CELLS = 1000;
/** Loading this many protocols takes about as long as the rest of a cell, and so counts as another. */
const PROTOCOLS_PER_CELL = 20;

/**
 * Loads a sweep and validates each value. Invalid combinations are found only when their cell is loaded.
 * @param onValue receives the number of values validated so far
 */
export function loadSweep(
  input: string | Uint8Array,
  options: LoadSweepOptions & { readonly read: ReadFile },
  onValue?: (done: number) => void,
): LoadedSweepResult {
  let values = 0;
  onValue?.(values);
  const set = options.set?.length ? new ScenarioLoader(input, { file: options.file }).respell(options.set) : [];
  const loader = new ScenarioLoader(input, { ...options, set: singleValueOverrides(set) });
  const sweep = readSweep(
    loader.rawSection("sweep"),
    set,
    (path, about) => loader.originOf(path, about),
    loader.rawSection("find"),
    loader.raw(),
  );
  const repeat = readRepeat(
    repeatWithLiteralSeeds(loader) ?? (loader.rawSection("find") === undefined ? undefined : { seeds: FIND_SEEDS }),
  );
  const problems = [...(sweep.ok ? [] : sweep.problems), ...repeatProblems(repeat, loader, options.seeds)];
  if (!sweep.ok || "expected" in repeat || problems.length > 0) return { ok: false, problems: sortProblems(problems) };
  const baseSeed = String(loader.rawSection("seed") ?? "1");
  // A seed from the command line replaces listed seeds, as it replaces the file's `seed`.
  const replacesList =
    "seeds" in repeat && loader.rawSection("seed") !== undefined && loader.originOf(["seed"]).line === undefined;
  const seeds = expandSeeds(replacesList ? { count: repeat.seeds.length } : repeat, baseSeed, options.seeds);
  const shared: DerivedSetting[] = [];
  const loadCell = (parameters: Parameters, seed: string, places: SweepDefinition["locations"]): LoadResult => {
    const all = { ...derivedParameters(shared), ...sweep.fixed, ...parameters };
    const locations = new Map(
      Object.entries(all).map(([path, value]) => [formatAssignment(path, value), places[path]]),
    );
    const loaded = loader.load(cellOverrides(all), seed, (text) => locations.get(text)?.line !== undefined);
    const problems = loaded.ok
      ? checkVariedTitles(loaded.scenario, parameters, places)
      : loaded.problems.map((problem) => relocateProblem(locations, problem));
    return problems.length === 0 ? loaded : { ok: false, problems: sortProblems(problems) };
  };
  const locations = { ...sweep.locations };
  const scenario = (parameters: Parameters, seed = seeds[0]) => loadCell(parameters, seed, locations);
  const warmupsUs = new Set<number>();
  const invalid = checkSweptValues(sweep, options.maxCheckedCells ?? MAX_PRECHECKED_CELLS, (parameters) => {
    const loaded = scenario(parameters);
    onValue?.(++values);
    if (loaded.ok && loaded.scenario.written.warmup === undefined) warmupsUs.add(loaded.scenario.settings.warmup ?? 0);
    return loaded;
  });
  if (invalid.length > 0) return { ok: false, problems: invalid };
  if (warmupsUs.size > 1) {
    const value = printQuantity("time", Math.min(...warmupsUs));
    shared.push({
      path: "warmup",
      value,
      reason: "the shortest that any cell allows, so that all start to measure alike",
    });
  }
  // Modules describe their own settings, and are known only once a cell is loaded.
  const { parameters } = firstCell(sweep.axes, sweep.except)!;
  const first = scenario(parameters);
  if (!first.ok) return first;
  const context: TuneContext = {
    sweep,
    fixed: singleValueOverrides(set).map((text) => text.split("=")[0].trim()),
    scenario: first.scenario,
    locate: (path, about) => loader.originOf(path, about),
    loadWith(changes, location) {
      onValue?.(++values);
      return loadCell(withChanges(parameters, changes), seeds[0], {
        ...sweep.locations,
        ...Object.fromEntries(Object.keys(changes).map((path) => [path, location])),
      });
    },
  };
  const ofConditions = checkConditions(context);
  if (ofConditions.length > 0) return { ok: false, problems: sortProblems(ofConditions) };
  // The files that a condition names are relative to the scenario, as those of the sweep are.
  for (const [name, changes] of writtenConditions(first.scenario.settings))
    for (const path of Object.keys(changes)) locations[path] ??= loader.originOf(["verdict", "also", name, path]);
  // So are those of the resolved channel, which a condition keeps as the planned one.
  locations.plannedChannel ??= { file: options.file, line: 1, column: 1 };
  const tune = first.scenario.tune && readTune(first.scenario.tune, context);
  if (tune !== undefined && !("narrowed" in tune)) return { ok: false, problems: sortProblems(tune) };
  const axes = sweep.axes.map((axis) => (axis.isBisected ? axis : classifyAxis(axis, first.scenario.settings)));
  const unanswerable = checkFind({ ...sweep, axes }, first.scenario);
  if (unanswerable.length > 0) return { ok: false, problems: unanswerable };
  return {
    ...sweep,
    axes,
    notes: [...sweep.notes, ...overriddenAxisNotes(sweep, first.scenario)],
    seeds,
    tune,
    shared,
    scenario,
  };
}

/** Checks that the scenario asks something to which `find` can give a value. */
export function checkFind(sweep: SweepDefinition, { settings, tune, derived }: Scenario): readonly ScenarioProblem[] {
  const axis = sweep.axes.find(({ isBisected }) => isBisected);
  if (axis === undefined) return [];
  const [path] = axis.paths;
  const [end] = axis.steps.at(-1)!;
  const refuse = (found: string, expected: string, hint: string) => [
    problemAt(sweep.locations[path], ["find"], { found, expected, hint }, ""),
  ];
  const { length } = listOtherFactors(sweep);
  if (length > FIND_SERIES_MAX)
    return refuse(`${length} combinations of other factors`, `at most ${FIND_SERIES_MAX}`, "sweep fewer values");
  const interval = /(\.every|interval)$/iu.test(path) ? parseQuantity("time", String(end)) : undefined;
  const neededUs = interval?.ok ? (settings.warmup ?? 0) + FIND_INTERVALS_MIN * interval.value : 0;
  // A derived warm-up would grow with the duration.
  const warmup = derived.find((setting) => setting.path === "warmup");
  // A search chooses the length of its runs.
  if (tune === undefined && neededUs > (settings.duration ?? Infinity))
    return refuse(
      `an interval of ${end}`,
      `one that fits ${FIND_INTERVALS_MIN} times into the measured time, since fewer give no reliable rate`,
      `lower that end, or write duration: ${quantityText("time", neededUs)}${warmup ? ` and warmup: ${warmup.value}` : ""}`,
    );
  const comparesFixed = Object.keys(settings.protocols).length > 1 && !sweep.axes.some(({ isChoice }) => isChoice);
  if (comparesFixed || settings.verdict?.require?.length) return [];
  return refuse(
    "no limits",
    "limits in verdict.require, or several protocols with one setting each",
    "add verdict: { require: [lifetime >= 3 years] }, with your limits",
  );
}

/** A protocol has one name in a study, so no varied value may be or contain its title. */
function checkVariedTitles(
  { readable }: Scenario,
  varied: Parameters,
  places: SweepDefinition["locations"],
): readonly ScenarioProblem[] {
  const error = {
    expected: "one title for the whole study",
    hint: "write it under protocols, and vary the other settings by their paths. In --set, a title with a comma needs quotes",
  };
  return listTitles(readable).flatMap(([name]) =>
    Object.keys(varied)
      .filter((path) => path in places && isWithin(`protocols.${name}.title`, path))
      .map((path) => problemAt(places[path], [path], error, "a title among the varied values")),
  );
}

function overriddenAxisNotes({ axes }: SweepDefinition, scenario: Scenario): readonly string[] {
  const swept = axes.flatMap(({ paths }) => paths);
  return Object.keys(scenario.settings.protocols).flatMap((name) =>
    overriddenPaths(scenario, name)
      .filter((own) => swept.some((path) => isWithin(path, own)))
      .map((own) => `${name} keeps its own ${own} while the scenario's is swept.`),
  );
}

/** Numeric seeds are taken as written. */
function repeatWithLiteralSeeds(loader: ScenarioLoader): unknown {
  const repeat = loader.rawSection("repeat");
  if (!isSettings(repeat) || !Array.isArray(repeat.seeds)) return repeat;
  const seeds = repeat.seeds.map((seed: unknown, index) =>
    typeof seed === "number" ? (loader.originOf(["repeat", "seeds", index]).source ?? seed) : seed,
  );
  return { ...repeat, seeds };
}

function repeatProblems(
  repeat: ReturnType<typeof readRepeat>,
  loader: ScenarioLoader,
  seeds: number | undefined,
): readonly ScenarioProblem[] {
  if ("expected" in repeat) return [problemAt(loader.originOf(["repeat"]), ["repeat"], repeat, "")];
  if (seeds === undefined || (Number.isInteger(seeds) && seeds >= 1 && seeds <= MAXIMUM_SEEDS)) return [];
  const location = { file: `--seeds ${seeds}`, line: undefined, column: undefined };
  return [problemAt(location, [], { expected: `a whole number from 1 to ${MAXIMUM_SEEDS}` }, String(seeds))];
}

/** Moves a problem from a generated override to the swept value's own location. */
function relocateProblem(locations: ReadonlyMap<string, ProblemLocation>, problem: ScenarioProblem): ScenarioProblem {
  const location = locations.get(problem.file.replace(/^--set /u, ""));
  return location === undefined
    ? problem
    : { ...problem, file: location.file, line: location.line, column: location.column };
}

/** Checks each value in the first cell that has it. */
function checkSweptValues(
  { axes, except }: SweepDefinition,
  maxCells: number,
  scenario: LoadedSweep["scenario"],
): readonly ScenarioProblem[] {
  const problems = new Map<string, { readonly problem: ScenarioProblem; readonly cells: Cell[] }>();
  let checked = 0;
  let cost = 0;
  for (const cell of sampleCells(axes, except)) {
    const loaded = scenario(cell.parameters);
    for (const problem of loaded.ok ? [] : loaded.problems) {
      // A question's examples may differ between the cells.
      const key = problem.question === undefined ? formatProblem(problem) : problem.path;
      if (!problems.has(key)) problems.set(key, { problem: { ...problem, firstCell: cell }, cells: [] });
      problems.get(key)!.cells.push(cell);
    }
    checked++;
    cost += loaded.ok ? Math.ceil(Object.keys(loaded.scenario.settings.protocols).length / PROTOCOLS_PER_CELL) : 1;
    if (cost >= maxCells || problems.size >= MAXIMUM_PROBLEMS) break;
  }
  // A setting that suits only some variants has its line outside of them.
  const hasVariants = axes.some(({ changes }) => changes);
  return sortProblems(
    Array.from(problems.values(), ({ problem, cells }) =>
      hasVariants && cells.length < checked ? inCell(problem, cells[0]) : problem,
    ),
  );
}
