// Nodes that replay the same file each start at their own offset and wrap around: node 0 at the start, node 1 halfway, and so on.
// `series` takes (node name, node index, RNG key, phase in µs, duration in µs); 1704067200 is the Unix time of `minutely`'s first row.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../../models/base/random.ts";
import { vanDerCorput } from "../../../../../../src/addons/recordings/models/sensor/csv/trace.ts";
import { MINUTE } from "../../../../../models/sensor/support.ts";
import { samplesOf } from "../../../../../support/laws/sensor.ts";
import { csvSensor, minutely } from "../support.ts";

const key = streamKey("", "sensor");

describe("nodes that share a file", () => {
  it("get van der Corput offsets, which are more than 1/(2n) apart for n nodes", () => {
    expect([0, 1, 2, 3, 4, 5, 6, 7].map(vanDerCorput)).toEqual([0, 1 / 2, 1 / 4, 3 / 4, 1 / 8, 5 / 8, 3 / 8, 7 / 8]);
    for (const n of [2, 3, 10, 50, 100]) {
      const shares = Array.from({ length: n }, (_, i) => vanDerCorput(i)).sort((a, b) => a - b);
      const gaps = shares.map((share, i) => (shares[i + 1] ?? 1) - share);
      expect(Math.min(...gaps)).toBeGreaterThan(0.5 / n);
    }
  });

  it("get the same samples and labels, rotated", () => {
    const values = [1, 2, 3, 4, 5, 6, 7, 8];
    const windows = JSON.stringify([[1704067200 + 180, 1704067200 + 300]]);
    const sensor = csvSensor({ "data/readings.csv": minutely(values), "w.json": windows }, { windows: "w.json" });
    const half = sensor.series("b", 1, key, 0, sensor.durationUs!);
    expect(samplesOf(half)).toEqual({ values: [5, 6, 7, 8, 1, 2, 3, 4], labels: [1, 1, 0, 0, 0, 0, 0, 1] });
    expect(half.timeUs(0)).toBe(0);
    // The window of minutes 3 to 5 begins a minute before the half and ends a minute after it: it is cut in two.
    expect(half.windows).toEqual([
      [0, MINUTE + 1],
      [7 * MINUTE, 8 * MINUTE],
    ]);
  });

  it("lose no sample for any offset and phase: the series is sorted by rotated time", async () => {
    const steps = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 3, maxLength: 40 });
    await fc.assert(
      fc.property(steps, fc.nat(30), fc.double({ min: 0, max: 0.999, noNaN: true }), (steps, index, share) => {
        const seconds = steps.map((_, k) => steps.slice(1, k + 1).reduce((sum, step) => sum + step, 0));
        const text = ["timestamp,value", ...seconds.map((at, k) => `${at},${k}`)].join("\n");
        const sensor = csvSensor({ "data/readings.csv": text });
        const lengthUs = sensor.durationUs!;
        const phaseUs = Math.floor(share * sensor.periodUs);
        const series = sensor.series("n", index, key, phaseUs, lengthUs);
        const shiftUs = phaseUs - Math.floor(lengthUs * vanDerCorput(index));
        const expected = seconds
          .map((at, k) => [(((at * 1e6 + shiftUs) % lengthUs) + lengthUs) % lengthUs, k] as const)
          .sort(([a], [b]) => a - b);
        const { values } = samplesOf(series);
        expect(values.map((value, k) => [series.timeUs(k), value])).toEqual(expected);
      }),
    );
  });

  it("replay it unrotated on the first node, delayed by the phase", () => {
    const sensor = csvSensor({ "data/readings.csv": minutely([1, 2, 3]) });
    const series = sensor.series("a", 0, key, MINUTE - 1, sensor.durationUs!);
    expect(samplesOf(series).values).toEqual([1, 2, 3]);
    expect([0, 1, 2].map((k) => series.timeUs(k))).toEqual([MINUTE - 1, 2 * MINUTE - 1, 3 * MINUTE - 1]);
  });
});
