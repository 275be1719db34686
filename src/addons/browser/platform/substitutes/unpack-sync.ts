/** Browser stub for `src/addons/importers/packed/unpack-sync.ts`: pages unpack files beforehand. */
import type * as original from "../../../importers/packed/unpack-sync.ts";

export const readPackedTextSync: typeof original.readPackedTextSync = () => undefined;
