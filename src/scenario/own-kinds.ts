/** Kinds of users' own beside those of the catalogues. They are found by name, as any other, and are in no list of what there is. */
import { describe, type VariantCatalogue } from "../../sim/base/parameters.ts";
import type { OwnFamily, OwnKind } from "../../sim/protocol/own/kind.ts";
import { scenarioDescription } from "./description.ts";
import { knownCatalogues as known } from "./known-catalogues.ts";

/** A kind of the user's own. */
export interface Own {
  readonly model: OwnKind;
  /** What it is called, if that name is free. */
  readonly name: string;
  /** Where its code may do something else in another run: "my-gossip.ts:12 calls Math.random()". */
  readonly unsteady?: string | undefined;
}

const { settings, protocol } = scenarioDescription;

/** Where a family's models are, and, if it is elsewhere, where their settings are described. */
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

/** As any other file, a module is copied with results, which are kept under its content. */
const FROM = describe({ from: { type: "file", doc: "The module that defines it.", optional: true } });

/** By family and name. */
const taken = new Map<string, Own>();

/** Takes a kind in. @returns its name: with a number, where another kind has the plain one */
export function takeIn(own: Own): string {
  const { model } = own;
  const [models, described = models] = CATALOGUES[model.ownKind];
  for (let number = 1; ; number++) {
    const name = number === 1 ? own.name : `${own.name}-${number}`;
    if (ownNamed(model.ownKind, name)?.model === model) return name;
    // The engine calls the links of a topology `links`.
    if (name in models || name in described || name === "links") continue;
    taken.set(`${model.ownKind} ${name}`, own);
    add(models, name, model);
    if (model.ownKind !== "board") add(described, name, { ...model, parameters: parametersOf(model) });
    return name;
  }
}

/** `undefined` where there is no such kind of the user's own. */
export function ownNamed(family: OwnFamily, kind: unknown): Own | undefined {
  return taken.get(`${family} ${kind}`);
}

/** Whether resonance-sim itself has such a kind. */
export function isBuiltIn(family: OwnFamily, kind: unknown): boolean {
  return Object.keys(CATALOGUES[family][0]).includes(kind as string);
}

/** Settings that a kind has beside its own: `from`, and those that all of its family have. */
function sharedParameters(family: OwnFamily): VariantCatalogue[string]["parameters"] {
  const [models, described = models] = CATALOGUES[family] as readonly [VariantCatalogue, VariantCatalogue?];
  const [kind, { parameters = {} }] = Object.entries(models)[0]!;
  const shared = Object.entries(described[kind]!.parameters ?? {}).filter(([name]) => !Object.hasOwn(parameters, name));
  return { ...FROM, ...Object.fromEntries(shared) };
}

/** Whether a protocol of the user's own has a setting `accelerator`. It keeps it: modules are older than the shared one. */
export function redefinesAccelerator(model: (OwnKind & Partial<VariantCatalogue[string]>) | undefined): boolean {
  return model?.ownKind === "protocol" && model.parameters?.accelerator !== undefined;
}

/** The settings that a kind gets beside its own. */
export function sharedParametersOf(model: OwnKind): VariantCatalogue[string]["parameters"] {
  const shared = Object.entries(sharedParameters(model.ownKind));
  return Object.fromEntries(shared.filter(([name]) => name !== "accelerator" || !redefinesAccelerator(model)));
}

/** All settings of a kind. */
export function parametersOf(model: OwnKind & Partial<VariantCatalogue[string]>) {
  return { ...FROM, ...model.parameters, ...sharedParametersOf(model) };
}

/** Found by its name, and not listed. */
function add(catalogue: object, name: string, value: object): void {
  Object.defineProperty(catalogue, name, { value, configurable: true });
}
