/** Parses a scenario's `verdict`: the objective `[min | max] METRIC`, and limits written as the comparisons of `expect`. */

import { joinList } from "../../../models/base/text-format.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { describeValue } from "../../scenario/value-error.ts";
import { isWritten } from "../../scenario/written-settings.ts";
import { findMetric, metricParts, type SensorUnits, suggestMetric } from "../metrics/registry.ts";
import type { VerdictSettings } from "../result/result.ts";
import {
  contextError,
  type ExpectationError,
  groupError,
  otherSensorError,
  readExpectation,
  SEED_SHARE_SUFFIX,
} from "./parse-expectation.ts";
import { BEST } from "./parse-reference.ts";

/** These objectives fall back on another metric where theirs has no meaning. */
const COST_OBJECTIVES = ["battery-life", "energy"];

/** A metric's path with the direction in which it is optimised. */
export interface StatedObjective {
  readonly metric: string;
  readonly isMoreBetter: boolean;
}

/** The default `by` of generated traffic on a battery that the scenario names. Other traffic is ranked by throughput. */
export const BATTERY_TRAFFIC_OBJECTIVE = "lifetime";

/** The `verdict` field of a result or study; absent if the scenario neither states nor implies one. */
export function verdictField(scenario: Scenario): { readonly verdict?: VerdictSettings } {
  const { verdict } = scenario.settings;
  const { by, ...rest } = verdict ?? {};
  if (by !== undefined) return { verdict: { by, ...rest } };
  if (isBatteryTraffic(scenario)) return { verdict: { by: BATTERY_TRAFFIC_OBJECTIVE, isByDefault: true, ...rest } };
  return verdict === undefined ? {} : { verdict: { by: "battery-life", isByDefault: true, ...rest } };
}

function isBatteryTraffic(scenario: Scenario): boolean {
  const { groups = [] } = scenario.settings.nodes;
  const kinds = [scenario.settings, ...groups].flatMap(({ traffic }) => traffic?.kind ?? []);
  if (kinds.length === 0 || kinds.includes("saturated")) return false;
  return isWritten(scenario, ["battery"]) || groups.some(({ battery }) => battery !== undefined);
}

/** Parses an objective that was validated earlier; `undefined` for `battery-life` and `energy`. */
export function parseObjective(by: string | undefined): StatedObjective | undefined {
  const parsed = by === undefined || COST_OBJECTIVES.includes(by) ? undefined : readObjective(by);
  return parsed === undefined || "expected" in parsed ? undefined : parsed;
}

/** Splits an objective into the metric's name, as written, and its direction, if it has one. */
export function splitObjective(by: string): { readonly name: string; readonly direction: string | undefined } {
  // "max latency" is a metric's own name.
  const [, direction, name = by.trim()] = (findMetric(by) ? null : /^(min|max)\s+(.*)$/iu.exec(by.trim())) ?? [];
  return { name, direction };
}

function readObjective(by: string): StatedObjective | ExpectationError {
  const { name, direction } = splitObjective(by);
  const entry = findMetric(name);
  if (entry === undefined) {
    const parts = metricParts(name);
    const found = describeValue(name);
    if (parts.length > 0) return { found, expected: `one of its numbers: ${joinList(parts, "or")}` };
    const hint = suggestMetric(name) ?? "all metrics are listed in docs/reference/metrics.md";
    return { found, expected: "a metric, such as lifetime, p90 latency or min recorded.NAME.mean", hint };
  }
  if (direction !== undefined) return { metric: entry.path, isMoreBetter: direction.toLowerCase() === "max" };
  if (entry.better !== undefined) return { metric: entry.path, isMoreBetter: entry.better === "more" };
  return { found: describeValue(by), expected: "a metric with a direction", hint: `write min ${name} or max ${name}` };
}

/** What a relative limit may name. */
interface Rivals {
  /** Default: any name is accepted, and a limit whose protocol did not run stays undecided. */
  readonly protocols?: readonly string[] | undefined;
  readonly isTuned?: boolean;
}

/** The protocols of a selection, or of a stored scenario, may lack one that a limit names. */
export function rivalsOf({ settings, written, replacesProtocols }: Scenario): Rivals {
  const isComplete = !replacesProtocols && written.resolved !== true;
  return { protocols: isComplete ? Object.keys(settings.protocols) : undefined, isTuned: written.tune !== undefined };
}

/** Validates the objective and the limits against the scenario's named groups; an error has its path within `verdict`. */
export function verdictErrors(
  { by, require = [] }: NonNullable<Settings["verdict"]>,
  groups: readonly string[],
  units: SensorUnits = {},
  rivals: Rivals = {},
): readonly (ExpectationError & { readonly path: readonly (string | number)[] })[] {
  const objective = by === undefined ? undefined : readObjective(by);
  const objectiveError =
    objective &&
    ("expected" in objective
      ? objective
      : (otherSensorError(objective.metric, units) ?? groupError(objective.metric, groups)));
  const limitErrors = require.flatMap((text, index) => {
    const error = limitError(text, groups, units, rivals);
    return error === undefined ? [] : { ...error, path: ["require", index] };
  });
  return [...(objectiveError ? [{ ...objectiveError, path: ["by"] }] : []), ...limitErrors];
}

function limitError(
  text: string,
  groups: readonly string[],
  units: SensorUnits,
  { protocols, isTuned }: Rivals,
): ExpectationError | undefined {
  const parsed = readExpectation(text, protocols);
  if ("expected" in parsed) return parsed;
  const found = describeValue(text);
  const { about, reference } = parsed;
  if (about !== undefined && reference === undefined)
    return { found, expected: "a limit for all protocols", hint: "remove the names, or move it to expect" };
  if (isTuned && reference !== undefined && (reference.name !== BEST || about !== undefined))
    return {
      found,
      expected: "a limit without protocols' names, since tune searches each protocol alone",
      hint: "write a value, or move it to expect",
    };
  if (SEED_SHARE_SUFFIX.test(parsed.claim))
    return {
      found,
      expected: "a limit on the mean over seeds",
      hint: "remove the share of seeds, or move it to expect",
    };
  return contextError(parsed, groups, units);
}
