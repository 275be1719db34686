/** Conditions that exclude cells from a sweep: `nodes.count > 100 and protocols.resonance.ttl < 4`. */
import { alternatives, didYouMean, type Fault, inWords } from "../fault.ts";
import { readOverrides } from "../overrides.ts";
import type { Parameters, Written } from "./axis.ts";
import { type Key, keysOf } from "./keys.ts";
import { writtenOf } from "./written.ts";

const RELATIONS = {
  "=": (a: Key, b: Key) => a === b,
  "!=": (a: Key, b: Key) => a !== b,
  "<": (a: Key, b: Key) => a < b,
  "<=": (a: Key, b: Key) => a <= b,
  ">": (a: Key, b: Key) => a > b,
  ">=": (a: Key, b: Key) => a >= b,
} as const;

export type Relation = keyof typeof RELATIONS;

export type Operand = { readonly path: string } | { readonly value: Written };

export interface Comparison {
  readonly left: Operand;
  readonly relation: Relation;
  readonly right: Operand;
}

/** Excludes the cells for which all comparisons hold. */
export type Exclusion = readonly Comparison[];

const COMPARISON = /^([^\s<>=!]+)\s*(==?|!=|<=?|>=?)\s*(.+)$/u;
const EXPECTED = "a condition such as nodes.count > 100 and protocols.resonance.ttl < 4";

/** The settings that a condition may refer to. */
export interface Known {
  /** Paths of the swept settings. */
  readonly swept: readonly string[];
  /** Settings with the same value in all cells. */
  readonly fixed: Parameters;
}

/** Parses and checks a condition. */
export function readExclusion(input: unknown, known: Known, columns: Columns): Exclusion | Fault {
  if (typeof input !== "string") return { found: inWords(input), expected: EXPECTED };
  const comparisons: Comparison[] = [];
  for (const text of input.trim().split(/\s+and\s+/iu)) {
    const comparison = readComparison(text, known);
    if ("expected" in comparison) return comparison;
    if (!canCompare(comparison, columns)) {
      return { found: inWords(text), expected: "values of one kind that have an order, or = and !=" };
    }
    comparisons.push(comparison);
  }
  return comparisons;
}

function readComparison(text: string, known: Known): Comparison | Fault {
  const match = COMPARISON.exec(text);
  if (match === null) return { found: inWords(text), expected: EXPECTED };
  const [, path, sign, value] = match as unknown as [string, string, string, string];
  const left = settingOf(path, known);
  if (left === undefined) {
    const names = [...known.swept, ...Object.keys(known.fixed)];
    const hint = didYouMean(path, names);
    const expected = names.length === 0 ? "a setting that is swept" : `a setting that is swept: ${alternatives(names)}`;
    return { found: path, expected, ...(hint && { hint }) };
  }
  const right = settingOf(value, known) ?? writtenIn(value);
  if (right === undefined) return { found: inWords(value), expected: "a value, or a setting that is swept" };
  return { left, relation: (sign === "==" ? "=" : sign) as Relation, right };
}

function settingOf(path: string, { swept, fixed }: Known): Operand | undefined {
  if (swept.includes(path)) return { path };
  return Object.hasOwn(fixed, path) ? { value: fixed[path]! } : undefined;
}

function writtenIn(text: string): Operand | undefined {
  const { ok, overrides } = readOverrides([`value=${text}`], undefined);
  return ok ? { value: writtenOf(overrides[0]!.value) } : undefined;
}

/** A swept setting's axis index and values. */
export interface Column {
  readonly axis: number;
  readonly values: readonly Written[];
}

/** By setting path. */
export type Columns = ReadonlyMap<string, Column>;

/** Tests a cell, given as the step index on each axis. */
export type Test = (steps: readonly number[]) => boolean;

/** Compiles a comparison into a predicate over step indices. */
export function testOf({ left, relation, right }: Comparison, columns: Columns): Test {
  const [a, b] = [columnOf(left, columns), columnOf(right, columns)];
  const keys = keysOf([...a.values, ...b.values]);
  const [ofA, ofB] = [keys.slice(0, a.values.length), keys.slice(a.values.length)];
  const holds = RELATIONS[relation];
  const isOrder = relation !== "=" && relation !== "!=";
  return (steps) => {
    const [x, y] = [ofA[steps[a.axis] ?? 0]!, ofB[steps[b.axis] ?? 0]!];
    return isOrder && (typeof x !== "number" || typeof y !== "number") ? false : holds(x, y);
  };
}

/** Ordering comparisons need numeric values. */
function canCompare({ left, relation, right }: Comparison, columns: Columns): boolean {
  if (relation === "=" || relation === "!=") return true;
  const keys = keysOf([...columnOf(left, columns).values, ...columnOf(right, columns).values]);
  return keys.some((key) => typeof key === "number");
}

/** A literal is a one-value column on no axis. */
function columnOf(operand: Operand, columns: Columns): Column {
  return "path" in operand ? columns.get(operand.path)! : { axis: -1, values: [operand.value] };
}
