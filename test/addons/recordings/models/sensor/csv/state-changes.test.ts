// Ground truth derived from a log: a state change is a move of more than `change` that lasts for `hold`.
// The calls below read changes(values, change, hold, times); samples more than 3 time units apart have a gap between them.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../../models/base/random.ts";
import { detectStateChanges } from "../../../../../../src/addons/recordings/models/sensor/csv/csv-sensor.ts";
import { MINUTE } from "../../../../../models/sensor/support.ts";
import { samplesOf } from "../../../../../support/laws/sensor.ts";
import { csvSensor, minutely } from "../support.ts";

/** State changes as [first sample, confirming sample]; by default there is one sample per time unit. */
function changes(values: readonly number[], change: number, hold: number, times = values.map((_, k) => k)) {
  const rule = { change, holdUs: hold, absentAfterUs: 3 };
  return detectStateChanges(Float64Array.from(times), Float64Array.from(values), rule).map(([start, end]) => [
    start,
    end - 1,
  ]);
}

describe("a state change", () => {
  it("needs no confirming sample where values hold", () => {
    const rule = { change: 5, holdUs: 2, absentAfterUs: Infinity };
    // The departure at 10 ends as the hold time does, and so is no change.
    expect(detectStateChanges(Float64Array.of(0, 10, 12, 20, 90), Float64Array.of(0, 9, 0, 9, 0), rule)).toEqual([
      [20, 23],
      [90, 93],
    ]);
  });

  it("must persist for the hold time", () => {
    expect(changes([0, 0, 9, 9, 9, 9], 5, 2)).toEqual([[2, 4]]);
    expect(changes([0, 0, 9, 9, 0, 0], 5, 2)).toEqual([]);
    expect(changes([0, 0, 9, 9, 9, 0, 0, 0], 5, 2)).toEqual([
      [2, 4],
      [5, 7],
    ]);
  });

  it("must exceed `change`, measured from the last held state", () => {
    expect(changes([0, 5, 5, 5], 5, 1)).toEqual([]);
    expect(changes([0, 5.1, 5.1, 5.1], 5, 1)).toEqual([[1, 2]]);
    // Small steps accumulate; the new held state is the value of the confirming sample, 8.
    expect(changes([0, 2, 4, 6, 8, 10, 12, 13, 14, 14], 5, 1)).toEqual([
      [3, 4],
      [8, 9],
    ]);
  });

  it("restarts its hold time if the deviation changes sign", () => {
    expect(changes([0, 9, -9, -9, -9], 5, 2)).toEqual([[2, 4]]);
  });

  it("does not count a gap in the samples towards the hold time", () => {
    expect(changes([0, 9, 9, 9], 5, 2, [0, 1, 50, 51])).toEqual([]);
    expect(changes([0, 9, 9, 9, 9], 5, 2, [0, 1, 50, 51, 52])).toEqual([[50, 52]]);
    expect(changes([0, 9, 9, 9], 5, 2, [0, 1, 4, 5])).toEqual([[1, 4]]);
  });

  it("with no hold time is equivalent to a deadband", async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: -20, max: 20 }), { minLength: 1 }), fc.nat(9), (values, change) => {
        const sent: number[][] = [];
        let last = values[0]!;
        values.forEach((value, k) => {
          if (Math.abs(value - last) <= change) return;
          sent.push([k, k]);
          last = value;
        });
        expect(changes(values, change, 0)).toEqual(sent);
      }),
    );
  });

  it("labels the samples of its window, in simulated time", () => {
    const truth = { change: 5, hold: 2 * MINUTE };
    const sensor = csvSensor({ "data/readings.csv": minutely([0, 0, 9, 9, 9, 9]) }, { truth, speedup: 60 });
    const series = sensor.series("a", 0, streamKey("", "sensor"), 0, sensor.durationUs!);
    expect(samplesOf(series).labels).toEqual([0, 0, 1, 1, 1, 0]);
    // Minutes 2 to 4 at a speedup of 60; the window is half-open, so its end gains 1 µs.
    expect(series.windows).toEqual([[2_000_000, 4_000_001]]);
  });
});
