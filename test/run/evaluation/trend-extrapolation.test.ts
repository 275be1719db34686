// An update may carry a trend (the change per sample), from which the subscriber extrapolates its estimate at each sampling time.
// An update's reading is taken at `takenUs`, sent at `publishedUs` and received at `atUs`.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { periodicTimes } from "../../../models/sensor/periodic-times.ts";
import { extrapolateTrends } from "../../../src/run/recorders/estimate-record.ts";

const PERIOD_US = 10;

const updateList = (updates) => ({
  length: updates.length,
  atUs: (i) => updates[i].atUs,
  takenUs: (i) => updates[i].takenUs,
  value: (i) => updates[i].value,
});

/** The estimate as points [time in µs, value]. @param trendOf the trend of the update with a given index */
function estimateOf(updates, { trendOf, untilUs }) {
  const estimate = extrapolateTrends(updateList(updates), trendOf, PERIOD_US, untilUs);
  return Array.from({ length: estimate.length }, (_, i) => [estimate.atUs(i), estimate.value(i)]);
}

it("extrapolates an estimate at every sample, from one update's arrival to the next", () => {
  const updates = [
    { atUs: 12, takenUs: 10, value: 5 },
    { atUs: 33, takenUs: 30, value: 1 },
  ];
  const trendOf = (i) => (i === 0 ? { perSample: 2, publishedUs: 11 } : undefined);
  expect(estimateOf(updates, { trendOf, untilUs: 100 })).toEqual([
    [12, 5],
    [20, 7],
    [30, 9],
    [33, 1],
  ]);
});

it("includes samples taken while the update was in flight, and restarts from a repeated message", () => {
  const late = [{ atUs: 35, takenUs: 10, value: 5 }];
  const estimateIfSentAt = (publishedUs) =>
    estimateOf(late, { trendOf: () => ({ perSample: 2, publishedUs }), untilUs: 50 });
  expect(estimateIfSentAt(11)).toEqual([
    [35, 9],
    [40, 11],
  ]);
  // Repeated at 28: the value is that of the sample at 20.
  expect(estimateIfSentAt(28)).toEqual([
    [35, 7],
    [40, 9],
  ]);
});

it("equals the linear trend of the latest update at all times", async () => {
  const delay = fc.integer({ min: 0, max: 25 });
  await fc.assert(
    fc.property(fc.array(fc.tuple(delay, fc.integer({ min: -3, max: 3 })), { maxLength: 8 }), (list) => {
      const updates = list.map(([lateUs, perSample], i) => ({
        atUs: 30 * i + 1 + lateUs,
        takenUs: 30 * i,
        value: i,
        perSample,
      }));
      const trendOf = (i) => ({ perSample: updates[i].perSample, publishedUs: updates[i].takenUs + 1 });
      const estimate = estimateOf(updates, { trendOf, untilUs: 300 });
      for (let atUs = 0; atUs < 300; atUs++) {
        const newest = updates.findLast((one) => one.atUs <= atUs);
        const line = newest && newest.value + newest.perSample * Math.floor((atUs - newest.takenUs) / PERIOD_US);
        expect(estimate.findLast(([fromUs]) => fromUs <= atUs)?.[1]).toBe(line);
      }
    }),
  );
});

it.each([0.9, 1.1])("steps at the samples of a sender whose clock runs at the rate %d", (clockRate) => {
  const { timeUs } = periodicTimes({ periodUs: PERIOD_US, phaseUs: 7, durationUs: 999, clockRate });
  // The reading of sample 2 is repeated at sample 20, with the value of that one.
  const updates = updateList([{ atUs: timeUs(20), takenUs: timeUs(2), value: 20 }]);
  const trend = { perSample: 1, publishedUs: timeUs(20) };
  const estimate = extrapolateTrends(updates, () => trend, PERIOD_US, timeUs(50), clockRate);
  expect(estimate.length).toBe(30);
  for (let i = 0; i < 30; i++) expect([estimate.atUs(i), estimate.value(i)]).toEqual([timeUs(20 + i), 20 + i]);
});
