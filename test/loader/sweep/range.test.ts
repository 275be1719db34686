// A sweep range is written from..to, from..to:step, or from..to:xfactor for a geometric series.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readRange } from "../../../src/loader/sweep/range.ts";

describe("a range", () => {
  it.each<[string, readonly unknown[]]>([
    ["0.05..0.3:0.05", [0.05, 0.1, 0.15, 0.2, 0.25, 0.3]],
    ["1..5", [1, 2, 3, 4, 5]],
    ["2..2", [2]],
    ["10 s..60 s:20 s", ["10 s", "30 s", "50 s"]],
    ["10..30 s:10", ["10 s", "20 s", "30 s"]],
    ["500 ms..2 s:500 ms", ["500 ms", "1 s", "1.5 s", "2 s"]],
    ["-10 dBm..0 dBm:5 dB", ["-10 dBm", "-5 dBm", "0 dBm"]],
    ["1 s..60 s:x2", ["1 s", "2 s", "4 s", "8 s", "16 s", "32 s"]],
    ["10 ms..10 s:x10", ["10 ms", "100 ms", "1 s", "10 s"]],
    ["1..4:x1.5", [1, 1.5, 2.25, 3.38]],
    ["1 mm/s..3 mm/s", ["1 mm/s", "2 mm/s", "3 mm/s"]],
  ])("%s", (text, values) => {
    expect(readRange(text)).toEqual({ ok: true, values });
  });

  it.each([
    ["5..1", "from the smaller value to the larger"],
    ["0.05..0.3", "a step that is smaller than the range"],
    ["1..5:0", "a step above 0"],
    ["1..5:-1", "a step above 0"],
    ["0..5:x2", "starts above 0"],
    ["1..5:x1", "a factor above 1"],
    ["1 s..5 Hz", "compatible units"],
    ["1..1e9", "at most 100000 values"],
    ["1..2:x1.0000001", "at most 100000 values"],
    ["1..5 by 2", "a range such as"],
  ])("%s is refused", (text, expected) => {
    expect(readRange(text)).toMatchObject({ ok: false, expected: expect.stringContaining(expected) });
  });

  it.each(["../readings.csv", "a..b", "10 s", "1.5", ""])("is not detected in %o", (text) => {
    expect(readRange(text)).toBeUndefined();
  });

  it("yields exact decimal values for any bounds and step", async () => {
    const whole = fc.integer({ min: -10_000, max: 10_000 });
    const parts = fc.record({
      from: whole,
      step: fc.integer({ min: 1, max: 500 }),
      steps: fc.integer({ min: 0, max: 50 }),
    });
    await fc.assert(
      fc.property(parts, fc.integer({ min: 0, max: 9 }), fc.nat(), ({ from, step, steps }, digits, overshoot) => {
        const typed = (number: number) => decimalText(number, digits);
        const to = from + step * steps + (overshoot % step);
        const expected = Array.from({ length: steps + 1 }, (_, index) => typed(from + index * step));
        const range = readRange(`${typed(from)}..${typed(to)}:${typed(step)}`);
        // A step larger than the range is refused.
        expect(range).toEqual(
          steps === 0 && to > from
            ? expect.objectContaining({ ok: false })
            : { ok: true, values: expected.map((text) => Number(text) + 0) },
        );
      }),
    );
  });
});

/** A whole number with its decimal point moved: 5, 2 → "0.05". */
function decimalText(number: number, digits: number): string {
  const figures = String(Math.abs(number)).padStart(digits + 1, "0");
  const cut = figures.length - digits;
  return `${number < 0 ? "-" : ""}${figures.slice(0, cut)}${digits > 0 ? `.${figures.slice(cut)}` : ""}`;
}
