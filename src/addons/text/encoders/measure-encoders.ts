/** Benchmarks text encoders against pairs of texts with similarity scores. */

import { sumBy } from "../../../../models/base/sums.ts";
import type { MeaningEncoder } from "../../../../models/encoder/text-encoder.ts";
import { alignSpaces, type EmbeddingSpace } from "./embedding-alignment.ts";
import type { EncoderResult, EncodersResult } from "./encoder-results.ts";
import {
  correlation,
  correlationInterval,
  errorTradeoffCurve,
  findTargetOperatingPoint,
  splitDistances,
} from "./filter-error-rates.ts";
import { measureRotationLeakage } from "./known-plaintext-attack.ts";
import { hasDifferentMeaning, hasSameMeaning, type TextPair, uniqueTexts } from "./text-pair.ts";
import { embeddingDistance, VECTOR_FORMATS, type VectorFormat, vectorByteLength } from "./vector-formats.ts";

export interface EncoderBenchmarkOptions {
  readonly pairs: readonly TextPair[];
  readonly source: string;
  readonly labelledBy: EncodersResult["pairs"]["labelledBy"];
  /** Acceptable miss rate for changes of meaning. */
  readonly mayMiss: number;
  /** Also measure what an eavesdropper learns from disguised vectors. */
  readonly isObserved?: boolean;
}

/**
 * Encodes all texts with every encoder and evaluates every vector packing.
 * @throws EncoderError if an encoder cannot be used
 */
export async function measureEncoders(
  encoders: readonly MeaningEncoder[],
  options: EncoderBenchmarkOptions,
): Promise<EncodersResult> {
  const { pairs, source, labelledBy, mayMiss, isObserved } = options;
  const texts = [...uniqueTexts(pairs)];
  const results: EncoderResult[] = [];
  const spaces: EmbeddingSpace[] = [];
  for (const encoder of encoders) {
    const space = await buildEmbeddingSpace(encoder, texts);
    const operations = sumBy(texts, (text) => encoder.workOf(text).operations) / texts.length;
    const { backend } = encoder;
    for (const format of VECTOR_FORMATS)
      results.push({ ...evaluateEncoder(space, format, options, operations), ...(backend && { backend }) });
    spaces.push(space);
  }
  return {
    pairs: {
      source,
      labelledBy,
      count: pairs.length,
      different: pairs.filter(hasDifferentMeaning).length,
      same: pairs.filter(hasSameMeaning).length,
      textBytes: sumBy(texts, (text) => Buffer.byteLength(text)) / texts.length,
    },
    mayMiss,
    encoders: results,
    alignments: spaces.flatMap((from, i) => spaces.slice(i + 1).flatMap((to) => alignSpaces(from, to, pairs) ?? [])),
    ...(isObserved === true && { observers: spaces.flatMap((space) => measureRotationLeakage(space, pairs)) }),
  };
}

/** Encodes texts into a map from text to vector. */
export async function buildEmbeddingSpace(encoder: MeaningEncoder, texts: readonly string[]): Promise<EmbeddingSpace> {
  const vectors = await encoder.vectorsOf(texts);
  // Tables, charts and CSV files show the name, so it includes a back end that is not the default.
  const name = encoder.backend === "native" ? `${encoder.name} (native)` : encoder.name;
  return { name, dimensions: vectors[0].length, vectors: new Map(texts.map((text, i) => [text, vectors[i]])) };
}

function evaluateEncoder(
  { name, dimensions, vectors }: EmbeddingSpace,
  format: VectorFormat,
  { pairs, mayMiss }: EncoderBenchmarkOptions,
  operations: number,
): EncoderResult {
  const received = new Map([...vectors].map(([text, vector]) => [text, format.apply(vector)]));
  const distances = pairs.map(({ first, second }) => embeddingDistance(received.get(first)!, received.get(second)!));
  const classes = splitDistances(pairs, distances);
  const r = correlation(
    pairs.map(({ score }) => score),
    distances.map((distance) => 1 - distance),
  );
  return {
    name: `${name}, ${format.name}`,
    encoder: name,
    packing: format.name,
    dimensions,
    bytes: vectorByteLength(format, dimensions),
    operations: Math.round(operations),
    correlation: r,
    correlationInterval: correlationInterval(r, pairs.length),
    curve: errorTradeoffCurve(classes),
    wanted: findTargetOperatingPoint(mayMiss, classes),
  };
}
