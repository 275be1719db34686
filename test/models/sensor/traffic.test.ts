// Laws of the instants at which nodes generate traffic. Times are in µs.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { trafficGenerators } from "../../../models/sensor/traffic.ts";

const EVERY = 1000;
const SETTINGS = {
  poisson: { every: EVERY },
  periodic: { every: EVERY, jitter: 900 },
  "on-off": { every: EVERY, onTime: 5 * EVERY, offTime: 15 * EVERY },
};

function seriesOf(kind: string, seed: string, durationUs: number) {
  const generator = trafficGenerators[kind].build({ ...SETTINGS[kind], size: 20 }, undefined);
  return generator.series("node-1", 0, streamKey(seed, "sensor"), 0, durationUs);
}

const instantsOf = (series) => Array.from({ length: series.count }, (_, k) => series.timeUs(k));
const gapsOf = (instants: number[]) => instants.slice(1).map((atUs, k) => atUs - instants[k]);
const shareOf = (values: number[], test: (value: number) => boolean) => values.filter(test).length / values.length;

/** Whether `countBefore` agrees with the instants at these times, in this order. */
function countsAgree(series, timesUs: number[]): boolean {
  const instants = instantsOf(series);
  return timesUs.every((atUs) => series.countBefore(atUs) === instants.filter((one) => one < atUs).length);
}

describe.each(Object.keys(SETTINGS))("the instants of %s traffic", (kind) => {
  it("ascend within the run, and agree with their count at any time, in any order of reading", async () => {
    await fc.assert(
      fc.property(fc.string(), fc.array(fc.nat(300_000)), (seed, timesUs) => {
        const series = seriesOf(kind, seed, 200_000);
        const instants = instantsOf(series);
        expect(gapsOf([-1, ...instants, 200_000]).every((gapUs) => gapUs > 0)).toBe(true);
        expect(countsAgree(series, [...timesUs, ...instants.toReversed()])).toBe(true);
      }),
      { numRuns: 40 },
    );
  });

  it("fail that check if the count wrongly includes the instant itself", () => {
    const series = seriesOf(kind, "1", 200_000);
    const faulty = { ...series, countBefore: (atUs: number) => series.countBefore(atUs + 1) };
    expect(countsAgree(faulty, instantsOf(series))).toBe(false);
  });
});

it("Poisson traffic has exponential gaps", () => {
  const gaps = gapsOf(instantsOf(seriesOf("poisson", "1", 50_000 * EVERY)));
  for (const means of [0.1, 1, 3])
    expect(shareOf(gaps, (gapUs) => gapUs > means * EVERY)).toBeCloseTo(Math.exp(-means), 2);
});

it("jitter delays each instant within its bound, and does not accumulate", () => {
  const delays = instantsOf(seriesOf("periodic", "1", 50_000 * EVERY)).map((atUs, k) => atUs - k * EVERY);
  expect(shareOf(delays, (delayUs) => delayUs >= 0 && delayUs < 900)).toBe(1);
  expect(shareOf(delays, (delayUs) => delayUs < 300)).toBeCloseTo(1 / 3, 2);
});

it("on-off traffic is on for a quarter of the time, in bursts of five messages", () => {
  const gaps = gapsOf(instantsOf(seriesOf("on-off", "1", 400_000 * EVERY)));
  expect(gaps.length / 400_000).toBeCloseTo(0.25, 2);
  expect(shareOf(gaps, (gapUs) => gapUs > EVERY)).toBeCloseTo(1 / 5, 2);
});
