/** What `import "resonance-sim/formats"` finds, like `protocol.mjs`. */
import { required } from "./bundle/bundled.mjs";
import { complaintOfOldNode } from "./bundle/old-node.mjs";

const complaint = complaintOfOldNode("resonance-sim");
if (complaint !== undefined) throw new Error(complaint);

export const {
  ask,
  blockI8,
  blockQ4,
  cache,
  critique,
  decodeEvent,
  decodeFrame,
  decodePointEvent,
  DTYPE,
  encodeEvent,
  encodeFrame,
  encodePointEvent,
  EventError,
  f16Slice,
  FrameError,
  heart,
  i8Slice,
  MODALITY,
  readMessage,
  scaledQ4,
  spaceHash32,
  sparseSlice,
  sync,
  tensorValues,
  think,
  TYPE,
  VectorError,
  vectorPackings,
} = required("src/formats.ts");
