/**
 * Oracle encoder that reproduces a published figure; it does not encode measurements.
 * The Resonance Protocol's MQTT comparison (`mqtt_vs_resonance.py`) embeds one of two sentences, chosen by each sample's ground-truth label
 * ("normal" or "anomaly"). It therefore counts 1 + the number of label changes: 1,095 packets. A real node has no access to that label.
 * This encoder does the same with two orthogonal codewords. It carries no values and rejects samples without ground truth.
 */

import type { Codeword, Encoder } from "../base/encoder.ts";
import { defineModel } from "../base/parameters.ts";
import type { Work } from "../base/work.ts";
import { type EncoderContext, requireReadings } from "./encoder-model.ts";
import { comparisonWork } from "./kernels/counted-kernels.ts";
import { LevelCodebook } from "./level-codebook.ts";
import { levelHdc, requireEven } from "./level-hdc.ts";

export class OracleLabelEncoder implements Encoder {
  readonly readsTruth = true;
  readonly dimensions: number;
  readonly work: Work;
  readonly #codebook: LevelCodebook;

  constructor(codebook: LevelCodebook) {
    this.dimensions = codebook.dimensions;
    this.work = comparisonWork(codebook.dimensions);
    this.#codebook = codebook;
  }

  /** @throws RangeError if the label is neither 0 nor 1 */
  encode(_value: number, label: number): Codeword {
    if (label !== 0 && label !== 1) throw new RangeError(`Invalid ground-truth label ${label}; use 0 or 1.`);
    return this.#codebook.codeword(label);
  }

  distance(a: Codeword, b: Codeword): number {
    return this.#codebook.distance(a, b);
  }

  /** Always NaN: a label is not a value. */
  decode(): number {
    return Number.NaN;
  }

  recognise(components: Int8Array): Codeword {
    return this.#codebook.recognise(components);
  }

  /** Always NaN: a distance between labels has no sensor unit. */
  distanceInSensorUnits(): number {
    return Number.NaN;
  }
}

export const oracleLabel = defineModel({
  summary:
    "Reproduces the published 1,095 packets by reading the ground truth, which no real node can. For that comparison only.",
  source: "nick-yudin/resonance-protocol, reference_impl/python/benchmarks/mqtt_vs_resonance.py",
  parameters: { dimensions: levelHdc.parameters.dimensions },
  build({ dimensions }, context: EncoderContext): OracleLabelEncoder {
    requireReadings(context);
    requireEven(dimensions);
    return new OracleLabelEncoder(new LevelCodebook(context.key, dimensions, 2));
  },
});
