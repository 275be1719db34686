/**
 * Forward error correction over encoded frames, encrypted or not. Recovery yields the exact lost bytes, which their CRC verifies. A shard
 * is a frame prefixed with its length (u32, little-endian).
 */

import type { Parity } from "./control-frames.ts";
import { parityShards, recoverShards, SHARDS_MAX } from "./reed-solomon.ts";
import { StreamError } from "./stream-error.ts";

const LENGTH_BYTES = 4;

export interface ParityPlan {
  /** Data frames per block. */
  readonly data: number;
  /** Parity frames per block, and hence tolerated losses. */
  readonly parity: number;
}

function toShard(wire: Uint8Array): Uint8Array {
  const shard = new Uint8Array(LENGTH_BYTES + wire.length);
  new DataView(shard.buffer).setUint32(0, wire.length, true);
  shard.set(wire, LENGTH_BYTES);
  return shard;
}

/** Computes the parity of a block that starts at sequence number `first`. */
export function computeParity(first: number, wires: readonly Uint8Array[], parity: number): readonly Parity[] {
  const shards = parityShards(wires.map(toShard), parity);
  return shards.map((shard, index) => ({ first, count: wires.length, index, shard }));
}

/** The parity received for a block. */
export interface ParityBlock {
  readonly first: number;
  readonly count: number;
  /** By their index; all of one length. */
  readonly shards: Map<number, Uint8Array>;
}

/** @throws StreamError `bad-control` if the parity is invalid or inconsistent with the block */
export function requireParity({ first, count, index, shard }: Parity, block: ParityBlock | undefined): void {
  const fits = count >= 1 && index + count < SHARDS_MAX && shard.length > LENGTH_BYTES;
  const length = block && [...block.shards.values()][0]?.length;
  const isConsistent =
    block === undefined || (block.count === count && (length === undefined || length === shard.length));
  if (fits && isConsistent) return;
  throw new StreamError(
    "bad-control",
    `Parity ${index} of ${count} frames starting at ${first} does not match the others.`,
  );
}

/**
 * Recovers a block's lost frames; empty if too many are lost or the parity does not match.
 * @param held looks up a received frame
 */
export function recoverFrames(
  block: ParityBlock,
  held: (seq: number) => Uint8Array | undefined,
): readonly Uint8Array[] {
  const wires = Array.from({ length: block.count }, (_, i) => held(block.first + i));
  const lost = wires.filter((wire) => wire === undefined).length;
  if (lost === 0 || lost > block.shards.size) return [];
  const [firstShard] = block.shards.values();
  if (wires.some((wire) => wire !== undefined && LENGTH_BYTES + wire.length > firstShard.length)) return [];
  const data = wires.map((wire) => wire && toShard(wire));
  return [...recoverShards(data, block.shards).values()].flatMap((shard) => {
    const length = new DataView(shard.buffer).getUint32(0, true);
    return length <= shard.length - LENGTH_BYTES ? [shard.slice(LENGTH_BYTES, LENGTH_BYTES + length)] : [];
  });
}
