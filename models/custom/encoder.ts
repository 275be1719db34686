/** Figures of a user-defined scalar encoder: a codebook with one vector per level of a range. */
import { cosineDistance } from "../base/cosine-distance.ts";
import type { Codeword, Encoder } from "../base/encoder.ts";
import type { Parameters, Values } from "../base/parameters.ts";
import { type EncoderContext, requireReadings } from "../encoder/encoder-model.ts";
import { createDraws, type Draws } from "./sensor.ts";
import * as is from "./validation.ts";

export interface EncoderFigures {
  /** Lowest and highest distinguishable value. */
  readonly range: readonly [number, number];
  /** Number of evenly spaced levels, including both ends. A reading maps to the nearest. */
  readonly levels: number;
  /** Cost of encoding one sample and comparing it with the previous one: operations and bytes of memory traffic. */
  readonly work: { readonly operations: number; readonly bytes: number };
}

export type EncoderDefinition<G extends Parameters> = is.WithSettings<G> &
  is.BySettings<EncoderFigures, G> & {
    /** Creates the mapping from a value to a ternary vector. All nodes share it and its random draws. */
    codebook(draws: Draws, settings: Values<G>): (value: number) => ArrayLike<number>;
  };

/**
 * Defines a custom encoder, to be a file's default export.
 * @throws Error if a member is invalid
 */
export function defineEncoder<const G extends Parameters = Record<never, never>>(
  definition: EncoderDefinition<G>,
): is.OwnPart<"encoder"> {
  const fixed = { codebook: is.callback("codebook({ random }, settings) { return (value) => [1, -1, …]; }") };
  const isRange = (ends: number[]) => Array.isArray(ends) && ends.every(Number.isFinite) && ends[0] < ends[1];
  const varying = {
    range: is.rule("[lowest, highest]", isRange),
    levels: is.integer(2, 4096),
    work: is.group({ operations: is.NON_NEGATIVE, bytes: is.NON_NEGATIVE }),
  };
  const { part, check, figuresAt } = is.validateDefinition("encoder", definition, { fixed, varying, shared: {} });
  const build = (settings: Values<G>, context: EncoderContext): Encoder => {
    requireReadings(context);
    const figures = figuresAt<EncoderFigures>(settings);
    const [low, high] = figures.range;
    const vectorOf = definition.codebook(createDraws(context.key), settings);
    check(is.callback("(value) => vector"), vectorOf, "what codebook() returns");
    let dimensions: number | undefined;
    const codewords = Array.from({ length: figures.levels }, (_, level) => {
      const value = low + ((high - low) * level) / (figures.levels - 1);
      const vector = Array.from(vectorOf(value) ?? []);
      check(is.list(is.integer(-1, 1), `${dimensions ?? "some"} components`, dimensions), vector, `vector(${value})`);
      dimensions = vector.length;
      return { components: Int8Array.from(vector) };
    });
    return createCodebookEncoder(codewords, figures);
  };
  return Object.assign(part, { build });
}

function createCodebookEncoder(codewords: readonly Codeword[], { range, levels, work }: EncoderFigures): Encoder {
  const [low, high] = range;
  const levelWidth = (high - low) / (levels - 1);
  /** On ties, returns the middle level. */
  const nearestLevel = (components: Int8Array) => {
    const distances = codewords.map((codeword) => cosineDistance(codeword.components, components));
    const minDistance = Math.min(...distances);
    const nearest = distances.flatMap((distance, level) => (distance === minDistance ? [level] : []));
    return nearest[nearest.length >> 1];
  };
  const dimensions = codewords[0].components.length;
  return {
    dimensions,
    range,
    levelWidth,
    work: { ...work, forAccelerator: true },
    encode: (value) => codewords[Math.max(0, Math.min(levels - 1, Math.round((value - low) / levelWidth)))],
    distance: (a, b) => cosineDistance(a.components, b.components),
    decode: (components) =>
      components.length === dimensions ? low + levelWidth * nearestLevel(components) : Number.NaN,
    recognise: (components) =>
      components.length === dimensions ? codewords[nearestLevel(components)] : { components },
    // Equal distances may stand for unequal changes.
    distanceInSensorUnits: () => Number.NaN,
  };
}
