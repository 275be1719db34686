/** Browser shim for `node:buffer`. */
import type * as original from "node:buffer";

export { Buffer } from "buffer/index.js";

export const isUtf8: typeof original.isUtf8 = (bytes) => {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
};
