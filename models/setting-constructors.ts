/** Constructors for the most common types of setting. They keep literal types, from which `Values` is derived. */
import type { Choice, Dimension, Numeric, Quantity, Variant, VariantCatalogue } from "./base/parameters.ts";

/** Describes a number with a unit. */
export function quantity<const D extends Omit<Quantity, "type" | "dimension">>(dimension: Dimension, details: D) {
  return { type: "quantity" as const, dimension, ...details };
}

/** Describes a whole number. */
export function integer<const D extends Omit<Numeric, "type">>(details: D) {
  return { type: "integer" as const, ...details };
}

/** Describes an enumeration. */
export function choice<const W extends string, const D extends Omit<Choice, "type" | "options">>(
  options: readonly W[],
  details: D,
) {
  return { type: "choice" as const, options, ...details };
}

/** Describes a group whose members depend on its `kind`. */
export function variant<C extends VariantCatalogue, const D extends Omit<Variant, "type" | "catalogue">>(
  catalogue: C,
  details: D,
) {
  return { type: "variant" as const, catalogue, ...details };
}
