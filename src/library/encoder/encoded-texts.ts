/**
 * Vectors of texts for a run, which cannot wait: networks are loaded by promises, and worlds are built without any.
 *
 * A thread of its own does what has to be waited for, while this one sleeps. Vectors are kept on the disk, so that this takes long
 * only once.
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

/** A sweep encodes the same texts for thousands of worlds. */
const kept = new Map<string, readonly EncodedText[]>();
const KEPT_MAX = 8;

/**
 * The vectors of texts.
 * @param version of the network, where it is a file: its hash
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

/** @throws EncoderError as the thread found it */
function inThread(job: EncodeJob): readonly EncodedText[] {
  const answer = waitedFor<EncodeJob, EncodeAnswer>(PROGRAM(), job);
  if (answer.kind === "encoded") return answer.texts;
  throw new UnusableEncoderError(answer.message, answer.path, answer.hint);
}
