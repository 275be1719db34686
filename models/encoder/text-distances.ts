/** Measures how far apart an encoder puts a sensor's texts, which sets the scale of its thresholds. */
import type { Encoder } from "../base/encoder.ts";

/** Our choices, so that a run's set-up takes only milliseconds longer: 2,016 pairs, from a sample of the texts. */
const COMPARED_MAX = 64;
const SCANNED_MAX = 2000;

/**
 * The positive distances within a sample of the texts, ascending. Texts that differ only in digits count once, unless there are no others,
 * since one message with many readings would otherwise supply most pairs.
 */
export function textDistances(encoder: Encoder, texts: readonly string[]): Float64Array {
  const scanned = evenSample([...texts.keys()], SCANNED_MAX);
  const byWording = new Map(scanned.map((text) => [texts[text].replace(/\d+/g, "#"), text]));
  const compared = evenSample(byWording.size > 1 ? [...byWording.values()] : scanned, COMPARED_MAX);
  const codewords = compared.map((text) => encoder.encode(text, 0));
  const distances = codewords.flatMap((codeword, at) =>
    codewords.slice(0, at).map((other) => encoder.distance(codeword, other)),
  );
  return Float64Array.from(distances.filter((distance) => distance > 0)).sort();
}

function evenSample(all: readonly number[], most: number): readonly number[] {
  const length = Math.min(all.length, most);
  return Array.from({ length }, (_, at) => all[Math.floor((at * all.length) / length)]);
}
