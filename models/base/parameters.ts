// biome-ignore-all lint/suspicious/noExplicitAny: a description may nest any other, and only `any` keeps inference exact
/**
 * Declarative schema for the settings of models, protocols and the scenario file.
 * Each setting has a type, unit, bounds, default, description and source. From these, `src/scenario` derives validation, error messages,
 * the resolved scenario and the JSON Schema, and `resonance list` its tables. Models receive plain numbers in the units of
 * {@link Dimension}.
 */

import type { Ladder, TuningRole } from "./ladder.ts";

/**
 * What a quantity measures, and the unit in which a model receives it:
 * time µs (integer) · age d · frequency Hz · length, coordinate (signed) m · speed m/s · power dBm · decibel dB · current A · charge C · voltage V ·
 * fraction 0…1 · data-rate bit/s · size bytes · drift ppm · watts W · energy J · temperature °C · sensor the unit of the scenario's sensor.
 */
export type Dimension =
  | "time"
  | "age"
  | "frequency"
  | "length"
  | "coordinate"
  | "speed"
  | "power"
  | "decibel"
  | "current"
  | "charge"
  | "voltage"
  | "fraction"
  | "data-rate"
  | "size"
  | "drift"
  | "watts"
  | "energy"
  | "temperature"
  | "sensor";

/** How sweeps treat a setting, or the values that `tune` tries for it. */
export type Tuning = TuningRole | Ladder;

interface ParameterBase {
  /** One-sentence description. */
  readonly doc: string;
  /** Source of the default (paper, data sheet, standard clause). */
  readonly source?: string;
  /** Marks a default that is assumed rather than published: the values that it may have instead, ascending. */
  readonly plausible?: readonly (string | number)[];
  /** A bare value in place of its group stands for this setting, as in `nodes: 50`. Among kinds, only the default one's counts. */
  readonly isMain?: true;
  /** For a setting that must be given: the answer that a refusal offers. */
  readonly example?: string | number;
  /** The setting has no default; if it is omitted, the model receives `undefined`. */
  readonly optional?: true;
  /** In `radio`, `routing` or `rpl`, it also lets a protocol override the setting and those inside it. Without it, they are common factors. */
  readonly tuning?: Tuning;
}

/** A number with a unit, written as in a scenario file ("125 ms"). Bounds are in the unit that the model receives. */
export interface Quantity extends ParameterBase {
  readonly type: "quantity";
  readonly dimension: Dimension;
  /** A second accepted dimension, with the same bounds. The model receives such a value under its name: `{ energy: 0.5 }`. */
  readonly or?: Dimension;
  /** Marks a time over which a model's behaviour repeats or decorrelates. A followed life simulates several before it skips. */
  readonly isTimeScale?: boolean;
  /** Marks the gap between events or messages, or their probability. The usual condition with more events scales it. */
  readonly setsEventRate?: boolean;
  /** Marks a time since the start of the run. `tune` then confirms its choices on the scenario's own times. */
  readonly isInstant?: boolean;
  /** The remedy for a value beyond the bounds. */
  readonly boundsHint?: string;
  readonly default?: string;
  readonly minimum?: number;
  readonly exclusiveMinimum?: number;
  readonly maximum?: number;
}

/** A dimensionless number. */
export interface Numeric extends ParameterBase {
  readonly type: "number" | "integer";
  readonly default?: number;
  readonly minimum?: number;
  readonly exclusiveMinimum?: number;
  readonly maximum?: number;
}

export interface Flag extends ParameterBase {
  readonly type: "boolean";
  readonly default?: boolean;
}

export interface Text extends ParameterBase {
  readonly type: "text";
  /** Requires the text to be the name of a node. */
  readonly names?: "node";
  /** Keywords allowed instead of a name, also suggested for an unknown name. */
  readonly beside?: readonly string[];
  readonly default?: string;
}

/** A path relative to the scenario file. The model receives it resolved and reads it through its context. */
export interface FilePath extends ParameterBase {
  readonly type: "file";
  /** The file is code that nodes run. */
  readonly guest?: GuestKind;
  /** Only training reads the file, so a simulation neither needs nor stores it. */
  readonly isForTraining?: true;
  /** What the path must name, if that is not simply a file. */
  readonly expected?: string;
  /** What to do if the file is missing. */
  readonly remedy?: string;
  /** The largest file that is read, and what to do about a larger one. */
  readonly limit?: { readonly bytes: number; readonly remedy: string };
}

/** Code that runs unmodified as a node: a Node.js program, or WebAssembly firmware. */
export type GuestKind = "program" | "firmware";

/** An enumeration. */
export interface Choice<W extends string = string> extends ParameterBase {
  readonly type: "choice";
  readonly options: readonly W[];
  /** Catalogue of further valid names that are not listed. */
  readonly among?: object;
  /** Real alternatives that the model lacks, in lower case; they are not taken for typing errors. */
  readonly notModelled?: readonly string[];
  /** Category of each option, such as "CO2", shown in messages and searchable. */
  readonly kinds?: { readonly [option: string]: string };
  readonly default?: NoInfer<W>;
}

/** `[low, high]` of a quantity or number, with low ≤ high (low < high if `strict`). */
export interface Interval<P extends Quantity | Numeric = Quantity | Numeric> extends ParameterBase {
  readonly type: "interval";
  readonly of: P;
  readonly strict?: true;
  readonly default?: readonly [string | number, string | number];
}

/** A homogeneous list. */
export interface List<P extends Parameter = Parameter> extends ParameterBase {
  readonly type: "list";
  readonly of: P;
  /** Each entry has its own unit of sensor values, which it keeps under `unit`. */
  readonly hasOwnUnits?: true;
  readonly minimumLength?: number;
  readonly maximumLength?: number;
  readonly default?: readonly unknown[];
}

/** A quantity for some nodes, as a mapping from their names. */
export interface ByNode extends ParameterBase {
  readonly type: "by-node";
  readonly of: Quantity | OneOf;
  /** The keys are names of variables instead. */
  readonly keys?: "variable";
  readonly default?: never;
}

/** Named sets of changes to a scenario, each a mapping from paths to values. They are validated when a sweep applies them. */
export interface NamedChanges extends ParameterBase {
  readonly type: "named-changes";
  readonly default?: never;
}

/** A union: the first option that matches the value's shape applies. */
export interface OneOf<P extends readonly Parameter[] = readonly Parameter[]> extends ParameterBase {
  readonly type: "one-of";
  readonly options: P;
  readonly default?: unknown;
}

/** A nested group of settings. Without a default of its own, each member's default applies. */
export interface Group<G extends Parameters = Parameters> extends ParameterBase {
  readonly type: "group";
  readonly members: G;
  /** Omitting this optional group equals its members' defaults and turns nothing off, so `tune` may set them. */
  readonly isAlwaysActive?: true;
}

/** A group whose members depend on its `kind`, chosen from a catalogue. */
export interface Variant<C extends VariantCatalogue = VariantCatalogue> extends ParameterBase {
  readonly type: "variant";
  readonly catalogue: C;
  /** The kind used if none is named, or if a non-optional group is omitted. */
  readonly default?: string;
}

export type Parameter =
  | Quantity
  | Numeric
  | Flag
  | Text
  | FilePath
  | Choice
  | Interval
  | List<any>
  | ByNode
  | NamedChanges
  | OneOf<any>
  | Group<any>
  | Variant<any>;
export type Parameters = { readonly [name: string]: Parameter };
/** The settings of each kind. */
export type VariantCatalogue = {
  readonly [kind: string]: {
    readonly summary: string;
    readonly parameters: Parameters;
    /** The same settings, where one of them selects the defaults of others. */
    parametersFor?(settings: { readonly [name: string]: unknown }): Parameters;
  };
};

type SecondDimension<P> = P extends { readonly or: infer D extends Dimension } ? { readonly [K in D]: number } : never;

type Base<P> = P extends Quantity | Numeric
  ? number | SecondDimension<P>
  : P extends ByNode
    ? { readonly [node: string]: number }
    : P extends Flag
      ? boolean
      : P extends Text
        ? string
        : P extends FilePath
          ? string
          : P extends Choice<infer W>
            ? W
            : P extends Interval
              ? readonly [number, number]
              : P extends List<infer E>
                ? readonly Value<E>[]
                : P extends OneOf<infer O>
                  ? Value<O[number]>
                  : P extends Group<infer G>
                    ? Values<G>
                    : P extends Variant<infer C>
                      ? { [K in keyof C & string]: { readonly kind: K } & Values<C[K]["parameters"]> }[keyof C & string]
                      : P extends NamedChanges
                        ? { readonly [name: string]: { readonly [path: string]: unknown } }
                        : never;

/** The type of the value that a description decodes to. */
export type Value<P> = P extends { readonly optional: true } ? Base<P> | undefined : Base<P>;
/** The type of the decoded settings that a model receives. */
export type Values<G extends Parameters> = { readonly [K in keyof G]: Value<G[K]> };

/** Preserves the literal type of a set of settings, so that {@link Values} can be derived from it. */
export function describe<const G extends Parameters>(parameters: G): G {
  return parameters;
}

/** A catalogue entry: description, source, settings and factory. */
export interface Model<G extends Parameters, Context, Made> {
  /** One sentence for `resonance list`. */
  readonly summary: string;
  /** Paper, data sheet, standard, or "own definition". */
  readonly source: string;
  readonly parameters: G;
  build(values: Values<G>, context: Context): Made;
}

/** Preserves a model's literal type. */
export function defineModel<const G extends Parameters, Context, Made>(
  model: Model<G, Context, Made>,
): Model<G, Context, Made> {
  return model;
}

/** Preserves the literal type of one setting. */
export function setting<const P extends Parameter>(parameter: P): P {
  return parameter;
}

/** Describes a number with a unit. */
export function quantity<const D extends Omit<Quantity, "type" | "dimension">>(dimension: Dimension, details: D) {
  return { type: "quantity" as const, dimension, ...details };
}

/** Describes a whole number. */
export function integer<const D extends Omit<Numeric, "type">>(details: D) {
  return { type: "integer" as const, ...details };
}

/** Describes an enumeration. */
export function choice<const W extends string, const D extends Omit<Choice, "type" | "options">>(
  options: readonly W[],
  details: D,
) {
  return { type: "choice" as const, options, ...details };
}

/** Describes a group whose members depend on its `kind`. */
export function variant<C extends VariantCatalogue, const D extends Omit<Variant, "type" | "catalogue">>(
  catalogue: C,
  details: D,
) {
  return { type: "variant" as const, catalogue, ...details };
}

/** Describes a dimensionless number. */
export function real<const D extends Omit<Numeric, "type">>(details: D) {
  return { type: "number" as const, ...details };
}

/** Describes a setting that is true or false. */
export function flag<const D extends Omit<Flag, "type">>(details: D) {
  return { type: "boolean" as const, ...details };
}
