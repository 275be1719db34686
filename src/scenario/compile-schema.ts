/**
 * Compiles setting descriptions into schemas.
 * Decoding converts file values ("125 ms") to model values (125000), fills in defaults and collects all errors. Encoding converts back,
 * with every default included.
 */
import * as Result from "effect/Result";
import * as Schema from "effect/Schema";
import * as SchemaIssue from "effect/SchemaIssue";
import * as SchemaParser from "effect/SchemaParser";
import type {
  Choice,
  FilePath,
  Flag,
  Group,
  Interval,
  List,
  Numeric,
  OneOf,
  Parameter,
  Parameters,
  Quantity,
  Text,
  Variant,
} from "../../models/base/parameters.ts";
import { checkBounds, formatExpected, formatKinds } from "./expected-text.ts";
import type { SensorUnit } from "./quantity.ts";
import { parseQuantity, printQuantity } from "./quantity.ts";
import type { CompiledSchema } from "./schema-combinators.ts";
import {
  dispatchSchema,
  optional,
  required,
  struct,
  toSchemaIssue,
  transformSchema,
  withDefault,
} from "./schema-combinators.ts";
import { acceptsDecoded, acceptsShape, isOption, isSettings } from "./shape.ts";
import type { InvalidValue } from "./value-error.ts";
import { describeValue, didYouMean, formatAlternatives } from "./value-error.ts";

/** A setting that holds a single value. */
export type LeafParameter = Quantity | Numeric | Flag | Text | FilePath | Choice;

/** Linux's PATH_MAX. */
const MAX_PATH_LENGTH = 4096;

/** Decodes a single value, recording the first sensor unit in `unit`. */
function decodeLeaf(parameter: LeafParameter, input: unknown, unit: SensorUnit): Result.Result<unknown, InvalidValue> {
  switch (parameter.type) {
    case "quantity":
      return decodeQuantity(parameter, input, unit);
    case "number":
    case "integer":
      return decodeNumber(parameter, input);
    case "boolean":
      return typeof input === "boolean" ? Result.succeed(input) : unexpected(parameter);
    case "choice":
      return decodeChoice(parameter, input);
    case "text":
      return decodeText(parameter, input);
    case "file":
      if (typeof input !== "string" || input === "" || input.includes("\0") || input.length > MAX_PATH_LENGTH) {
        return unexpected(parameter);
      }
      return Result.succeed(input);
  }
}

/** Encodes a single value in file form. */
function encodeLeaf(parameter: LeafParameter, value: unknown, unit: SensorUnit): unknown {
  return parameter.type === "quantity" ? printQuantity(parameter.dimension, value as number, unit.word) : value;
}

function unexpected(parameter: LeafParameter, hint?: string): Result.Result<never, InvalidValue> {
  return Result.fail({ expected: formatExpected(parameter), ...(hint !== undefined && { hint }) });
}

function decodeQuantity(parameter: Quantity, input: unknown, unit: SensorUnit): Result.Result<number, InvalidValue> {
  if (typeof input !== "string" && typeof input !== "number") return unexpected(parameter);
  const parsed = parseQuantity(parameter.dimension, input);
  if (!parsed.ok) return Result.fail(parsed.fault);
  const allowedRange = checkBounds(parameter, parsed.value);
  if (allowedRange !== undefined) return Result.fail({ expected: allowedRange });
  if (parameter.dimension === "sensor" && parsed.unit !== undefined) {
    unit.word ??= parsed.unit;
    if (unit.word !== parsed.unit) {
      const hint = `all sensor values of a scenario have one unit, here ${unit.word}`;
      return Result.fail({ expected: `a sensor value in ${unit.word}`, hint });
    }
  }
  return Result.succeed(parsed.value);
}

function decodeNumber(parameter: Numeric, input: unknown): Result.Result<number, InvalidValue> {
  if (typeof input !== "number" || !Number.isFinite(input)) {
    const isQuoted = typeof input === "string" && /^[+-]?\d+(\.\d+)?$/u.test(input.trim());
    return unexpected(parameter, isQuoted ? "leave the quotes out" : undefined);
  }
  if (parameter.type === "integer" && !Number.isSafeInteger(input)) return unexpected(parameter);
  const allowedRange = checkBounds(parameter, input);
  return allowedRange === undefined ? Result.succeed(input + 0) : Result.fail({ expected: allowedRange });
}

function decodeChoice(parameter: Choice, input: unknown): Result.Result<string, InvalidValue> {
  if (typeof input !== "string") return unexpected(parameter);
  if (isOption(parameter, input)) return Result.succeed(input);
  return unexpected(parameter, didYouMean(input, parameter.options));
}

function decodeText(parameter: Text, input: unknown): Result.Result<string, InvalidValue> {
  if (typeof input === "string") return Result.succeed(input);
  const isScalar = typeof input === "number" || typeof input === "boolean";
  return unexpected(parameter, isScalar ? "put it in quotes" : undefined);
}

/**
 * Compiles one setting.
 * @param unit the sensor unit, shared by all settings of a scenario
 */
export function compileSetting(parameter: Parameter, unit: SensorUnit): CompiledSchema {
  switch (parameter.type) {
    case "interval":
      return compileInterval(parameter, unit);
    case "list":
      return compileList(parameter, unit);
    case "one-of":
      return compileOneOf(parameter, unit);
    case "group":
      return compileGroup(parameter, unit);
    case "variant":
      return compileVariant(parameter, unit);
    default:
      return transformSchema(
        (input) => Result.mapError(decodeLeaf(parameter, input, unit), toSchemaIssue),
        (value) => Result.succeed(encodeLeaf(parameter, value, unit)),
      );
  }
}

/**
 * Compiles a group's members as defaulted, optional or required.
 * @param compileValue compiles each member's value
 */
export function compileMembers(
  members: Parameters,
  unit: SensorUnit,
  compileValue = compileSetting,
): { [name: string]: CompiledSchema } {
  const fields: { [name: string]: CompiledSchema } = {};
  for (const [name, parameter] of Object.entries(members)) {
    fields[name] = asMember(parameter, compileValue(parameter, unit));
  }
  return fields;
}

/** Returns the default of an omitted setting, if it has one. */
export function settingDefault(parameter: Parameter): unknown {
  if (parameter.optional) return undefined;
  if (parameter.type === "group") return {};
  if (parameter.type === "variant") return parameter.default === undefined ? undefined : { kind: parameter.default };
  return parameter.type === "file" ? undefined : parameter.default;
}

function asMember(parameter: Parameter, compiled: CompiledSchema): CompiledSchema {
  const fallback = settingDefault(parameter);
  if (fallback !== undefined) return withDefault(compiled, fallback);
  if (parameter.optional) return optional(compiled);
  return required(compiled, { found: "nothing", expected: formatExpected(parameter), hint: parameter.doc });
}

function compileGroup(parameter: Group, unit: SensorUnit): CompiledSchema {
  const inner = struct(compileMembers(parameter.members, unit));
  return dispatchSchema(
    (input) => {
      const settings = input === null ? {} : input;
      if (!isSettings(settings)) return Result.fail({ expected: formatExpected(parameter) });
      return Result.succeed({ schema: inner, input: settings });
    },
    () => inner,
  );
}

function compileVariant(parameter: Variant, unit: SensorUnit): CompiledSchema {
  const compiled = new Map<string, CompiledSchema>();
  const schemaOf = (kind: string): CompiledSchema => {
    let schema = compiled.get(kind);
    if (schema === undefined) {
      const fields = compileMembers(parameter.catalogue[kind]!.parameters, unit);
      schema = struct({ kind: Schema.Literal(kind), ...fields });
      compiled.set(kind, schema);
    }
    return schema;
  };
  return dispatchSchema(
    (input) =>
      Result.map(resolveKind(parameter, input), ([kind, settings]) => ({ schema: schemaOf(kind), input: settings })),
    (value) => schemaOf((value as { kind: string }).kind),
  );
}

/** Returns the kind and its settings. A bare word selects a kind with its defaults. */
function resolveKind(
  parameter: Variant,
  input: unknown,
): Result.Result<[string, object], InvalidValue | SchemaIssue.Issue> {
  const kinds = Object.keys(parameter.catalogue);
  if (typeof input === "string") {
    if (Object.hasOwn(parameter.catalogue, input)) return Result.succeed([input, { kind: input }]);
    return Result.fail(unknownKindError(parameter, input));
  }
  const settings = input === null ? {} : input;
  if (!isSettings(settings)) return Result.fail({ expected: formatExpected(parameter) });
  const kind = settings.kind ?? parameter.default;
  if (kind === undefined) {
    return Result.fail({ expected: `a kind: ${formatKinds(parameter.catalogue)}`, hint: `write kind: ${kinds[0]}` });
  }
  if (typeof kind === "string" && Object.hasOwn(parameter.catalogue, kind))
    return Result.succeed([kind, { ...settings, kind }]);
  return Result.fail(new SchemaIssue.Pointer(["kind"], toSchemaIssue(unknownKindError(parameter, kind))));
}

function unknownKindError(parameter: Variant, kind: unknown): InvalidValue {
  const kinds = Object.keys(parameter.catalogue);
  const hint = typeof kind === "string" ? didYouMean(kind, kinds) : undefined;
  return {
    found: `unknown kind ${describeValue(kind)}`,
    expected: formatKinds(parameter.catalogue),
    ...(hint && { hint }),
  };
}

function compileInterval(parameter: Interval, unit: SensorUnit): CompiledSchema {
  const end = compileSetting(parameter.of, unit);
  const pair = Schema.Tuple([end, end]) as unknown as CompiledSchema;
  const both = dispatchSchema(
    (input) => {
      if (!Array.isArray(input) || input.length !== 2) return Result.fail({ expected: formatExpected(parameter) });
      return Result.succeed({ schema: pair, input });
    },
    () => pair,
  );
  const order = parameter.strict ? "low below high" : "low not above high";
  return both.check(
    Schema.makeFilter((value) => {
      const [low, high] = value as [number, number];
      if (low < high || (low === high && !parameter.strict)) return undefined;
      return toSchemaIssue({ expected: `a pair [low, high] with ${order}` });
    }),
  ) as unknown as CompiledSchema;
}

function compileList(parameter: List, unit: SensorUnit): CompiledSchema {
  const entries = Schema.Array(compileSetting(parameter.of, unit)) as unknown as CompiledSchema;
  const { minimumLength = 0, maximumLength = Number.POSITIVE_INFINITY } = parameter;
  return dispatchSchema(
    (input) => {
      if (!Array.isArray(input)) return Result.fail({ expected: formatExpected(parameter) });
      if (input.length < minimumLength) return Result.fail({ expected: `a list of at least ${minimumLength}` });
      if (input.length > maximumLength) return Result.fail({ expected: `a list of at most ${maximumLength}` });
      return Result.succeed({ schema: entries, input });
    },
    () => entries,
  );
}

function compileOneOf(parameter: OneOf, unit: SensorUnit): CompiledSchema {
  const options = (parameter.options as readonly Parameter[]).map((option) => ({
    option,
    schema: compileSetting(option, unit),
  }));
  return transformSchema(
    (input, parse) => {
      const fitting = options.filter(({ option }) => acceptsShape(option, input));
      let last: SchemaIssue.Issue | undefined;
      for (const { option, schema } of fitting) {
        const result = SchemaParser.decodeUnknownResult(schema)(input, parse);
        if (Result.isSuccess(result)) return Result.succeed(result.success);
        // For nested values, report the inner error; for scalars, list all accepted forms.
        const isNested = ["group", "variant", "interval", "list"].includes(option.type);
        if (isNested || fitting.length === 1) last = result.failure;
      }
      return Result.fail(last ?? toSchemaIssue(noMatchingOptionError(parameter, input)));
    },
    (value, parse) => {
      const fitting = options.find(({ option }) => acceptsDecoded(option, value))!;
      return SchemaParser.encodeUnknownResult(fitting.schema)(value, parse);
    },
  );
}

/** Suggests the options of a category: "did you mean scd41 or ee895?" for "co2". */
function suggestByCategory(input: string, options: readonly Parameter[]): string | undefined {
  const normalized = input.trim().toLowerCase();
  const matches = options.flatMap((option) =>
    option.type === "choice"
      ? option.options.filter((name) => option.kinds?.[name]?.toLowerCase().split(", ").includes(normalized))
      : [],
  );
  return matches.length === 0 ? undefined : `did you mean ${formatAlternatives(matches)}?`;
}

function noMatchingOptionError(parameter: OneOf, input: unknown): InvalidValue {
  const options = parameter.options as readonly Parameter[];
  const words = options.flatMap((option) =>
    option.type === "choice" ? option.options : option.type === "variant" ? Object.keys(option.catalogue) : [],
  );
  const hint = typeof input === "string" ? (suggestByCategory(input, options) ?? didYouMean(input, words)) : undefined;
  return { expected: formatExpected(parameter), ...(hint && { hint }) };
}
