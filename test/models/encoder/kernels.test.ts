// Encoders declare their work (operations and bytes), from which time and energy follow. These tests compare it with reference kernels.
// `metered` wraps an array so that a Meter counts the bytes accessed and the arithmetic uses of its elements. A trit is −1, 0 or 1.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { dotProduct, encodeAndCompare, WorkCounter } from "../../../models/encoder/kernels/counted-kernels.ts";
import { multiplyTernary, TernaryMatrix } from "../../../models/encoder/kernels/ternary-matrix.ts";
import { levelHdc } from "../../../models/encoder/level-hdc.ts";
import { oracleLabel } from "../../../models/encoder/oracle-label.ts";
import { Meter, metered } from "../../support/metered.ts";

const trit = fc.constantFrom(-1, 0, 1);
const matrix = fc.tuple(fc.integer({ min: 1, max: 5 }), fc.integer({ min: 1, max: 70 })).chain(([rows, columns]) =>
  fc.record({
    rows: fc.constant(rows),
    columns: fc.constant(columns),
    weights: fc.array(trit, { minLength: rows * columns, maxLength: rows * columns }),
    input: fc.array(fc.integer({ min: -128, max: 127 }), { minLength: columns, maxLength: columns }),
  }),
);

describe("the ternary kernel", () => {
  it("equals a plain matrix-vector product", async () => {
    await fc.assert(
      fc.property(matrix, ({ rows, columns, weights, input }) => {
        const output = new Int32Array(rows);
        multiplyTernary(new TernaryMatrix(weights, rows, columns), Int8Array.from(input), output, new WorkCounter());
        const plain = Array.from({ length: rows }, (_, row) =>
          input.reduce((sum, x, column) => sum + x * weights[row * columns + column], 0),
        );
        expect([...output]).toEqual(plain);
      }),
    );
  });

  it("counts its work exactly: one addition per non-zero weight, and every byte transferred", async () => {
    await fc.assert(
      fc.property(matrix, ({ rows, columns, weights, input }) => {
        const packed = new TernaryMatrix(weights, rows, columns);
        const counter = new WorkCounter();
        const [weightMeter, valueMeter] = [new Meter(), new Meter()];
        // Words are plain numbers to the kernel's loops, so their reads alone are counted.
        const planes = new Proxy(packed.planes as Uint32Array, {
          get(target, name) {
            if (typeof name === "string" && /^\d+$/.test(name)) weightMeter.bytes += 4;
            return Reflect.get(target, name);
          },
        });
        const output = metered(new Int32Array(rows), valueMeter);
        multiplyTernary({ ...packed, planes }, metered(Int8Array.from(input), valueMeter), output, counter);
        const nonZeros = weights.filter((weight) => weight !== 0).length;
        expect(valueMeter.uses).toBe(nonZeros);
        // Find the weight's bit, clear it, and add or subtract the input.
        expect(counter.operations).toBe(3 * nonZeros);
        expect(counter.bytes).toBe(weightMeter.bytes + valueMeter.bytes);
      }),
    );
  });

  it("takes two bits a weight, and refuses what is not ternary", () => {
    expect(new TernaryMatrix(new Int8Array(384 * 64), 64, 384).bytes).toBe((384 * 64 * 2) / 8);
    expect(() => new TernaryMatrix([0, 2], 1, 2)).toThrow(/ternary.* 2\b/);
    expect(() => new TernaryMatrix([0, 1], 2, 2)).toThrow(/2 × 2.* 4\b.* 2\b/);
  });
});

describe("an encoder's declared work matches its kernel", () => {
  const dimensions = 384;
  const context = { key: streamKey("any", "encoder"), earlyRange: undefined };
  const vector = (meter: Meter) => metered(new Int8Array(dimensions).fill(1), meter);

  it("level-hdc", () => {
    const { work } = levelHdc.build({ dimensions, range: [0, 1], levels: undefined }, context);
    const meter = new Meter();
    const scale = { low: 0, levelsPerUnit: 192, flipsPerLevel: 1 };
    // The value 0.5 is 96 of 192 levels up, so 96 signs differ.
    const [base, last, output] = [vector(meter), vector(meter), vector(meter)];
    const dot = encodeAndCompare(0.5, scale, base, last, output, new WorkCounter());
    expect(dot).toBe(384 - 2 * 96);
    expect(work.bytes).toBe(meter.bytes);
    // Of the three operations a component, a negation and a multiplication take an element's value, and the addition does not.
    expect(work.operations).toBe(3 + meter.uses + dimensions);
  });

  it("oracle-label", () => {
    const { work } = oracleLabel.build({ dimensions }, context);
    const meter = new Meter();
    expect(dotProduct(vector(meter), vector(meter), new WorkCounter())).toBe(384);
    expect(work).toEqual({ operations: 2 * dimensions, bytes: meter.bytes, forAccelerator: true });
  });
});
