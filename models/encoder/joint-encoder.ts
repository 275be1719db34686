/**
 * Appends a segment for each of `otherSensors` to a vector of `level-hdc`. Each segment has its own threshold, which stands for its sensor's
 * deadband. The published Resonance has one distance for the whole vector, so this is our addition.
 */

import type { JointSamples } from "../base/joint-samples.ts";
import { deriveKey, type RngKey } from "../base/random.ts";
import { sumBy } from "../base/sums.ts";
import type { Work } from "../base/work.ts";
import { EncoderError } from "./encoder-model.ts";
import { LevelCodebook } from "./level-codebook.ts";
import { LevelHdcEncoder, type LevelHdcSettings, levelWork } from "./level-hdc.ts";
import { SegmentedEncoder } from "./segmented-encoder.ts";

/** The largest cosine distance, which exceeds every threshold. */
const FARTHEST = 2;

export class JointEncoder extends SegmentedEncoder {
  readonly segments: readonly LevelHdcEncoder[];
  readonly range: readonly [number, number];
  readonly levelWidth: number;
  /** Of the segments after the first. */
  readonly thresholds: readonly number[];

  constructor(joint: JointSamples, segments: readonly LevelHdcEncoder[], thresholds: readonly number[]) {
    const total = (of: keyof Pick<Work, "operations" | "bytes">): number => sumBy(segments, ({ work }) => work[of]);
    super(joint, segments, { ...segments[0].work, operations: total("operations"), bytes: total("bytes") });
    this.segments = segments;
    this.range = segments[0].range;
    this.levelWidth = segments[0].levelWidth;
    this.thresholds = thresholds;
  }

  /** The distance within the first segment, unless another is beyond its threshold. */
  protected levelDistance(a: readonly number[], b: readonly number[]): number {
    for (let i = 1; i < a.length; i++) if (this.#distanceIn(i, a, b) > this.thresholds[i - 1]) return FARTHEST;
    return this.#distanceIn(0, a, b);
  }

  distanceInSensorUnits(distance: number): number {
    return this.segments[0].distanceInSensorUnits(distance);
  }

  #distanceIn(segment: number, a: readonly number[], b: readonly number[]): number {
    const { codebook } = this.segments[segment];
    return codebook.distance(codebook.codeword(a[segment]), codebook.codeword(b[segment]));
  }
}

/**
 * @param first the encoder of the first quantity
 * @param written the settings of the segments. Without them, each is as long as the first.
 * @throws EncoderError if they do not fit the sensors
 */
export function withSegments(
  first: LevelHdcEncoder,
  written: LevelHdcSettings["segments"],
  joint: JointSamples,
  key: RngKey,
): JointEncoder {
  const others = joint.all.slice(1);
  const settings =
    written ??
    others.map(({ range, deadband }) => ({
      dimensions: first.dimensions,
      range,
      threshold: deadband! / (range[1] - range[0]),
    }));
  if (settings.length !== others.length || settings.some(({ dimensions }) => dimensions % 2 !== 0))
    throw new EncoderError(
      `The segments do not fit otherSensors, which needs ${others.length} with even dimensions.`,
      ["segments"],
      "Leave them out.",
    );
  const segments = settings.map(({ dimensions, range: [low, high] }, i) => {
    const codebook = new LevelCodebook(deriveKey(key, others[i].name), dimensions, dimensions / 2 + 1);
    return new LevelHdcEncoder(codebook, low, high, levelWork(dimensions));
  });
  const thresholds = settings.map(({ threshold }) => threshold);
  return new JointEncoder(joint, [first, ...segments], thresholds);
}
