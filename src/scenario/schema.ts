/** The schema of a whole scenario: the described settings and the sections with free keys. */
import * as Result from "effect/Result";
import * as Schema from "effect/Schema";
import * as SchemaParser from "effect/SchemaParser";
import type { Parameter, Parameters, Variant } from "../../models/base/parameters.ts";
import { BoundedCache } from "./bounded-cache.ts";
import { compileMembers, compileSetting } from "./compile-schema.ts";
import { customKindCount } from "./custom-kinds.ts";
import { scenarioDescription } from "./description.ts";
import type { SensorUnit } from "./quantity.ts";
import {
  type CompiledSchema,
  dispatchSchema,
  flattenIssue,
  optional,
  PARSE_OPTIONS,
  required,
  struct,
  type Transform,
  transformSchema,
} from "./schema-combinators.ts";
import { isSettings } from "./shape.ts";
import { didYouMean, formatAlternatives, type InvalidSetting } from "./value-error.ts";

/** The top-level settings, and the description of an entry of `protocols`. */
export interface ScenarioDescription {
  readonly settings: Parameters;
  readonly protocol: Variant;
}

export const PROTOCOLS_DOC =
  "The protocols to compare, each under a name of its own; a name that is a kind needs no `kind`.";

/** Decodes and encodes a scenario and its variants. Sections are cached, and shared between the results. */
export interface ScenarioSchema {
  decode(input: object): Result.Result<unknown, InvalidSetting[]>;
  /** Converts decoded settings back to file form, with all defaults. */
  encode(settings: unknown): unknown;
  /** The sensor unit of the most recently decoded scenario. */
  readonly unit: SensorUnit;
}

let shared: ScenarioSchema | undefined;

/** The schema, compiled on first use. Kinds are looked up while decoding, so it also accepts those that users register later. */
export function scenarioSchema(): ScenarioSchema {
  shared ??= createSchema();
  return shared;
}

/** Compiles a schema with empty caches. */
export function createSchema(): ScenarioSchema {
  const unit: SensorUnit = { word: undefined };
  const protocols = compileProtocols(scenarioDescription.protocol, unit);
  const schema = struct({
    ...compileMembers(scenarioDescription.settings, unit, compileCached),
    protocols: required(protocols, { ...noProtocol, found: "nothing" }),
    sweep: optional(anyMapping("settings to vary, such as { protocols.resonance.threshold: [0.1, 0.2] }")),
    repeat: optional(anyMapping("settings (seeds), such as { seeds: 10 }")),
  });
  const decode = SchemaParser.decodeUnknownResult(schema);
  const encode = SchemaParser.encodeUnknownSync(schema);
  return {
    unit,
    decode: (input) => {
      unit.word = undefined;
      return Result.mapError(decode(input, PARSE_OPTIONS), flattenIssue);
    },
    encode: (settings) => encode(settings, PARSE_OPTIONS),
  };
}

const noProtocol = { expected: "at least one protocol", hint: PROTOCOLS_DOC };

function compileCached(parameter: Parameter, unit: SensorUnit): CompiledSchema {
  return memoizeSchema(compileSetting(parameter, unit), unit);
}

function compileProtocols(protocol: Variant, unit: SensorUnit): CompiledSchema {
  const entry = compileCached(protocol, unit);
  const kinds = Object.keys(protocol.catalogue);
  let last: { readonly names: string; readonly schema: CompiledSchema } | undefined;
  const schemaOf = (entries: object): CompiledSchema => {
    const names = Object.keys(entries);
    if (last?.names !== names.join("\n")) {
      const schema = struct(Object.fromEntries(names.map((name) => [name, compileNamed(name, entry, kinds)])));
      last = { names: names.join("\n"), schema };
    }
    return last.schema;
  };
  return dispatchSchema(
    (input) => {
      if (!isSettings(input) || Object.keys(input).length === 0) return Result.fail(noProtocol);
      return Result.succeed({ schema: schemaOf(input), input });
    },
    (value) => schemaOf(value as object),
  );
}

/** An entry of `protocols`; its kind defaults to its name. */
function compileNamed(name: string, entry: CompiledSchema, kinds: readonly string[]): CompiledSchema {
  return dispatchSchema(
    (input) => {
      const settings = input ?? {};
      const hasKind = !isSettings(settings) || (settings.kind ?? undefined) !== undefined;
      if (hasKind) return Result.succeed({ schema: entry, input: settings });
      if (kinds.includes(name)) return Result.succeed({ schema: entry, input: { ...settings, kind: name } });
      const suggestion = didYouMean(name, kinds);
      const expected = `a kind: ${formatAlternatives(kinds)}`;
      return Result.fail({
        expected,
        hint: `the name is not a kind, so specify one with kind: …${suggestion ? `; ${suggestion}` : ""}`,
      });
    },
    () => entry,
  );
}

function anyMapping(expected: string): CompiledSchema {
  return dispatchSchema(
    (input) => {
      if (!isSettings(input)) return Result.fail({ expected });
      return Result.succeed({ schema: Schema.Unknown, input });
    },
    () => Schema.Unknown,
  );
}

/** Per schema and direction; enough for two axes of sixteen values. */
const CACHE_SIZE = 256;

/**
 * Caches a schema's results, which are shared and must not be mutated.
 * @param unit read and written by decoding, so it is cached too
 */
function memoizeSchema(schema: CompiledSchema, unit: SensorUnit): CompiledSchema {
  return transformSchema(
    memoizeTransform(SchemaParser.decodeUnknownResult(schema), unit),
    memoizeTransform(SchemaParser.encodeUnknownResult(schema), unit),
  );
}

function memoizeTransform(transform: Transform, unit: SensorUnit): Transform {
  const cache = new BoundedCache<{ readonly result: ReturnType<Transform>; readonly word: string | undefined }>(
    CACHE_SIZE,
  );
  return (value, options) => {
    // A kind that was unknown may have been registered since.
    const { result, word } = cache.get(`${customKindCount()} ${JSON.stringify(unit.word)} ${cacheKey(value)}`, () => {
      return { result: transform(value, options), word: unit.word };
    });
    unit.word = word;
    return result;
  };
}

/** JSON, but with non-finite numbers distinct from null. */
function cacheKey(value: unknown): string {
  const text = JSON.stringify(value) ?? "";
  return text.includes("null") ? JSON.stringify(value, tagNonFinite) : text;
}

/** No key of a scenario has a control character. */
function tagNonFinite(_: string, value: unknown): unknown {
  return typeof value === "number" && !Number.isFinite(value) ? { "\0": String(value) } : value;
}
