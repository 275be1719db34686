/** The encoders in the break-even analysis, each with its counted work per sample. */
import { dotProduct } from "../../../models/encoder/kernels/comparison.ts";
import { WorkCounter } from "../../../models/encoder/kernels/tally.ts";
import { multiplyTernary, TernaryMatrix } from "../../../models/encoder/kernels/ternary-matrix.ts";
import { levelHdc } from "../../../models/encoder/level-hdc.ts";
import { LetterGrams } from "../../../models/encoder/text/letter-grams.ts";
import { MINI_LM, transformerWork } from "../../../models/encoder/text/transformer.ts";
import { bits32, streamKey } from "../../../sim/base/chance.ts";
import type { Work } from "../../../sim/host.ts";

/** A machine's message, as input for text encoders. */
export const EXAMPLE_TEXT = "Bearing 3 is running hot, vibration is rising";
/** BERT word pieces of that text, including start and end marks. */
const TOKENS = 12;
const DIMENSIONS = 384;
/** Bins of a spectrum. */
const SPECTRUM = 128;

/**
 * Universal Sentence Encoder lite on {@link EXAMPLE_TEXT}, counted in TensorFlow.js, which is optional; a test recounts it. Its matrices
 * have 4,927,402 four-byte weights.
 */
export const SENTENCE_ENCODER: Work = {
  operations: 112_989_651,
  bytes: 24_127_100,
  modelBytes: 4 * 4_927_402,
  forAccelerator: true,
};

interface CountedEncoder {
  readonly name: string;
  readonly about: string;
  readonly work: Work;
}

export function countedEncoders(): readonly CountedEncoder[] {
  const key = streamKey("break-even", "encoder");
  return [
    {
      name: "level hypervectors",
      about: `one number as a vector of ${DIMENSIONS} signs`,
      work: levelHdc.build({ dimensions: DIMENSIONS, range: [0, 1], levels: undefined }, { key, earlyRange: undefined })
        .work,
    },
    {
      name: "random projection",
      about: `a spectrum of ${SPECTRUM} numbers, by ternary weights, to ${DIMENSIONS}`,
      work: projectionWork((at) => bits32(key, at)),
    },
    {
      name: "letter hypervectors",
      about: `“${EXAMPLE_TEXT}”, by its groups of three letters`,
      work: withComparison(new LetterGrams().workOf(EXAMPLE_TEXT), 512),
    },
    {
      name: "sentence encoder",
      about: "the same text, by the Universal Sentence Encoder lite with 32-bit weights (use-lite)",
      work: withComparison(SENTENCE_ENCODER, 512),
    },
    {
      name: "MiniLM-sized network",
      about: `the same text in ${TOKENS} word pieces, by a transformer of six layers with 8-bit weights`,
      work: withComparison(transformerWork(MINI_LM, TOKENS), MINI_LM.width),
    },
  ];
}

/** Counts the work of a projection with equally likely ternary weights. */
function projectionWork(draw: (at: number) => number): Work {
  const weights = Int8Array.from({ length: DIMENSIONS * SPECTRUM }, (_, at) => ((draw(at) >>> 0) % 3) - 1);
  const matrix = new TernaryMatrix(weights, DIMENSIONS, SPECTRUM);
  const tally = new WorkCounter();
  multiplyTernary(matrix, new Int8Array(SPECTRUM), new Int32Array(DIMENSIONS), tally);
  return withComparison({ ...tally.work, modelBytes: matrix.bytes }, DIMENSIONS);
}

/** Adds the comparison with the last vector sent, at one byte per component. */
function withComparison(work: Work, dimensions: number): Work {
  const tally = new WorkCounter();
  dotProduct(new Int8Array(dimensions), new Int8Array(dimensions), tally);
  return { ...work, operations: work.operations + tally.operations, bytes: work.bytes + tally.bytes };
}
