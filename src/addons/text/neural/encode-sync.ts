/**
 * Synchronous text encoding. Neural networks load asynchronously but a World is built synchronously, so a worker thread encodes while this
 * thread blocks. Vectors are cached on disk, so only the first call is slow.
 */

import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import { LetterGrams } from "../../../../models/encoder/letter-grams.ts";
import type { InputTable } from "../../../../models/encoder/sentence/input-table.ts";
import { MINI_LM } from "../../../../models/encoder/sentence/transformer-cost.ts";
import type { EncodedText, TextNetwork } from "../../../../models/encoder/text-network.ts";
import { bundledOrSource } from "../../../bundle/bundled.mjs";
import { callBlocking } from "../../../platform/node/blocking-call.ts";
import { sha256Hex } from "../../../run/store/sha256.ts";
import type { DryOutcome, EncodeRequest } from "../../addon.ts";
import { type Answer, type EncodeJob, type EncodeResult, fromAnswer } from "./encode-job.ts";
import { defaultCacheFolder } from "./user-cache.ts";

const isSource = import.meta.url.endsWith(".ts");
const workerUrl = isSource
  ? () => bundledOrSource("src/addons/text/neural/encode-worker.ts")
  : () => new URL("./encode-worker.js", import.meta.url);

/** A sweep encodes the same texts for thousands of runs. The longest list has 16 encoders, each with a commit, texts and anchors. */
const results = new BoundedCache<EncodeResult>(3 * 16 + 1);

/** The state of {@link withoutEncoding}, while it runs. */
let dryRun: { hasPlaceholders: boolean } | undefined;

/**
 * Encodes texts, blocking until done.
 * @param cache the folder of the vector cache
 * @throws EncoderError
 */
export function encodeTextsSync(request: EncodeRequest, cache: string = defaultCacheFolder()): readonly EncodedText[] {
  const { encoded } = callWorker(request, cache);
  if (encoded !== undefined) return encoded;
  dryRun!.hasPlaceholders = true;
  const letters = new LetterGrams(MINI_LM.width);
  return request.texts.map((text) => ({ vector: letters.vectorOf(text), operations: 1, weightCount: 1 }));
}

/**
 * The commit that a revision names. The hub is asked only if the cache does not know it.
 * @throws EncoderError
 */
export function findCommitSync(network: TextNetwork): string {
  return callWorker({ network, places: [], texts: [] }, defaultCacheFolder()).revision!;
}

/**
 * The whole words in a sentence model's vocabulary.
 * @throws EncoderError
 */
export function listWordsSync(model: Omit<EncodeRequest, "texts">): readonly string[] {
  const { words } = callWorker({ ...model, texts: [], wants: "words" }, defaultCacheFolder());
  if (words !== undefined) return words;
  dryRun!.hasPlaceholders = true;
  return ["two", "placeholders"];
}

/**
 * The vectors of a sentence model's word pieces.
 * @throws EncoderError
 */
export function readInputTableSync(model: Omit<EncodeRequest, "texts">): InputTable {
  return callWorker({ ...model, texts: [], wants: "input-table" }, defaultCacheFolder()).inputTable!;
}

/** Runs a check in which no sentence model is downloaded or run. Placeholders stand for vectors that are not cached. */
export function withoutEncoding<T>(check: () => T): DryOutcome<T> {
  dryRun = { hasPlaceholders: false };
  try {
    const value = check();
    return { value, hasPlaceholders: dryRun.hasPlaceholders };
  } finally {
    dryRun = undefined;
  }
}

function callWorker(request: Omit<EncodeJob, "cache" | "isDry">, cache: string): EncodeResult {
  const job: EncodeJob = { ...request, cache, isDry: dryRun !== undefined && request.network.format === "sentence" };
  return results.get(sha256Hex(JSON.stringify(job)), () =>
    fromAnswer(callBlocking<EncodeJob, Answer<EncodeResult>>(workerUrl(), job)),
  );
}
