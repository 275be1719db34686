/** Splitting and reassembly of anchor sets. Each chunk is one datagram, so that lost ones can be requested by index. */
import { missingRanges, type Range } from "../ranges.ts";
import { AlignmentError } from "./procrustes.ts";

/** Frame overhead: header, one one-dimensional slice, CRC. */
export const ANCHOR_FRAME_BYTES = 43;
const FLOAT16_BYTES = 2;
/** Our choice: 64 MiB of float16, far above 1000 × 4096. */
export const ANCHOR_COMPONENTS_MAX = 33_554_432;

export interface AnchorPlan {
  readonly count: number;
  readonly dimensions: number;
  /** Components per frame: whole anchors if one fits. The last frame has the remainder. */
  readonly chunkComponents: number;
  readonly chunks: number;
  /** 2 for float16, 1 for signed bytes. */
  readonly componentBytes: number;
}

/**
 * Plans the chunks of a float16 anchor set.
 * @param frameBytes the longest frame
 * @throws AlignmentError `bad-plan`
 */
export function anchorPlan(count: number, dimensions: number, frameBytes: number): AnchorPlan {
  return buildPlan(count, dimensions, frameBytes, FLOAT16_BYTES, (maxComponents) =>
    maxComponents < dimensions ? splitAnchor(dimensions, maxComponents) : maxComponents - (maxComponents % dimensions),
  );
}

/**
 * Plans the chunks of a stored int8 set. Frames are filled completely, since no anchor needs encoding first.
 * @throws AlignmentError `bad-plan`
 */
export function storedAnchorPlan(count: number, dimensions: number, frameBytes: number): AnchorPlan {
  return buildPlan(count, dimensions, frameBytes, 1, (maxComponents) => maxComponents);
}

function buildPlan(
  count: number,
  dimensions: number,
  frameBytes: number,
  componentBytes: number,
  chunkSizeFor: (maxComponents: number) => number,
): AnchorPlan {
  const maxComponents = Math.floor((frameBytes - ANCHOR_FRAME_BYTES) / componentBytes);
  const components = count * dimensions;
  if (!(count >= 1 && dimensions >= 1 && maxComponents >= 1 && components <= ANCHOR_COMPONENTS_MAX))
    throw new AlignmentError(
      "bad-plan",
      `${count} × ${dimensions} anchors do not fit in frames of ${frameBytes} bytes.`,
    );
  const chunkComponents = chunkSizeFor(maxComponents);
  return { count, dimensions, chunkComponents, chunks: Math.ceil(components / chunkComponents), componentBytes };
}

/** Splits an anchor into equal parts if possible; otherwise fills frames across anchors. */
function splitAnchor(dimensions: number, maxComponents: number): number {
  const parts = Math.ceil(dimensions / maxComponents);
  return dimensions % parts === 0 ? dimensions / parts : maxComponents;
}

/** A chunk's components, [first, end). */
export function chunkSpan(plan: AnchorPlan, chunk: number): { readonly first: number; readonly end: number } {
  const first = chunk * plan.chunkComponents;
  return { first, end: Math.min(plan.count * plan.dimensions, first + plan.chunkComponents) };
}

/** A chunk's part of a whole set, as a view. */
export function chunkBytes(plan: AnchorPlan, set: Uint8Array, chunk: number): Uint8Array {
  const { first, end } = chunkSpan(plan, chunk);
  return set.subarray(first * plan.componentBytes, end * plan.componentBytes);
}

/** The anchors that a chunk overlaps, [first, end). */
export function chunkRows(plan: AnchorPlan, chunk: number): { readonly first: number; readonly end: number } {
  const { first, end } = chunkSpan(plan, chunk);
  return { first: Math.floor(first / plan.dimensions), end: Math.ceil(end / plan.dimensions) };
}

/** Bytes of all frames of a set. */
export function planBytes({ count, dimensions, chunks, componentBytes }: AnchorPlan): number {
  return chunks * ANCHOR_FRAME_BYTES + count * dimensions * componentBytes;
}

/** The anchor bytes, and in `held` a received flag per chunk. */
export type AnchorCollectionState = { readonly bytes: Uint8Array; readonly held: Uint8Array };

/** Reassembles an anchor set from chunks in any order, ignoring duplicates. */
export class AnchorCollection {
  readonly #plan: AnchorPlan;
  readonly #expected: Uint8Array | undefined;
  #bytes: Uint8Array;
  readonly #received: Uint8Array;
  #missingCount: number;

  /**
   * @param state a saved {@link state} of the same plan
   * @param expected the set that is likely to arrive. It is shared until a chunk differs, which saves a copy per node.
   */
  constructor(plan: AnchorPlan, state?: AnchorCollectionState, expected?: Uint8Array) {
    this.#plan = plan;
    this.#expected = expected;
    this.#bytes = expected ?? new Uint8Array(plan.count * plan.dimensions * plan.componentBytes);
    this.#received = new Uint8Array(plan.chunks);
    this.#missingCount = plan.chunks;
    for (let chunk = 0; chunk < plan.chunks; chunk++)
      if (state?.held[chunk] === 1) this.addChunk(chunk, chunkBytes(plan, state.bytes, chunk));
  }

  get state(): AnchorCollectionState {
    const bytes = this.#bytes.slice();
    for (const chunk of this.missingChunks()) chunkBytes(this.#plan, bytes, chunk).fill(0);
    return { bytes, held: this.#received.slice() };
  }

  get isComplete(): boolean {
    return this.#missingCount === 0;
  }

  /** @returns whether it is a chunk of this set that was missing */
  addChunk(chunk: number, bytes: Uint8Array): boolean {
    if (!(Number.isInteger(chunk) && chunk >= 0 && chunk < this.#plan.chunks) || this.#received[chunk] === 1)
      return false;
    const { first, end } = chunkSpan(this.#plan, chunk);
    if (bytes.length !== (end - first) * this.#plan.componentBytes) return false;
    const offset = first * this.#plan.componentBytes;
    if (!containsAt(this.#bytes, offset, bytes)) {
      if (this.#bytes === this.#expected) this.#bytes = this.#bytes.slice();
      this.#bytes.set(bytes, offset);
    }
    this.#received[chunk] = 1;
    this.#missingCount--;
    return true;
  }

  missing(): readonly Range[] {
    const held = [...this.#received.keys()].filter((chunk) => this.#received[chunk] === 1);
    return missingRanges(held, this.#plan.chunks);
  }

  /** The chunks of {@link missing}, one by one. */
  missingChunks(): number[] {
    const chunks: number[] = [];
    for (let chunk = 0; chunk < this.#received.length; chunk++) if (this.#received[chunk] === 0) chunks.push(chunk);
    return chunks;
  }

  /** The bytes of all anchors, valid for the chunks received. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }
}

function containsAt(whole: Uint8Array, offset: number, part: Uint8Array): boolean {
  for (let i = 0; i < part.length; i++) if (whole[offset + i] !== part[i]) return false;
  return true;
}
