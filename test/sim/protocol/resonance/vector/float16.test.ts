import fc from "fast-check";
import { expect, test } from "vitest";
import { fromFloat16Bits, toFloat16Bits } from "../../../../../sim/protocol/resonance/vector/float16.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

/** The runtime's own half-precision arrays (Node 24 has them). */
const Oracle = (globalThis as unknown as { Float16Array: new (buffer: ArrayBuffer) => { [index: number]: number } })
  .Float16Array;
const word = new ArrayBuffer(2);
const asBits = new Uint16Array(word);
const asHalf = new Oracle(word);

test("all 65,536 float16 values match the runtime's, and round-trip", () => {
  for (let bits = 0; bits < 65_536; bits++) {
    asBits[0] = bits;
    const value = fromFloat16Bits(bits);
    if (!Object.is(value, asHalf[0])) expect.fail(`${bits.toString(16)}: ${value}, not ${asHalf[0]}`);
    if (!Number.isNaN(value) && toFloat16Bits(value) !== bits) expect.fail(`${bits.toString(16)} does not survive`);
  }
});

test("float32 values are rounded as by the runtime", () => {
  // Most float32 values lie outside the range of float16, which is 2⁻²⁴ to 65,504.
  const inRange = fc
    .tuple(fc.float({ min: 2 ** -26, max: 70_000, noNaN: true }), fc.constantFrom(1, -1))
    .map(([size, sign]) => size * sign);
  assertProperty(
    ["the value rounds to a normal float16", "the value rounds to a subnormal float16", "the value is out of range"],
    fc.property(fc.oneof(fc.float({ noNaN: true }), { weight: 2, arbitrary: inRange }), (value) => {
      asHalf[0] = value;
      const size = Math.abs(asHalf[0]);
      reach("the value rounds to a normal float16", asHalf[0] !== value && size >= 2 ** -14 && size <= 65_504);
      reach("the value rounds to a subnormal float16", asHalf[0] !== value && size > 0 && size < 2 ** -14);
      reach("the value is out of range", size === 0 || size > 65_504);
      expect(toFloat16Bits(value)).toBe(asBits[0]);
    }),
    { numRuns: 3000 },
  );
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
