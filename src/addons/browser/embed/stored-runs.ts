/** The text in which a page carries its sweep's runs, so that "What if?" need not simulate its baseline. */
import type { ResultCache } from "../../../study/store/memory-store.ts";

/** The name of that part of a page. */
export const RUNS_PART = "runs";

/** JSON has no infinity, which is the time to an event that never came. NaN becomes `null`, which stores read alike. */
export function encodeRuns(runs: ReadonlyMap<string, object>): string {
  const isInfinite = (value: unknown): boolean => typeof value === "number" && Math.abs(value) === Infinity;
  return JSON.stringify([...runs], (_, value) => (isInfinite(value) ? { infinity: Math.sign(value) } : value));
}

/** Reads the output of {@link encodeRuns}. */
export function decodeRuns(text: string): ResultCache {
  return new Map(JSON.parse(text, (_, value) => (value?.infinity ? value.infinity * Infinity : value)));
}
