/** Browser shim for `node:crypto`: synchronous SHA-256, since Web Crypto is asynchronous. */
import { sha256 } from "@noble/hashes/sha2.js";

export function createHash(name: string) {
  if (name !== "sha256") throw new Error(`No ${name} in a page.`);
  const hash = sha256.create();
  const self = {
    update(data: string | Uint8Array) {
      hash.update(typeof data === "string" ? new TextEncoder().encode(data) : data);
      return self;
    },
    digest(encoding: "hex" | "base64") {
      return Buffer.from(hash.digest()).toString(encoding);
    },
  };
  return self;
}
