/**
 * Process-wide cache of Procrustes solutions: 1000 anchors of 384 dimensions take a third of a second or more. It is keyed by the content
 * of both anchor sets, so results are unchanged. Each node is still charged the simulated work.
 */
import { xxh3Hex } from "../../../../models/base/hashes.ts";
import type { PointSet } from "./procrustes.ts";
import { type Alignment, type ProcrustesOptions, procrustes } from "./procrustes.ts";

/** LRU capacity; a 384-dimensional solution takes 1.2 MB. */
const CACHE_SIZE = 64;
const cache = new Map<string, Alignment>();

/**
 * {@link procrustes}, cached.
 * @throws AlignmentError
 */
export function cachedProcrustes(a: PointSet, b: PointSet, options: ProcrustesOptions): Alignment {
  const key = cacheKey(a, b, options);
  const alignment = cache.get(key) ?? procrustes(a, b, options);
  cache.delete(key);
  cache.set(key, alignment);
  if (cache.size > CACHE_SIZE) cache.delete(cache.keys().next().value!);
  return alignment;
}

function cacheKey(a: PointSet, b: PointSet, { scaling, precision }: ProcrustesOptions): string {
  const hashes = [a, b].map(({ values }) => xxh3Hex([new Uint8Array(Float64Array.from(values).buffer)]));
  return `${a.count}x${a.dimensions}/${b.count}x${b.dimensions}/${hashes}/${scaling}/${precision}`;
}
