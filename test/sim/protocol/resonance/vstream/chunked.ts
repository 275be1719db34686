/** Content for streams. */
import type { FrameType } from "../../../../../sim/protocol/resonance/vframe/frame-format.ts";
import type { Message } from "../../../../../sim/protocol/resonance/vframe/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/vframe/tensor.ts";

/** Bytes as messages. @param type what the bytes are, e.g. a Cache */
export function chunked(bytes: Uint8Array, type: FrameType, chunkBytes: number): readonly Message[] {
  return Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, i) => ({
    type,
    slices: [byteSlice(bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes))],
  }));
}
