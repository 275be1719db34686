/** Describes the values that a setting accepts, for error messages, tables and the JSON Schema. */
import type { Choice, Numeric, Parameter, Quantity, VariantCatalogue } from "../../models/base/parameters.ts";
import { joinList } from "../../models/base/text-format.ts";
import { dimensionsOf, expectedQuantity, printQuantity } from "./quantity.ts";
import { unitsOf } from "./units.ts";

/** Returns a noun phrase: "a time such as 10 s", "always-on or when-addressed". */
export function formatExpected(parameter: Parameter): string {
  switch (parameter.type) {
    case "quantity":
      return dimensionsOf(parameter).map(expectedQuantity).join(", or ");
    case "number":
    case "integer":
      return formatLimits(parameter);
    case "boolean":
      return "true or false";
    case "text":
      return "a text";
    case "file":
      return "the path of a file";
    case "choice":
      return joinList(formatOptions(parameter), "or");
    case "interval":
      return `a pair [low, high], each ${formatExpected(parameter.of)}`;
    case "list":
      return `a list, each entry ${formatExpected(parameter.of)}`;
    case "named-changes":
      return "named changes such as { busy season: { sensor.episode.every: 40 min } }";
    case "by-node":
      return `a mapping of ${parameter.keys ?? "node"} names, each to ${formatExpected(parameter.of)}`;
    case "one-of": {
      const words = parameter.options.flatMap((option: Parameter) => (option.type === "choice" ? option.options : []));
      // Only modules add to a variant whose kinds are among the words.
      const addsModules = (parameter: Parameter) =>
        parameter.type === "variant" && Object.keys(parameter.catalogue).every((kind) => words.includes(kind));
      return parameter.options
        .map((option: Parameter) => (addsModules(option) ? "the path of a module" : formatExpected(option)))
        .join(", or ");
    }
    case "group":
      return `settings (${Object.keys(parameter.members).join(", ")})`;
    case "variant":
      return `settings of one kind: ${formatKinds(parameter.catalogue)}`;
  }
}

/** Groups options by category: "scd41, ee895 (CO2)". */
function formatOptions({ options, kinds }: Choice): readonly string[] {
  if (kinds === undefined) return options;
  const byKind = Map.groupBy(options, (option) => kinds[option]);
  return [...byKind].map(([kind, own]) => (kind === undefined ? own.join(", ") : `${own.join(", ")} (${kind})`));
}

/** Lists a catalogue's kinds. */
export function formatKinds(catalogue: VariantCatalogue): string {
  return joinList(Object.keys(catalogue), "or");
}

/** Describes the allowed range if `value` is outside it; otherwise `undefined`. */
export function checkBounds(parameter: Quantity | Numeric, value: number): string | undefined {
  const { minimum, exclusiveMinimum, maximum } = parameter;
  const isOutside =
    value < (minimum ?? -Infinity) || value <= (exclusiveMinimum ?? -Infinity) || value > (maximum ?? Infinity);
  return isOutside ? formatLimits(parameter) : undefined;
}

function formatLimits(parameter: Quantity | Numeric): string {
  const { minimum, exclusiveMinimum, maximum } = parameter;
  const number = parameter.type === "integer" ? "a whole number" : "a number";
  const noun = parameter.type === "quantity" ? unitsOf(parameter.dimension).noun : number;
  const print = (value: number) => (parameter.type === "quantity" ? printQuantity(parameter.dimension, value) : value);
  if (minimum !== undefined && minimum === maximum) return `only ${print(minimum)}`;
  if (minimum !== undefined && maximum !== undefined) return `${noun} from ${print(minimum)} to ${print(maximum)}`;
  const lower = minimum === undefined ? "" : ` of at least ${print(minimum)}`;
  const above = exclusiveMinimum === undefined ? "" : ` above ${print(exclusiveMinimum)}`;
  const upper = maximum === undefined ? "" : ` ${above === "" ? "of" : "and"} at most ${print(maximum)}`;
  return noun + lower + above + upper;
}
