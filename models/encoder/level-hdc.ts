/**
 * Level-HDC: encodes scalars as bipolar hypervectors whose distance is proportional to the difference in value.
 * A value maps to the nearest level of the range (clamped). The cosine distance is |Δ|/(high − low) to within one level, and at most 1.
 */

import type { Codeword, Encoder } from "../base/encoder.ts";
import { choice, defineModel, describe, integer, quantity, real, type Values } from "../base/parameters.ts";
import type { Work } from "../base/work.ts";
import { type EncoderContext, EncoderError, requireReadings } from "./encoder-model.ts";
import { encodeAndCompare, WorkCounter } from "./kernels/counted-kernels.ts";
import { LevelCodebook } from "./level-codebook.ts";
import { modelCostSettings, withModelWork } from "./model-cost.ts";

const parameters = describe({
  dimensions: integer({
    tuning: { values: [24, 48, 96, 192, 384], start: 96, when: { "encoder.levels": null } },
    doc: "Codeword dimension; must be even.",
    minimum: 2,
    maximum: 65_536,
    default: 384,
    source: "SEP Level 1, size of the MiniLM embeddings that it carries",
  }),
  range: {
    type: "one-of",
    doc: "Range of values that the codebook covers, as in [20 Hz, 80 Hz]. Left out, or `auto`: the range of the sensor's readings.",
    options: [
      {
        type: "interval",
        doc: "Lowest and highest value.",
        of: quantity("sensor", { doc: "A value." }),
        strict: true,
      },
      choice(["auto"], {
        doc: "Derived. In a stored scenario: the first tenth of the samples, which are then not scored.",
      }),
    ],
    default: "auto",
    source: "own definition",
  },
  levels: integer({
    doc: "Number of levels; levels − 1 must divide half the dimensions. Default: the maximum.",
    minimum: 2,
    optional: true,
  }),
  deadband: quantity("sensor", {
    doc: "Only in a stored scenario: the deadband that the protocol's threshold stands for, if the threshold was moved between two steps of a log.",
    exclusiveMinimum: 0,
    optional: true,
  }),
  segments: {
    type: "list",
    optional: true,
    doc: "The further dimensions for each of otherSensors, in their order. Left out: those that equal its deadband.",
    of: {
      type: "group",
      doc: "A segment of the vector.",
      members: {
        dimensions: integer({ doc: "Its length; must be even.", minimum: 2, maximum: 65_536 }),
        range: {
          type: "interval",
          doc: "The readings that it covers, as plain numbers.",
          of: real({ doc: "A reading." }),
          strict: true,
        },
        threshold: real({ doc: "A larger cosine distance within the segment passes the filter.", minimum: 0 }),
      },
    },
  },
  ...modelCostSettings,
});

export type LevelHdcSettings = Values<typeof parameters>;

/** `range: auto` widens the range of the early samples by this fraction, half on each side. */
const AUTO_WIDENING = 0.5;

export class LevelHdcEncoder implements Encoder {
  readonly dimensions: number;
  readonly work: Work;
  readonly low: number;
  readonly high: number;
  readonly range: readonly [number, number];
  readonly levels: number;
  readonly levelWidth: number;
  readonly codebook: LevelCodebook;
  readonly #levelsPerUnit: number;

  constructor(codebook: LevelCodebook, low: number, high: number, work: Work) {
    this.dimensions = codebook.dimensions;
    this.levels = codebook.levels;
    this.levelWidth = (high - low) / (codebook.levels - 1);
    this.low = low;
    this.high = high;
    this.range = [low, high];
    this.codebook = codebook;
    this.#levelsPerUnit = (codebook.levels - 1) / (high - low);
    this.work = work;
  }

  encode(value: number): Codeword {
    return this.codebook.codeword(this.levelOf(value));
  }

  /**
   * Returns the nearest level, rounding half up.
   * @throws RangeError if the value is NaN
   */
  levelOf(value: number): number {
    if (value >= this.high) return this.levels - 1;
    if (value > this.low) return Math.floor((value - this.low) * this.#levelsPerUnit + 0.5);
    if (value <= this.low) return 0;
    throw new RangeError("Cannot assign a level to a non-numeric sample.");
  }

  /** The centre value of a level. */
  valueOf(level: number): number {
    return this.low + ((this.high - this.low) * level) / (this.levels - 1);
  }

  distance(a: Codeword, b: Codeword): number {
    return this.codebook.distance(a, b);
  }

  decode(components: Int8Array): number {
    const level = this.codebook.nearestLevel(components);
    return level < 0 ? Number.NaN : this.valueOf(level);
  }

  recognise(components: Int8Array): Codeword {
    return this.codebook.recognise(components);
  }

  distanceInSensorUnits(distance: number): number {
    return distance * (this.high - this.low);
  }
}

/**
 * Returns the cost of encoding one sample and comparing it with the previous one, counted by running the kernel at one byte per component.
 */
export function levelWork(dimensions: number, quantities = 1): Work {
  const counter = new WorkCounter();
  const [base, last, output] = [0, 1, 2].map(() => new Int8Array(dimensions));
  for (let i = 0; i < quantities; i++)
    encodeAndCompare(0, { low: 0, levelsPerUnit: 1, flipsPerLevel: 1 }, base, last, output, counter);
  return counter.work;
}

/** @throws EncoderError for an odd number of dimensions, since a codebook flips half of them */
export function requireEven(dimensions: number): void {
  if (dimensions % 2 !== 0)
    throw new EncoderError(`${dimensions} dimensions cannot be halved.`, ["dimensions"], "Use an even number.");
}

function resolveRange(range: readonly [number, number] | "auto", context: EncoderContext): readonly [number, number] {
  if (range !== "auto") return range;
  if (context.earlyRange === undefined)
    throw new EncoderError(
      "The range of this sensor's readings is not known in advance.",
      ["range"],
      "Give the range, for example [20 Hz, 80 Hz].",
    );
  const [low, high] = context.earlyRange;
  const margin = ((high - low) * AUTO_WIDENING) / 2;
  return [low - margin, high + margin];
}

function build(values: LevelHdcSettings, context: EncoderContext): LevelHdcEncoder {
  requireReadings(context);
  const { dimensions } = values;
  requireEven(dimensions);
  const levels = values.levels ?? dimensions / 2 + 1;
  if ((dimensions / 2) % (levels - 1) !== 0)
    throw new EncoderError(
      `${levels} levels make ${levels - 1} steps, which do not divide ${dimensions / 2}, half the dimensions.`,
      ["levels"],
      `Use ${nearestValidLevelCount(levels, dimensions / 2)} levels.`,
    );
  const [low, high] = resolveRange(values.range, context);
  if (!(low < high))
    throw new EncoderError(
      `The range from ${low} to ${high} is empty.`,
      ["range"],
      "Give a range with the lower value first.",
    );
  const work = withModelWork(levelWork(dimensions), values);
  return new LevelHdcEncoder(new LevelCodebook(context.key, dimensions, levels), low, high, work);
}

/** The largest valid number of levels not above `levels`. */
function nearestValidLevelCount(levels: number, half: number): number {
  let steps = Math.min(levels - 1, half);
  while (half % steps !== 0) steps--;
  return steps + 1;
}

export const levelHdc = defineModel({
  summary: "Encodes values as bipolar vectors whose cosine distance is proportional to the difference in value.",
  source: 'Rahimi et al., "Hyperdimensional biosignal processing", ICRC 2016 (level hypervectors)',
  parameters,
  build,
});
