/** Reads compressed or archived files synchronously. A worker thread, which alone loads the libraries, unpacks while this thread blocks. */
import { createHash } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { bundledOrSource } from "../../bundle/bundled.mjs";
import { LogError } from "../../files/log/log-error.ts";
import { packedKind, SIGNATURE_BYTES } from "../../files/packed/kind.ts";
import { baseName } from "../../files/recording/windows-file.ts";
import type { LogText } from "../../files/table/sample.ts";
import { fileText } from "../file-text.ts";
import { fileBytesAt, LONGEST_TEXT, longHash, longTextOf } from "../long-file.ts";
import { waitedFor } from "../waited-thread.ts";
import type { UnpackAnswer, UnpackJob } from "./unpack-worker.ts";

const isSource = import.meta.url.endsWith(".ts");
const PROGRAM = isSource
  ? () => bundledOrSource("src/library/packed/unpack-worker.ts")
  : () => new URL("./unpack-worker.js", import.meta.url);

export interface PackedText {
  /** A `LogText` if too long for a string. */
  readonly text: string | LogText;
  /** Hex hash of the file's bytes and of the part's name, if given. */
  readonly sha256: string;
}

interface Place {
  readonly path: string;
  readonly part: string | undefined;
}

/** Commands read a file several times to detect whether it is a mesh or a log. */
let last: { readonly key: string; readonly content: PackedText } | undefined;

/**
 * Unpacks a file; `undefined` if it does not exist or is not packed.
 * @param pathWithPart the path, optionally followed by "#" and an archive member or sheet
 * @throws LogError if it is corrupt or too large, or the table is ambiguous
 */
export function packedText(written: string): PackedText | undefined {
  const place = placeOf(written);
  if (place === undefined || !isPacked(place.path)) return undefined;
  const { size, mtimeMs } = statSync(place.path);
  const key = JSON.stringify([written, size, mtimeMs]);
  if (last?.key !== key) {
    last = undefined; // free it first: two may not fit in memory
    const text = textOf(inThread(place).map((piece) => Buffer.from(piece.buffer, piece.byteOffset, piece.length)));
    last = { key, content: { text, sha256: hashOf(place) } };
  }
  return last.content;
}

/** File names may contain "#", so the file system decides where to split. */
function placeOf(written: string): Place | undefined {
  if (existsSync(written)) return { path: written, part: undefined };
  for (let at = written.indexOf("#"); at >= 0; at = written.indexOf("#", at + 1)) {
    const path = written.slice(0, at);
    if (existsSync(path) && statSync(path).isFile()) return { path, part: written.slice(at + 1) };
  }
  return undefined;
}

function isPacked(path: string): boolean {
  return (
    statSync(path).isFile() &&
    packedKind(Buffer.concat([fileBytesAt(path, 0, SIGNATURE_BYTES)], SIGNATURE_BYTES)) !== undefined
  );
}

function inThread({ path, part }: Place): readonly Uint8Array<ArrayBuffer>[] {
  const answer = waitedFor<UnpackJob, UnpackAnswer>(PROGRAM(), { path, name: baseName(path), part });
  if (answer.kind === "unpacked") return answer.pieces;
  throw new LogError({ path: "file", cause: answer.cause, cure: answer.cure });
}

function textOf(pieces: readonly Buffer[]): string | LogText {
  const size = pieces.reduce((sum, { length }) => sum + length, 0);
  if (size <= LONGEST_TEXT) return fileText(Buffer.concat(pieces));
  return longTextOf({ size, at: (from, to) => bytesAt(pieces, from, to), pieces: () => pieces });
}

function bytesAt(pieces: readonly Buffer[], from: number, to: number): Buffer {
  const found: Buffer[] = [];
  let begin = 0;
  for (const piece of pieces) {
    if (begin + piece.length > from && begin < to) found.push(piece.subarray(Math.max(0, from - begin), to - begin));
    begin += piece.length;
  }
  return Buffer.concat(found);
}

/** Results are cached by content hash, so tables of one file need distinct hashes. */
function hashOf({ path, part }: Place): string {
  const sha256 = longHash(path);
  return part === undefined ? sha256 : createHash("sha256").update(`${sha256}#${part}`).digest("hex");
}
