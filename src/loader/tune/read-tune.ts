/** Validates a scenario's `tune` section: the narrowed ladders and the effort of the search. */

import { scenarioDescription } from "../../scenario/description.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { MAXIMUM_PROBLEMS } from "../../scenario/parse-yaml.ts";
import { formatProblem, type ProblemLocation, type ScenarioProblem } from "../../scenario/problem.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { Parameters, SweptValue } from "../../scenario/sweep/axis.ts";
import { TUNE_COUNTS } from "../../scenario/sweep/describe-sweep.ts";
import { describeValue, didYouMean, type InvalidValue } from "../../scenario/value-error.ts";
import type { LoadResult } from "../load.ts";
import { misplacedKeyHint } from "../setting-places.ts";
import { classifyAxis } from "../sweep/classify-axis.ts";
import { toComparisonKeys } from "../sweep/comparison-keys.ts";
import type { SweepDefinition } from "../sweep/read-sweep.ts";
import { checkSweptPath, type LocateSetting, ProblemCollector, readSweptValues } from "../sweep/swept-settings.ts";
import { holds, protocolSettings, type SettingCondition } from "./protocol-settings.ts";

export interface TuneDefinition {
  /** By path, the distinct values to try in place of a setting's own ladder, in the order of the file. */
  readonly narrowed: { readonly [path: string]: readonly SweptValue[] };
  /** The most runs per protocol and combination of factors. */
  readonly budget: number;
  /** The number of seeds on which settings are chosen. */
  readonly seeds: number;
}

/** The valid sweep that a `tune` section belongs to. */
export interface TuneContext {
  readonly sweep: SweepDefinition;
  /** The paths to which `--set` gives one value. */
  readonly fixed: readonly string[];
  /** Its first cell. */
  readonly scenario: Scenario;
  readonly locate: LocateSetting;
  /** Loads the first cell with further values, whose problems get this location. */
  loadWith(values: Parameters, location: ProblemLocation): LoadResult;
}

/** A search with the default budget could not try more. */
const LADDER_VALUES_MAX = 1000;

/** Reads `auto` or a mapping, and validates each value. As in `sweep`, `--set` with one value fixes a setting. */
export function readTune(section: unknown, context: TuneContext): TuneDefinition | readonly ScenarioProblem[] {
  const { fixed, locate, loadWith, scenario } = context;
  const report = new ProblemCollector();
  const counts: { budget: number; seeds: number } = {
    budget: TUNE_COUNTS.budget.default,
    seeds: TUNE_COUNTS.seeds.default,
  };
  const narrowed: { [path: string]: readonly SweptValue[] } = {};
  for (const [path, input] of Object.entries(isSettings(section) ? section : {})) {
    const fail = (about: "key" | "value", error: InvalidValue) =>
      report.add(locate(["tune", path], about), `tune.${path}`, { found: describeValue(input), ...error });
    if (path === "budget" || path === "seeds") {
      const { minimum, maximum } = TUNE_COUNTS[path];
      if (typeof input === "number" && Number.isInteger(input) && input >= minimum && input <= maximum)
        counts[path] = input;
      else fail("value", { expected: `a whole number from ${minimum} to ${maximum}` });
      continue;
    }
    const pathError = checkSweptPath(path) ?? checkFreePath(path, context);
    const values = pathError ?? readSweptValues(input);
    if ("expected" in values) {
      fail(pathError === undefined ? "value" : "key", values);
      continue;
    }
    if (values.length > LADDER_VALUES_MAX) {
      const hint = "use a larger step";
      fail("value", { found: `${values.length} values`, expected: `at most ${LADDER_VALUES_MAX}`, hint });
      continue;
    }
    const location = locate(["tune", path], "value");
    const problems = new Map<string, ScenarioProblem>();
    const kinds = findEnablingKinds(path, scenario, Object.keys(section as object));
    for (const value of values) {
      const attempts = kinds.map((kind) => loadWith({ ...kind, [path]: value }, location));
      const loaded = attempts.find(({ ok }) => ok) ?? attempts[0];
      for (const problem of loaded.ok ? [] : loaded.problems) problems.set(formatProblem(problem), problem);
      if (problems.size >= MAXIMUM_PROBLEMS) break;
    }
    report.problems.push(...problems.values());
    const factorError = problems.size === 0 ? checkTunable(path, values, scenario.settings) : undefined;
    if (factorError !== undefined) fail("key", factorError);
    const keys = toComparisonKeys(values);
    if (!fixed.includes(path)) narrowed[path] = values.filter((_, i) => keys.indexOf(keys[i]) === i);
  }
  return report.problems.length > 0 ? report.problems : { narrowed, ...counts };
}

/**
 * Lists the changes of kind that give a scenario the setting at a path, where the search can make them. One entry changes nothing.
 * @param listed the paths under `tune`
 */
function findEnablingKinds(path: string, scenario: Scenario, listed: readonly string[]): Parameters[] {
  const changes = Object.keys(scenario.settings.protocols).flatMap((name) => {
    const own = `protocols.${name}.`;
    const prefix = path.startsWith(own) ? own : "";
    const view = protocolSettings(scenario, name);
    const isSearched = ({ path: kindPath, values: kinds }: SettingCondition): boolean => {
      const { path: outer, parameter } = view.all.find((setting) => `${setting.path}.kind` === kindPath)!;
      const { values, presets, site } = typeof parameter.tuning === "object" ? parameter.tuning : {};
      // No network is built yet, so the route stands in for the site's trait.
      const isPreset =
        presets?.some(({ kind }) => kinds!.includes(kind)) === true &&
        (!site?.floods || view.resolved("route") === "flood");
      const isListed = [outer, kindPath].some(
        (candidate) => listed.includes(candidate) || listed.includes(own + candidate),
      );
      return !view.isWritten(kindPath) && (isListed || values !== undefined || isPreset);
    };
    return view.all
      .filter((setting) => prefix + setting.path === path)
      .flatMap(({ conditions }): Parameters[] => {
        const unmet = conditions.filter((condition) => condition.values !== undefined && !holds(condition, {}, view));
        if (!unmet.every(isSearched)) return [];
        return [Object.fromEntries(unmet.map((condition) => [prefix + condition.path, String(condition.values![0])]))];
      });
  });
  return [...new Map([...changes, {}].map((change) => [JSON.stringify(change), change])).values()];
}

function checkFreePath(
  path: string,
  { sweep, scenario: { settings, written } }: TuneContext,
): InvalidValue | undefined {
  const swept = Object.keys(sweep.locations).find((located) => isWithin(path, located) || isWithin(located, path));
  if (swept !== undefined) {
    const hint = "a swept setting takes its swept values: remove it from tune or from the sweep";
    return { found: `${swept}, which is also swept`, expected: "a setting that is not swept", hint };
  }
  const [section, name] = path.split(/[.[]/u);
  const names = Object.keys(settings.protocols);
  if (section === "protocols" && name !== undefined && !names.includes(name)) {
    const hint = didYouMean(name, names) ?? "add it to protocols";
    return { found: `the protocol ${name}`, expected: `one of the scenario's: ${names.join(", ")}`, hint };
  }
  if (name !== undefined || path === "protocols" || Object.hasOwn(scenarioDescription.settings, path)) return undefined;
  const places = misplacedKeyHint([path], written);
  const hint =
    didYouMean(path, Object.keys(TUNE_COUNTS)) ??
    `a limit belongs in verdict.require, as in [pdr >= 95 %]${places === undefined ? "" : `; for a setting, ${places}`}`;
  return { found: "an unknown key", expected: "budget, seeds or a setting's path", hint };
}

function checkTunable(path: string, values: readonly SweptValue[], settings: Settings): InvalidValue | undefined {
  // Each protocol can have its own, although a sweep of the common one is a factor.
  if (path === "encoder.dimensions") return undefined;
  if (classifyAxis({ paths: [path], steps: values.map((value) => [value]) }, settings).isChoice) return undefined;
  const hint = "to compare its values, move it to sweep: each is then tuned separately";
  return { found: "a factor, which is never tuned", expected: "a setting that is configured for each protocol", hint };
}
