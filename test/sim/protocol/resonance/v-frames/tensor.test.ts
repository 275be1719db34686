/** The slices (tensors) of a V-Frame in their four data types: float16, 8-bit integers, 4-bit integers (Q4), and sparse. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeFloat16, encodeFloat16 } from "../../../../../sim/protocol/resonance/v-frames/float16-array.ts";
import {
  f16Slice,
  i8Slice,
  q4Slice,
  scaledQ4,
  sliceValues,
  sparseSlice,
  sparseValues,
} from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { fromFloat16Bits, toFloat16Bits } from "../../../../../sim/protocol/resonance/vector/float16.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { hexOf } from "./support.ts";

const errorWithCode = (fault: string) => expect.objectContaining({ fault });

describe("table-based float16 conversions", () => {
  const bitsOf = (bytes: Uint8Array) => bytes[0] | (bytes[1] << 8);

  it("match the scalar conversion for all 65,536 values", () => {
    // Every 16-bit pattern in order, as two little-endian bytes.
    const all = Uint8Array.from({ length: 131_072 }, (_, i) => (i & 1 ? i >>> 9 : (i >>> 1) & 0xff));
    const values = decodeFloat16(all);
    for (let bits = 0; bits < 65_536; bits++) {
      if (!Object.is(values[bits], fromFloat16Bits(bits))) expect.fail(`${bits}`);
      // An exponent of all ones is infinity or NaN.
      const isNumber = (bits & 0x7c00) !== 0x7c00;
      if (isNumber && bitsOf(encodeFloat16([values[bits]])) !== bits) expect.fail(`${bits} does not survive`);
    }
  });

  it("round to nearest, ties to even, between any two adjacent values", () => {
    // 0x7bff is the largest finite value, and 0x8000 the sign bit.
    for (let bits = 0; bits < 0x7bff; bits++) {
      const middle = (fromFloat16Bits(bits) + fromFloat16Bits(bits + 1)) / 2;
      const even = bits + (bits & 1);
      for (const [value, expected] of [
        [middle, even],
        [middle * (1 - 2 ** -23), bits],
        [middle * (1 + 2 ** -23), bits + 1],
        [-middle, 0x8000 | even],
      ])
        if (bitsOf(encodeFloat16([value])) !== expected) expect.fail(`${value}`);
    }
  });

  it("round any float32 as the scalar conversion does", async () => {
    // Most float32 values are so small that they round to zero.
    const sizes = fc.oneof(fc.float({ min: 0, max: 65_504, noNaN: true }), {
      weight: 3,
      arbitrary: fc.float({ min: 2 ** -26, max: 65_504, noNaN: true }),
    });
    await assertProperty(
      ["the float16 is normal", "the float16 is subnormal"],
      fc.property(sizes, fc.constantFrom(1, -1), (size, sign) => {
        const value = size * sign;
        reach("the float16 is normal", size >= 2 ** -14);
        reach("the float16 is subnormal", size >= 2 ** -24 && size < 2 ** -14);
        expect(bitsOf(encodeFloat16([value]))).toBe(toFloat16Bits(value));
      }),
      { numRuns: 2000 },
    );
  });

  // 65,520 is the smallest value that rounds to infinity.
  it.each([65_520, -1e9, Number.POSITIVE_INFINITY, Number.NaN])("reject %s", (value) => {
    expect(() => encodeFloat16([0, value])).toThrow(
      expect.objectContaining({
        fault: "out-of-range",
        details: expect.objectContaining({ found: expect.stringMatching(/^element 1/) }),
      }),
    );
    expect(encodeFloat16([65_519])).toHaveLength(2);
  });
});

describe("a slice", () => {
  it("of Q4 has the first element in the low nibble, in two's complement", () => {
    expect(hexOf(q4Slice([1, -1, -8, 7, 3]).payload)).toBe("f17803");
    expect([...sliceValues(q4Slice([1, -1, -8, 7, 3]))]).toEqual([1, -1, -8, 7, 3]);
  });

  it("of Q4 is followed by its scales, and has an error of at most half a step", async () => {
    const finite = fc.oneof(fc.float({ min: -1000, max: 1000, noNaN: true }), fc.integer({ min: -1000, max: 1000 }));
    await assertProperty(
      ["the groups have different scales", "a value is rounded by over a quarter of a step"],
      fc.property(fc.array(finite, { minLength: 12, maxLength: 12 }), fc.constantFrom(1, 3, 12), (values, group) => {
        const [slice, scales] = scaledQ4(values, [3, 4], group);
        const steps = sliceValues(scales);
        expect(steps).toHaveLength(12 / group);
        const decoded = sliceValues(slice, steps);
        expect(decoded).toHaveLength(12);
        reach("the groups have different scales", new Set(steps).size > 1);
        reach(
          "a value is rounded by over a quarter of a step",
          decoded.some(
            (value, i) => Math.abs(value - values[i]) > Math.max(steps[Math.floor(i / group)] / 4, 2 ** -20),
          ),
        );
        decoded.forEach((value, i) => {
          const index = Math.floor(i / group);
          const step = steps[index];
          // A larger step would meet the error bound with less precision.
          const largest = Math.max(...values.slice(index * group, (index + 1) * group).map(Math.abs));
          expect(step).toBeLessThanOrEqual((largest / 7) * (1 + 2 ** -10) + 2 ** -24);
          // Half a step, plus seven times the float16 rounding error of the scale.
          expect(Math.abs(value - values[i])).toBeLessThanOrEqual(step / 2 + 7 * Math.max(step * 2 ** -11, 2 ** -25));
        });
      }),
      { numRuns: 200 },
    );
    expect(() => scaledQ4([1, 2, 3], [3], 2)).toThrow(errorWithCode("out-of-range"));
    expect(() => sliceValues(q4Slice([1, 2, 3]), new Float32Array(2))).toThrow(errorWithCode("slice-length-mismatch"));
    expect(() => sliceValues(q4Slice([1, 2, 3]), new Float32Array(0))).toThrow(errorWithCode("slice-length-mismatch"));
    expect(scaledQ4([], [0])[0].payload).toHaveLength(0);
  });

  it("of I8 holds signed bytes", () => {
    expect([...sliceValues(i8Slice([-128, -1, 0, 127]))]).toEqual([-128, -1, 0, 127]);
    for (const wrong of [128, -129, 0.5]) expect(() => i8Slice([wrong])).toThrow(errorWithCode("out-of-range"));
    for (const wrong of [8, -9, 0.5]) expect(() => q4Slice([wrong])).toThrow(errorWithCode("out-of-range"));
  });

  it("that is sparse stores only non-zero elements", async () => {
    const halves = fc.integer({ min: -100, max: 100 }).map((n) => n / 8);
    await assertProperty(
      ["a zero precedes another value"],
      fc.property(fc.array(fc.oneof(fc.constant(0), halves)), (values) => {
        reach(
          "a zero precedes another value",
          values.some((value, i) => value !== 0 && values[i - 1] === 0),
        );
        const slice = sparseSlice(values);
        expect([...sliceValues(slice)]).toEqual(values);
        // A 4-byte count, then a 4-byte index and a float16 for each element.
        expect(slice.payload).toHaveLength(4 + 6 * values.filter((value) => value !== 0).length);
      }),
    );
    expect(sparseValues(sparseSlice([0, 0, 2]))).toEqual({ indices: Uint32Array.of(2), values: Float32Array.of(2) });
    expect(() => sparseValues(f16Slice([1]))).toThrow(errorWithCode("bad-payload"));
  });

  it("that is sparse is not expanded if the dense form would be far larger", () => {
    const huge = { ...sparseSlice([1]), shape: [65_536, 65_536] };
    expect(() => sliceValues(huge)).toThrow(errorWithCode("out-of-range"));
    expect(sparseValues(huge).indices).toHaveLength(1);
  });

  it("has as many elements as its shape", () => {
    for (const make of [f16Slice, i8Slice, q4Slice, sparseSlice])
      expect(() => make([1, 2], [3])).toThrow(errorWithCode("slice-length-mismatch"));
    expect(f16Slice([], [0, 0xffff_ffff, 0xffff_ffff]).payload).toHaveLength(0);
  });
});
