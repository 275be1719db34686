/** Helpers that turn catalogues of model kinds into settings. */
import type { Parameters, VariantCatalogue } from "../../models/base/parameters.ts";

export type WithSharedSettings<C extends VariantCatalogue, S extends Parameters> = {
  readonly [K in keyof C]: { readonly summary: string; readonly parameters: C[K]["parameters"] & S };
};

/** Appends the same settings to every kind of a catalogue. Throws on a name clash. */
export function withSharedSettings<C extends VariantCatalogue, S extends Parameters>(
  catalogue: C,
  shared: S,
): WithSharedSettings<C, S> {
  const entries = Object.entries(catalogue).map(([kind, { summary, parameters }]) => {
    const clash = Object.keys(shared).find((name) => Object.hasOwn(parameters, name));
    if (clash !== undefined) throw new Error(`The kind ${kind} defines its own setting ${clash}.`);
    return [kind, { summary, parameters: { ...parameters, ...shared } }];
  });
  return Object.fromEntries(entries) as WithSharedSettings<C, S>;
}

/** Returns a catalogue's keys, typed. */
export function catalogueNames<C extends object>(catalogue: C): readonly (keyof C & string)[] {
  return Object.keys(catalogue) as (keyof C & string)[];
}
