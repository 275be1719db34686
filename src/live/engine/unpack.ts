/** Unpacks compressed or archived uploads. */
import { Gunzip } from "fflate";
import { compressors } from "hyparquet-compressors";
import { PartError } from "../../files/packed/part.ts";
import { unpacked } from "../../files/packed/unpacked.ts";
import type { GivenPacked, Unpacked } from "../messages.ts";
import { crc32 } from "./node/zlib.ts";

/** About Chromium's maximum string length. */
const MOST_BYTES = 5e8;

/**
 * Unpacks a file, or lists its parts if one must be chosen.
 * @throws LogError if it is corrupt or too large
 */
export async function unpackedFile({ name, content, part }: GivenPacked): Promise<Unpacked> {
  const bytes = new Uint8Array(await content.arrayBuffer());
  try {
    const file = { bytes, name, part, most: MOST_BYTES };
    const pieces = await unpacked(file, { gunzip, compressors: async () => compressors });
    return { content: new Blob([...pieces]) };
  } catch (error) {
    if (error instanceof PartError) return { parts: error.parts };
    throw error;
  }
}


type Bytes = Uint8Array<ArrayBuffer>;

const PIECE = 65_536;
/** Each gzip member ends with a checksum and a length. */
const TRAILER = 8;

/**
 * Decompresses gzip in chunks, so that it can be stopped. The browser's own decoder rejects the multi-member files of concatenated logs.
 * @throws Error if the data is corrupt
 */
export async function* gunzip(bytes: Bytes): AsyncGenerator<Bytes> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let found: Bytes[] = [];
  let sum = 0;
  const check = (end: number): void => {
    if (view.getUint32(end - TRAILER, true) !== sum) throw new Error("its checksum is another one");
    sum = 0;
  };
  const stream = new Gunzip((piece) => {
    sum = crc32(piece, sum);
    found.push(piece);
  });
  stream.onmember = check;
  for (let from = 0; from < bytes.length; from += PIECE) {
    stream.push(bytes.subarray(from, from + PIECE), from + PIECE >= bytes.length);
    yield* found;
    found = [];
  }
  check(bytes.length);
}
