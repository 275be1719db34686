/** Validates the conditions that `verdict.also` names. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { splitPath } from "../../scenario/overrides.ts";
import type { ScenarioProblem } from "../../scenario/problem.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { isSettings, valueAt } from "../../scenario/shape.ts";
import type { Parameters, SweptValue } from "../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import type { InvalidValue } from "../../scenario/value-error.ts";
import type { TuneContext } from "../tune/read-tune.ts";
import { classifyAxis } from "./classify-axis.ts";
import { checkSweptPath, ProblemCollector } from "./swept-settings.ts";

/** The search divides its default seeds among the conditions, and each needs two. */
const MAX_CONDITIONS = 11;
const MAX_NAME_LENGTH = 60;
const SITE_CHANGE = "a change to the site, such as its channel, sensor, nodes or faults";

/** The conditions that a scenario names, each with its changes as they were written. */
export function writtenConditions({ verdict }: Settings): readonly (readonly [name: string, changes: FreeSettings])[] {
  return typeof verdict?.also === "object" ? Object.entries(verdict.also) : [];
}

/** Converts written changes to the syntax of swept values. */
export function toChanges(written: FreeSettings): Parameters {
  return Object.fromEntries(Object.entries(written).map(([path, value]) => [path, toSweptValue(value)]));
}

/** Warns of each mapping in a condition that drops written settings, since it replaces its whole section. */
export function droppedSettingWarnings({ settings, written }: Scenario): readonly Diagnostic[] {
  return writtenConditions(settings).flatMap(([condition, changes]) =>
    findDroppingMappings(written, changes).map(({ path, dropped, dotted }) => {
      const text = `The condition "${condition}" replaces all of ${path}, and so drops ${dropped.join(", ")}. To keep them, write \`{ ${dotted} }\`.`;
      return diagnose("condition-drops-settings", text, { path: "verdict.also", values: { condition, dropped } });
    }),
  );
}

/** Those of a condition's changes that drop written settings, each with the dotted keys that would keep them. */
function findDroppingMappings(written: FreeSettings, changes: FreeSettings) {
  return Object.entries(changes).flatMap(([path, value]) => {
    const dropped = findDropped(valueAt(written, splitPath(path)), value, path);
    return dropped.length === 0 ? [] : { path, dropped, dotted: listLeaves(value, path).join(", ") };
  });
}

/** The paths of the written settings that a mapping lacks. One of another kind is meant to replace them. */
function findDropped(written: unknown, mapping: unknown, path: string): readonly string[] {
  if (!isSettings(written) || !isSettings(mapping) || (mapping.kind ?? written.kind) !== written.kind) return [];
  return Object.keys(written).flatMap((key) =>
    key in mapping ? findDropped(written[key], mapping[key], `${path}.${key}`) : `${path}.${key}`,
  );
}

function listLeaves(value: unknown, path: string): readonly string[] {
  if (!isSettings(value)) return [`${path}: ${toSweptValue(value)}`];
  return Object.entries(value).flatMap(([key, inner]) => listLeaves(inner, `${path}.${key}`));
}

/** Returns the errors of the conditions, which it applies to the sweep's first cell. */
export function checkConditions({
  scenario,
  sweep,
  locate,
  loadWith,
}: Pick<TuneContext, "scenario" | "sweep" | "locate" | "loadWith">): readonly ScenarioProblem[] {
  const { settings } = scenario;
  const { also, require = [] } = settings.verdict ?? {};
  if (also === undefined) return [];
  const report = new ProblemCollector();
  const fail = (inner: readonly string[], error: InvalidValue): void => {
    const path = ["verdict", "also", ...inner];
    report.add(locate(path, "key"), path.join("."), error);
  };
  const conditions = writtenConditions(settings);
  if (require.length === 0)
    fail([], {
      found: "conditions without limits",
      expected: "limits that must hold under them",
      hint: "add require: [pdr >= 95 %] to verdict",
    });
  if (also !== "usual" && (conditions.length === 0 || conditions.length > MAX_CONDITIONS))
    fail([], {
      found: `${conditions.length} conditions`,
      expected: `usual, or 1 to ${MAX_CONDITIONS} named conditions`,
    });
  for (const [name, written] of conditions.slice(0, MAX_CONDITIONS)) {
    if (name.trim() === "" || name.length > MAX_NAME_LENGTH || /\p{Cc}/u.test(name))
      fail([], {
        found: "a name that does not fit a table",
        expected: `names of 1 to ${MAX_NAME_LENGTH} characters on one line`,
      });
    const changes = toChanges(written);
    const before = report.problems.length;
    for (const [path, value] of Object.entries(changes)) {
      const error =
        checkSweptPath(path, SITE_CHANGE) ?? checkSitePath(path, value, settings) ?? checkFreePath(path, sweep);
      if (error !== undefined) fail([name, path], error);
    }
    if (report.problems.length > before) continue;
    const loaded = loadWith(changes, locate(["verdict", "also", name], "value"));
    if (loaded.ok) continue;
    // The file has the answer already, so asking again would not help.
    const unanswering = findDroppingMappings(scenario.written, written).find(({ dropped }) =>
      loaded.problems.some(({ question, path }) => question && dropped.some((lost) => isWithin(path, lost))),
    );
    if (unanswering === undefined) report.problems.push(...loaded.problems);
    else
      fail([name, unanswering.path], {
        found: `a mapping that replaces the whole section, and so drops ${unanswering.dropped.join(", ")}`,
        expected: "changes that keep those settings",
        hint: `write \`{ ${unanswering.dotted} }\``,
      });
  }
  return report.problems;
}

/** A protocol's chosen value would silently replace a change to a tuned parameter. */
function checkSitePath(path: string, value: SweptValue, settings: Settings): InvalidValue | undefined {
  const isOwn = ["protocols", "radio", "rpl", "routing", "encoder"].includes(path) || isWithin(path, "protocols");
  if (!isOwn && !classifyAxis({ paths: [path], steps: [[value]] }, settings).isChoice) return undefined;
  return {
    found: "a setting that is chosen for each protocol",
    expected: SITE_CHANGE,
    hint: "to compare its values, move it to sweep",
  };
}

/** The faults of a condition join swept ones, and `tuned.yaml` may give it a length of its own beside swept lengths. */
function checkFreePath(path: string, { axes }: TuneContext["sweep"]): InvalidValue | undefined {
  if (/^faults[.[]/u.test(path))
    return {
      found: "a part of one fault",
      expected: "a list under faults",
      hint: "write the whole fault; it joins the scenario's",
    };
  const swept = axes.flatMap(({ paths }) => paths).find((swept) => isWithin(swept, path));
  if (swept === undefined || ["faults", "duration", "warmup"].includes(path)) return undefined;
  return {
    found: `${swept}, which is also swept`,
    expected: "a setting that is not swept",
    hint: "add the value to the sweep instead",
  };
}
