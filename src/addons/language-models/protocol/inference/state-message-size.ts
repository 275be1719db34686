/** Size of messages with hidden states, by precision and format. */
import { normals, type RngKey } from "../../../../../models/base/random.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { decodeFloat16, encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { MODALITY, type Slice } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { type TensorSlices, think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { sliceValues, sparseSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { type Precision, quantise } from "../latent/quantisation.ts";

export const FORMATS = ["v-frame", "tensor", "json"] as const;
export type Format = (typeof FORMATS)[number];

export interface StateEncoding {
  readonly states: Precision | "sparse";
  readonly format: Format;
  /** For `sparse`, the fraction of elements kept. */
  readonly kept: number;
}

/** Size of the header that identifies a message. */
export const HEADER_BYTES = 16;

/** A typical HTTP request header for JSON transfer; the response is empty. */
const HTTP_HEAD =
  "POST /forward HTTP/1.1\r\nHost: 192.168.178.20:8000\r\nContent-Type: application/json\r\nContent-Length: 1000000\r\nConnection: keep-alive\r\n\r\n";

/**
 * Returns a function from token count to message bytes. It encodes one Gaussian state and scales linearly.
 * @param width hidden state dimension
 * @throws RangeError if a state does not fit a V-Frame
 */
export function createStateSizer(key: RngKey, width: number, encoding: StateEncoding): (tokens: number) => number {
  const f16Bytes = encodeFloat16(normals(key, 0, width));
  const tensor = encoding.states === "sparse" ? sparsify(f16Bytes, encoding.kept) : quantise(f16Bytes, encoding.states);
  if (encoding.format === "v-frame") {
    const bytes = encodeStateFrame(tensor).length;
    return (tokens) => tokens * bytes;
  }
  const slices: readonly Slice[] = "payload" in tensor ? [tensor] : tensor;
  if (encoding.format === "json") {
    const bytes = sumBy(slices, (slice) => JSON.stringify(Array.from(sliceValues(slice))).length);
    return (tokens) => HTTP_HEAD.length + tokens * bytes;
  }
  const bytes = sumBy(slices, ({ payload }) => payload.length);
  return (tokens) => HEADER_BYTES + tokens * bytes;
}

/** Keeps the largest elements and zeroes the rest. */
function sparsify(f16Bytes: Uint8Array, density: number): Slice {
  const values = decodeFloat16(f16Bytes);
  const magnitudes = values.map(Math.abs).sort();
  const cutoff = magnitudes[Math.floor((1 - density) * magnitudes.length)] ?? 0;
  return sparseSlice(values.map((value) => (Math.abs(value) < cutoff ? 0 : value)));
}

function encodeStateFrame(tensor: TensorSlices): Uint8Array {
  try {
    return encodeFrame({ ...think(tensor), streamId: 1, frameSeq: 0n, spaceHash32: 0, modality: MODALITY.mixed });
  } catch (error) {
    if (error instanceof FrameError && error.fault === "too-long")
      throw new RangeError("a hidden state that fits no V-Frame");
    throw error;
  }
}
