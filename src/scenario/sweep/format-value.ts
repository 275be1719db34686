/** Formats plain data in the syntax of swept values and `--set`. */
import { stringify } from "yaml";
import type { DerivedSetting } from "../resolved.ts";
import type { Parameters, SweptValue } from "./axis.ts";

const FLOW = {
  collectionStyle: "flow",
  flowCollectionPadding: false,
  blockQuote: false,
  lineWidth: 0,
  version: "1.2",
} as const;
/** Fast path for the most common strings, such as "125 ms", which need no quotes. */
const QUANTITY = /^-?\d+(\.\d+)? [A-Za-z%]+$/u;

/** Converts plain data to a swept value: a number, "10 s", "[20 Hz, 80 Hz]". */
export function toSweptValue(value: unknown): SweptValue {
  if (value === null || value === undefined) return null;
  if (typeof value === "number") return value + 0; // no negative zero
  if (typeof value === "boolean" || (typeof value === "string" && QUANTITY.test(value))) return value;
  return typeof value === "string" && value.includes("\n") ? JSON.stringify(value) : stringify(value, FLOW).trimEnd();
}

/** Formats `path=value`. */
export function formatAssignment(path: string, written: SweptValue): string {
  return `${path}=${written}`;
}

/** Derived settings as swept values, by path. */
export function derivedParameters(derived: readonly DerivedSetting[]): Parameters {
  return Object.fromEntries(derived.map(({ path, value }) => [path, toSweptValue(value)]));
}

/** The overrides that write out derived settings. */
export function derivedOverrides(derived: readonly DerivedSetting[] = []): readonly string[] {
  return Object.entries(derivedParameters(derived)).map(([path, value]) => formatAssignment(path, value));
}
