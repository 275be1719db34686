/** Browser stub for `src/platform/node/text-file.ts`: pages pass files as strings. */

export const LONGEST_TEXT = Number.POSITIVE_INFINITY;

function never(): never {
  throw new Error("A page's files are whole texts.");
}

export { never as chunkedFileText, never as hashFile };
