/** Shared types and run-time validation rules for user-defined models. Node does not check types, so every value is checked here. */
import type { Parameters, Values } from "../base/parameters.ts";

export interface ModelDescription {
  /** One-sentence description. */
  readonly summary: string;
  /** Source of the figures. Default: "own definition". */
  readonly source?: string;
}

/** A model with settings that a scenario can override. */
export interface WithSettings<G extends Parameters> extends ModelDescription {
  /** Settings with units, bounds and defaults. */
  readonly parameters?: G;
}

/** Figures that are each either a constant or a function of the settings. */
export type BySettings<F, G extends Parameters> = { readonly [M in keyof F]: F[M] | ((settings: Values<G>) => F[M]) };

/** A user-defined model. A scenario refers to it by the file that default-exports it. */
export interface OwnPart<F extends string> extends ModelDescription {
  readonly ownKind: F;
}

/** Returns an error message with a remedy, or `undefined` if the value is valid. */
export type Rule = (value: unknown, member: string) => string | undefined;
export type Rules = { readonly [member: string]: Rule };

export function rule(expected: string, isValid: (value: never) => boolean): Rule {
  return (value, member) =>
    isValid(value as never) ? undefined : `${member} is ${formatValue(value)}; give ${expected}`;
}

function formatValue(value: unknown): string {
  if (value === undefined) return "missing";
  if (typeof value === "function") return "a function";
  if (Array.isArray(value)) return `[${value.slice(0, 6).map(formatValue).join(", ")}${value.length > 6 ? ", …" : ""}]`;
  if (typeof value === "object" && value !== null) return `{ ${Object.keys(value).slice(0, 6).join(", ")} }`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}

export const between = (low: number, high: number, unit = "") =>
  rule(`a number from ${low} to ${high}${unit}`, (value) => Number.isFinite(value) && value >= low && value <= high);
export const integer = (low: number, high: number) =>
  rule(`a whole number from ${low} to ${high}`, (value) => Number.isInteger(value) && value >= low && value <= high);
export const callback = (form: string) => rule(`a function: ${form}`, (value) => typeof value === "function");
export const NUMBER = rule("a number", Number.isFinite);
export const NON_NEGATIVE = rule("a number of at least 0", (value) => Number.isFinite(value) && value >= 0);
export const POSITIVE = rule("a number above 0", (value) => Number.isFinite(value) && value > 0);
export const TEXT = rule("a text", (value) => typeof value === "string");
export const FLAG = rule("true or false", (value) => typeof value === "boolean");

export function optional(inner: Rule): Rule {
  return (value, member) => (value === undefined ? undefined : inner(value, member));
}

/** Rule for an object. Unknown members are rejected, to catch typos. */
export function group(rules: Rules): Rule {
  const memberNames = Object.keys(rules).join(", ");
  const isObject = rule(`{ ${memberNames} }`, (value) => typeof value === "object" && value !== null);
  return (value, member) => {
    const problem = isObject(value, member || "the definition");
    if (problem !== undefined) return problem;
    const inner = (name: string) => (member === "" ? name : `${member}.${name}`);
    const unknown = Object.keys(value as object).find((name) => !Object.hasOwn(rules, name));
    if (unknown !== undefined) return `${inner(unknown)} is unknown; the members are ${memberNames}`;
    const object = value as { readonly [name: string]: unknown };
    return Object.entries(rules).flatMap(([name, rule]) => rule(object[name], inner(name)) ?? [])[0];
  };
}

/** Rule for an array of the given length, or for any non-empty array. */
export function list(itemRule: Rule, what: string, length?: number): Rule {
  const isList = rule(what, (value: []) => Array.isArray(value) && value.length === (length ?? (value.length || 1)));
  return (value, member) =>
    isList(value, member) ?? Array.from(value as [], (item, i) => itemRule(item, `${member}[${i}]`)).find(Boolean);
}

/** Rule for the points of a curve, ascending in the first coordinate. */
export function curve(point: string, second: Rule): Rule {
  const points = list(list(NUMBER, point, 2), `a list of ${point}`);
  const rising = rule("the lowest first", (all: number[][]) => all.every(([at], i) => i === 0 || at > all[i - 1][0]));
  return (value, member) =>
    points(value, member) ??
    rising(value, member) ??
    (value as number[][]).map(([, entry], i) => second(entry, `${member}[${i}][1]`)).find(Boolean);
}

/** Validation rules for one kind of model. */
interface MemberRules {
  readonly fixed?: Rules;
  /** These may be functions of the settings. */
  readonly varying?: Rules;
  /** Settings common to all models of this kind. If omitted, the kind takes no settings. */
  readonly shared?: Parameters;
}

/**
 * Validates the parts of a definition that do not depend on settings.
 * @throws Error with the definition's stack trace. The returned functions use it too, since no user code is on the stack when they run.
 */
export function validateDefinition<F extends string>(
  ownKind: F,
  definition: WithSettings<Parameters>,
  members: MemberRules,
) {
  const { fixed, varying = {}, shared } = members;
  const { stack } = new Error();
  const check = <T>(rule: Rule, value: T, member: string): T => {
    const problem = rule(value, member);
    if (problem !== undefined) throw Object.assign(new Error(problem), { stack });
    return value;
  };
  const deferredRules = Object.entries(varying).map(([name, rule]): [string, Rule] => [
    name,
    (value, member) => (typeof value === "function" ? undefined : rule(value, member)),
  ]);
  const reservedNames = Object.keys(shared ?? {});
  const isFree = (custom: object) => reservedNames.every((name) => !Object.hasOwn(custom ?? {}, name));
  const parameters = optional(rule(`other names: every ${ownKind} has ${reservedNames.join(", ")}`, isFree));
  const descriptionRules = { summary: TEXT, source: optional(TEXT), ...(shared && { parameters }) };
  check(group({ ...descriptionRules, ...fixed, ...Object.fromEntries(deferredRules) }), definition, "");
  const { summary, source = "own definition" } = definition;
  const figuresAt = <Figures>(settings: object) =>
    Object.fromEntries(
      Object.entries(varying).map(([name, rule]) => {
        const value: unknown = definition[name as keyof typeof definition];
        return [name, check(rule, typeof value === "function" ? value(settings) : value, name)];
      }),
    ) as Figures;
  return { part: { ownKind, summary, source, parameters: { ...definition.parameters, ...shared } }, check, figuresAt };
}
