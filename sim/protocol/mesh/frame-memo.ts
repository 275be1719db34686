/** A cache that decodes each frame once, however many nodes receive it. */

/** Keys under which the cache and its result are stored on a frame. */
const BY = Symbol("memo");
const ANSWER = Symbol("answer");

type Remembering = Uint8Array & { [BY]?: object; [ANSWER]?: unknown };
type ErrorKind<E> = new (...values: never[]) => E;

/**
 * Stores the decoder's result as a property of the immutable frame. That is several times faster than a WeakMap and adds no GC work.
 * Results are the same as without the cache.
 */
export class FrameMemo<M extends object, E extends Error> {
  readonly #decode: (frame: Uint8Array) => M;
  readonly #errorKind: ErrorKind<E>;

  /** @param errorKind the class of errors that are cached as results; others propagate */
  constructor(decode: (frame: Uint8Array) => M, errorKind: ErrorKind<E>) {
    this.#decode = decode;
    this.#errorKind = errorKind;
  }

  /** The decoded frame, or the decoding error. */
  look(frame: Uint8Array): M | E {
    const remembering: Remembering = frame;
    if (remembering[BY] === this) return remembering[ANSWER] as M | E;
    const answer = this.#decodeOnce(frame);
    this.teach(frame, answer);
    return answer;
  }

  /** The decoded frame; `undefined` on error. */
  messageIn(frame: Uint8Array): M | undefined {
    const answer = this.look(frame);
    return answer instanceof Error ? undefined : answer;
  }

  /** Stores a known result for a frame. */
  teach(frame: Remembering, answer: M | E): void {
    frame[BY] = this;
    frame[ANSWER] = answer;
  }

  #decodeOnce(frame: Uint8Array): M | E {
    try {
      return this.#decode(frame);
    } catch (error) {
      if (!(error instanceof this.#errorKind)) throw error;
      return error;
    }
  }
}
