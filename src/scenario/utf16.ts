/** Our choice. */
const SAMPLE_BYTES = 65_536;

/**
 * Detects UTF-16 by its byte order mark (Windows PowerShell 5 writes one with `>`), or else by zero bytes: UTF-8 text has none, while in
 * UTF-16 every ASCII character has one on the same side.
 */
export function detectUtf16(bytes: Uint8Array): "utf16le" | "utf16be" | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf16be";
  const zeros = [0, 0];
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  for (const [at, byte] of sample.entries()) if (byte === 0) zeros[at % 2]++;
  const [even, odd] = zeros as [number, number];
  // A few characters have their zero on the other side.
  if (Math.min(even, odd) * 10 > Math.max(even, odd) || Math.max(even, odd) * 4 < sample.length) return undefined;
  return odd > even ? "utf16le" : even > odd ? "utf16be" : undefined;
}
