/** A cache that decodes each frame once, however many nodes receive it. */

/** Keys under which the cache and its result are stored on a frame. */
const CACHE_OWNER = Symbol("memo");
const CACHED_RESULT = Symbol("answer");

type CachingBytes = Uint8Array & { [CACHE_OWNER]?: object; [CACHED_RESULT]?: unknown };
type ErrorKind<E> = new (...values: never[]) => E;

/** Calls `read` and returns an error of this kind in place of its result. Other errors propagate. */
export function resultOrError<I, R, E>(kind: ErrorKind<E>, read: (input: I) => R, input: I): R | E {
  try {
    return read(input);
  } catch (error) {
    if (error instanceof kind) return error;
    throw error;
  }
}

/**
 * Stores the decoder's result as a property of the immutable frame. That is several times faster than a WeakMap and adds no GC work.
 * Results are the same as without the cache.
 */
export class DecodeCache<M extends object, E extends Error> {
  readonly #decode: (frame: Uint8Array) => M;
  readonly #errorKind: ErrorKind<E>;

  /** @param errorKind the class of errors that are cached as results; others propagate */
  constructor(decode: (frame: Uint8Array) => M, errorKind: ErrorKind<E>) {
    this.#decode = decode;
    this.#errorKind = errorKind;
  }

  /** The decoded frame, or the decoding error. */
  decodeOrError(frame: Uint8Array): M | E {
    const bytes: CachingBytes = frame;
    if (bytes[CACHE_OWNER] === this) return bytes[CACHED_RESULT] as M | E;
    const result = resultOrError(this.#errorKind, this.#decode, frame);
    this.prime(frame, result);
    return result;
  }

  /** The decoded frame; `undefined` on error. */
  tryDecode(frame: Uint8Array): M | undefined {
    const result = this.decodeOrError(frame);
    return result instanceof Error ? undefined : result;
  }

  /** Stores a known result for a frame. */
  prime(frame: CachingBytes, result: M | E): void {
    frame[CACHE_OWNER] = this;
    frame[CACHED_RESULT] = result;
  }
}
