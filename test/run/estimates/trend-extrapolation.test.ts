import fc from "fast-check";
import { expect, it } from "vitest";
import { extrapolateTrends } from "../../../src/run/estimates/estimate-record.ts";

const updateList = (updates) => ({
  length: updates.length,
  atUs: (i) => updates[i].atUs,
  takenUs: (i) => updates[i].takenUs,
  value: (i) => updates[i].value,
});
const pointsOf = (estimate) => Array.from({ length: estimate.length }, (_, i) => [estimate.atUs(i), estimate.value(i)]);

it("extrapolates an estimate at every sample, from one update's arrival to the next", () => {
  const updates = [
    { atUs: 12, takenUs: 10, value: 5 },
    { atUs: 33, takenUs: 30, value: 1 },
  ];
  const trendOf = (i) => (i === 0 ? { perSample: 2, publishedUs: 11 } : undefined);
  // A sample every 10 µs, up to 100 µs. Points are [time, estimate].
  expect(pointsOf(extrapolateTrends(updateList(updates), trendOf, 10, 100))).toEqual([
    [12, 5],
    [20, 7],
    [30, 9],
    [33, 1],
  ]);
});

it("includes samples taken while the update was in flight, and restarts from a repeated message", () => {
  const late = [{ atUs: 35, takenUs: 10, value: 5 }];
  expect(pointsOf(extrapolateTrends(updateList(late), () => ({ perSample: 2, publishedUs: 11 }), 10, 50))).toEqual([
    [35, 9],
    [40, 11],
  ]);
  // Repeated at 28: the value is that of the sample at 20.
  expect(pointsOf(extrapolateTrends(updateList(late), () => ({ perSample: 2, publishedUs: 28 }), 10, 50))).toEqual([
    [35, 7],
    [40, 9],
  ]);
});

it("equals the linear trend of the latest update at all times", () => {
  const delay = fc.integer({ min: 0, max: 25 });
  fc.assert(
    fc.property(fc.array(fc.tuple(delay, fc.integer({ min: -3, max: 3 })), { maxLength: 8 }), (list) => {
      const updates = list.map(([lateUs, perSample], i) => ({
        atUs: 30 * i + 1 + lateUs,
        takenUs: 30 * i,
        value: i,
        perSample,
      }));
      const trendOf = (i) => ({ perSample: updates[i].perSample, publishedUs: updates[i].takenUs + 1 });
      const estimate = pointsOf(extrapolateTrends(updateList(updates), trendOf, 10, 300));
      for (let atUs = 0; atUs < 300; atUs++) {
        const newest = updates.findLast((one) => one.atUs <= atUs);
        const line = newest && newest.value + newest.perSample * Math.floor((atUs - newest.takenUs) / 10);
        expect(estimate.findLast(([fromUs]) => fromUs <= atUs)?.[1]).toBe(line);
      }
    }),
  );
});
