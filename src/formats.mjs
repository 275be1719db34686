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
  decodeEvent,
  decodeFrame,
  encodeEvent,
  encodeFrame,
  EventError,
  f16Slice,
  FrameError,
  i8Slice,
  MODALITY,
  readMessage,
  scaledQ4,
  spaceHash32,
  sync,
  tensorValues,
  think,
  VectorError,
  vectorPackings,
} = required("src/formats.ts");
