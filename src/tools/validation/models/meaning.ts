/** Agreement of text encoders with human similarity ratings, and with each other. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { streamKey } from "../../../../models/base/random.ts";
import { LetterGrams } from "../../../../models/encoder/letter-grams.ts";
import { randomRotation, rotateVector } from "../../../../sim/protocol/resonance/alignment/rotation.ts";
import { alignSpaces } from "../../../addons/text/encoders/embedding-alignment.ts";
import type { EncodersResult } from "../../../addons/text/encoders/encoder-results.ts";
import { measureEncoders } from "../../../addons/text/encoders/measure-encoders.ts";
import { MESSAGE_PAIRS } from "../../../addons/text/encoders/message-pairs.ts";
import { readPairs } from "../../../addons/text/encoders/pairs-file.ts";
import { openEncoder } from "../../../addons/text/neural/open-encoder.ts";
import { cited, type PublishedModel, type PublishedRow } from "../published.ts";

/** The folder with the sentence pairs, which are not part of the project. */
const FOLDER = process.env.RESONANCE_DATA;
const PAIRS = join(FOLDER ?? "", "sts", "sts-test.tsv");
const isThere = FOLDER !== undefined && existsSync(PAIRS);

const ALIGNED =
  "nick-yudin/resonance-protocol, reference_impl/python/readme.md, Demo 2, 2025: after alignment, the error of a sentence is below 0.00001, so that it is nearest to itself";
const CER =
  "D. Cer et al., Universal Sentence Encoder, arXiv 1803.11175, 2018: transformer, STS Benchmark, as paperswithcode.com lists it";

let measured: EncodersResult | undefined;

async function prepare(): Promise<void> {
  if (!isThere) return;
  // Both spaces have the same size, so that the rotation loses nothing.
  const encoders = [await openEncoder("letter-grams:512"), await openEncoder("use-lite")];
  const { pairs } = readPairs(PAIRS);
  measured = await measureEncoders(encoders, { pairs, source: "STS Benchmark", labelledBy: null, mayMiss: 0.05 });
}

/** Kept small, since the project has few messages. */
const DIMENSIONS = 32;

/** Recognition rate between an encoder's space and a rotated copy of it. */
function recognisedInCopy(): number {
  const letters = new LetterGrams(DIMENSIONS);
  const rotation = randomRotation(streamKey("validation", "encoder"), DIMENSIONS);
  const texts = [...new Set(MESSAGE_PAIRS.flatMap(({ first, second }) => [first, second]))];
  const spaceOf = (name: string, turn: (vector: Float32Array) => ArrayLike<number>) => ({
    name,
    dimensions: DIMENSIONS,
    vectors: new Map(texts.map((text) => [text, Float32Array.from(turn(letters.vectorOf(text)))])),
  });
  const turned = spaceOf("turned", (vector) => rotateVector(vector, rotation));
  return (
    alignSpaces(
      turned,
      spaceOf("plain", (vector) => vector),
      MESSAGE_PAIRS,
    )?.recognised ?? Number.NaN
  );
}

const fromPairs: readonly PublishedRow[] = [
  {
    row: "sentences recognised, another encoder",
    published: "1",
    unit: "",
    source: ALIGNED,
    kind: "measured",
    ours: () => measured?.alignments[0]?.recognised ?? Number.NaN,
    reason: "the demonstration turns the vectors of one encoder, and two encoders differ in more than that",
  },
  {
    row: "correlation with people's judgement",
    published: "0.782",
    unit: "",
    source: CER,
    kind: "measured",
    ours: () => measured?.encoders.find(({ name }) => name === "use-lite, float32")?.correlation ?? Number.NaN,
    reason: "the lite model is smaller",
  },
];

export const meaning: PublishedModel = {
  name: "meaning",
  title: "Meaning: whether encoders agree with people, and with each other",
  about: `Vectors of one encoder are aligned with those of another by Procrustes analysis, and each sentence should then be nearest to itself. A turned copy of one space passes; letters against the Universal Sentence Encoder lite do not. People's judgement is that of the crowd workers who scored the STS Benchmark (D. Cer, M. Diab, E. Agirre, I. Lopez-Gazpio, L. Specia, SemEval-2017 Task 1), without its MSRvid pairs.${isThere ? "" : " Rows that need these pairs are left out: they are looked for as sts/sts-test.tsv in the folder that RESONANCE_DATA names."}`,
  prepare,
  rows: [
    cited(ALIGNED, "")("sentences recognised, turned copy", "1", "exact", recognisedInCopy),
    ...(isThere ? fromPairs : []),
  ],
};
