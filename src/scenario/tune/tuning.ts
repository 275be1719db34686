/** Reads from the descriptions which settings an operator configures. */

import type { TuningRole } from "../../../models/base/ladder.ts";
import type {
  Numeric,
  Parameter,
  Parameters,
  Quantity,
  Tuning,
  VariantCatalogue,
} from "../../../models/base/parameters.ts";
import { scenarioDescription } from "../description.ts";
import { parseQuantity } from "../quantity.ts";
import type { Settings } from "../resolved.ts";

/** The members of a setting: one set for each of its kinds or forms that has any. */
function memberSets(parameter: Parameter): readonly Parameters[] {
  if (parameter.type === "group") return [parameter.members];
  if (parameter.type === "one-of") return parameter.options.flatMap(memberSets);
  return parameter.type === "variant"
    ? Object.values(parameter.catalogue as VariantCatalogue).map(({ parameters }) => parameters)
    : [];
}

/** The descriptions along a path, as far as it is described. Of several kinds with a key, the first counts. */
export function describePath(sets: readonly Parameters[], [key, ...rest]: readonly string[]): Parameter[] {
  const parameter = sets.find((members) => key !== undefined && Object.hasOwn(members, key))?.[key];
  return parameter === undefined ? [] : [parameter, ...describePath(memberSets(parameter), rest)];
}

/** A declaration's role, if it states one. */
export function statedRole(tuning: Tuning | undefined): TuningRole | undefined {
  return typeof tuning === "object" ? tuning.role : tuning;
}

/**
 * Returns the role of the setting at a path from the scenario's root, or of the nearest one around it that has one.
 * @param radioKind the scenario's radio. A setting that it does not classify is classified like a built-in radio's of the same name.
 * @param values those that it takes, of which one may make it a factor
 */
export function findTuning(
  path: readonly string[],
  radioKind = "",
  values: readonly unknown[] = [],
): TuningRole | undefined {
  const radios: VariantCatalogue = scenarioDescription.settings.radio.catalogue;
  const classifying = [radios[radioKind], ...Object.values(radios)].filter(
    (radio) => radio?.parameters[path[1]]?.tuning,
  );
  const along =
    path[0] === "radio"
      ? describePath([classifying[0]?.parameters ?? {}], path.slice(1))
      : describePath([scenarioDescription.settings as Parameters], path);
  const tunings = along.flatMap(({ tuning }) => tuning ?? []);
  const own = along.at(-1)?.tuning;
  if (typeof own === "object" && own.factors?.some((factor) => values.includes(factor))) return "factor";
  return tunings.length === 0 ? undefined : (tunings.map(statedRole).findLast(Boolean) ?? "tuned");
}

/** The form of a setting that takes numbers, if it has one. */
export function numericForm(parameter: Parameter): Quantity | Numeric | undefined {
  if (parameter.type === "one-of") return parameter.options.map(numericForm).find(Boolean);
  return parameter.type === "quantity" || parameter.type === "number" || parameter.type === "integer"
    ? parameter
    : undefined;
}

/** A written value in the unit that models receive; `undefined` if it is no number. */
export function toNumber(parameter: Parameter, value: unknown): number | undefined {
  const form = numericForm(parameter);
  if (form === undefined || (typeof value !== "string" && typeof value !== "number")) return undefined;
  if (form.type !== "quantity") return typeof value === "number" ? value : undefined;
  const parsed = parseQuantity(form.dimension, value);
  return parsed.ok ? parsed.value : undefined;
}

/** Whether a setting has members, whose names its presets use. */
export function hasMembers(parameter: Parameter): boolean {
  return parameter.type === "one-of"
    ? parameter.options.some(hasMembers)
    : ["group", "variant"].includes(parameter.type);
}

/** Matches the keys of `when` and of presets that name one of the protocol's sections. */
export const OWN_SECTION = /^(radio|rpl|encoder)\./u;

/** Whether a setting's ladder marks it as a filter; `undefined` if it has none. */
export function declaresFilter({ tuning }: Parameter): boolean | undefined {
  const hasLadder = typeof tuning === "object" && (tuning.values ?? tuning.from) !== undefined;
  return hasLadder ? tuning.spends === "error" : undefined;
}

/**
 * Whether a radio's range may be tuned. Given links would survive any power. A shorter range would put more relays on mains, and leave
 * fewer subscribers within `audience.hops`.
 */
export function mayTuneRange({ topology, nodes, audience }: Settings): boolean {
  return topology === undefined && nodes.mains !== "relays" && audience.hops === undefined;
}
