/**
 * Encodes the samples of a sensor of kind `quantities`, with one level-coded segment per quantity.
 * The distance between two samples is the mean change of their quantities, each relative to its range. Binding a full-length vector per
 * quantity to its name and bundling them gives the same result up to noise, since unrelated vectors are nearly orthogonal.
 */

import { defineModel, describe } from "../base/parameters.ts";
import type { Quantities } from "../base/quantities.ts";
import { deriveKey } from "../base/random.ts";
import type { Work } from "../base/work.ts";
import { type EncoderContext, EncoderError } from "./encoder-model.ts";
import { LevelCodebook } from "./level-codebook.ts";
import { levelWork } from "./level-hdc.ts";
import { modelCostSettings, withModelWork } from "./model-cost.ts";
import { SegmentedEncoder } from "./segmented-encoder.ts";

export class LevelBundleEncoder extends SegmentedEncoder {
  readonly #steps: number;

  /** @param codebooks one per quantity, all of equal dimension */
  constructor(quantities: Quantities, codebooks: readonly LevelCodebook[], work: Work) {
    const steps = codebooks[0].levels - 1;
    const segments = quantities.all.map(({ range: [low, high] }, i) => ({
      codebook: codebooks[i],
      levelOf: (reading: number) =>
        Math.min(steps, Math.max(0, Math.floor(((reading - low) / (high - low)) * steps + 0.5))),
      valueOf: (level: number) => low + ((high - low) * level) / steps,
    }));
    super(quantities, segments, work);
    this.#steps = steps;
  }

  protected levelDistance(a: readonly number[], b: readonly number[]): number {
    let sum = 0;
    for (let i = 0; i < a.length; i++) sum += Math.abs(a[i] - b[i]);
    return sum / (this.#steps * a.length);
  }

  /** Always NaN: the mean change of several quantities has no unit. */
  distanceInSensorUnits(): number {
    return Number.NaN;
  }
}

export const levelBundle = defineModel({
  summary: "Level-HDC for several quantities; the distance is their mean change, each normalised to its range",
  source: 'Rahimi et al., "Hyperdimensional biosignal processing", ICRC 2016 (level hypervectors, one a channel)',
  parameters: describe({
    dimensions: {
      tuning: { values: [96, 192, 384] },
      type: "integer",
      doc: "Maximum vector dimension; each quantity gets an equal, even number of components.",
      minimum: 4,
      maximum: 65_536,
      default: 384,
      source: "SEP Level 1, size of the MiniLM embeddings that it carries",
    },
    ...modelCostSettings,
  }),
  build({ dimensions, ...cost }, { key, quantities }: EncoderContext): LevelBundleEncoder {
    if (quantities === undefined)
      throw new EncoderError(
        "This encoder takes several quantities at once, which the sensor does not produce.",
        ["kind"],
        "Use level-hdc for single readings, letter-grams for texts, or a sensor of kind quantities.",
      );
    const segmentLength = 2 * Math.floor(dimensions / (2 * quantities.all.length));
    if (segmentLength === 0)
      throw new EncoderError(
        `${dimensions} dimensions are too few for ${quantities.all.length} quantities.`,
        ["dimensions"],
        `Use ${2 * quantities.all.length} or more.`,
      );
    const codebooks = quantities.all.map(
      ({ name }) => new LevelCodebook(deriveKey(key, name), segmentLength, segmentLength / 2 + 1),
    );
    return new LevelBundleEncoder(
      quantities,
      codebooks,
      withModelWork(levelWork(segmentLength, codebooks.length), cost),
    );
  },
});
