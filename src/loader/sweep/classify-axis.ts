/** Decides from the settings' descriptions whether an axis is a tuned parameter or a factor. */

import type { TuningRole } from "../../../models/base/ladder.ts";
import type { Parameter, VariantCatalogue } from "../../../models/base/parameters.ts";
import { findRules } from "../../scenario/custom-kinds.ts";
import { scenarioDescription } from "../../scenario/description.ts";
import { isNetworkOverride } from "../../scenario/network-overrides.ts";
import { readOverrides } from "../../scenario/overrides.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { isSettings } from "../../scenario/shape.ts";
import { isFilterSetting, type SweptAxis } from "../../scenario/sweep/axis.ts";
import { formatAssignment } from "../../scenario/sweep/format-value.ts";
import { declaresFilter, describePath, findTuning } from "../../scenario/tune/tuning.ts";

/**
 * Classifies an axis: it is tuned if all its settings are.
 * @param settings of one cell, for the descriptions of its custom radio and protocols
 */
export function classifyAxis(
  { paths, steps, changes }: Pick<SweptAxis, "paths" | "steps" | "changes">,
  settings?: Settings,
): SweptAxis {
  const varied = paths.flatMap((path, i) => {
    // Only mappings have settings inside, and a range may have thousands of values to parse.
    const texts = steps.map((step) => (String(step[i]).startsWith("{") ? [formatAssignment(path, step[i])] : []));
    const values = texts.map((text, step) => readOverrides(text, undefined).overrides[0]?.value ?? steps[step][i]);
    return variedPaths(path.split(/[.[]/u), values);
  });
  const tunings = varied.map((setting) => tuningAt(setting, settings));
  const isChoice = !tunings.includes("factor");
  const filters = paths.filter((path) => isDeclaredFilter(path, settings) ?? isFilterSetting(path));
  return {
    paths,
    steps,
    isChoice,
    ...(changes && { changes }),
    ...(paths.some((path) => filters.includes(path) !== isFilterSetting(path)) && { filters }),
  };
}

function isDeclaredFilter(path: string, settings: Settings | undefined): boolean | undefined {
  const [, name, section, ...inner] = path.split(".");
  const entry = settings?.protocols[name];
  const rules = section === "rules" ? findRules(entry) : undefined;
  const parameter = rules ? describePath([rules.parameters], inner).at(-1) : describeTunedSetting(path, entry?.kind);
  return parameter && declaresFilter(parameter);
}

/** The description of a protocol's or radio's setting; `undefined` for any other path, or without the kind that it belongs to. */
export function describeTunedSetting(path: string, protocolKind = "", radioKind = ""): Parameter | undefined {
  const keys = path.replace(/^protocols\.[^.]+\.(?=radio\.)/u, "").split(".");
  const { protocol, settings } = scenarioDescription;
  if (keys[0] !== "radio" && keys[0] !== "protocols") return undefined;
  const [{ catalogue }, kind, inner] =
    keys[0] === "radio" ? [settings.radio, radioKind, keys.slice(1)] : [protocol, protocolKind, keys.slice(2)];
  const along = describePath([(catalogue as VariantCatalogue)[kind]?.parameters ?? {}], inner);
  return along.length === inner.length ? along.at(-1) : undefined;
}

interface VariedSetting {
  readonly path: readonly string[];
  readonly values: readonly unknown[];
}

/** A path, and those inside it at which the values differ: `rpl` as a whole is a factor if it varies `start`. */
function variedPaths(path: readonly string[], values: readonly unknown[]): VariedSetting[] {
  const keys = new Set(values.filter(isSettings).flatMap(Object.keys));
  const inside = [...keys].flatMap((key) => {
    const inner = values.map((value) => (isSettings(value) ? value[key] : undefined));
    return new Set(inner.map((value) => JSON.stringify(value))).size > 1 ? variedPaths([...path, key], inner) : [];
  });
  return [{ path, values }, ...inside];
}

function tuningAt({ path, values }: VariedSetting, settings: Settings | undefined): TuningRole {
  const [section, name, ...inner] = path;
  if (section !== "protocols") return findTuning(path, settings?.radio.kind, values) ?? "factor";
  const kind = settings?.protocols[name]?.kind;
  const isOverride = kind === undefined || isNetworkOverride(kind, inner[0]);
  return isOverride && findTuning(inner, settings?.radio.kind, values) === "factor" ? "factor" : "tuned";
}
