// An alarm window is a period [start, end) in µs during which the ground truth is anomalous.

import { describe, expect, it } from "vitest";
import { clipWindows, lazily, mergeWindows, windowsFromLabels } from "../../../models/sensor/alarm-windows.ts";
import { periodicTimes } from "../../../models/sensor/periodic-times.ts";

describe("alarm windows", () => {
  it("are merged if they overlap or touch", () => {
    const windows = [
      [20, 30],
      [0, 10],
      [10, 12],
      [13, 14],
      [22, 25],
    ] as const;
    expect(mergeWindows(windows)).toEqual([
      [0, 12],
      [13, 14],
      [20, 30],
    ]);
  });

  it("are clipped to the run, and dropped if outside it", () => {
    const windows = [
      [-9, 0],
      [-5, 3],
      [6, 9],
      [10, 12],
    ] as const;
    expect(clipWindows(windows, 8)).toEqual([
      [0, 3],
      [6, 8],
    ]);
  });

  it("derived from labels last until the next sample, even across read blocks", () => {
    const times = periodicTimes({ periodUs: 2, phaseUs: 1, durationUs: 20_000 });
    // Sample k is at 2k + 1 µs. Labels are read in blocks of 4096, so samples 4090 to 4099 span two blocks.
    const anomalous = (k: number) => (k >= 4090 && k < 4100) || k === 0 || k === times.count - 1;
    const windows = windowsFromLabels(times, 20_000, (from, to, _values, labels) => {
      for (let k = from; k < to; k++) labels[k - from] = anomalous(k) ? 1 : 0;
    });
    expect(windows).toEqual([
      [1, 3],
      [8181, 8201],
      [19_999, 20_000],
    ]);
  });
});

describe("a lazy value", () => {
  it("is computed once, even if it is undefined", () => {
    let made = 0;
    const value = lazily(() => {
      made++;
      return undefined;
    });
    expect(made).toBe(0);
    expect(value()).toBeUndefined();
    expect(value()).toBeUndefined();
    expect(made).toBe(1);
  });
});
