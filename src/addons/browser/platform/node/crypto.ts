/** Browser shim for `node:crypto`: synchronous SHA-256, since Web Crypto is asynchronous. */
import type * as original from "node:crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import type { Narrowed } from "./narrowed.ts";

interface Hash {
  update(data: string | Uint8Array): Hash;
  digest(encoding: "hex" | "base64"): string;
}

export const createHash: Narrowed<typeof original.createHash, (name: string) => Hash> = (name) => {
  if (name !== "sha256") throw new Error(`No ${name} in a page.`);
  const hash = sha256.create();
  const self: Hash = {
    update(data) {
      hash.update(typeof data === "string" ? new TextEncoder().encode(data) : data);
      return self;
    },
    digest(encoding) {
      return Buffer.from(hash.digest()).toString(encoding);
    },
  };
  return self;
};
