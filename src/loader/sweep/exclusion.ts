/** Conditions that exclude cells from a sweep: `nodes.count > 100 and protocols.resonance.ttl < 4`. */

import { joinList } from "../../../models/base/text-format.ts";
import { readOverrides } from "../../scenario/overrides.ts";
import type { Parameters, SweptAxis, SweptValue } from "../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../scenario/sweep/format-value.ts";
import { describeValue, didYouMean, type InvalidValue } from "../../scenario/value-error.ts";
import { type ComparisonKey, toComparisonKeys } from "./comparison-keys.ts";

const RELATIONS = {
  "=": (a: ComparisonKey, b: ComparisonKey) => a === b,
  "!=": (a: ComparisonKey, b: ComparisonKey) => a !== b,
  "<": (a: ComparisonKey, b: ComparisonKey) => a < b,
  "<=": (a: ComparisonKey, b: ComparisonKey) => a <= b,
  ">": (a: ComparisonKey, b: ComparisonKey) => a > b,
  ">=": (a: ComparisonKey, b: ComparisonKey) => a >= b,
} as const;

export type Relation = keyof typeof RELATIONS;

export type Operand = { readonly path: string } | { readonly value: SweptValue };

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
export interface ConditionScope {
  /** Paths of the swept settings. */
  readonly swept: readonly string[];
  /** Settings with the same value in all cells. */
  readonly fixed: Parameters;
}

/** Parses and checks a condition. */
export function readExclusion(input: unknown, scope: ConditionScope, columns: AxisColumns): Exclusion | InvalidValue {
  if (typeof input !== "string") return { found: describeValue(input), expected: EXPECTED };
  const comparisons: Comparison[] = [];
  for (const text of input.trim().split(/\s+and\s+/iu)) {
    const comparison = readComparison(text, scope);
    if ("expected" in comparison) return comparison;
    if (!canCompare(comparison, columns)) {
      return { found: describeValue(text), expected: "ordered values of the same type, or = and !=" };
    }
    comparisons.push(comparison);
  }
  return comparisons;
}

function readComparison(text: string, scope: ConditionScope): Comparison | InvalidValue {
  const match = COMPARISON.exec(text);
  if (match === null) return { found: describeValue(text), expected: EXPECTED };
  const [, path, sign, value] = match as unknown as [string, string, string, string];
  const left = settingOperand(path, scope);
  if (left === undefined) {
    const names = [...scope.swept, ...Object.keys(scope.fixed)];
    const hint = didYouMean(path, names);
    const expected =
      names.length === 0 ? "a setting that is swept" : `a setting that is swept: ${joinList(names, "or")}`;
    return { found: path, expected, ...(hint && { hint }) };
  }
  const right = settingOperand(value, scope) ?? literalOperand(value);
  if (right === undefined) return { found: describeValue(value), expected: "a value, or a swept setting" };
  return { left, relation: (sign === "==" ? "=" : sign) as Relation, right };
}

function settingOperand(path: string, { swept, fixed }: ConditionScope): Operand | undefined {
  if (swept.includes(path)) return { path };
  return Object.hasOwn(fixed, path) ? { value: fixed[path]! } : undefined;
}

function literalOperand(text: string): Operand | undefined {
  const { ok, overrides } = readOverrides([`value=${text}`], undefined);
  return ok ? { value: toSweptValue(overrides[0].value) } : undefined;
}

/** A swept setting's axis index and values. */
export interface AxisColumn {
  readonly axis: number;
  readonly values: readonly SweptValue[];
}

/** By setting path. */
export type AxisColumns = ReadonlyMap<string, AxisColumn>;

/** Tests a cell, given as the step index on each axis. */
export type StepPredicate = (steps: readonly number[]) => boolean;

/** Maps each swept path to its axis and values. */
export function indexAxisColumns(axes: readonly SweptAxis[]): AxisColumns {
  const columns = axes.flatMap(({ paths, steps }, axis) =>
    paths.map((path, at) => [path, { axis, values: steps.map((step) => step[at]!) }] as const),
  );
  return new Map(columns);
}

/** Returns a test for whether `except` excludes a cell. */
export function compileExclusions(axes: readonly SweptAxis[], except: readonly Exclusion[]): StepPredicate {
  const columns = indexAxisColumns(axes);
  const exclusions = except.map((all) => all.map((comparison) => compileComparison(comparison, columns)));
  return (steps) => exclusions.some((tests) => tests.every((test) => test(steps)));
}

/** The swept settings that a condition reads. */
export function pathsIn(exclusion: Exclusion): readonly string[] {
  return exclusion.flatMap(({ left, right }) =>
    [left, right].flatMap((operand) => ("path" in operand ? [operand.path] : [])),
  );
}

/** Compiles a comparison into a predicate over step indices. */
function compileComparison({ left, relation, right }: Comparison, columns: AxisColumns): StepPredicate {
  const a = operandColumn(left, columns);
  const b = operandColumn(right, columns);
  const keys = toComparisonKeys([...a.values, ...b.values]);
  const keysA = keys.slice(0, a.values.length);
  const keysB = keys.slice(a.values.length);
  const holds = RELATIONS[relation];
  const isOrder = relation !== "=" && relation !== "!=";
  return (steps) => {
    const x = keysA[steps[a.axis] ?? 0];
    const y = keysB[steps[b.axis] ?? 0];
    return isOrder && (typeof x !== "number" || typeof y !== "number") ? false : holds(x, y);
  };
}

/** Ordering comparisons need numeric values. */
function canCompare({ left, relation, right }: Comparison, columns: AxisColumns): boolean {
  if (relation === "=" || relation === "!=") return true;
  const keys = toComparisonKeys([...operandColumn(left, columns).values, ...operandColumn(right, columns).values]);
  return keys.some((key) => typeof key === "number");
}

/** A literal is a one-value column on no axis. */
function operandColumn(operand: Operand, columns: AxisColumns): AxisColumn {
  return "path" in operand ? columns.get(operand.path)! : { axis: -1, values: [operand.value] };
}
