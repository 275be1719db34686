/** A threshold is judged by the distances that the encoder gives the sensor's texts. */
import { expect, it } from "vitest";
import { thresholdWarnings } from "../../../src/addons/text/threshold-check.ts";

const encoderOf = (distance: (a: number, b: number) => number) => ({ encode: (text: number) => text, distance });
/** Three texts at 0.7, 1 and 1.2 times the median. */
const withMedian = (median: number) => encoderOf((a, b) => median * [0.7, 1, 1.2][a + b - 1]);
const warningsFor = (threshold: number, encoder: object, texts = ["a", "b", "c"]) =>
  thresholdWarnings(threshold, encoder as never, { texts } as never);

it("scales its warning with the encoder's distances", () => {
  expect(warningsFor(0.35, withMedian(0.2))).toMatchObject([
    { code: "high-threshold", values: { threshold: 0.35, usual: 0.13 } },
  ]);
  expect(warningsFor(0.85, withMedian(1))).toMatchObject([{ values: { usual: 0.65 } }]);
  expect(warningsFor(0.75, withMedian(1))).toEqual([]);
  expect(warningsFor(0.13, withMedian(0.2))).toEqual([]);
});

it("advises no threshold, since it has not measured one", () => {
  expect(warningsFor(0.35, withMedian(0.2))[0].text.match(/\d\.\d+/g)).toEqual(["0.35", "0.2"]);
});

it("is silent where a lower threshold would separate no more texts", () => {
  for (const distance of [0, 1])
    expect(
      warningsFor(
        0.9,
        encoderOf(() => distance),
      ),
    ).toEqual([]);
  expect(warningsFor(0.9, withMedian(0.2), ["a"])).toEqual([]);
});

it("judges by the narrowest encoder of a list", () => {
  expect(warningsFor(0.35, { list: [1, 0.4, 0.2].map(withMedian) })).toMatchObject([{ values: { usual: 0.13 } }]);
});

it("counts a message with many readings once, unless it is the only one", () => {
  const readings = Array.from({ length: 100 }, (_, at) => `${at} Hz`);
  const encoder = encoderOf((a, b) => (Math.max(a, b) < readings.length ? 0.1 : 1));
  expect(warningsFor(0.35, encoder, [...readings, "Fire"])).toEqual([]);
  expect(warningsFor(0.35, encoder, readings)).toHaveLength(1);
});
