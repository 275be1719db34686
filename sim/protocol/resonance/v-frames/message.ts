/**
 * Builders and parser for V-Frame messages. Slices by frame type: Think [hidden state]; Cache [keys, values]; Ask [query, context?]; Sync
 * [JSON]; Critique [divergence, dimension mask?, explanation JSON?].
 * A tensor is one slice, or an I8 or Q4 slice followed by its F16 scales. Without scales they hold integers, as in the published tests.
 */

import { areBlockScales, blockValues } from "./block-scales.ts";
import { FrameError } from "./frame-error.ts";
import { DTYPE, type Frame, type FrameType, type Slice, TYPE, TYPE_NAMES } from "./frame-format.ts";
import { type JsonObject, jsonSlice, readJson, tryReadJson } from "./json-slice.ts";
import { sliceValues } from "./tensor.ts";

export type Message = Pick<Frame, "type" | "slices">;

/** A tensor to send: one slice, or I8 or Q4 and its scales. */
export type TensorSlices = Slice | readonly [quantised: Slice, scales: Slice];

/** A tensor as received. */
export interface Tensor {
  readonly shape: readonly number[];
  readonly slice: Slice;
  /** For I8 and Q4 only. */
  readonly scales?: Slice;
}

/** A frame's slices by name. */
export type MessageView =
  | { readonly kind: "think"; readonly hidden: Tensor }
  | { readonly kind: "cache"; readonly keys: Tensor; readonly values: Tensor }
  | { readonly kind: "ask"; readonly query: Tensor; readonly context?: Tensor }
  | { readonly kind: "sync"; readonly document: JsonObject; readonly attachments: readonly Slice[] }
  | { readonly kind: "heart" }
  | CritiqueView;

export interface CritiqueView {
  readonly kind: "critique";
  readonly divergence: Tensor;
  /** One flag per element of the divergence. */
  readonly mask?: readonly boolean[];
  readonly explanation?: JsonObject;
}

/** Builds a Think message with a latent state. */
export function think(hidden: TensorSlices): Message {
  return { type: TYPE.think, slices: toSlices(hidden) };
}

/** Builds a Cache message with a key-value cache. */
export function cache(keys: TensorSlices, values: TensorSlices): Message {
  return { type: TYPE.cache, slices: [...toSlices(keys), ...toSlices(values)] };
}

/** Builds an Ask message with optional context. */
export function ask(query: TensorSlices, context?: TensorSlices): Message {
  return { type: TYPE.ask, slices: [...toSlices(query), ...(context === undefined ? [] : toSlices(context))] };
}

/**
 * Builds a Sync (control) message.
 * @param attachments slices after the document
 */
export function sync(document: JsonObject, attachments: readonly Slice[] = []): Message {
  return { type: TYPE.sync, slices: [jsonSlice(document), ...attachments] };
}

/** Builds a heartbeat: a Sync without slices. */
export function heart(): Message {
  return { type: TYPE.sync, slices: [] };
}

/**
 * Builds a Critique: how a receiver's state differs, and why.
 * @param mask marks the relevant elements of the divergence
 */
export function critique(divergence: TensorSlices, mask?: readonly boolean[], explanation?: JsonObject): Message {
  const slices = [...toSlices(divergence)];
  if (mask !== undefined)
    slices.push({ dtype: DTYPE.i8, shape: [mask.length], payload: Uint8Array.from(mask, (flag) => (flag ? 1 : 0)) });
  if (explanation !== undefined) slices.push(jsonSlice(explanation));
  return { type: TYPE.critique, slices };
}

function toSlices(tensor: TensorSlices): readonly Slice[] {
  return "dtype" in tensor ? [tensor] : tensor;
}

/**
 * Decodes a tensor's values.
 * @throws FrameError as {@link sliceValues} does
 */
export function tensorValues({ slice, scales }: Tensor): Float32Array {
  if (scales !== undefined && areBlockScales(slice, scales)) return blockValues(slice, scales);
  return sliceValues(slice, scales === undefined ? undefined : sliceValues(scales));
}

/**
 * Parses a frame's slices.
 * @throws FrameError `bad-message` if they do not match its type
 */
export function readMessage({ type, slices }: Message): MessageView {
  if (slices.length === 0) return { kind: "heart" };
  const reader = new SliceReader(type, slices);
  switch (type) {
    case TYPE.think:
      return reader.finish({ kind: "think", hidden: reader.tensor("hidden state") });
    case TYPE.cache:
      return reader.finish({ kind: "cache", keys: reader.tensor("keys", 1), values: reader.tensor("values") });
    case TYPE.ask: {
      const query = reader.tensor("query");
      return reader.finish({ kind: "ask", query, ...(reader.hasMore && { context: reader.tensor("context") }) });
    }
    case TYPE.sync:
      return { kind: "sync", document: readJson(slices[0]), attachments: slices.slice(1) };
    case TYPE.critique:
      return readCritique(reader);
  }
}

/** The published sender omits the mask, so a JSON second slice is the explanation. */
function readCritique(reader: SliceReader): MessageView {
  const divergence = reader.tensor("divergence");
  if (!reader.hasMore) return { kind: "critique", divergence };
  const second = reader.slice("mask or explanation");
  const explanation = tryReadJson(second);
  if (explanation !== undefined) return reader.finish({ kind: "critique", divergence, explanation });
  const mask = readMask(second, divergence);
  if (!reader.hasMore) return { kind: "critique", divergence, mask };
  return reader.finish({ kind: "critique", divergence, mask, explanation: readJson(reader.slice("explanation")) });
}

function readMask({ dtype, payload }: Slice, divergence: Tensor): readonly boolean[] {
  const elements = divergence.shape.reduce((product, dimension) => product * dimension, 1);
  const isMask = dtype === DTYPE.i8 && payload.length === elements && payload.every((flag) => flag <= 1);
  if (isMask) return Array.from(payload, (flag) => flag === 1);
  throw new FrameError("bad-message", {
    found: `a second slice of ${payload.length} bytes of dtype ${dtype}`,
    expected: `a JSON object as I8, or ${elements} I8 elements of 0 or 1`,
  });
}

class SliceReader {
  readonly #type: FrameType;
  readonly #slices: readonly Slice[];
  #next = 0;

  constructor(type: FrameType, slices: readonly Slice[]) {
    this.#type = type;
    this.#slices = slices;
  }

  get hasMore(): boolean {
    return this.#next < this.#slices.length;
  }

  slice(name: string): Slice {
    if (!this.hasMore) throw this.#error(`${this.#slices.length} slices`, `one more for the ${name}`);
    return this.#slices[this.#next++];
  }

  /** @param reserved slices that later tensors need, and that therefore are no block scales */
  tensor(name: string, reserved = 0): Tensor {
    const slice = this.slice(name);
    const scales = this.#slices[this.#next];
    const isScaled =
      slice.dtype === DTYPE.q4
        ? scales?.dtype === DTYPE.f16
        : this.#next + reserved < this.#slices.length && areBlockScales(slice, scales);
    if (!isScaled) return { shape: slice.shape, slice };
    this.#next++;
    return { shape: slice.shape, slice, scales };
  }

  /** Returns the view after checking that no slices remain. */
  finish<View>(view: View): View {
    if (this.hasMore) throw this.#error(`${this.#slices.length} slices`, `${this.#next}`);
    return view;
  }

  #error(found: string, expected: string): FrameError {
    return new FrameError("bad-message", { found: `${found} in a ${TYPE_NAMES[this.#type]}`, expected });
  }
}
