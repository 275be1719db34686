/** The vector packings (ternary, binary, integer and floating-point) by scenario name. */

import { fromFloat16Bits, toFloat16Bits } from "./float16.ts";
import { type Packing, requireLength, requireTrit, VectorError } from "./packing.ts";

// `binary`: one sign bit per component, LSB first; 1 means positive (the reference encoder's `vectors > 0`). Lossless only for bipolar
// vectors. Unused bits are 0.

const binaryByteLength = (dimensions: number) => Math.ceil(dimensions / 8);

export const binary: Packing = {
  summary: "Sign bits, 8 a byte.",
  byteLength: binaryByteLength,
  encode(components) {
    const bytes = new Uint8Array(binaryByteLength(components.length));
    for (let i = 0; i < components.length; i++) {
      if (Number.isNaN(components[i])) throw new VectorError("not-representable", `Component ${i} is not a number.`);
      if (components[i] > 0) bytes[i >>> 3] |= 1 << (i & 7);
    }
    return bytes;
  },
  decode(bytes, dimensions) {
    requireLength(bytes, binaryByteLength(dimensions), dimensions);
    const components = new Int8Array(dimensions);
    for (let i = 0; i < dimensions; i++) components[i] = (bytes[i >>> 3] >>> (i & 7)) & 1 ? 1 : -1;
    if (dimensions % 8 !== 0 && bytes[bytes.length - 1] >>> (dimensions & 7) !== 0)
      throw new VectorError("bad-code", "There are bits beyond the last component.");
    return components;
  },
};

// Little-endian IEEE 754 packings.

interface FloatFormat {
  readonly name: string;
  readonly bytes: number;
  /** Writes the nearest representable value. */
  write(view: DataView, at: number, value: number): void;
  read(view: DataView, at: number): number;
}

/** `f16`: half precision, two bytes a component. The largest is ±65504. */
export const f16: Packing = floatPacking("Half-precision floats, 2 bytes a component.", {
  name: "half",
  bytes: 2,
  write: (view, at, value) => view.setUint16(at, toFloat16Bits(value), true),
  read: (view, at) => fromFloat16Bits(view.getUint16(at, true)),
});

/** `float32`: single precision, four bytes a component (the Level 1 baseline). */
export const float32: Packing = floatPacking("Single-precision floats, 4 bytes a component.", {
  name: "single",
  bytes: 4,
  write: (view, at, value) => view.setFloat32(at, value, true),
  read: (view, at) => view.getFloat32(at, true),
});

/** Overflow and NaN are `not-representable` on encoding; non-finite values are a `bad-code` on decoding. */
function floatPacking(summary: string, float: FloatFormat): Packing {
  return {
    summary,
    byteLength: (dimensions) => dimensions * float.bytes,
    encode(components) {
      const view = new DataView(new ArrayBuffer(components.length * float.bytes));
      for (let i = 0; i < components.length; i++) {
        float.write(view, i * float.bytes, components[i]);
        if (!Number.isFinite(float.read(view, i * float.bytes)))
          throw new VectorError(
            "not-representable",
            `Component ${i} is ${components[i]}, which is not a finite ${float.name}.`,
          );
      }
      return new Uint8Array(view.buffer);
    },
    decode(bytes, dimensions) {
      requireLength(bytes, dimensions * float.bytes, dimensions);
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      const components = new Float32Array(dimensions);
      for (let i = 0; i < dimensions; i++) {
        components[i] = float.read(view, i * float.bytes);
        if (!Number.isFinite(components[i]))
          throw new VectorError("bad-code", `Component ${i} is not a finite number.`);
      }
      return components;
    },
  };
}

// `i8`: a little-endian float32 scale, then one signed byte per component. The largest magnitude maps to ±127; −128 is unused.

const SCALE_BYTES = 4;
const I8_MAX = 127;
const i8ByteLength = (dimensions: number) => SCALE_BYTES + dimensions;

function i8Scale(components: ArrayLike<number>): number {
  let largest = 0;
  for (let i = 0; i < components.length; i++) {
    if (!Number.isFinite(Math.fround(components[i])))
      throw new VectorError("not-representable", `Component ${i} is ${components[i]}, which is not a finite float32.`);
    largest = Math.max(largest, Math.abs(components[i]));
  }
  return Math.fround(largest / I8_MAX);
}

export const i8: Packing = {
  summary: "Signed bytes and one scale a vector, 1 byte a component + 4.",
  byteLength: i8ByteLength,
  /** Rounds each component to the nearest multiple of the scale. */
  encode(components) {
    const scale = i8Scale(components);
    const bytes = new Uint8Array(i8ByteLength(components.length));
    const view = new DataView(bytes.buffer);
    view.setFloat32(0, scale, true);
    for (let i = 0; i < components.length; i++) {
      const steps = scale === 0 ? 0 : Math.round(components[i] / scale);
      view.setInt8(SCALE_BYTES + i, Math.max(-I8_MAX, Math.min(I8_MAX, steps)));
    }
    return bytes;
  },
  /** A scale that is negative or not finite, and the byte −128, are a `bad-code`. */
  decode(bytes, dimensions) {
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
  },
};

// `sparse`: ascending little-endian 16-bit indices of the nonzero trits, then one sign bit each (1 is −1), LSB first; unused bits are 0. n
// nonzeros take 2n + ⌈n/8⌉ bytes, so the length implies the count.

const INDEX_BYTES = 2;
const SPARSE_DIMENSIONS_MAX = 65_536;
/** Eight non-zeros take 8 indices and one byte of signs. */
const BYTES_OF_EIGHT = 8 * INDEX_BYTES + 1;

const sparseByteLength = (_dimensions: number, nonZeros: number) => nonZeros * INDEX_BYTES + Math.ceil(nonZeros / 8);

/** Inverse of the size formula. */
function countNonZeros(length: number): number {
  const rest = length % BYTES_OF_EIGHT;
  return Math.floor(length / BYTES_OF_EIGHT) * 8 + (rest === 0 ? 0 : Math.max(0, Math.floor((rest - 1) / INDEX_BYTES)));
}

export const sparse: Packing = {
  summary: "Non-zero trits, 17 bits each.",
  byteLength: sparseByteLength,
  encode(components) {
    if (components.length > SPARSE_DIMENSIONS_MAX)
      throw new VectorError("not-representable", `An index has 16 bits; ${components.length} components need more.`);
    const indices: number[] = [];
    for (let i = 0; i < components.length; i++) {
      requireTrit(components[i], i);
      if (components[i] !== 0) indices.push(i);
    }
    const bytes = new Uint8Array(sparseByteLength(components.length, indices.length));
    const view = new DataView(bytes.buffer);
    const signsOffset = indices.length * INDEX_BYTES;
    for (let n = 0; n < indices.length; n++) {
      view.setUint16(n * INDEX_BYTES, indices[n], true);
      if (components[indices[n]] < 0) bytes[signsOffset + (n >>> 3)] |= 1 << (n & 7);
    }
    return bytes;
  },
  /** Unordered or out-of-range indices and nonzero padding are a `bad-code`. */
  decode(bytes, dimensions) {
    // The byte length does not bound `dimensions`, so check before allocating.
    if (dimensions > SPARSE_DIMENSIONS_MAX)
      throw new VectorError("wrong-length", `An index has 16 bits; ${dimensions} components need more.`);
    const count = countNonZeros(bytes.length);
    requireLength(bytes, sparseByteLength(dimensions, count), dimensions);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const components = new Int8Array(dimensions);
    const signsOffset = count * INDEX_BYTES;
    let previous = -1;
    for (let n = 0; n < count; n++) {
      const index = view.getUint16(n * INDEX_BYTES, true);
      if (index <= previous || index >= dimensions)
        throw new VectorError(
          "bad-code",
          `Index ${index} follows ${previous} in a vector of ${dimensions} components.`,
        );
      components[index] = (bytes[signsOffset + (n >>> 3)] >>> (n & 7)) & 1 ? -1 : 1;
      previous = index;
    }
    if (count % 8 !== 0 && bytes[bytes.length - 1] >>> (count & 7) !== 0)
      throw new VectorError("bad-code", "There are bits beyond the last sign.");
    return components;
  },
};

// `ternary2`: two bits per trit, LSB first: 00 is 0, 01 is 1, 10 is −1, and 11 is invalid. Unused bits are 0.

const TERNARY2_TRITS_PER_BYTE = 4;
const CODE_OF_MINUS_ONE = 2;
const UNUSED_CODE = 3;
const ternary2ByteLength = (dimensions: number) => Math.ceil(dimensions / TERNARY2_TRITS_PER_BYTE);

export const ternary2: Packing = {
  summary: "Trits, 4 a byte.",
  byteLength: ternary2ByteLength,
  encode(components) {
    const bytes = new Uint8Array(ternary2ByteLength(components.length));
    for (let i = 0; i < components.length; i++) {
      requireTrit(components[i], i);
      const code = components[i] < 0 ? CODE_OF_MINUS_ONE : components[i];
      bytes[i >>> 2] |= code << ((i & 3) * 2);
    }
    return bytes;
  },
  decode(bytes, dimensions) {
    requireLength(bytes, ternary2ByteLength(dimensions), dimensions);
    const components = new Int8Array(dimensions);
    for (let i = 0; i < bytes.length * TERNARY2_TRITS_PER_BYTE; i++) {
      const code = (bytes[i >>> 2] >>> ((i & 3) * 2)) & 3;
      if (code === UNUSED_CODE) throw new VectorError("bad-code", `Trit ${i} has the unused code 11.`);
      if (i < dimensions) components[i] = code === CODE_OF_MINUS_ONE ? -1 : code;
      else if (code !== 0) throw new VectorError("bad-code", "There are bits beyond the last trit.");
    }
    return components;
  },
};

// `trit5`: five trits per byte, the densest fixed-length packing (3^5 = 243 ≤ 256). A byte is Σ (trit + 1)·3^i, first trit least
// significant. Bytes above 242 are invalid; unused digits are 0.

const TRIT5_TRITS_PER_BYTE = 5;
const TRIT5_CODES = 243;
const TRIT5_WEIGHTS = [1, 3, 9, 27, 81];
const trit5ByteLength = (dimensions: number) => Math.ceil(dimensions / TRIT5_TRITS_PER_BYTE);

export const trit5: Packing = {
  summary: "Trits, 5 a byte.",
  byteLength: trit5ByteLength,
  encode(components) {
    const bytes = new Uint8Array(trit5ByteLength(components.length));
    for (let i = 0; i < components.length; i++) {
      requireTrit(components[i], i);
      bytes[Math.floor(i / TRIT5_TRITS_PER_BYTE)] += (components[i] + 1) * TRIT5_WEIGHTS[i % TRIT5_TRITS_PER_BYTE];
    }
    return bytes;
  },
  decode(bytes, dimensions) {
    requireLength(bytes, trit5ByteLength(dimensions), dimensions);
    const components = new Int8Array(dimensions);
    for (let byte = 0, i = 0; byte < bytes.length; byte++) {
      let rest = bytes[byte];
      if (rest >= TRIT5_CODES)
        throw new VectorError("bad-code", `Byte ${byte} is ${rest}; five trits are at most 242.`);
      for (let digit = 0; digit < TRIT5_TRITS_PER_BYTE && i < dimensions; digit++) {
        components[i++] = (rest % 3) - 1;
        rest = Math.floor(rest / 3);
      }
      if (rest !== 0) throw new VectorError("bad-code", "There are digits beyond the last trit.");
    }
    return components;
  },
};

export const packings = { trit5, ternary2, sparse, binary, i8, f16, float32 } as const;

export type PackingName = keyof typeof packings;
export const PACKING_NAMES = Object.keys(packings) as PackingName[];
