/** Canonical JSON and hashes of plain data, independent of key order. */
import { sha256Hex } from "../../run/store/sha256.ts";

/** 128 bits, enough to rule out collisions. */
const DIGITS = 32;

/** Serialises with sorted keys, omitting `undefined` members. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map((item) => canonicalJson(item ?? null)).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const members = Object.entries(value)
    .filter(([, member]) => member !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${members.map(([key, member]) => `${JSON.stringify(key)}:${canonicalJson(member)}`).join(",")}}`;
}

/** Hashes plain data to 32 hexadecimal digits. */
export function hashData(value: unknown): string {
  return sha256Hex(canonicalJson(value)).slice(0, DIGITS);
}
