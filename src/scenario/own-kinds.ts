/** Registry of user-defined model kinds. They are found by name like built-in kinds, but are not listed. */
import { describe, type VariantCatalogue } from "../../sim/base/parameters.ts";
import type { OwnFamily, OwnKind } from "../../sim/protocol/own/kind.ts";
import { scenarioDescription } from "./description.ts";
import { knownCatalogues as known } from "./known-catalogues.ts";

export interface Own {
  readonly model: OwnKind;
  /** Preferred name. */
  readonly name: string;
  /** A source of nondeterminism: "my-gossip.ts:12 calls Math.random()". */
  readonly unsteady?: string | undefined;
}

const { settings, protocol } = scenarioDescription;

/** Each family's catalogue of models and, if separate, of descriptions. */
const CATALOGUES: { readonly [family in OwnFamily]: readonly [object, object?] } = {
  protocol: [known.protocols, protocol.catalogue],
  board: [known.boards],
  sensor: [known.sensors],
  encoder: [known.encoders],
  battery: [known.batteries],
  accelerator: [known.accelerators],
  topology: [known.topologies, settings.topology.catalogue],
  placement: [known.placements],
  radio: [known.radios, settings.radio.catalogue],
};

/** As a file setting, the module is copied with the results and is part of their cache key. */
const FROM = describe({ from: { type: "file", doc: "The module that defines it.", optional: true } });

/** By family and name. */
const taken = new Map<string, Own>();

/**
 * Registers a kind.
 * @returns its name, numbered if the preferred one is taken
 */
export function takeIn(own: Own): string {
  const { model } = own;
  const [models, described = models] = CATALOGUES[model.ownKind];
  for (let number = 1; ; number++) {
    const name = number === 1 ? own.name : `${own.name}-${number}`;
    if (ownNamed(model.ownKind, name)?.model === model) return name;
    // `links` is reserved: the engine's name for a topology's links.
    if (name in models || name in described || name === "links") continue;
    taken.set(`${model.ownKind} ${name}`, own);
    add(models, name, model);
    if (model.ownKind !== "board") add(described, name, { ...model, parameters: parametersOf(model) });
    return name;
  }
}

/** Looks up a user-defined kind. */
export function ownNamed(family: OwnFamily, kind: unknown): Own | undefined {
  return taken.get(`${family} ${kind}`);
}

/** Whether a kind is built in. */
export function isBuiltIn(family: OwnFamily, kind: unknown): boolean {
  return Object.keys(CATALOGUES[family][0]).includes(kind as string);
}

/** `from`, and the settings shared by all kinds of a family. */
function sharedParameters(family: OwnFamily): VariantCatalogue[string]["parameters"] {
  const [models, described = models] = CATALOGUES[family] as readonly [VariantCatalogue, VariantCatalogue?];
  const [kind, { parameters = {} }] = Object.entries(models)[0]!;
  const shared = Object.entries(described[kind]!.parameters ?? {}).filter(([name]) => !Object.hasOwn(parameters, name));
  return { ...FROM, ...Object.fromEntries(shared) };
}

/** Whether a custom protocol defines `accelerator` itself. That is allowed, since such modules predate the shared setting. */
export function redefinesAccelerator(model: (OwnKind & Partial<VariantCatalogue[string]>) | undefined): boolean {
  return model?.ownKind === "protocol" && model.parameters?.accelerator !== undefined;
}

/** Returns the shared settings that a kind receives. */
export function sharedParametersOf(model: OwnKind): VariantCatalogue[string]["parameters"] {
  const shared = Object.entries(sharedParameters(model.ownKind));
  return Object.fromEntries(shared.filter(([name]) => name !== "accelerator" || !redefinesAccelerator(model)));
}

/** Returns a kind's own and shared settings. */
export function parametersOf(model: OwnKind & Partial<VariantCatalogue[string]>) {
  return { ...FROM, ...model.parameters, ...sharedParametersOf(model) };
}

/** Non-enumerable, so that it is not listed. */
function add(catalogue: object, name: string, value: object): void {
  Object.defineProperty(catalogue, name, { value, configurable: true });
}
