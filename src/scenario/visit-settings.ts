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
    visitMember(scenarioDescription.protocol, { owner: root.protocols, key: name, outer: ["protocols"] }, visit);
}

function visitMembers(members: Parameters, owner: SettingsContainer, outer: SettingPath, visit: Visitor): void {
  for (const [key, parameter] of Object.entries(members)) {
    if (owner[key] !== undefined) visitMember(parameter, { owner, key, outer }, visit);
  }
}

interface Slot {
  readonly owner: SettingsContainer;
  readonly key: string | number;
  /** The owner's own path. */
  readonly outer: SettingPath;
}

function visitMember(parameter: Parameter, slot: Slot, visit: Visitor): void {
  const { owner, key, outer } = slot;
  const value = owner[key] as SettingsContainer & { kind: string };
  const path = [...outer, key];
  if (parameter.type === "group") {
    visitMembers(parameter.members, value, path, visit);
  } else if (parameter.type === "variant") {
    visitMembers(parameter.catalogue[value.kind].parameters, value, path, visit);
  } else if (parameter.type === "list") {
    for (const index of (owner[key] as unknown[]).keys())
      visitMember(parameter.of, { owner: value, key: index, outer: path }, visit);
  } else if (parameter.type === "one-of") {
    visitMember(
      parameter.options.find((option: Parameter) => acceptsDecoded(option, value)),
      slot,
      visit,
    );
  } else visit(parameter, path, owner);
}
