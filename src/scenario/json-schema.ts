/** The JSON Schema of scenario files, for editors: the same description that checks them, in their language. */
import type { Numeric, Parameter, Parameters, Quantity, Variant, VariantCatalogue } from "../../sim/base/parameters.ts";
import { OWN_FAMILIES } from "../../sim/protocol/own/kind.ts";
import { defaultOf } from "./compile.ts";
import { type Own, parametersOf } from "./own-kinds.ts";
import { unitWords } from "./quantity.ts";
import { PROTOCOLS_DOC, type ScenarioDescription } from "./schema.ts";
import { STUDY_SCHEMAS } from "./sweep/describe.ts";
import { unitsOf } from "./units.ts";

/** Part of a JSON Schema. */
export type JsonSchema = { readonly [keyword: string]: unknown };

const DIALECT = "https://json-schema.org/draft/2020-12/schema";
const NUMBER = String.raw`[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?`;
const MODULE = { type: "string", pattern: String.raw`\.[cm]?[jt]s$` };

/**
 * The JSON Schema (draft 2020-12) of scenario files. It accepts every valid file; what looks at several settings, and
 * bounds of quantities, it leaves to `resonance validate`.
 * @param own kinds of the user's own whose settings it is to know; of other modules it accepts any
 */
export function scenarioJsonSchema({ settings, protocol }: ScenarioDescription, own: readonly Own[] = []): JsonSchema {
  const kinds = Object.keys(protocol.catalogue);
  const named = Object.fromEntries(kinds.map((kind) => [kind, orModule(namedProtocol(protocol, kind))]));
  const properties = {
    ...membersOf(settings),
    // A number as a seed counts as it is written.
    seed: { ...schemaOf(settings.seed!), type: ["string", "number"] },
    ...(settings.expect && { expect: withShortForms(schemaOf(settings.expect)) }),
    ...(settings.radio?.type === "variant" && { radio: orModule(ofWhateverKind(settings.radio)) }),
    protocols: {
      description: PROTOCOLS_DOC,
      type: "object",
      minProperties: 1,
      properties: named,
      additionalProperties: { $ref: "#/$defs/protocol" },
    },
    ...STUDY_SCHEMAS,
  };
  return {
    $schema: DIALECT,
    title: "Scenario of resonance-sim",
    type: "object",
    properties,
    required: [...requiredOf(settings), "protocols"],
    additionalProperties: false,
    $defs: {
      protocol: orModule(variant(protocol, protocolRef)),
      module: {
        description: "A module of your own, with its settings.",
        ...(own.length > 0 && { allOf: own.map(ofModule) }),
      },
      ...protocolDefs(protocol.catalogue),
    },
  };
}

/** The same, or a module: its path, or settings with the path in `from`. */
function orModule({ description, default: assumed, ...form }: JsonSchema): JsonSchema {
  const condition = { anyOf: [MODULE, fromMatches(MODULE.pattern)] };
  return { description, default: assumed, ...provided(condition, { $ref: "#/$defs/module" }), else: form };
}

function ofModule({ model, name }: Own): JsonSchema {
  const file = `(^|[/\\\\])${name.replaceAll("-", ".+")}${MODULE.pattern}`;
  return provided(fromMatches(file), settingsOf(parametersOf(model), { kind: { type: "string" } }));
}

function fromMatches(pattern: string): JsonSchema {
  return { type: "object", required: ["from"], properties: { from: { type: "string", pattern } } };
}

function provided(condition: JsonSchema, consequence: JsonSchema): JsonSchema {
  // biome-ignore lint/suspicious/noThenProperty: JSON Schema's own keyword
  return { if: condition, then: consequence };
}

/** A list of sentences, of which a single one may stand alone; YAML takes `who: what` without quotes for a setting. */
function withShortForms({ description, items, ...list }: JsonSchema): JsonSchema {
  const sentences = { type: "object", minProperties: 1, additionalProperties: { type: "string" } };
  const one = { anyOf: [items, sentences] };
  return { description, anyOf: [{ ...list, items: one }, one] };
}

function schemaOf(parameter: Parameter): JsonSchema {
  const { doc, source } = parameter;
  const assumed = parameter.type === "group" ? undefined : defaultOf(parameter);
  return {
    description: source === undefined ? doc : `${doc} Source of the default: ${source}.`,
    ...(assumed !== undefined && { default: assumed }),
    ...formOf(parameter),
  };
}

function formOf(parameter: Parameter): JsonSchema {
  switch (parameter.type) {
    case "quantity":
      return quantity(parameter);
    case "number":
    case "integer":
      return { type: parameter.type, ...boundsOf(parameter) };
    case "boolean":
      return { type: "boolean" };
    case "text":
      return { type: "string" };
    case "file":
      return { type: "string", minLength: 1 };
    case "choice":
      return { enum: parameter.options };
    case "interval":
      return { type: "array", items: schemaOf(parameter.of), minItems: 2, maxItems: 2 };
    case "list":
      return {
        type: "array",
        items: schemaOf(parameter.of),
        ...(parameter.minimumLength !== undefined && { minItems: parameter.minimumLength }),
        ...(parameter.maximumLength !== undefined && { maxItems: parameter.maximumLength }),
      };
    case "one-of":
      return { anyOf: parameter.options.map(schemaOf) };
    case "group":
      return orNothing(settingsOf(parameter.members));
    case "variant":
      return variant(parameter);
  }
}

function quantity({ dimension }: Quantity): JsonSchema {
  const { example, bare } = unitsOf(dimension);
  const words = unitWords(dimension);
  const units = words.length === 0 ? String.raw`\S.*` : words.map(escaped).join("|");
  const optionalUnit = bare ? "?" : "";
  const text = { type: "string", pattern: `^\\s*−?${NUMBER}\\s*(${units})${optionalUnit}\\s*$`, examples: [example] };
  return bare ? { anyOf: [text, { type: "number" }] } : text;
}

function boundsOf({ minimum, exclusiveMinimum, maximum }: Numeric): JsonSchema {
  return {
    ...(minimum !== undefined && { minimum }),
    ...(exclusiveMinimum !== undefined && { exclusiveMinimum }),
    ...(maximum !== undefined && { maximum }),
  };
}

/**
 * The settings of the kind that `kind` names, or a kind's bare name.
 * @param ofKind the schema of a kind's settings
 */
function variant(
  parameter: Variant,
  ofKind: (kind: string) => JsonSchema = (kind) => settingsOfKind(parameter.catalogue, kind),
): JsonSchema {
  const { catalogue } = parameter;
  const kinds = Object.keys(catalogue);
  const words = kinds.map((kind) => ({ const: kind, description: catalogue[kind]!.summary }));
  const chosen = kinds.map((kind) =>
    provided(
      { type: "object", properties: { kind: { const: kind } }, ...whereKindIsNamed(parameter, kind) },
      ofKind(kind),
    ),
  );
  const form = {
    type: ["object", "string"],
    anyOf: [
      { type: "string", oneOf: words },
      { type: "object", properties: { kind: { oneOf: words } } },
    ],
    allOf: chosen,
  };
  return parameter.default === undefined
    ? { ...form, anyOf: [form.anyOf[0], { ...form.anyOf[1], required: ["kind"] }] }
    : orNothing(form);
}

/** Which kind is meant where none is named, other settings decide (a placement or a topology). */
function ofWhateverKind(parameter: Variant): JsonSchema {
  const kinds = Object.keys(parameter.catalogue);
  return { description: parameter.doc, anyOf: kinds.map((kind) => variant({ ...parameter, default: kind })) };
}

function whereKindIsNamed(parameter: Variant, kind: string): JsonSchema {
  return kind === parameter.default ? {} : { required: ["kind"] };
}

/** An entry of `protocols` whose name is a kind: that kind unless it says another, and empty for its defaults. */
function namedProtocol(protocol: Variant, kind: string): JsonSchema {
  return variant({ ...protocol, default: kind }, protocolRef);
}

/** Every name of a protocol can stand for every kind, so that each kind is described once, in a place of its own. */
const defOf = (kind: string): string => `protocol-${kind}`;
const protocolRef = (kind: string): JsonSchema => ({ $ref: `#/$defs/${defOf(kind)}` });

/** The settings of each kind of protocol. The accelerator, which is the same for all and long, is described once. */
function protocolDefs(catalogue: VariantCatalogue): { readonly [name: string]: JsonSchema } {
  const defs: { [name: string]: JsonSchema } = {};
  for (const [kind, { parameters }] of Object.entries(catalogue)) {
    const { accelerator, ...others } = parameters;
    if (accelerator !== undefined) defs.accelerator ??= membersOf({ accelerator }).accelerator!;
    const shared = accelerator && { accelerator: { $ref: "#/$defs/accelerator" } };
    defs[defOf(kind)] = settingsOf(others, { kind: { const: kind }, ...shared });
  }
  return defs;
}

function settingsOfKind(catalogue: VariantCatalogue, kind: string): JsonSchema {
  return settingsOf(catalogue[kind]!.parameters, { kind: { const: kind } });
}

function settingsOf(members: Parameters, more: { readonly [name: string]: JsonSchema } = {}): JsonSchema {
  return {
    type: "object",
    properties: { ...more, ...membersOf(members) },
    required: requiredOf(members),
    additionalProperties: false,
  };
}

function membersOf(members: Parameters): { readonly [name: string]: JsonSchema } {
  const schemas = Object.entries(members).map(([name, member]) => {
    const mayBeOwn = OWN_FAMILIES.some((family) => family === name && family !== "protocol");
    return [name, mayBeOwn ? orModule(schemaOf(member)) : schemaOf(member)];
  });
  return Object.fromEntries(schemas);
}

/** Members that have to be there: neither optional nor with a default, and not complete by their own defaults. */
function requiredOf(members: Parameters): string[] {
  return Object.entries(members).flatMap(([name, member]) => (mustBeGiven(member) ? [name] : []));
}

function mustBeGiven(parameter: Parameter): boolean {
  if (parameter.optional) return false;
  if (parameter.type === "group") return requiredOf(parameter.members).length > 0;
  return defaultOf(parameter) === undefined;
}

/** Settings that may be left empty. */
function orNothing(form: JsonSchema): JsonSchema {
  return { anyOf: [form, { type: "null" }] };
}

function escaped(unit: string): string {
  return unit.replace(/[.*+?^${}()|[\]\\/]/gu, String.raw`\$&`);
}
