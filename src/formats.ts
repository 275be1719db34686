/**
 * Entry point resonance-sim/formats: codecs for Resonance's semantic events, V-Frames and vectors. Malformed input throws
 * {@link EventError}, {@link FrameError} or {@link VectorError}. The schemas of both events are in `resonance-sim/proto/`.
 */
export { EventError } from "../sim/protocol/framework/event-error.ts";
export {
  decodeEvent,
  type EventContent,
  encodeEvent,
  type SemanticEvent,
} from "../sim/protocol/resonance/semantic-event.ts";
export { blockI8, blockQ4 } from "../sim/protocol/resonance/v-frames/block-scales.ts";
export { type DecodeOptions, decodeFrame } from "../sim/protocol/resonance/v-frames/decode.ts";
export { type EncodeOptions, encodeFrame } from "../sim/protocol/resonance/v-frames/encode.ts";
export { FrameError } from "../sim/protocol/resonance/v-frames/frame-error.ts";
export type { DecodedFrame, Frame, FrameHeader, Slice } from "../sim/protocol/resonance/v-frames/frame-format.ts";
export { MODALITY } from "../sim/protocol/resonance/v-frames/frame-format.ts";
export {
  ask,
  cache,
  type Message,
  type MessageView,
  readMessage,
  sync,
  type Tensor,
  tensorValues,
  think,
} from "../sim/protocol/resonance/v-frames/message.ts";
export { type EmbeddingSpace, spaceHash32 } from "../sim/protocol/resonance/v-frames/space-hash.ts";
export { f16Slice, i8Slice, scaledQ4 } from "../sim/protocol/resonance/v-frames/tensor.ts";
export { type Packing, VectorError } from "../sim/protocol/resonance/vector/packing.ts";
export { packings as vectorPackings } from "../sim/protocol/resonance/vector/packings.ts";
