/** Little-endian IEEE 754 packings. */
import { fromFloat16Bits, toFloat16Bits } from "./half.ts";
import { type Packing, requireLength, VectorError } from "./packing.ts";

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
            `Component ${i} is ${components[i]}; no finite ${float.name} is near it.`,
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
