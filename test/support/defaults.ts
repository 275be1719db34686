/** A model's settings as it receives them: those given, and the defaults of all others. */
import type { OneOf, Parameter, Parameters, Values, Variant } from "../../models/base/parameters.ts";
import { parseQuantity } from "../../src/scenario/quantity.ts";

type Given = { readonly [name: string]: unknown };

export function defaultsOf<G extends Parameters>(parameters: G, given: Given = {}): Values<G> {
  const whole = Object.entries(parameters).map(([name, parameter]) => [name, settingOf(parameter, given[name])]);
  return Object.fromEntries(whole) as Values<G>;
}

function settingOf(parameter: Parameter, given: unknown): unknown {
  if (parameter.type === "group") return defaultsOf(parameter.members, given as Given | undefined);
  if (parameter.type === "variant") return variantOf(parameter, given as Given | undefined);
  if (given !== undefined) return given;
  return "default" in parameter ? plain(parameter, parameter.default) : undefined;
}

function variantOf({ catalogue, default: usual }: Variant, given: Given = {}): unknown {
  const kind = String(given.kind ?? usual);
  return { kind, ...defaultsOf(catalogue[kind].parameters, given) };
}

/** A default as the model receives it: quantities are written with their units. */
function plain(parameter: Parameter, value: unknown): unknown {
  const forms: readonly Parameter[] = parameter.type === "one-of" ? (parameter as OneOf).options : [parameter];
  for (const form of forms) {
    const read =
      form.type === "quantity" && typeof value === "string" ? parseQuantity(form.dimension, value) : undefined;
    if (read?.ok === true) return read.value;
  }
  return value;
}
