import { hash } from "node:crypto";

/** Returns the hexadecimal SHA-256 of bytes or of UTF-8 text. */
export function sha256Hex(content: string | Uint8Array): string {
  return hash("sha256", content);
}
