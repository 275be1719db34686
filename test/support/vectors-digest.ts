/** A digest of vectors that the sentence encoder gives: the same on every machine and Node. */
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openEncoder } from "../../src/addons/text/neural/open-encoder.ts";

export const VECTORS_DIGEST = "1d9086f615835895";

/** Two of them have as many pieces, and are computed together. */
export const TEXTS = ["Bearing 3 is too hot.", "The third bearing overheats.", "Pump 2 is too loud.", "Öl 🔥"];

/** SHA-256 of all components, in short. */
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
