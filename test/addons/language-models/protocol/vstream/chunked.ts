/** Content for streams. */
import { concatBytes } from "../../../../../models/base/bytes.ts";
import type { FrameType } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { Message } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import type { StreamReceiver } from "../../../../../src/addons/language-models/protocol/vstream/receiver.ts";

/** Splits bytes into messages. @param type the frame type, e.g. Cache */
export function chunked(bytes: Uint8Array, type: FrameType, chunkBytes: number): readonly Message[] {
  return Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, i) => ({
    type,
    slices: [byteSlice(bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes))],
  }));
}

/** The concatenated payloads of a complete stream. */
export function contentOf(receiver: StreamReceiver): Uint8Array {
  return concatBytes(receiver.frames().flatMap(({ slices }) => slices.map(({ payload }) => payload)));
}
