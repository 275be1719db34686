/** Browser replacement for `models/base/hashes.ts`: the content security policy forbids WebAssembly. */

import { md5 } from "@noble/hashes/legacy.js";
import { bytesToHex, concatBytes } from "@noble/hashes/utils.js";
import type * as original from "../../../../../models/base/hashes.ts";
import { xxh3 } from "./xxh3.ts";

/** XXH3-64 of the concatenated pieces, as 16 hex digits. */
export const xxh3Hex: typeof original.xxh3Hex = (pieces) =>
  xxh3(concatBytes(...pieces))
    .toString(16)
    .padStart(16, "0");

/** MD5 of the concatenated pieces, as 32 hex digits. */
export const md5Hex: typeof original.md5Hex = (pieces) => bytesToHex(md5(concatBytes(...pieces)));
