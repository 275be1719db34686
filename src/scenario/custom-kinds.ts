/** Registry of user-defined model kinds. They are found by name like built-in kinds, but are not listed. */

import { describe, type VariantCatalogue } from "../../models/base/parameters.ts";
import { objectiveCatalogue } from "../../sim/net/rpl/objective.ts";
import type { CustomFamily, CustomKind } from "../../sim/protocol/custom/custom-kind.ts";
import { type RulesModel, rulesCatalogue } from "../../sim/protocol/resonance/rules.ts";
import { builtInCatalogues } from "./built-in-catalogues.ts";
import { REDEFINABLE_SETTINGS, scenarioDescription, sharedProtocolSettings } from "./description.ts";
import { isResonance } from "./protocol-profile.ts";

export interface CustomKindEntry {
  readonly model: CustomKind;
  /** Preferred name. */
  readonly name: string;
  /** A source of nondeterminism: "my-gossip.ts:12 calls Math.random()". */
  readonly unsteady?: string | undefined;
  /** It is ours, and runs users' code on virtual time and seeded randomness. */
  readonly isGuest?: true;
}

const { settings, protocol } = scenarioDescription;

/** Each family's catalogue of models and, if separate, of descriptions. */
const CATALOGUES: { readonly [family in CustomFamily]: readonly [object, object?] } = {
  protocol: [builtInCatalogues.protocols, protocol.catalogue],
  board: [builtInCatalogues.boards],
  sensor: [builtInCatalogues.sensors],
  encoder: [builtInCatalogues.encoders],
  battery: [builtInCatalogues.batteries],
  accelerator: [builtInCatalogues.accelerators],
  topology: [builtInCatalogues.topologies, settings.topology.catalogue],
  placement: [builtInCatalogues.placements],
  mobility: [builtInCatalogues.mobilities],
  radio: [builtInCatalogues.radios, settings.radio.catalogue],
  objective: [objectiveCatalogue],
  rules: [rulesCatalogue],
};

/** As a file setting, the module is copied with the results and is part of their cache key. */
const FROM_SETTING = describe({ from: { type: "file", doc: "The module that defines it.", optional: true } });

/** By family and name. */
const registry = new Map<string, CustomKindEntry>();

/**
 * Registers a kind.
 * @returns its name, numbered if the preferred one is taken
 */
export function registerCustomKind(entry: CustomKindEntry): string {
  const { model } = entry;
  const [models, described = models] = CATALOGUES[model.ownKind];
  for (let number = 1; ; number++) {
    const name = number === 1 ? entry.name : `${entry.name}-${number}`;
    if (findCustomKind(model.ownKind, name)?.model === model) return name;
    // `links` is reserved: the engine's name for a topology's links.
    if (name in models || name in described || name === "links") continue;
    registry.set(`${model.ownKind} ${name}`, entry);
    addHidden(models, name, model);
    if (model.ownKind !== "board") addHidden(described, name, { ...model, parameters: allParameters(model) });
    return name;
  }
}

/** Looks up a user-defined kind. */
export function findCustomKind(family: CustomFamily, kind: unknown): CustomKindEntry | undefined {
  return registry.get(`${family} ${kind}`);
}

/** The module of rules in a protocol's validated entry, if it has one. */
export function findRules(entry: object | undefined): (RulesModel & VariantCatalogue[string]) | undefined {
  const { kind, rules } = (entry ?? {}) as { readonly kind?: string; readonly rules?: { readonly kind: string } };
  return isResonance(kind) ? (findCustomKind("rules", rules?.kind)?.model as ReturnType<typeof findRules>) : undefined;
}

/** Whether a kind is built in. */
export function isBuiltIn(family: CustomFamily, kind: unknown): boolean {
  return Object.keys(CATALOGUES[family][0]).includes(kind as string);
}

/** `from`, and the settings shared by all kinds of a family. */
function familyParameters(family: CustomFamily): VariantCatalogue[string]["parameters"] {
  if (family === "protocol") return { ...FROM_SETTING, ...sharedProtocolSettings };
  const [models, described = models] = CATALOGUES[family] as readonly [VariantCatalogue, VariantCatalogue?];
  const [kind, { parameters = {} }] = Object.entries(models)[0];
  const shared = Object.entries(described[kind].parameters ?? {}).filter(([name]) => !Object.hasOwn(parameters, name));
  return { ...FROM_SETTING, ...Object.fromEntries(shared) };
}

/** Whether a custom protocol defines one of the {@link REDEFINABLE_SETTINGS} itself. */
export function redefines(model: (CustomKind & Partial<VariantCatalogue[string]>) | undefined, name: string): boolean {
  return model?.ownKind === "protocol" && REDEFINABLE_SETTINGS.includes(name) && model.parameters?.[name] !== undefined;
}

/** Returns the shared settings that a kind receives. */
export function inheritedParameters(model: CustomKind): VariantCatalogue[string]["parameters"] {
  const shared = Object.entries(familyParameters(model.ownKind));
  return Object.fromEntries(shared.filter(([name]) => !redefines(model, name)));
}

/** Returns a kind's own and shared settings. */
export function allParameters(model: CustomKind & Partial<VariantCatalogue[string]>) {
  return { ...FROM_SETTING, ...model.parameters, ...inheritedParameters(model) };
}

/** Non-enumerable, so that it is not listed. */
function addHidden(catalogue: object, name: string, value: object): void {
  Object.defineProperty(catalogue, name, { value, configurable: true });
}
