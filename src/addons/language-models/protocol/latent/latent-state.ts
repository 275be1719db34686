/** Hidden states and KV caches: splitting into stream frames, and reassembly. */
import { concatBytes } from "../../../../../models/base/bytes.ts";
import { TAG_BYTES } from "../../../../../sim/protocol/resonance/v-frames/encryption.ts";
import {
  CRC_BYTES,
  type DecodedFrame,
  DIMENSION_BYTES,
  headerBytes,
  SLICE_HEAD_BYTES,
} from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import {
  cache,
  type Message,
  readMessage,
  type Tensor,
  think,
} from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import type { ParityPlan } from "../vstream/parity.ts";
import { dequantise, FLOAT16_BYTES, GROUP_BYTES, GROUP_ELEMENTS, type Precision, quantise } from "./quantisation.ts";

export type LatentState = {
  /** The originating node. */
  readonly origin: string;
  /** ms since the Unix epoch; with `origin`, identifies the state. */
  readonly timestampMs: number;
  /** Hops travelled so far. */
  readonly hops: number;
  /** The elements, as little-endian float16. */
  readonly f16Bytes: Uint8Array;
  /** The row of its first token, if it comes from a recording. */
  readonly firstRow?: number;
};

/** A parity frame's JSON: at most 5 digits, 3 and 3 in `{"method":"fec","first":…,"count":…,"index":…}`. */
const PARITY_JSON_BYTES = 56;
/** The length prefix of a shard. */
const SHARD_LENGTH_BYTES = 4;

/** The settings that determine how a state is split into frames. */
export interface ChunkPlan {
  /** The longest frame, bytes. */
  readonly frameBytes: number;
  readonly kind: "think" | "cache";
  readonly parity: ParityPlan | undefined;
  readonly seal: boolean;
}

/** Elements per frame, leaving room for a parity frame to wrap a whole data frame. */
export function chunkElements({ frameBytes, kind, parity, seal }: ChunkPlan, precision: Precision): number {
  const tensors = kind === "think" ? 1 : 2;
  const scaleSlices = precision === "f16" ? 0 : tensors;
  // A slice of scales has a second dimension.
  const overheadBytes = frameOverhead(tensors + scaleSlices) + scaleSlices * DIMENSION_BYTES;
  const tag = seal ? TAG_BYTES : 0;
  const parityBytes = parity === undefined ? 0 : frameOverhead(2) + PARITY_JSON_BYTES + SHARD_LENGTH_BYTES + tag;
  const payloadBytes = frameBytes - parityBytes - overheadBytes - tag;
  const elements = Math.floor((payloadBytes * GROUP_ELEMENTS) / GROUP_BYTES[precision]);
  return elements - (elements % (precision === "f16" ? tensors : tensors * GROUP_ELEMENTS));
}

/** Frames needed for a state of this many elements, and an upper bound for the bytes of all, including HEAD and TAIL. */
export function frameCounts(plan: ChunkPlan, elements: number, precision: Precision) {
  const data = Math.ceil(elements / chunkElements(plan, precision));
  const parity = plan.parity === undefined ? 0 : Math.ceil((data + 2) / plan.parity.data) * plan.parity.parity;
  return { data, parity, bytesMax: (data + 2 + parity) * plan.frameBytes };
}

/** Frame overhead with one-dimensional slices. */
function frameOverhead(slices: number): number {
  return headerBytes(slices) + slices * (SLICE_HEAD_BYTES + DIMENSION_BYTES) + CRC_BYTES;
}

/**
 * Splits a state into messages; for a cache, half of each is keys and half values. An odd element goes to the keys.
 * @param elements per frame
 */
export function splitState(
  { f16Bytes }: LatentState,
  kind: ChunkPlan["kind"],
  elements: number,
  precision: Precision = "f16",
): readonly Message[] {
  const messages: Message[] = [];
  const tensor = (bytes: Uint8Array) => quantise(bytes, precision);
  for (let at = 0; at < f16Bytes.length; at += elements * FLOAT16_BYTES) {
    const chunk = f16Bytes.subarray(at, at + elements * FLOAT16_BYTES);
    const half = Math.ceil(chunk.length / FLOAT16_BYTES / 2) * FLOAT16_BYTES;
    messages.push(
      kind === "think" ? think(tensor(chunk)) : cache(tensor(chunk.subarray(0, half)), tensor(chunk.subarray(half))),
    );
  }
  return messages;
}

/** A state's metadata for HEAD. */
export function headExtensions({ origin, timestampMs, hops, firstRow }: LatentState): JsonObject {
  return {
    "x-origin": origin,
    "x-time": timestampMs,
    "x-hops": hops,
    ...(firstRow !== undefined && { "x-row": firstRow }),
  };
}

/** Reassembles the state of a complete stream; `undefined` if HEAD lacks its metadata. */
export function reassembleState(
  extensions: JsonObject | undefined,
  frames: readonly DecodedFrame[],
): LatentState | undefined {
  // I8 without scales of its own has one for the whole state, in `x-step`.
  const { "x-origin": origin, "x-time": timestampMs, "x-hops": hops, "x-step": step = 1 } = extensions ?? {};
  if (typeof origin !== "string" || !isCount(timestampMs) || !isCount(hops) || typeof step !== "number")
    return undefined;
  const pieces = frames.flatMap((frame) => readTensors(frame).map((tensor) => dequantise(tensor, step)));
  const firstRow = extensions?.["x-row"];
  return { origin, timestampMs, hops, f16Bytes: concatBytes(pieces), ...(isCount(firstRow) && { firstRow }) };
}

/**
 * Empty for other frame types.
 * @throws FrameError if slices are missing
 */
function readTensors(frame: DecodedFrame): readonly Tensor[] {
  const message = readMessage(frame);
  if (message.kind === "think") return [message.hidden];
  return message.kind === "cache" ? [message.keys, message.values] : [];
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
