import type { Frame } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";

export const unhex = (text: string) => Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
export const hexOf = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

/** A frame with these fields, the others small. */
export function frameOf(fields: Partial<Frame>): Frame {
  return { type: 0, streamId: 7, frameSeq: 3n, spaceHash32: 0x9219_be0a, modality: 0, slices: [], ...fields };
}
