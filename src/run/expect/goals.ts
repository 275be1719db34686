/** What a scenario asks of its results, parsed. Rules and searches read this, and never the texts. */

import type { Scenario } from "../../scenario/resolved.ts";
import { unitsOf } from "../../scenario/sensor-units.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { worstPathOf } from "../metrics/metric-value.ts";
import { ALARM_DELAY } from "../metrics/registry.ts";
import { type Expectation, type ExpectationError, expectationErrors, readExpectation } from "./parse-expectation.ts";
import { parseObjective, rivalsOf, verdictErrors } from "./parse-verdict.ts";

export interface Goals {
  /** Those of `verdict.require`. */
  readonly limits: readonly Expectation[];
  readonly expectations: readonly Expectation[];
  /** The paths of the metrics of the limits and of the objective, which a search works towards. */
  readonly soughtMetrics: readonly string[];
}

interface WrittenGoals {
  readonly verdict?: { readonly by?: string | undefined; readonly require?: readonly string[] | undefined } | undefined;
  readonly expect?: readonly string[] | undefined;
}

/** Leaves out the entries with errors, which opening the scenario reports. */
export function readGoals({ verdict, expect }: WrittenGoals): Goals {
  const [limits, expectations] = [verdict?.require, expect].map((texts = []) =>
    texts.map((text) => readExpectation(text)).filter((parsed): parsed is Expectation => !("expected" in parsed)),
  );
  const objective = parseObjective(verdict?.by)?.metric ?? [];
  return { limits, expectations, soughtMetrics: limits.map(({ metric }) => metric.paths[0]).concat(objective) };
}

/** The errors of a scenario's expectations, limits and objective. */
export function findGoalErrors(scenario: Scenario): readonly (ExpectationError & { readonly path: SettingPath })[] {
  const { settings } = scenario;
  const units = unitsOf(scenario);
  const { expect, verdict, protocols, nodes } = settings;
  const groups = (nodes.groups ?? []).flatMap(({ name }) => name ?? []);
  const ofExpect = expectationErrors(expect, Object.keys(protocols), groups, units);
  const ofVerdict = verdict ? verdictErrors(verdict, groups, units, rivalsOf(scenario)) : [];
  return [
    ...ofExpect.map(({ index, ...error }) => ({ ...error, path: ["expect", index] })),
    ...ofVerdict.map((error) => ({ ...error, path: ["verdict", ...error.path] })),
  ];
}

/** Whether the alarm delay decides an upper limit or an expectation. */
export function limitsAlarmDelay({ limits, expectations }: Goals): boolean {
  return [...limits, ...expectations].some(
    ({ metric, comparison }) =>
      comparison.startsWith("<") && metric.paths.some((path) => (worstPathOf(path) ?? path) === ALARM_DELAY),
  );
}
