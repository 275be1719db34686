/** Selects the alternative of a `one-of` setting by a value's shape, before validation. */
import type { Choice, Parameter } from "../../models/base/parameters.ts";
import { dimensionsOf, parseQuantity } from "./quantity.ts";

type Mapping = { readonly [key: string]: unknown };

/** Whether a value is a mapping. */
export function isSettings(value: unknown): value is Mapping {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Whether a file value has this setting's shape; it may still be invalid. */
export function acceptsShape(parameter: Parameter, input: unknown): boolean {
  switch (parameter.type) {
    case "quantity":
      return (
        (typeof input === "string" || typeof input === "number") &&
        dimensionsOf(parameter).some((dimension) => parseQuantity(dimension, input).ok)
      );
    case "number":
    case "integer":
      return typeof input === "number";
    case "boolean":
      return typeof input === "boolean";
    case "text":
    case "file":
      return typeof input === "string";
    case "choice":
      return meansOff(parameter, input) || (typeof input === "string" && isOption(parameter, input));
    case "interval":
    case "list":
      return Array.isArray(input);
    case "one-of":
      return parameter.options.some((option: Parameter) => acceptsShape(option, input));
    case "named-changes":
    case "by-node":
    case "group":
      return isSettings(input) || input === null;
    case "variant":
      return isSettings(input) || input === null || isKind(parameter.catalogue, input);
  }
}

/** Whether a decoded value can have come from this setting. */
export function acceptsDecoded(parameter: Parameter, value: unknown): boolean {
  switch (parameter.type) {
    case "quantity":
      return typeof (parameter.or && isSettings(value) ? value[parameter.or] : value) === "number";
    case "number":
    case "integer":
      return typeof value === "number";
    case "one-of":
      return parameter.options.some((option: Parameter) => acceptsDecoded(option, value));
    case "group":
      return isSettings(value) && Object.keys(value).every((key) => Object.hasOwn(parameter.members, key));
    case "variant":
      return isSettings(value) && isKind(parameter.catalogue, value.kind);
    default:
      return acceptsShape(parameter, value);
  }
}

/** Whether a word is an option of a choice. */
export function isOption({ options, among = {} }: Choice, word: string): boolean {
  return options.includes(word) || Object.hasOwn(among, word);
}

/** Whether a value is the option `off` after a pass through YAML 1.1, which reads that word as false. */
export function meansOff({ options }: Choice, input: unknown): boolean {
  return input === false && options.includes("off");
}

function isKind(catalogue: object, word: unknown): boolean {
  return typeof word === "string" && Object.hasOwn(catalogue, word);
}

/** The value at a path of plain settings; `undefined` if there is none. */
export function valueAt(root: unknown, path: readonly (string | number)[]): unknown {
  // A word such as `off` has no settings, although a string has members such as `search`.
  return path.reduce<unknown>(
    (at, key) => (typeof at === "object" ? (at as { [key: string]: unknown } | null)?.[key] : undefined),
    root,
  );
}

/** A section as a mapping; a bare word is its kind. */
export function sectionOf(value: unknown): Mapping {
  if (isSettings(value)) return value;
  return typeof value === "string" ? { kind: value } : {};
}

/** A copy of some settings with a value at a path. */
export function withValue(settings: unknown, [key, ...rest]: readonly (string | number)[], value: unknown): Mapping {
  const inner = rest.length === 0 ? value : withValue(valueAt(settings, [key]), rest, value);
  if (Array.isArray(settings)) return settings.with(Number(key), inner) as unknown as Mapping;
  return { ...sectionOf(settings), [key]: inner };
}
