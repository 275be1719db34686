/** Reads `sweep.variants`. Each of its axes is one swept setting, `variants.AXIS`, whose values are the variants' names. */

import type { FreeSettings } from "../../scenario/description.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { formatSettingPath } from "../../scenario/problem.ts";
import { isOneLine } from "../../scenario/protocol-titles.ts";
import { isSettings, valueAt } from "../../scenario/shape.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import { describeValue, type InvalidValue } from "../../scenario/value-error.ts";
import { applyOverrides, listVariantChanges, VARIANTS } from "../variants.ts";
import { MAXIMUM_VALUES } from "./range.ts";
import { checkSweptPath, type LocateSetting, type ProblemCollector, type SweptSetting } from "./swept-settings.ts";

const EXAMPLE = "{ line: { nodes.placement: line }, ring: { topology: ring } }";
const AXIS_NAME = /^[A-Za-z][\w-]*$/u;
/** Reading an axis takes time in the square of its variants. Our choice: far more than a table can show. */
const MAXIMUM_VARIANTS = Math.min(200, MAXIMUM_VALUES);

/** An axis of variants. */
export interface VariantAxis extends SweptSetting {
  /** The paths of the settings in which its variants differ. */
  readonly changes: readonly string[];
}

/** @param root the scenario as written */
export function readVariants(root: FreeSettings, locate: LocateSetting, report: ProblemCollector): VariantAxis[] {
  const refuse = (keys: readonly string[], about: "key" | "value", error: InvalidValue): never[] => {
    const path = ["sweep", VARIANTS, ...keys];
    report.add(locate(path, about), path.join("."), { found: describeValue(valueAt(root, path)), ...error });
    return [];
  };
  const axes = valueAt(root, ["sweep", VARIANTS]) ?? {};
  if (!isSettings(axes))
    return refuse([], "value", { expected: `axes with named variants, such as layout: ${EXAMPLE}` });
  return Object.entries(axes).flatMap(([axis, variants]) => {
    if (!AXIS_NAME.test(axis))
      return refuse([axis], "key", {
        found: describeValue(axis),
        expected: "one word that names the axis, such as layout",
      });
    const names = isSettings(variants) ? Object.keys(variants) : [];
    if (names.length === 0 || names.length > MAXIMUM_VARIANTS)
      return refuse([axis], "value", {
        expected: `1 to ${MAXIMUM_VARIANTS} names with their settings, below the name of their axis: variants: { layout: ${EXAMPLE} }`,
      });
    const known = report.problems.length;
    for (const [name, settings] of Object.entries(variants as FreeSettings)) {
      if (!isOneLine(name))
        refuse([axis, name], "key", { found: describeValue(name), expected: "a name without control characters" });
      if (!isSettings(settings ?? {}))
        refuse([axis, name], "value", {
          expected: "the settings that this variant changes, or {} for none",
          hint: `variants has axes, each axis has names, and each name has settings: variants: { layout: ${EXAMPLE} }`,
        });
      for (const path of isSettings(settings) ? Object.keys(settings) : []) {
        const error = isWithin(path, VARIANTS)
          ? { found: "another variant", expected: "a setting" }
          : checkSweptPath(path);
        if (error !== undefined) refuse([axis, name, path], "key", error);
      }
    }
    if (report.problems.length > known) return [];
    const location = locate(["sweep", VARIANTS, axis], "key");
    return {
      path: `${VARIANTS}.${axis}`,
      values: names.map(toSweptValue),
      location,
      changes: findDiffering(root, axis, names),
    };
  });
}

function findDiffering(root: FreeSettings, axis: string, names: readonly string[]): string[] {
  const { sweep, ...unswept } = root;
  const changes = names.map((name) => listVariantChanges(root, axis, name));
  const scenarios = changes.map(
    (own) =>
      applyOverrides(
        unswept,
        own.map((change) => ({ ...change, place: "" })),
      ).root,
  );
  // A file of links or positions sets the nodes too.
  const files = changes.flat().flatMap(({ path, value }) => (valueAt(value, ["path"]) ? [[...path, "path"]] : []));
  const paths = new Map(
    [...changes.flat().map(({ path }) => path), ...files].map((path) => [formatSettingPath(path), path]),
  );
  return [...paths].flatMap(([text, path]) =>
    new Set(scenarios.map((scenario) => JSON.stringify(valueAt(scenario, path)))).size > 1 ? text : [],
  );
}
