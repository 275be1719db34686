// The `parts` setting replays only the given [from, to) periods of a log. The fixture has the value k at minute k, for ten minutes,
// and alarm windows (anomalous periods) from 1 to 2.5 min and from 6 to 7 min.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../../models/base/random.ts";
import { MINUTE } from "../../../../../models/sensor/support.ts";
import { valuesOf } from "../../../../../support/diagnostics.ts";
import { obeysSensorLaws, samplesOf } from "../../../../../support/laws/sensor.ts";
import { csvSensor, minutely } from "../support.ts";

const key = streamKey("", "sensor");
const minutes = (...parts) => parts.map(([from, to]) => [from * MINUTE, to * MINUTE]);
const START_S = 1704067200;
const windows = JSON.stringify([
  [START_S + 60, START_S + 150],
  [START_S + 360, START_S + 420],
]);

function sensorOf(parts, settings = {}) {
  const files = { "data/readings.csv": minutely([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]), "w.json": windows };
  return csvSensor(files, { parts, ...settings });
}
const replay = (sensor, index = 0, name = "a") => {
  const series = sensor.series(name, index, key, 0, sensor.durationUs);
  const times = Array.from({ length: series.count }, (_, k) => series.timeUs(k) / MINUTE);
  return { ...samplesOf(series), times, windows: series.windows };
};

describe("parts of a log", () => {
  it("are replayed back to back, with their windows", () => {
    const sensor = sensorOf(minutes([0, 2], [5, 8]), { windows: "w.json" });
    expect(sensor.durationUs).toBe(5 * MINUTE);
    expect(replay(sensor)).toEqual({
      values: [0, 1, 5, 6, 7],
      labels: [0, 1, 0, 1, 1],
      times: [0, 1, 2, 3, 4],
      // The first window is clipped at the end of its part; the second includes its end time.
      windows: [
        [MINUTE, 2 * MINUTE],
        [3 * MINUTE, 4 * MINUTE + 1],
      ],
    });
  });

  it("keep the state changes detected in the whole log", () => {
    // In the whole log the value has moved by more than 2 at minutes 3, 6 and 9. Minutes 3 and 6 are replayed at 1 and 2.
    const truth = { change: 2, hold: 0 };
    expect(replay(sensorOf(minutes([2, 4], [6, 7]), { truth })).windows).toEqual([
      [MINUTE, MINUTE + 1],
      [2 * MINUTE, 2 * MINUTE + 1],
    ]);
  });

  it("are rotated as a whole when nodes share them, and follow the speedup", () => {
    const sensor = sensorOf(minutes([0, 2], [5, 7]), { speedup: 60 });
    expect(sensor.durationUs).toBe((4 * MINUTE) / 60);
    // The node with index 1 starts halfway through.
    expect(replay(sensor, 1).values).toEqual([5, 6, 0, 1]);
  });

  it("equal the whole log if they cover it, however it is divided", async () => {
    const whole = replay(sensorOf(undefined, { windows: "w.json" }), 3);
    await fc.assert(
      fc.property(fc.uniqueArray(fc.integer({ min: 1, max: 9 * 60 }), { maxLength: 4 }), (cuts) => {
        const ends = [0, ...cuts.sort((a, b) => a - b), 600].map((second) => second * 1e6);
        const parts = ends.slice(1).map((end, i) => [ends[i], end]);
        fc.pre(parts.every(([from, to]) => Math.ceil(from / MINUTE) * MINUTE < to));
        expect(replay(sensorOf(parts, { windows: "w.json" }), 3)).toEqual(whole);
      }),
    );
  });

  it("produce a warning for a node that has no readings in them", () => {
    const log = ["timestamp,value,room", "0,1,a", "60,2,a", "120,3,a", "180,4,b", "240,5,b"].join("\n");
    const sensor = csvSensor({ "data/readings.csv": log }, { node: "room", parts: minutes([0, 2]) });
    expect([replay(sensor, 0, "a").values, replay(sensor, 1, "b").values]).toEqual([[1, 2], []]);
    expect(valuesOf(sensor.diagnostics, "nodes-without-rows")).toMatchObject({ nodes: ["b"] });
  });

  it("obey the sensor laws", () => {
    const sensor = sensorOf(minutes([0, 3], [4, 5], [6, 10]), { windows: "w.json", speedup: 7 });
    const make = (index) => () => sensor.series("a", index, key, 7, sensor.durationUs);
    obeysSensorLaws(make(0), make(1), sensor.durationUs, [[0.2, 0.7]]);
  });

  it.each([
    [minutes([0, 3], [2, 5]), /2 min to 5 min.*3 min.*non-overlapping/],
    [minutes([5, 7], [0, 2]), /chronological order/],
    [minutes([0, 2], [5, 11]), /within the 10 min/],
    [[[1e6, 2e6]], /1 s to 2 s.*no row/],
  ])("are rejected if they cannot be replayed: %j", (parts, cause) => {
    expect(() => sensorOf(parts)).toThrow(
      expect.objectContaining({ path: "parts", message: expect.stringMatching(cause) }),
    );
  });
});
