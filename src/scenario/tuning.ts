/** Reads from the descriptions which network settings an operator configures. */

import type { Parameters, Tuning, VariantCatalogue } from "../../models/base/parameters.ts";
import { scenarioDescription } from "./description.ts";

/**
 * Returns the tuning of the setting at a path from the scenario's root, or of the one that contains it.
 * @param radioKind the scenario's radio. A setting that it does not classify is classified like a built-in radio's of the same name.
 */
export function findTuning([section, key]: readonly string[], radioKind = ""): Tuning | undefined {
  const parameter = (scenarioDescription.settings as Parameters)[section];
  if (parameter?.type === "group") return parameter.members[key]?.tuning ?? parameter.tuning;
  if (section !== "radio") return parameter?.tuning;
  const radios: VariantCatalogue = scenarioDescription.settings.radio.catalogue;
  return [radios[radioKind], ...Object.values(radios)].map((radio) => radio?.parameters[key]?.tuning).find(Boolean);
}
