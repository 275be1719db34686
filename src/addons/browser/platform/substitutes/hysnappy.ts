/**
 * Browser replacement for `hysnappy`, whose WebAssembly the content security policy forbids. Uses the Parquet reader's own Snappy decoder.
 */
import { snappyUncompress as uncompress } from "hyparquet";

export function snappyUncompress(input: Uint8Array, length: number): Uint8Array {
  const output = new Uint8Array(length);
  uncompress(input, output);
  return output;
}

export const snappyUncompressor = () => snappyUncompress;
