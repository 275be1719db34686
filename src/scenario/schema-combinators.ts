/** Helpers that build Effect schemas from plain functions, and convert between their issues and setting errors. */
import * as Effect from "effect/Effect";
import * as Result from "effect/Result";
import * as Schema from "effect/Schema";
import type * as SchemaAST from "effect/SchemaAST";
import * as SchemaIssue from "effect/SchemaIssue";
import * as SchemaParser from "effect/SchemaParser";
import * as SchemaTransformation from "effect/SchemaTransformation";
import type { InvalidSetting, InvalidValue } from "./value-error.ts";
import { didYouMean, formatAlternatives } from "./value-error.ts";

/** A codec between file values (encoded) and model values (decoded). */
export type CompiledSchema = Schema.Codec<unknown, unknown>;

/** Report all errors and reject unknown keys. */
export const PARSE_OPTIONS = { errors: "all", onExcessProperty: "error" } as const satisfies SchemaAST.ParseOptions;

/** Wraps a setting error in a schema issue. */
export function toSchemaIssue(error: InvalidValue): SchemaIssue.Issue {
  return new SchemaIssue.InvalidValue({ message: error.expected, fault: error });
}

export type Transform = (input: unknown, options: SchemaAST.ParseOptions) => Result.Result<unknown, SchemaIssue.Issue>;

/** Creates a schema from a decoder and an encoder. */
export function transformSchema(decode: Transform, encode: Transform): CompiledSchema {
  return Schema.Unknown.pipe(
    Schema.decodeTo(
      Schema.Unknown,
      SchemaTransformation.transformEffect({
        decode: (input: unknown, options) => Effect.fromResult(decode(input, options)),
        encode: (value: unknown, options) => Effect.fromResult(encode(value, options)),
      }),
    ),
  );
}

export interface Delegation {
  readonly schema: CompiledSchema;
  readonly input: unknown;
}

/** Creates a schema that selects another one based on the value. */
export function dispatchSchema(
  choose: (input: unknown) => Result.Result<Delegation, InvalidValue | SchemaIssue.Issue>,
  chooseEncoder: (value: unknown) => CompiledSchema,
): CompiledSchema {
  return transformSchema(
    (input, options) => {
      const chosen = choose(input);
      if (Result.isFailure(chosen)) {
        return Result.fail(SchemaIssue.isIssue(chosen.failure) ? chosen.failure : toSchemaIssue(chosen.failure));
      }
      return SchemaParser.decodeUnknownResult(chosen.success.schema)(chosen.success.input, options);
    },
    (value, options) => SchemaParser.encodeUnknownResult(chooseEncoder(value))(value, options),
  );
}

/** Creates an object schema. */
export function struct(members: { readonly [name: string]: CompiledSchema }): CompiledSchema {
  return Schema.Struct(members) as unknown as CompiledSchema;
}

/** Marks a member as required. */
export function required(schema: CompiledSchema, error: InvalidValue): CompiledSchema {
  return schema.pipe(Schema.annotateKey({ fault: error })) as unknown as CompiledSchema;
}

/** Marks a member as optional. */
export function optional(schema: CompiledSchema): CompiledSchema {
  return Schema.optionalKey(schema) as unknown as CompiledSchema;
}

/** Gives a member a default, in encoded form. */
export function withDefault(schema: CompiledSchema, value: unknown): CompiledSchema {
  return schema.pipe(Schema.withDecodingDefaultKey(Effect.succeed(value))) as unknown as CompiledSchema;
}

type Path = readonly (string | number)[];

/** Flattens a schema issue into errors with their setting paths, in order. */
export function flattenIssue(issue: SchemaIssue.Issue): InvalidSetting[] {
  const errors: InvalidSetting[] = [];
  collectErrors(issue, [], errors);
  return errors;
}

function collectErrors(issue: SchemaIssue.Issue, path: Path, errors: InvalidSetting[]): void {
  switch (issue._tag) {
    case "Pointer":
      collectErrors(issue.issue, [...path, ...(issue.path as Path)], errors);
      return;
    case "Composite":
      for (const inner of issue.issues) collectErrors(inner, path, errors);
      return;
    case "Filter":
    case "Encoding":
      collectErrors(issue.issue, path, errors);
      return;
    case "UnexpectedKey":
      errors.push({ path, about: "key", ...unknownKeyError(String(path[path.length - 1]), issue) });
      return;
    case "MissingKey":
    case "InvalidValue":
      errors.push({ path, about: "value", ...attachedError(issue.annotations) });
      return;
    default:
      errors.push({ path, about: "value", expected: "another value" });
  }
}

/** Inverse of {@link toSchemaIssue}. */
function attachedError(annotations: { readonly [key: string]: unknown } | undefined): InvalidValue {
  return (annotations?.fault as InvalidValue | undefined) ?? { expected: "another value" };
}

function unknownKeyError(key: string, issue: SchemaIssue.UnexpectedKey): InvalidValue {
  const validKeys =
    issue.ast._tag === "Objects" ? issue.ast.propertySignatures.map((property) => String(property.name)) : [];
  const expected = validKeys.length === 0 ? "no settings" : formatAlternatives(validKeys);
  const hint = didYouMean(key, validKeys);
  return { found: "an unknown key", expected, ...(hint !== undefined && { hint }) };
}
