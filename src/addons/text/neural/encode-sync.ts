/**
 * Synchronous text encoding. Neural networks load asynchronously but a World is built synchronously, so a worker thread encodes while this
 * thread blocks. Vectors are cached on disk, so only the first call is slow.
 */
import { createHash } from "node:crypto";
import { type EncodedText, UnusableEncoderError } from "../../../../models/encoder/encoder-model.ts";
import { bundledOrSource } from "../../../bundle/bundled.mjs";
import { callBlocking } from "../../../platform/node/blocking-call.ts";
import type { EncodeAnswer, EncodeJob } from "./encode-worker.ts";

const isSource = import.meta.url.endsWith(".ts");
const workerUrl = isSource
  ? () => bundledOrSource("src/addons/text/neural/encode-worker.ts")
  : () => new URL("./encode-worker.js", import.meta.url);

/** A sweep encodes the same texts for thousands of runs. */
const cache = new Map<string, readonly EncodedText[]>();
const MAX_CACHE_ENTRIES = 8;

/**
 * Encodes texts, blocking until done.
 * @param version the hash of the network, if it is a file
 * @throws EncoderError
 */
export function encodeTextsSync(job: EncodeJob, version = ""): readonly EncodedText[] {
  const key = createHash("sha256")
    .update(JSON.stringify([job, version]))
    .digest("hex");
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const encoded = encodeInWorker(job);
  if (cache.size >= MAX_CACHE_ENTRIES) cache.clear();
  cache.set(key, encoded);
  return encoded;
}

/** @throws EncoderError rethrown from the worker */
function encodeInWorker(job: EncodeJob): readonly EncodedText[] {
  const answer = callBlocking<EncodeJob, EncodeAnswer>(workerUrl(), job);
  if (answer.kind === "encoded") return answer.texts;
  throw new UnusableEncoderError(answer.message, answer.path, answer.hint);
}
