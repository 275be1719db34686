/** Browser stub for `src/platform/node/watched-files.ts`: pages watch no files. */
import type * as original from "../../../../platform/node/watched-files.ts";
export const noteFile: typeof original.noteFile = (): void => {};
