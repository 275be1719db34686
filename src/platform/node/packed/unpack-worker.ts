/** Job for the worker thread that unpacks a file while the calling thread blocks. */
import { readFileSync } from "node:fs";
import { createGunzip } from "node:zlib";
import type { Compressors } from "hyparquet";
import { LogError } from "../../../input/log/log-error.ts";
import { unpackFile } from "../../../input/packed/unpack.ts";
import { serveBlockingCall } from "../blocking-call.ts";

export interface UnpackJob {
  readonly path: string;
  /** For error messages. */
  readonly name: string;
  /** Selects one of several tables. */
  readonly part: string | undefined;
}

export type UnpackAnswer =
  | { readonly kind: "unpacked"; readonly pieces: readonly Uint8Array<ArrayBuffer>[] }
  | { readonly kind: "refused"; readonly cause: string; readonly cure: string };

/** Smaller buffers come from Node's shared pool and cannot be transferred. */
const PIECE_BYTES = 2 ** 20;

await serveBlockingCall(answer, (reply) =>
  reply.kind === "unpacked" ? [...new Set(reply.pieces.map(({ buffer }) => buffer))] : [],
);

async function answer({ path, name, part }: UnpackJob): Promise<UnpackAnswer> {
  try {
    return {
      kind: "unpacked",
      pieces: await unpackFile({ bytes: readFileSync(path), name, part }, { gunzip, compressors }),
    };
  } catch (error) {
    if (error instanceof LogError) return { kind: "refused", cause: error.found, cure: error.expected };
    throw error;
  }
}

async function compressors(): Promise<Compressors> {
  return (await import("hyparquet-compressors")).compressors;
}

function gunzip(bytes: Uint8Array): AsyncIterable<Buffer<ArrayBuffer>> {
  const stream = createGunzip({ chunkSize: PIECE_BYTES });
  stream.end(bytes);
  return stream;
}
