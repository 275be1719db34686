/** `i8`: a little-endian float32 scale, then one signed byte per component. The largest magnitude maps to ±127; −128 is unused. */
import { type Packing, requireLength, VectorError } from "./packing.ts";

const SCALE_BYTES = 4;
const I8_MAX = 127;

function i8ByteLength(dimensions: number): number {
  return SCALE_BYTES + dimensions;
}

/** Rounds each component to the nearest multiple of the scale. */
function encodeI8(components: ArrayLike<number>): Uint8Array {
  const scale = i8Scale(components);
  const bytes = new Uint8Array(i8ByteLength(components.length));
  const view = new DataView(bytes.buffer);
  view.setFloat32(0, scale, true);
  for (let i = 0; i < components.length; i++) {
    const steps = scale === 0 ? 0 : Math.round(components[i] / scale);
    view.setInt8(SCALE_BYTES + i, Math.max(-I8_MAX, Math.min(I8_MAX, steps)));
  }
  return bytes;
}

function i8Scale(components: ArrayLike<number>): number {
  let largest = 0;
  for (let i = 0; i < components.length; i++) {
    if (!Number.isFinite(Math.fround(components[i])))
      throw new VectorError("not-representable", `Component ${i} is ${components[i]}; no finite single is near it.`);
    largest = Math.max(largest, Math.abs(components[i]));
  }
  return Math.fround(largest / I8_MAX);
}

/** A scale that is negative or not finite, and the byte −128, are a `bad-code`. */
function decodeI8(bytes: Uint8Array, dimensions: number): Float32Array {
  requireLength(bytes, i8ByteLength(dimensions), dimensions);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const scale = view.getFloat32(0, true);
  if (!Number.isFinite(scale * I8_MAX) || scale < 0) throw new VectorError("bad-code", `The scale is ${scale}.`);
  const components = new Float32Array(dimensions);
  for (let i = 0; i < dimensions; i++) {
    const steps = view.getInt8(SCALE_BYTES + i);
    if (steps < -I8_MAX) throw new VectorError("bad-code", `Component ${i} has the unused code ${steps}.`);
    components[i] = steps * scale;
  }
  return components;
}

export const i8: Packing = {
  summary: "Signed bytes and one scale a vector, 1 byte a component + 4.",
  byteLength: i8ByteLength,
  encode: encodeI8,
  decode: decodeI8,
};
