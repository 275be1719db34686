/** The named variants under `sweep.variants`. The override `variants.layout=line` stands for the settings of the variant `line` of the axis `layout`. */

import { DEFAULT_RADIO } from "../../sim/radio/catalogue.ts";
import type { FreeSettings } from "../scenario/description.ts";
import { applyOverride, type Override, readOverrides } from "../scenario/overrides.ts";
import { isSettings, valueAt } from "../scenario/shape.ts";
import { hasTrackFile, kindOf } from "../scenario/short-forms.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";

/** The first key of the paths whose values are the names of variants. */
export const VARIANTS = "variants";

/** Whether a swept path holds the names of variants. */
export function namesVariants(path: string): boolean {
  return path.startsWith(`${VARIANTS}.`);
}

/** One setting that a variant changes. It has no `source` if it follows from the variant's other settings. */
export type VariantChange = Pick<Override, "path" | "value" | "source">;

/**
 * Lists what a variant changes in a scenario. A graph replaces the written positions, and the reverse. If positions imply a radio for any
 * variant of the axis, all get it, since abstract links would otherwise decide the comparison.
 */
export function listVariantChanges(root: FreeSettings, axis: string, name: string): VariantChange[] {
  const variants = valueAt(root, ["sweep", VARIANTS, axis]) as FreeSettings;
  const own = namedChanges(root, axis, name);
  const hasPositions = Boolean(valueAt(root, PLACEMENT)) || hasTrackFile(root);
  const isPlaced = (changes: readonly VariantChange[]) =>
    sets(changes, PLACEMENT) || (hasPositions && !sets(changes, TOPOLOGY));
  const impliesRadio =
    !kindOf("", root.radio) && Object.keys(variants).some((other) => isPlaced(namedChanges(root, axis, other)));
  const replaced = sets(own, TOPOLOGY) ? [PLACEMENT, PATH_LOSS] : sets(own, PLACEMENT) ? [TOPOLOGY] : [];
  const link = valueAt(root, LINK);
  const replacesGraph = own.some(({ path, value }) => path.length === 1 && path[0] === "topology" && value !== null);
  return [
    ...replaced.flatMap((path) => (valueAt(root, path) === undefined ? [] : { path, value: null })),
    ...(impliesRadio ? [{ path: ["radio", "kind"], value: DEFAULT_RADIO }] : []),
    ...own,
    // All kinds of graph have the same links, so another kind keeps them.
    ...(replacesGraph && link !== undefined && !sets(own, LINK) ? [{ path: LINK, value: link }] : []),
  ];
}

const PLACEMENT = ["nodes", "placement"];
const PATH_LOSS = ["channel", "pathLoss"];
const TOPOLOGY = ["topology"];
const LINK = ["topology", "link"];

/** Whether some changes give a value to a setting, or to one inside it. */
function sets(changes: readonly VariantChange[], setting: SettingPath): boolean {
  return changes.some(
    ({ path, value }) =>
      setting.every((key, at) => at >= path.length || path[at] === key) &&
      (valueAt(value, setting.slice(path.length)) ?? null) !== null,
  );
}

/** The settings that a variant names, the outer ones first. A mapping changes only its own keys, unless it has another kind. */
function namedChanges(root: FreeSettings, axis: string, name: string): VariantChange[] {
  const source = ["sweep", VARIANTS, axis, name];
  const flatten = (change: Required<VariantChange>): VariantChange[] => {
    const { path, value } = change;
    const written = valueAt(root, path);
    const isMerged =
      isSettings(value) &&
      (isSettings(written) || typeof written === "string") &&
      (value.kind === undefined || value.kind === kindOf("", written));
    if (!isMerged) return [change];
    return Object.entries(value).flatMap(([key, inner]) =>
      flatten({ path: [...path, key], value: inner, source: [...change.source, key] }),
    );
  };
  return Object.entries(valueAt(root, source) ?? {})
    .flatMap(([key, value]) =>
      readOverrides([`${key}=0`], undefined).overrides.flatMap(({ path }) =>
        flatten({ path, value, source: [...source, key] }),
      ),
    )
    .sort((a, b) => a.path.length - b.path.length);
}

/** Applies overrides to a copy of a scenario. It returns them with each variant's settings in place of its name, and those that failed as errors. */
export function applyOverrides(written: object, given: readonly Override[]) {
  const root = structuredClone(written) as { [key: string]: unknown };
  const overrides: Override[] = [];
  const blocked: InvalidSetting[] = [];
  // A variant edits the written scenario, so other overrides apply to its result.
  const rankOf = ({ path: [section] }: Override) => (section === "sweep" ? 0 : section === VARIANTS ? 1 : 2);
  for (const override of given.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const expanded = override.path[0] === VARIANTS ? expandVariant(root, override) : [override];
    if (!Array.isArray(expanded)) {
      overrides.push(override);
      blocked.push(expanded);
      continue;
    }
    overrides.push(...expanded);
    blocked.push(...expanded.flatMap((change) => applyOverride(root, structuredClone(change)) ?? []));
  }
  for (const change of replaceLayout(written as FreeSettings, root, overrides)) {
    overrides.push(change);
    applyOverride(root, change);
  }
  return { root, overrides, blocked };
}

/** An override's graph replaces the written positions, and the reverse, as a variant's does. Two files stay together. */
function replaceLayout(written: FreeSettings, root: FreeSettings, overrides: readonly Override[]): readonly Override[] {
  const layouts = [TOPOLOGY, PLACEMENT].map((path) => valueAt(root, path));
  if (layouts.includes(undefined) || layouts.every((layout) => kindOf("", layout) === "file")) return [];
  const [graph, positions] = [TOPOLOGY, PLACEMENT].map((path) => overrides.find((change) => sets([change], path)));
  if ((graph === undefined) === (positions === undefined)) return [];
  const { place } = (graph ?? positions)!;
  if (graph === undefined) return [{ place, path: TOPOLOGY, value: null }];
  const hasOwnLoss = valueAt(written, PATH_LOSS) !== undefined && !sets(overrides, PATH_LOSS);
  return [
    { place, path: PLACEMENT, value: null },
    ...(hasOwnLoss ? [{ place, path: PATH_LOSS, value: null }] : []),
    ...(kindOf("", root.radio) ? [] : [{ place, path: ["radio", "kind"], value: DEFAULT_RADIO }]),
  ];
}

function expandVariant(root: FreeSettings, { place, path, value }: Override): Override[] | InvalidSetting {
  const axes = valueAt(root, ["sweep", VARIANTS]);
  const axis = String(path[1]);
  const variants = path.length === 2 && isSettings(axes) && Object.hasOwn(axes, axis) ? axes[axis] : undefined;
  if (!isSettings(variants))
    return { path, about: "key", found: "no such axis", expected: "an axis that sweep.variants defines" };
  const name = String(value);
  if (!Object.hasOwn(variants, name))
    return { path, about: "value", found: name, expected: `one of ${Object.keys(variants).join(", ")}` };
  return listVariantChanges(root, axis, name).map((change) => ({ ...change, place, isInFile: true }));
}
