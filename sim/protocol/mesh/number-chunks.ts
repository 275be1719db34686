/**
 * Many short lists of positive integers in shared pages. A list is a chain of eight-word chunks: a link to the next older chunk and up to
 * seven numbers. Only the newest chunk may be partly filled.
 * The owner stores a list's newest chunk ({@link NO_CHUNK} if empty) and its length.
 */

export const NO_CHUNK = 0;
/** Returned by {@link ChunkedIntLists.remove} if the number is absent. */
export const NOT_FOUND = -1;

const WORDS = 8;
const WORDS_BITS = 3;
/** Numbers in a chunk; its first word is the link. */
const CHUNK_CAPACITY = WORDS - 1;
/** Our choice: 32 KB pages. */
const PAGE_BITS = 10;
const PAGE = 1 << PAGE_BITS;

export class ChunkedIntLists {
  readonly #pages: Int32Array[] = [];
  /** Chunk 0 is reserved. */
  #used = 1;
  #free = NO_CHUNK;

  /**
   * Appends a number.
   * @returns the list's newest chunk
   */
  push(chunk: number, length: number, number: number): number {
    const filled = length % CHUNK_CAPACITY;
    const youngest = filled === 0 ? this.#allocate(chunk) : chunk;
    this.#pageOf(youngest)[startOf(youngest) + filled + 1] = number;
    return youngest;
  }

  /**
   * Removes a number.
   * @returns the list's newest chunk, or {@link NOT_FOUND}
   */
  remove(chunk: number, length: number, number: number): number {
    if (!this.#contains(chunk, length, number)) return NOT_FOUND;
    // Shift the newer numbers down by one.
    const filled = headChunkLength(length);
    let younger = 0;
    for (let at = chunk, index = filled; ; at = this.#olderThan(at), index = CHUNK_CAPACITY) {
      const page = this.#pageOf(at);
      const start = startOf(at);
      for (; index > 0; index--) {
        const here = page[start + index];
        page[start + index] = younger;
        if (here === number) return filled > 1 ? chunk : this.#release(chunk);
        younger = here;
      }
    }
  }

  /** The oldest number of a list that is not empty. */
  oldest(chunk: number): number {
    let at = chunk;
    for (let older = this.#olderThan(at); older !== NO_CHUNK; older = this.#olderThan(at)) at = older;
    return this.#pageOf(at)[startOf(at) + 1];
  }

  /** All numbers, oldest first. */
  numbers(chunk: number, length: number): number[] {
    const found: number[] = [];
    for (let at = chunk, index = headChunkLength(length); at !== NO_CHUNK; at = this.#olderThan(at), index = CHUNK_CAPACITY) {
      for (; index > 0; index--) found.push(this.#pageOf(at)[startOf(at) + index]);
    }
    return found.reverse();
  }

  /** Frees a whole list. */
  drop(chunk: number): void {
    for (let at = chunk; at !== NO_CHUNK; ) at = this.#release(at);
  }

  /** A plain loop is several times faster than the built-in search. */
  #contains(chunk: number, length: number, number: number): boolean {
    for (let at = chunk, index = headChunkLength(length); at !== NO_CHUNK; at = this.#olderThan(at), index = CHUNK_CAPACITY) {
      const page = this.#pageOf(at);
      const start = startOf(at);
      for (; index > 0; index--) if (page[start + index] === number) return true;
    }
    return false;
  }

  #allocate(older: number): number {
    let chunk = this.#free;
    if (chunk === NO_CHUNK) {
      chunk = this.#used++;
      if (chunk >> PAGE_BITS === this.#pages.length) this.#pages.push(new Int32Array(PAGE * WORDS));
    } else this.#free = this.#olderThan(chunk);
    this.#pageOf(chunk)[startOf(chunk)] = older;
    return chunk;
  }

  /** @returns the next older chunk */
  #release(chunk: number): number {
    const older = this.#olderThan(chunk);
    this.#pageOf(chunk)[startOf(chunk)] = this.#free;
    this.#free = chunk;
    return older;
  }

  #olderThan(chunk: number): number {
    return this.#pageOf(chunk)[startOf(chunk)];
  }

  #pageOf(chunk: number): Int32Array {
    return this.#pages[chunk >> PAGE_BITS];
  }
}

function startOf(chunk: number): number {
  return (chunk & (PAGE - 1)) << WORDS_BITS;
}

function headChunkLength(length: number): number {
  return length === 0 ? 0 : ((length - 1) % CHUNK_CAPACITY) + 1;
}
