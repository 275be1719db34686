/**
 * Synchronous text encoding. Neural networks load asynchronously but a World is built synchronously, so a worker thread encodes while this
 * thread blocks. Vectors are cached on disk, so only the first call is slow.
 */
import { createHash } from "node:crypto";
import { type EncodedText, UnusableEncoderError } from "../../../models/encoder/encoder-model.ts";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import { waitedFor } from "../waited-thread.ts";
import type { EncodeAnswer, EncodeJob } from "./encode-worker.ts";

const isSource = import.meta.url.endsWith(".ts");
const PROGRAM = isSource
  ? () => bundledOrSource("src/library/encoder/encode-worker.ts")
  : () => new URL("./encode-worker.js", import.meta.url);

/** A sweep encodes the same texts for thousands of runs. */
const kept = new Map<string, readonly EncodedText[]>();
const KEPT_MAX = 8;

/**
 * Encodes texts, blocking until done.
 * @param version the hash of the network, if it is a file
 * @throws EncoderError
 */
export function encodedTexts(job: EncodeJob, version = ""): readonly EncodedText[] {
  const key = createHash("sha256")
    .update(JSON.stringify([job, version]))
    .digest("hex");
  const before = kept.get(key);
  if (before !== undefined) return before;
  const encoded = inThread(job);
  if (kept.size >= KEPT_MAX) kept.clear();
  kept.set(key, encoded);
  return encoded;
}

/** @throws EncoderError rethrown from the worker */
function inThread(job: EncodeJob): readonly EncodedText[] {
  const answer = waitedFor<EncodeJob, EncodeAnswer>(PROGRAM(), job);
  if (answer.kind === "encoded") return answer.texts;
  throw new UnusableEncoderError(answer.message, answer.path, answer.hint);
}
