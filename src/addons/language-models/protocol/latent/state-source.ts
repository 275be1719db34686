/** The states that nodes send: recorded or synthetic ones. */
import { bits32, deriveKey, normals, type RngKey } from "../../../../../models/base/random.ts";
import { encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import type { LatentState } from "./latent-state.ts";
import { FLOAT16_BYTES } from "./quantisation.ts";
import type { Recording } from "./recording.ts";

export interface StateSource {
  /** A node's state for the sample with this ordinal and timestamp. */
  create(origin: string, ordinal: number, timestampMs: number): Pick<LatentState, "f16Bytes" | "firstRow">;
  /** The elements of a state before they were rounded on the way. */
  original(state: LatentState): Uint8Array;
}

/** Every node sends the rows in order, and starts again after the last. The last state has the rows that are left. */
export function recordedStates({ rows, dimensions, f16Bytes }: Recording, tokens: number): StateSource {
  const rowBytes = dimensions * FLOAT16_BYTES;
  const stateAt = (row: number) => f16Bytes.slice(row * rowBytes, (row + tokens) * rowBytes);
  return {
    create(_origin, ordinal) {
      const firstRow = (ordinal % Math.ceil(rows / tokens)) * tokens;
      return { f16Bytes: stateAt(firstRow), firstRow };
    },
    original: ({ firstRow = 0 }) => stateAt(firstRow),
  };
}

/** Our choice: the smallest pool; each thousand elements take 0.25 ms to draw. */
const POOL_ELEMENTS_MIN = 8192;

interface SyntheticOptions {
  /** The network's, so that states are reproducible. */
  readonly key: RngKey;
  /** Per state. */
  readonly elements: number;
  /** The most that a frame holds. */
  readonly frameElements: number;
  /** Whether `original` is needed. A state is then seeded by its timestamp, which the gateway knows. */
  readonly isRounded: boolean;
}

/** Gaussian states, each from its own offset in one cyclic pool. The pool is longer than a frame, so zstd finds no repetition. */
export function syntheticStates({ key, elements, frameElements, isRounded }: SyntheticOptions): StateSource {
  const statesKey = deriveKey(key, "states");
  const poolElements = Math.max(POOL_ELEMENTS_MIN, Math.min(elements, frameElements + 1));
  const pool = encodeFloat16(normals(statesKey, 0, poolElements));
  const draw = (origin: string, counter: number): Uint8Array => {
    const f16Bytes = new Uint8Array(elements * FLOAT16_BYTES);
    let from = (bits32(deriveKey(statesKey, origin), counter) % poolElements) * FLOAT16_BYTES;
    for (let at = 0; at < f16Bytes.length; from = 0) {
      const piece = pool.subarray(from, from + f16Bytes.length - at);
      f16Bytes.set(piece, at);
      at += piece.length;
    }
    return f16Bytes;
  };
  return {
    create: (origin, ordinal, timestampMs) => ({ f16Bytes: draw(origin, isRounded ? timestampMs : ordinal) }),
    original: ({ origin, timestampMs }) => draw(origin, timestampMs),
  };
}
