/** Loads a sweep from a scenario file and the command line: its axes, its seeds and the scenario of each cell. */
import { type LoadOptions, type LoadResult, ScenarioFamily } from "../load.ts";
import { formatProblem, inOrder, type Place, problemAt, type ScenarioProblem } from "../problem.ts";
import { isSettings } from "../shape.ts";
import { MAXIMUM_PROBLEMS } from "../yaml-text.ts";
import { singleValued } from "./assignments.ts";
import type { Parameters } from "./axis.ts";
import { overridesOf, samplesOf } from "./cells.ts";
import { type ReadSweep, readSweep } from "./read.ts";
import { MAXIMUM_SEEDS, readRepeat, seedsOf } from "./seeds.ts";
import { assignmentOf } from "./written.ts";

/** Here `set` may give several values: `path=v1,v2` or `path=1..5`. */
export interface SweepOptions extends LoadOptions {
  /** Number of seeds. Default: the scenario's. */
  readonly seeds?: number;
}

export interface LoadedSweep extends ReadSweep {
  /** Distinct; a larger count extends the same list. */
  readonly seeds: readonly string[];
  /**
   * Loads a cell's scenario. Problems with a swept value are located in the sweep.
   * @param seed default: the first
   */
  scenario(parameters: Parameters, seed?: string): LoadResult;
}

export type LoadedSweepResult = LoadedSweep | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

/** Cells validated up front, so that invalid values are reported together. */
const CHECKED_BEFOREHAND = 1000;

/** Loads a sweep and validates each value. Invalid combinations are found only when their cell is loaded. */
export function loadSweep(input: string | Uint8Array, options: SweepOptions): LoadedSweepResult {
  const { set = [] } = options;
  const family = new ScenarioFamily(input, { ...options, set: singleValued(set) });
  const varied = readSweep(family.part("sweep"), set, (path, about) => family.saidAt(path, about));
  const repeat = readRepeat(repeatAsWritten(family));
  const problems = [...(varied.ok ? [] : varied.problems), ...repeatProblems(repeat, family, options.seeds)];
  if (!varied.ok || "expected" in repeat || problems.length > 0) return { ok: false, problems: inOrder(problems) };
  const own = String(family.part("seed") ?? "1");
  const seeds = seedsOf(repeat, own, options.seeds);
  const scenario = (parameters: Parameters, seed = seeds[0]): LoadResult => {
    const all = { ...varied.fixed, ...parameters };
    const places = placesOf(all, varied);
    const loaded = family.load(overridesOf(all), seed, (text) => places.get(text)?.line !== undefined);
    return loaded.ok ? loaded : { ok: false, problems: inOrder(loaded.problems.map((one) => placedAt(places, one))) };
  };
  const wrong = wrongValues(varied, scenario);
  return wrong.length > 0 ? { ok: false, problems: wrong } : { ...varied, seeds, scenario };
}

/** Numeric seeds are taken as written. */
function repeatAsWritten(family: ScenarioFamily): unknown {
  const repeat = family.part("repeat");
  if (!isSettings(repeat) || !Array.isArray(repeat.seeds)) return repeat;
  const seeds = repeat.seeds.map((seed: unknown, index) =>
    typeof seed === "number" ? (family.saidAt(["repeat", "seeds", index]).source ?? seed) : seed,
  );
  return { ...repeat, seeds };
}

function repeatProblems(
  repeat: ReturnType<typeof readRepeat>,
  family: ScenarioFamily,
  seeds: number | undefined,
): readonly ScenarioProblem[] {
  if ("expected" in repeat) return [problemAt(family.saidAt(["repeat"]), ["repeat"], repeat, "")];
  if (seeds === undefined || (Number.isInteger(seeds) && seeds >= 1 && seeds <= MAXIMUM_SEEDS)) return [];
  const place = { file: `--seeds ${seeds}`, line: undefined, column: undefined };
  return [problemAt(place, [], { expected: `a whole number from 1 to ${MAXIMUM_SEEDS}` }, String(seeds))];
}

function placesOf(parameters: Parameters, { places }: ReadSweep): ReadonlyMap<string, Place> {
  return new Map(Object.entries(parameters).map(([path, value]) => [assignmentOf(path, value), places[path]!]));
}

/** Moves a problem from a generated override to the swept value's own location. */
function placedAt(places: ReadonlyMap<string, Place>, problem: ScenarioProblem): ScenarioProblem {
  const place = places.get(problem.file.replace(/^--set /u, ""));
  return place === undefined ? problem : { ...problem, file: place.file, line: place.line, column: place.column };
}

/** Checks each value in the first cell that has it. */
function wrongValues({ axes, except }: ReadSweep, scenario: LoadedSweep["scenario"]): readonly ScenarioProblem[] {
  const problems = new Map<string, ScenarioProblem>();
  let checked = 0;
  for (const { parameters } of samplesOf(axes, except)) {
    const loaded = scenario(parameters);
    for (const problem of loaded.ok ? [] : loaded.problems) problems.set(formatProblem(problem), problem);
    if (++checked === CHECKED_BEFOREHAND || problems.size >= MAXIMUM_PROBLEMS) break;
  }
  return inOrder([...problems.values()]);
}
