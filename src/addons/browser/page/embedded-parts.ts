/** Reads the gzipped parts embedded in a page. */
import { decodeBase85 } from "../embed/base85.ts";

/** Links and early clicks may be handled before the document is fully parsed. */
export const documentReady = new Promise<void>((resolve) => {
  if (document.readyState !== "loading") resolve();
  else document.addEventListener("DOMContentLoaded", () => resolve(), { once: true });
});

/** Whether the parsed page has a part of this name. */
export const hasEmbeddedPart = (name: string): boolean => document.getElementById(`packed-${name}`) !== null;

/**
 * Decompresses a part by name: see `pack.ts`.
 * @throws {Error} if the page has no such part
 */
export async function readEmbeddedPart(name: string): Promise<string> {
  await documentReady;
  const packed = document.getElementById(`packed-${name}`)?.textContent;
  if (packed === undefined) throw new Error(`This page does not contain the part "${name}".`);
  const stream = new Blob([decodeBase85(packed)]).stream().pipeThrough(new DecompressionStream("gzip"));
  return await new Response(stream).text();
}
