/**
 * A semantic filter sends a text only if its distance from the previous one exceeds a threshold. It is rated on pairs of texts with
 * similarity scores: up to 2 is a change of meaning, which should be sent, and from 4 a repeat, which should not.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  correlation,
  correlationInterval,
  errorTradeoffCurve,
  findTargetOperatingPoint,
  splitDistances,
} from "../../../../src/addons/text/encoders/filter-error-rates.ts";

const pair = (score: number) => ({ first: "a", second: "b", score });
/** The distances of four changes and four repeats. The pair with a score of 3 is neither. */
const scores = [0, 1, 2, 2, 3, 4, 4, 5, 5];
const distances = [0.9, 0.6, 0.3, 0.1, 0.0, 0.5, 0.2, 0.1, 0.0];
const classes = splitDistances(scores.map(pair), distances);

describe("a semantic filter", () => {
  it("misses changes within its threshold, and sends repeats beyond it", () => {
    const at = (threshold: number) => errorTradeoffCurve(classes).find((one) => one.threshold === threshold);
    expect(at(0)).toMatchObject({ changesMissed: 0, repeatsSent: 0.75 });
    expect(at(0.1)).toMatchObject({ changesMissed: 0.25, repeatsSent: 0.5 });
    expect(at(0.35)).toMatchObject({ changesMissed: 0.5, repeatsSent: 0.25 });
    expect(at(1)).toMatchObject({ changesMissed: 1, repeatsSent: 0 });
  });

  it("uses the largest threshold that meets the target miss rate", async () => {
    expect(findTargetOperatingPoint(0.25, classes)).toMatchObject({
      threshold: 0.299,
      changesMissed: 0.25,
      repeatsSent: 0.25,
    });
    expect(findTargetOperatingPoint(0.05, classes)).toMatchObject({
      threshold: 0.099,
      changesMissed: 0,
      repeatsSent: 0.75,
    });
    const share = fc.double({ min: 0, max: 1, noNaN: true });
    await fc.assert(
      fc.property(share, fc.array(share, { minLength: 1 }), (mayMiss, different) => {
        const sample = { different: different.toSorted((a, b) => a - b), same: [0.5] };
        const { threshold, changesMissed } = findTargetOperatingPoint(mayMiss, sample);
        expect(changesMissed).toBeLessThanOrEqual(mayMiss);
        const missedAtNextThreshold =
          different.filter((distance) => distance <= threshold + 0.001).length / different.length;
        expect(missedAtNextThreshold > mayMiss || threshold > 1).toBe(true);
      }),
    );
  });

  it("has a wider interval for repeats sent if few changes determine the threshold", () => {
    const evenly = (count: number) => Array.from({ length: count }, (_, i) => (i + 0.5) / count);
    const intervalWidthFor = (changes: number) => {
      const { repeatsSentInterval } = findTargetOperatingPoint(0.2, { different: evenly(changes), same: evenly(1000) });
      return repeatsSentInterval.high - repeatsSentInterval.low;
    };
    expect(intervalWidthFor(100_000)).toBeCloseTo(0.05, 2); // Wilson's, of a thousand repeats
    expect(intervalWidthFor(50)).toBeGreaterThan(0.2); // the threshold has an interval of its own
  });

  it("has a wide interval for the miss rate with few pairs", () => {
    const { changesMissedInterval } = findTargetOperatingPoint(0, classes);
    expect(changesMissedInterval.low).toBe(0);
    expect(changesMissedInterval.high).toBeCloseTo(0.49, 2); // Wilson's, none of four
  });
});

describe("a correlation", () => {
  it("is Pearson's, with Fisher's interval", () => {
    expect(correlation([1, 2, 3], [2, 4, 6])).toBeCloseTo(1, 12);
    expect(correlation([1, 2, 3, 4], [1, 3, 2, 4])).toBeCloseTo(0.8, 12);
    expect(correlation([1, 2], [5, 5])).toBe(0);
    const { low, high } = correlationInterval(0.5, 100);
    expect([low, high].map((value) => value.toFixed(3))).toEqual(["0.337", "0.634"]); // tanh(0.5493 ± 1.96 / √97)
    expect(correlationInterval(0.5, 3)).toEqual({ low: -1, high: 1 });
  });
});
