/** What others can recover from text vectors: a gateway with another encoder, and an eavesdropper. */

import { streamKey } from "../../../../../models/base/random.ts";
import { randomRotation, rotateVector } from "../../../../../sim/protocol/resonance/alignment/rotation.ts";
import { alignSpaces, type EmbeddingSpace } from "../../../../addons/text/encoders/embedding-alignment.ts";
import { measureRotationLeakage } from "../../../../addons/text/encoders/known-plaintext-attack.ts";
import { buildEmbeddingSpace } from "../../../../addons/text/encoders/measure-encoders.ts";
import { MESSAGE_PAIRS } from "../../../../addons/text/encoders/message-pairs.ts";
import { builtInIntents } from "../../../../addons/text/models/sensor/question-sensor.ts";
import { openEncoder } from "../../../../addons/text/neural/open-encoder.ts";
import type { Found } from "../claim.ts";
import { SEEDS, typical } from "../trials.ts";

/** The texts that `resonance encoders` uses. */
const messages = [...new Set(MESSAGE_PAIRS.flatMap(({ first, second }) => [first, second]))];
/** All shipped texts in pairs: half are used to align the spaces, the rest to evaluate the alignment. */
const texts = [...new Set([...messages, ...builtInIntents.flatMap(({ taught, asked }) => [...taught, ...asked])])];
const pairs = texts.flatMap((first, i) => {
  const second = texts[i + 1];
  return i % 2 === 1 || second === undefined ? [] : [{ first, second, score: 0 }];
});

const spaceBy = async (name: "letter-grams:512" | "use-lite", some = texts) =>
  buildEmbeddingSpace(await openEncoder(name), some);

function rotated({ name, dimensions, vectors }: EmbeddingSpace): EmbeddingSpace {
  const rotation = randomRotation(streamKey("claims", "encoder"), dimensions);
  const turn = (vector: Float32Array) => Float32Array.from(rotateVector(vector, rotation));
  return { name, dimensions, vectors: new Map([...vectors].map(([text, vector]) => [text, turn(vector)])) };
}

/**
 * Top-1 retrieval accuracy of texts after alignment, in percent. @param other the gateway's encoder; the sensor has the sentence
 * encoder
 */
export async function recognisedPercent(other: "a turned copy" | "letters"): Promise<Found> {
  const sentences = await spaceBy("use-lite");
  // Both spaces have the same size, so that the rotation loses nothing.
  const gateway = other === "letters" ? await spaceBy("letter-grams:512") : rotated(sentences);
  const results = SEEDS.map((seed) => alignSpaces(sentences, gateway, pairs, seed));
  return typical(
    results.map((result) => 100 * (result?.recognised ?? Number.NaN)),
    `${results[0]?.texts} texts, ${results[0]?.anchors} others as anchors, ${SEEDS.length} draws of them`,
  );
}

/**
 * Share of the remaining texts that an observer identifies despite a secret rotation of their vectors, in percent,
 * as `resonance encoders --observer` prints it.
 * @param known the number of texts whose rotated vectors are available to the observer
 * @param travels what a device sends of the vector
 */
export async function namedPercent(known: number, travels: "the whole vector" | "its signs"): Promise<Found> {
  observations ??= spaceBy("use-lite", messages).then((space) => measureRotationLeakage(space, MESSAGE_PAIRS));
  const { named } = (await observations).find((result) => result.travels === travels)!;
  const { share, interval, texts: others } = named.find((result) => result.known === known)!;
  return { value: 100 * share, low: 100 * interval.low, high: 100 * interval.high, over: `${others} texts` };
}

let observations: Promise<ReturnType<typeof measureRotationLeakage>> | undefined;
