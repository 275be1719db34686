/**
 * Browser replacement for `hysnappy`, whose WebAssembly the content security policy forbids. Uses the Parquet reader's own Snappy decoder.
 */

import { snappyUncompress as uncompress } from "hyparquet";
import type * as original from "hysnappy";

export const snappyUncompress: typeof original.snappyUncompress = (input, length) => {
  const output = new Uint8Array(length);
  uncompress(input, output);
  return output;
};

export const snappyUncompressor: typeof original.snappyUncompressor = () => snappyUncompress;
