/** Lists the settings that one protocol may have of its own, its radio's included, and finds which of them the user wrote. */

import type { Ladder } from "../../../models/base/ladder.ts";
import type { Parameter, Parameters, VariantCatalogue } from "../../../models/base/parameters.ts";
import { findCustomKind, findRules } from "../../scenario/custom-kinds.ts";
import {
  type FreeSettings,
  networkOverrideSettings,
  scenarioDescription,
  sharedProtocolSettings,
} from "../../scenario/description.ts";
import { scenarioOfProtocols } from "../../scenario/network-overrides.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { isSettings, valueAt } from "../../scenario/shape.ts";
import { isFilterSetting } from "../../scenario/sweep/axis.ts";
import { OWN_SECTION } from "../../scenario/tune/tuning.ts";

/** What another setting must be. Without `values`: a group that is present. */
export interface SettingCondition {
  readonly path: string;
  readonly values?: readonly unknown[];
}

export interface ProtocolSetting {
  /** Dotted, within the protocol: `qos`, `radio.listening.interval`. */
  readonly path: string;
  readonly parameter: Parameter;
  /** The kinds and optional groups that it lies in. */
  readonly conditions: readonly SettingCondition[];
}

/** One protocol's view of a scenario. Paths are within the protocol. */
export interface ProtocolSettings {
  /** The scenario with only this protocol, and its overrides merged. */
  readonly scenario: Scenario;
  /** At any depth and of every kind, each before those inside it. */
  readonly all: readonly ProtocolSetting[];
  /** A setting's value as in a resolved scenario. */
  resolved(path: string): unknown;
  /** Whether the user wrote it, or ruled it out as `phase: off` does. Naming a kind fixes only `kind`. */
  isWritten(path: string): boolean;
}

/** @param name the protocol's key in the scenario */
export function protocolSettings(whole: Scenario, name: string): ProtocolSettings {
  const scenario = scenarioOfProtocols(whole, [name]);
  const { settings, readable, written } = scenario;
  const entry = settings.protocols[name];
  const described = scenarioDescription.settings;
  const { parameters } = (scenarioDescription.protocol.catalogue as VariantCatalogue)[entry.kind];
  const shared: Parameters = sharedProtocolSettings;
  const inherits = (key: string) =>
    (Object.hasOwn(networkOverrideSettings, key) || key === "encoder") && parameters[key] === shared[key];
  const radio = (described.radio.catalogue as VariantCatalogue)[settings.radio.kind].parameters;
  // No catalogue lists a module, so its settings are added here.
  const objective = findCustomKind("objective", valueAt(readable, ["rpl", "objective", "kind"]))?.model as
    | { readonly parameters?: Parameters }
    | undefined;
  const all = [
    ...(inherits("radio") ? listMembers(radio, "radio.", []) : []),
    ...(inherits("rpl") ? listMembers({ rpl: { ...described.rpl, optional: undefined as never } }, "", []) : []),
    ...(inherits("rpl") ? listMembers(objective?.parameters ?? {}, "rpl.objective.", []) : []),
    ...Object.entries(parameters).flatMap(([key, parameter]) =>
      // A protocol that is a phase lock refuses a second.
      (inherits(key) && key !== "encoder") || (key === "phase" && profileOf(entry.kind).isPhaseLock)
        ? []
        : listMembers({ [key]: parameter }, "", []),
    ),
    ...listMembers(findRules(entry)?.parameters ?? {}, "rules.", []),
  ].map((setting) => withEqualSizes(setting, whole.vectors?.sizes[name]));
  const rootsOf = (form: object, key: string): unknown[] => [
    ...(inherits(key) && key !== "encoder" ? [] : [valueAt(form, ["protocols", name])]),
    ...(inherits(key) ? [form] : []),
  ];
  const resolved = (path: string) => {
    const keys = path.split(".");
    const root = rootsOf(readable, keys[0]).find((root) => valueAt(root as object, [keys[0]]) !== undefined);
    return valueAt(root as object, keys);
  };
  const isWrittenIn = (root: unknown, keys: readonly string[]): boolean => {
    let at = isSettings(root) ? root : {};
    for (const [depth, key] of keys.entries()) {
      const value = at[key];
      if (value === undefined || value === null) return false;
      if (depth === keys.length - 1) return true;
      if (!isSettings(value))
        return keys[depth + 1] === "kind" || !isSettings(resolved(keys.slice(0, depth + 1).join(".")));
      at = value;
    }
    return false;
  };
  const isWritten = (path: string) => {
    // The filters of `compare` stay equal.
    if (whole.compared?.includes(name) && isFilterSetting(`protocols.${name}.${path}`)) return true;
    const keys = path.split(".");
    // A whole encoder of the protocol's own inherits nothing.
    const isReplaced = keys[0] === "encoder" && valueAt(written, ["protocols", name, "encoder", "kind"]) !== undefined;
    const roots = rootsOf(written, keys[0]);
    return (isReplaced ? roots.slice(0, 1) : roots).some((root) => isWrittenIn(root, keys));
  };
  return { scenario, all, resolved, isWritten };
}

/** Beside a threshold in the sensor's unit, the vector's size may take only the values that keep the filter equal to that deadband. */
function withEqualSizes(setting: ProtocolSetting, values: readonly number[] | undefined): ProtocolSetting {
  const { path, parameter } = setting;
  if (values === undefined || path !== "encoder.dimensions" || typeof parameter.tuning !== "object") return setting;
  return { ...setting, parameter: { ...parameter, tuning: { ...parameter.tuning, values, start: values.at(-1)! } } };
}

function listMembers(members: Parameters, prefix: string, conditions: readonly SettingCondition[]): ProtocolSetting[] {
  return Object.entries(members).flatMap(([key, parameter]) => [
    { path: prefix + key, parameter, conditions },
    ...listInside(parameter, prefix + key, conditions, parameter.optional === true),
  ]);
}

function listInside(
  parameter: Parameter,
  path: string,
  conditions: readonly SettingCondition[],
  mayBeAbsent: boolean,
): ProtocolSetting[] {
  if (parameter.type === "group")
    return listMembers(
      parameter.members,
      `${path}.`,
      mayBeAbsent && !parameter.isAlwaysActive ? [...conditions, { path }] : conditions,
    );
  if (parameter.type === "one-of")
    return parameter.options.flatMap((option: Parameter) => listInside(option, path, conditions, true));
  if (parameter.type !== "variant") return [];
  return Object.entries(parameter.catalogue as VariantCatalogue).flatMap(([kind, { parameters }]) =>
    listMembers(parameters, `${path}.`, [...conditions, { path: `${path}.kind`, values: [kind] }]),
  );
}

/** The start of the paths of the settings beside this one. */
export function siblingPrefix(path: string): string {
  return path.slice(0, path.lastIndexOf(".") + 1);
}

/** The conditions in the `when` of the ladder at a path. */
export function ladderConditions({ when = {} }: Ladder, path: string): SettingCondition[] {
  return Object.entries(when).map(([key, values]) => ({
    path: OWN_SECTION.test(key) ? key : siblingPrefix(path) + key,
    values: [values].flat(),
  }));
}

/**
 * Whether a condition holds in a scenario with some changes.
 * @param patch plain values by path within the protocol
 */
export function holds({ path, values }: SettingCondition, patch: FreeSettings, view: ProtocolSettings): boolean {
  if (values !== undefined) return values.includes(patch[path] ?? usualValue(path, view) ?? null);
  return Object.keys(patch).some((key) => key.startsWith(`${path}.`)) || isSettings(view.resolved(path));
}

/** A setting's value if nothing changes it. One of a kind that the scenario does not have yet takes its default. */
export function usualValue(path: string, view: ProtocolSettings): unknown {
  const { parameter } = view.all.find((setting) => setting.path === path || `${setting.path}.kind` === path) ?? {};
  return (
    view.resolved(path) ?? (parameter && !parameter.optional && "default" in parameter ? parameter.default : undefined)
  );
}
