/** Benchmarks text encoders against pairs of texts with similarity scores. */
import type { MeaningEncoder } from "../../../models/encoder/text/text-encoder.ts";
import { alignSpaces, type Space } from "../../experiment/meaning/alignment.ts";
import { bytesOf, distanceOf, FORMS, type Form, formed } from "../../experiment/meaning/forms.ts";
import {
  correlation,
  correlationInterval,
  curveOf,
  partedBy,
  wantedOperation,
} from "../../experiment/meaning/measure.ts";
import { observed } from "../../experiment/meaning/observer.ts";
import { isDifferent, isSame, type Pair } from "../../experiment/meaning/pair.ts";
import type { AlignmentResult, EncoderResult, EncodersResult } from "../../experiment/meaning/result.ts";

export interface Question {
  readonly pairs: readonly Pair[];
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
  { pairs, source, labelledBy, mayMiss, isObserved }: Question,
): Promise<EncodersResult> {
  const texts = [...new Set(pairs.flatMap(({ first, second }) => [first, second]))];
  const results: EncoderResult[] = [];
  const spaces: Space[] = [];
  for (const encoder of encoders) {
    const space = await spaceOf(encoder, texts);
    const operations = texts.reduce((sum, text) => sum + encoder.workOf(text).operations, 0) / texts.length;
    const { backend } = encoder;
    for (const form of FORMS)
      results.push({ ...resultOf(space, form, { pairs, mayMiss, operations }), ...(backend && { backend }) });
    spaces.push(space);
  }
  return {
    pairs: {
      source,
      labelledBy,
      count: pairs.length,
      different: pairs.filter(isDifferent).length,
      same: pairs.filter(isSame).length,
      textBytes: texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0) / texts.length,
    },
    mayMiss,
    encoders: results,
    alignments: alignmentsOf(spaces, pairs),
    ...(isObserved === true && { observers: spaces.flatMap((space) => observed(space, pairs)) }),
  };
}

/** Encodes texts into a map from text to vector. */
export async function spaceOf(encoder: MeaningEncoder, texts: readonly string[]): Promise<Space> {
  const vectors = await encoder.vectorsOf(texts);
  // Tables, charts and CSV files show the name, so it includes a back end that is not the default.
  const name = encoder.backend === "native" ? `${encoder.name} (native)` : encoder.name;
  return { name, dimensions: encoder.dimensions, vectors: new Map(texts.map((text, i) => [text, vectors[i]!])) };
}

interface Measured extends Pick<Question, "pairs" | "mayMiss"> {
  readonly operations: number;
}

function resultOf({ name, dimensions, vectors }: Space, form: Form, measured: Measured): EncoderResult {
  const { pairs, mayMiss, operations } = measured;
  const received = new Map([...vectors].map(([text, vector]) => [text, formed(vector, form)]));
  const distances = pairs.map(({ first, second }) => distanceOf(received.get(first)!, received.get(second)!));
  const parted = partedBy(pairs, distances);
  const found = correlation(
    pairs.map(({ score }) => score),
    distances.map((distance) => 1 - distance),
  );
  return {
    name: `${name}, ${form.name}`,
    encoder: name,
    packing: form.name,
    dimensions,
    bytes: bytesOf(form, dimensions),
    operations: Math.round(operations),
    correlation: found,
    correlationInterval: correlationInterval(found, pairs.length),
    curve: curveOf(parted),
    wanted: wantedOperation(mayMiss, parted),
  };
}

/** Aligns every pair of encoders. */
function alignmentsOf(spaces: readonly Space[], pairs: readonly Pair[]): readonly AlignmentResult[] {
  return spaces.flatMap((from, i) => spaces.slice(i + 1).flatMap((to) => alignSpaces(from, to, pairs) ?? []));
}
