/** Compression of the assets embedded in a page. */
import { gzipSync } from "node:zlib";
import { base85Of } from "./base85.ts";

/** Compresses with gzip and encodes as base85. */
export function packed(content: string | Uint8Array): string {
  return base85Of(gzipSync(content, { level: 9 }));
}
