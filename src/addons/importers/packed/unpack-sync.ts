/** Reads compressed or archived files synchronously. A worker thread, which alone loads the libraries, unpacks while this thread blocks. */

import { hash } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { sumBy } from "../../../../models/base/sums.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { bundledOrSource } from "../../../bundle/bundled.mjs";
import { LogError } from "../../../input/log/log-error.ts";
import { packedKind, SIGNATURE_BYTES } from "../../../input/packed-signatures.ts";
import { callBlocking } from "../../../platform/node/blocking-call.ts";
import { decodeText } from "../../../platform/node/file-text.ts";
import { chunkedText, fileBytesAt, hashFile, LONGEST_TEXT } from "../../../platform/node/text-file.ts";
import type { PackedText } from "../../addon.ts";
import type { UnpackAnswer, UnpackJob } from "./unpack-worker.ts";

const isSource = import.meta.url.endsWith(".ts");
const workerUrl = isSource
  ? () => bundledOrSource("src/addons/importers/packed/unpack-worker.ts")
  : () => new URL("./unpack-worker.js", import.meta.url);

interface PackedPath {
  readonly path: string;
  readonly part: string | undefined;
}

/** Commands read a file several times to detect whether it is a mesh or a log. */
let lastResult: { readonly key: string; readonly content: PackedText } | undefined;

/**
 * Unpacks a file; `undefined` if it does not exist or is not packed.
 * @param pathWithPart the path, optionally followed by "#" and an archive member or sheet
 * @throws LogError if it is corrupt or too large, or the table is ambiguous
 */
export function readPackedTextSync(pathWithPart: string): PackedText | undefined {
  const location = splitPackedPath(pathWithPart);
  if (location === undefined || !isPacked(location.path)) return undefined;
  const { size, mtimeMs } = statSync(location.path);
  const key = JSON.stringify([pathWithPart, size, mtimeMs]);
  if (lastResult?.key !== key) {
    lastResult = undefined; // free it first: two may not fit in memory
    const text = decodePieces(
      unpackInWorker(location).map((piece) => Buffer.from(piece.buffer, piece.byteOffset, piece.length)),
    );
    lastResult = { key, content: { text, sha256: hashContent(location) } };
  }
  return lastResult.content;
}

/** File names may contain "#", so the file system decides where to split. */
function splitPackedPath(pathWithPart: string): PackedPath | undefined {
  if (existsSync(pathWithPart)) return { path: pathWithPart, part: undefined };
  for (let at = pathWithPart.indexOf("#"); at >= 0; at = pathWithPart.indexOf("#", at + 1)) {
    const path = pathWithPart.slice(0, at);
    if (existsSync(path) && statSync(path).isFile()) return { path, part: pathWithPart.slice(at + 1) };
  }
  return undefined;
}

function isPacked(path: string): boolean {
  return (
    statSync(path).isFile() &&
    packedKind(Buffer.concat([fileBytesAt(path, 0, SIGNATURE_BYTES)], SIGNATURE_BYTES)) !== undefined
  );
}

function unpackInWorker({ path, part }: PackedPath): readonly Uint8Array<ArrayBuffer>[] {
  const answer = callBlocking<UnpackJob, UnpackAnswer>(workerUrl(), { path, name: baseName(path), part });
  if (answer.kind === "unpacked") return answer.pieces;
  throw new LogError({ path: "file", cause: answer.cause, cure: answer.cure });
}

function decodePieces(pieces: readonly Buffer[]): string | LogText {
  const size = sumBy(pieces, ({ length }) => length);
  if (size <= LONGEST_TEXT) return decodeText(Buffer.concat(pieces));
  return chunkedText({ size, at: (from, to) => bytesAt(pieces, from, to), pieces: () => pieces });
}

function bytesAt(pieces: readonly Buffer[], from: number, to: number): Buffer {
  const slices: Buffer[] = [];
  let begin = 0;
  for (const piece of pieces) {
    if (begin + piece.length > from && begin < to) slices.push(piece.subarray(Math.max(0, from - begin), to - begin));
    begin += piece.length;
  }
  return Buffer.concat(slices);
}

/** Results are cached by content hash, so tables of one file need distinct hashes. */
function hashContent({ path, part }: PackedPath): string {
  const sha256 = hashFile(path);
  return part === undefined ? sha256 : hash("sha256", `${sha256}#${part}`);
}
