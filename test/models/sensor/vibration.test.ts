// A synthetic sensor: uniform noise around a baseline, and independent spikes (label 1). A window is a stretch of consecutive spikes.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { sensors } from "../../../models/sensor/catalogue.ts";
import { samplesOf } from "../../support/laws/sensor.ts";
import { noFiles, SECOND } from "./support.ts";

const key = streamKey("vibration", "sensor");
const settings = { every: SECOND, baseline: 50, noise: 2, probability: 0.05, spike: [15, 30] as const };
const sensor = sensors.vibration.build(settings, noFiles);
const COUNT = 40_000;
/** The samples of a sensor at one node. */
const seriesOf = (model, { name = "a", index = 0, rngKey = key, phaseUs = 0, durationUs }) =>
  model.series(name, index, rngKey, phaseUs, durationUs);
const series = seriesOf(sensor, { durationUs: COUNT * SECOND });
const { values, labels } = samplesOf(series);
const mean = (numbers: readonly number[]) => numbers.reduce((sum, x) => sum + x, 0) / numbers.length;

describe("vibration", () => {
  it("has the configured anomaly rate, within five standard deviations", () => {
    const anomalies = labels.filter((label) => label === 1).length;
    expect(Math.abs(anomalies - 0.05 * COUNT)).toBeLessThan(5 * Math.sqrt(0.05 * 0.95 * COUNT));
    // Independent draws form runs at a rate of p(1 − p) a sample; its variance is below that of the count.
    expect(Math.abs(series.windows!.length - 0.05 * 0.95 * COUNT)).toBeLessThan(5 * Math.sqrt(0.05 * COUNT));
  });

  it("is uniform around the baseline when healthy", () => {
    const healthy = values.filter((_, k) => labels[k] === 0).map((value) => value - 50);
    expect(healthy.every((offset) => Math.abs(offset) <= 2)).toBe(true);
    // U(−2, 2) has mean 0 and variance 4/3; that of its square is 64/45.
    expect(Math.abs(mean(healthy))).toBeLessThan(5 * Math.sqrt(4 / 3 / healthy.length));
    expect(Math.abs(mean(healthy.map((x) => x * x)) - 4 / 3)).toBeLessThan(5 * Math.sqrt(64 / 45 / healthy.length));
  });

  it("deviates by the spike size when anomalous, with either sign equally likely", () => {
    const offsets = values.filter((_, k) => labels[k] === 1).map((value) => value - 50);
    expect(offsets.every((offset) => Math.abs(offset) >= 15 && Math.abs(offset) < 30)).toBe(true);
    // U(15, 30) has mean 22.5 and variance 15²/12.
    expect(Math.abs(mean(offsets.map(Math.abs)) - 22.5)).toBeLessThan(5 * Math.sqrt(225 / 12 / offsets.length));
    expect(Math.abs(mean(offsets.map(Math.sign)))).toBeLessThan(5 / Math.sqrt(offsets.length));
  });

  it("gives sample k the same value whatever the period, the phase and the length of the run", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1e9 }), fc.double({ min: 0, max: 0.99, noNaN: true }), (every, phase) => {
        const other = sensors.vibration.build({ ...settings, every }, noFiles);
        const variant = seriesOf(other, {
          name: "b",
          index: 3,
          phaseUs: Math.floor(every * phase),
          durationUs: 100 * every,
        });
        expect(samplesOf(variant)).toEqual({
          values: values.slice(0, variant.count),
          labels: labels.slice(0, variant.count),
        });
      }),
      { numRuns: 20 },
    );
    const elsewhere = seriesOf(sensor, { rngKey: deriveKey(key, "elsewhere"), durationUs: 100 * SECOND });
    expect(samplesOf(elsewhere).values).not.toEqual(values.slice(0, 100));
  });

  it("is never anomalous at probability 0, and always at probability 1", () => {
    for (const probability of [0, 1]) {
      const variant = seriesOf(sensors.vibration.build({ ...settings, probability }, noFiles), {
        phaseUs: 5,
        durationUs: 50 * SECOND,
      });
      expect(variant.windows).toEqual(probability === 0 ? [] : [[5, 50 * SECOND]]);
      expect(new Set(samplesOf(variant).labels)).toEqual(new Set([probability]));
    }
  });

  it("has no predefined duration, early range or node names", () => {
    expect(sensor.durationUs).toBeUndefined();
    expect(sensor.earlyRange).toBeUndefined();
    expect(sensor.nodeNames).toBeUndefined();
  });
});
