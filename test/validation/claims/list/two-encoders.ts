/** What vectors of texts tell others: a gateway with another encoder, and an observer. */

import { streamKey } from "../../../../models/base/random.ts";
import { randomRotation, rotateVector } from "../../../../sim/protocol/resonance/alignment/rotation.ts";
import { alignSpaces, type EmbeddingSpace } from "../../../../src/addons/text/encoders/embedding-alignment.ts";
import { measureRotationLeakage } from "../../../../src/addons/text/encoders/known-plaintext-attack.ts";
import { buildEmbeddingSpace } from "../../../../src/addons/text/encoders/measure-encoders.ts";
import { MESSAGE_PAIRS } from "../../../../src/addons/text/encoders/message-pairs.ts";
import { builtInIntents } from "../../../../src/addons/text/models/sensor/question-sensor.ts";
import { openEncoder } from "../../../../src/addons/text/neural/open-encoder.ts";
import type { Found } from "../claim.ts";
import { SEEDS, typical } from "../trials.ts";

/** The texts that `resonance encoders` takes. */
const messages = [...new Set(MESSAGE_PAIRS.flatMap(({ first, second }) => [first, second]))];
/** All shipped texts, two by two: half of them align the spaces, the others judge. */
const texts = [...new Set([...messages, ...builtInIntents.flatMap(({ taught, asked }) => [...taught, ...asked])])];
const pairs = texts.flatMap((first, i) => {
  const second = texts[i + 1];
  return i % 2 === 1 || second === undefined ? [] : [{ first, second, score: 0 }];
});

const spaceBy = async (name: "letter-grams" | "use-lite", some = texts) =>
  buildEmbeddingSpace(await openEncoder(name), some);

function turned({ name, dimensions, vectors }: EmbeddingSpace): EmbeddingSpace {
  const rotation = randomRotation(streamKey("claims", "encoder"), dimensions);
  const turn = (vector: Float32Array) => Float32Array.from(rotateVector(vector, rotation));
  return { name, dimensions, vectors: new Map([...vectors].map(([text, vector]) => [text, turn(vector)])) };
}

/** Share of texts that are nearest to themselves, in percent. @param other what the gateway has, beside the sensor's sentence encoder */
export async function recognisedPercent(other: "a turned copy" | "letters"): Promise<Found> {
  const sentences = await spaceBy("use-lite");
  const gateway = other === "letters" ? await spaceBy("letter-grams") : turned(sentences);
  const results = SEEDS.map((seed) => alignSpaces(sentences, gateway, pairs, seed));
  return typical(
    results.map((result) => 100 * (result?.recognised ?? Number.NaN)),
    `${results[0]?.texts} texts, ${results[0]?.anchors} others as anchors, ${SEEDS.length} draws of them`,
  );
}

/**
 * Share of the other texts that an observer names, in percent, although a secret rotation disguises their vectors:
 * as `resonance encoders --observer` prints it.
 * @param known texts whose disguised vectors he knows
 * @param travels what a device sends of the vector
 */
export async function namedPercent(known: number, travels: "the whole vector" | "its signs"): Promise<Found> {
  observations ??= spaceBy("use-lite", messages).then((space) => measureRotationLeakage(space, MESSAGE_PAIRS));
  const { named } = (await observations).find((one) => one.travels === travels)!;
  const { share, interval, texts: others } = named.find((one) => one.known === known)!;
  return { value: 100 * share, low: 100 * interval.low, high: 100 * interval.high, over: `${others} texts` };
}

let observations: Promise<ReturnType<typeof measureRotationLeakage>> | undefined;
