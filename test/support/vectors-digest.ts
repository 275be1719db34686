/** A digest of the sentence encoder's vectors, which must be the same on every machine and Node.js version. */
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openEncoder } from "../../src/addons/text/neural/open-encoder.ts";

export const VECTORS_DIGEST = "1d9086f615835895";

/** Two of the texts have the same number of tokens, and are therefore encoded in one batch. */
export const TEXTS = ["Bearing 3 is too hot.", "The third bearing overheats.", "Pump 2 is too loud.", "Öl 🔥"];

/** The truncated SHA-256 of all vector components. */
export async function vectorsDigest(texts: readonly string[] = TEXTS): Promise<string> {
  const cache = mkdtempSync(join(tmpdir(), "vectors-"));
  try {
    const hash = createHash("sha256");
    const encoder = await openEncoder("use-lite", { cache });
    for (const { buffer } of await encoder.vectorsOf(texts)) hash.update(new Uint8Array(buffer));
    return hash.digest("hex").slice(0, 16);
  } finally {
    rmSync(cache, { recursive: true });
  }
}
