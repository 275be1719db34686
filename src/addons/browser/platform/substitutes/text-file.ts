/** Browser stub for `src/platform/node/text-file.ts`: pages pass files as strings. */
import type * as original from "../../../../platform/node/text-file.ts";

export const LONGEST_TEXT: typeof original.LONGEST_TEXT = Number.POSITIVE_INFINITY;

function never(): never {
  throw new Error("A page's files are whole texts.");
}

export const chunkedFileText: typeof original.chunkedFileText = never;
export const hashFile: typeof original.hashFile = never;
