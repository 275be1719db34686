import { expect, test } from "vitest";
import { fromFloat16Bits, toFloat16Bits } from "../../../../../sim/protocol/resonance/vector/float16.ts";

test("all 65,536 float16 values round-trip, and every NaN has the same bits", () => {
  const all = Array.from({ length: 65_536 }, (_, bits) => bits);
  const isNaNBits = (bits) => (bits & 0x7fff) > 0x7c00;
  expect(all.filter((bits) => toFloat16Bits(fromFloat16Bits(bits)) !== (isNaNBits(bits) ? 0x7e00 : bits))).toEqual([]);
});

test("a value is rounded to float32 first", () => {
  // It lies just above a tie, on which float32 puts it.
  expect(toFloat16Bits(1 + 2 ** -11 + 2 ** -30)).toBe(0x3c00);
});

test("ties round to even, for normal and subnormal values", () => {
  // 0x3c00 is 1, and the next values are 1/1024 apart.
  expect(toFloat16Bits(1 + 1 / 2048)).toBe(0x3c00);
  expect(toFloat16Bits(1 + 3 / 2048)).toBe(0x3c02);
  // Subnormal values are multiples of 2⁻²⁴ = 1/16,777,216.
  expect(toFloat16Bits(1.5 / 16_777_216)).toBe(2);
  expect(toFloat16Bits(0.5 / 16_777_216)).toBe(0);
  // 0x7bff is the largest value, 65,504; from 65,520 on, values round to infinity (0x7c00).
  expect(toFloat16Bits(65_519)).toBe(0x7bff);
  expect(toFloat16Bits(65_520)).toBe(0x7c00);
  expect(fromFloat16Bits(toFloat16Bits(Number.NaN))).toBeNaN();
});
