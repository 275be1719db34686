/**
 * Cache-aligned per-node storage: a node's eight numbers share one cache line, where separate columns would touch eight. This matters at
 * 100,000 nodes, which exceed the CPU's near caches.
 */

/** A node's numbers start at index `node << LINE_BITS`. */
export const LINE_BITS = 3;
const LINE_NUMBERS = 8;
const NUMBER_BYTES = 8;
/** Aligns the first line: glibc's large blocks start 16 bytes into a page. */
const PADDING = 48;

/** Allocates `numbers` zeroed doubles per node. Integers can be stored through a view of the same buffer. */
export function allocateCacheLines(nodes: number, numbers = LINE_NUMBERS): Float64Array<ArrayBuffer> {
  return new Float64Array(new ArrayBuffer(PADDING + nodes * numbers * NUMBER_BYTES), PADDING);
}
