/** Limits of reassembly (RFC 4944 §5.3), which accepts fragments in any order and with duplicates, in bounded memory. */

import { arenaBytes } from "../../base/arena.ts";
import { concatBytes } from "../../base/bytes.ts";
import { SixlowpanError } from "./error.ts";
import { sourcePacket, type Fragment, OFFSET_UNIT_BYTES, parseFragment } from "./fragment.ts";
import { headerLengths } from "./iphc.ts";

export interface ReassemblyLimits {
  /** Maximum concurrent reassemblies; fragments of further packets are dropped. */
  readonly packets: number;
  /** Time from a packet's first fragment after which a new packet may evict it. */
  readonly timeoutUs: number;
}

/**
 * As in Contiki-NG's sicslowpan.c: SICSLOWPAN_REASS_CONTEXTS, and SICSLOWPAN_REASS_MAXAGE (8 sixteenths of a second). There, too, a packet
 * expires only when a new one starts.
 */
export const REASSEMBLY_DEFAULTS: ReassemblyLimits = { packets: 2, timeoutUs: 500_000 };

/** A fragment's range in the uncompressed packet, and its data. */
interface Piece {
  readonly start: number;
  readonly end: number;
  readonly data: Uint8Array;
}

interface PartialPacket {
  readonly from: number;
  readonly size: number;
  readonly tag: number;
  readonly startedUs: number;
  /** Non-overlapping. */
  readonly pieces: Piece[];
  received: number;
  /** The packet that all fragments so far came from, if known. */
  source: Uint8Array | undefined;
}

export class Reassembler {
  readonly #limits: ReassemblyLimits;
  #partials: PartialPacket[] = [];

  constructor(limits: ReassemblyLimits = REASSEMBLY_DEFAULTS) {
    this.#limits = limits;
  }

  /** Number of incomplete packets. */
  get pending(): number {
    return this.#partials.length;
  }

  /**
   * Processes a frame's payload.
   * @returns the complete compressed packet, or `undefined` while fragments are missing
   * @throws SixlowpanError only
   */
  accept(from: number, frame: Uint8Array, nowUs: number): Uint8Array | undefined {
    if (frame.length === 0) throw new SixlowpanError("truncated", "A frame is empty.");
    const fragment = parseFragment(frame);
    if (fragment === undefined) return frame;
    const source = sourcePacket(frame);
    // Frame buffers are reused, so copy the data unless the frame came directly from `fragment`.
    const piece = toPiece(fragment, source === undefined);
    const partial = this.#partialOf(from, fragment, nowUs, source);
    if (partial === undefined) return undefined;
    if (!addPiece(partial, piece, source)) {
      // An inconsistent overlap discards the earlier fragments and starts again (RFC 4944 §5.3).
      this.#remove(partial);
      const fresh = this.#partialOf(from, fragment, nowUs, source);
      if (fresh !== undefined) addPiece(fresh, piece, source);
      return undefined;
    }
    if (partial.received < partial.size) return undefined;
    this.#remove(partial);
    return assemblePacket(partial);
  }

  /** Discards packets that have timed out. */
  expire(nowUs: number): void {
    if (this.#partials.length === 0) return;
    this.#partials = this.#partials.filter(({ startedUs }) => nowUs - startedUs < this.#limits.timeoutUs);
  }

  #partialOf(
    from: number,
    { size, tag }: Fragment,
    nowUs: number,
    source: Uint8Array | undefined,
  ): PartialPacket | undefined {
    for (const p of this.#partials) if (p.from === from && p.tag === tag && p.size === size) return p;
    this.expire(nowUs);
    if (this.#partials.length >= this.#limits.packets) return undefined;
    const fresh: PartialPacket = { from, size, tag, startedUs: nowUs, pieces: [], received: 0, source };
    this.#partials.push(fresh);
    return fresh;
  }

  #remove(partial: PartialPacket): void {
    this.#partials.splice(this.#partials.indexOf(partial), 1);
  }
}

function toPiece({ size, offset, isFirst, data }: Fragment, isCopied: boolean): Piece {
  const { compressed, uncompressed } = isFirst ? headerLengths(data) : { compressed: 0, uncompressed: 0 };
  const start = offset * OFFSET_UNIT_BYTES;
  const end = start + uncompressed + data.length - compressed;
  if (end > size || (end < size && end % OFFSET_UNIT_BYTES !== 0))
    throw new SixlowpanError("bad-fragment", `A fragment of bytes ${start} to ${end} is no part of ${size}.`);
  return { start, end, data: isCopied ? data.slice() : data };
}

/** Returns false if the piece overlaps a different one. Duplicates are ignored. */
function addPiece(partial: PartialPacket, piece: Piece, source: Uint8Array | undefined): boolean {
  const { start, end } = piece;
  for (const other of partial.pieces) {
    if (other.start === start && other.end === end) return true;
    if (other.start < end && other.end > start) return false;
  }
  partial.pieces.push(piece);
  partial.received += end - start;
  if (partial.source !== source) partial.source = undefined;
  return true;
}

/** The first piece starts with the compressed header, so concatenation gives the packet. */
function assemblePacket({ pieces, source }: PartialPacket): Uint8Array {
  if (source !== undefined) return source;
  const inOrder = pieces.sort((a, b) => a.start - b.start).map(({ data }) => data);
  return concatBytes(inOrder, arenaBytes);
}
