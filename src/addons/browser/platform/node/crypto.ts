/** Browser shim for `node:crypto`: synchronous SHA-256, since Web Crypto is asynchronous. */
import type * as original from "node:crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import type { Narrowed } from "./narrowed.ts";

type Hash = (name: string, data: string | Uint8Array, encoding?: "hex" | "base64") => string;

export const hash: Narrowed<typeof original.hash, Hash> = (name, data, encoding = "hex") => {
  if (name !== "sha256") throw new Error(`No ${name} in a page.`);
  return Buffer.from(sha256(typeof data === "string" ? new TextEncoder().encode(data) : data)).toString(encoding);
};
