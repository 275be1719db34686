/** Walks a scenario's settings together with their descriptions. */

import type { Parameter, Parameters } from "../../models/base/parameters.ts";
import { scenarioDescription } from "./description.ts";
import { acceptsDecoded } from "./shape.ts";
import type { SettingPath } from "./value-error.ts";

export type SettingsContainer = { [key: string | number]: unknown };
/** Receives a setting's description, its path, and the mapping or list that holds it. */
type Visitor = (parameter: Parameter, path: SettingPath, owner: SettingsContainer) => void;

/** Visits every leaf setting that has a value, in order. */
export function visitSettings(settings: object, visit: Visitor): void {
  const root = settings as SettingsContainer & { protocols: SettingsContainer };
  visitMembers(scenarioDescription.settings, root, [], visit);
  for (const name of Object.keys(root.protocols))
    visitMember(scenarioDescription.protocol, root.protocols, ["protocols", name], visit);
}

function visitMembers(members: Parameters, owner: SettingsContainer, outer: SettingPath, visit: Visitor): void {
  for (const [key, parameter] of Object.entries(members)) {
    if (owner[key] !== undefined) visitMember(parameter, owner, [...outer, key], visit);
  }
}

/** @param path ends with the setting's key in `owner` */
function visitMember(parameter: Parameter, owner: SettingsContainer, path: SettingPath, visit: Visitor): void {
  const value = owner[path.at(-1)!] as SettingsContainer & unknown[] & { kind: string };
  if (parameter.type === "group") {
    visitMembers(parameter.members, value, path, visit);
  } else if (parameter.type === "variant") {
    visitMembers(parameter.catalogue[value.kind].parameters, value, path, visit);
  } else if (parameter.type === "list") {
    for (const index of value.keys()) visitMember(parameter.of, value, [...path, index], visit);
  } else if (parameter.type === "one-of") {
    const option = parameter.options.find((option: Parameter) => acceptsDecoded(option, value));
    visitMember(option, owner, path, visit);
  } else visit(parameter, path, owner);
}
