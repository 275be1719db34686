// `obeysSensorLaws` checks that any block of samples reads the same, times increase within the run, `countBefore` is exact, labels agree
// with the anomaly windows, and rebuilding gives the same series. Its `points` are the blocks to read, as fractions of the series.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import type { SensorSeries } from "../../../../../models/sensor/sensor.ts";
import { MINUTE, SECOND } from "../../../../models/sensor/support.ts";
import {
  countsWhatComesBefore,
  isMadeAlike,
  obeysSensorLaws,
  readsAlikeInAnyBlocks,
  takesSamplesInOrder,
  tellsOneTruth,
} from "../../../../support/laws/sensor.ts";
import { csvSensor, minutely } from "./support.ts";

const points = fc.array(
  fc.tuple(fc.double({ min: 0, max: 1, noNaN: true }), fc.double({ min: 0, max: 1, noNaN: true })),
  {
    maxLength: 5,
  },
);

describe("sensor series", () => {
  it("from files obey the laws when rotated, split by node, sped up and truncated", async () => {
    // A row is [time step in s, value, node]; a window is [start, length] in s.
    const rows = fc.array(fc.tuple(fc.integer({ min: -50, max: 400 }), fc.integer({ min: -9, max: 9 }), fc.nat(2)), {
      minLength: 8,
      maxLength: 120,
    });
    const windows = fc.array(fc.tuple(fc.integer({ min: -100, max: 9000 }), fc.nat(2000)), { maxLength: 6 });
    const use = fc.record({
      truth: fc.constantFrom("windows", "truth", "none"),
      byNode: fc.boolean(),
      speedup: fc.constantFrom(1, 0.5, 7, 1000),
      nodeIndex: fc.nat(20),
      phase: fc.double({ min: 0, max: 0.999, noNaN: true }),
      part: fc.constantFrom(0, 0.3, 1, 1.5),
    });
    await fc.assert(
      fc.property(rows, windows, use, points, (rows, windows, use, points) => {
        let at = 10_000;
        const lines = rows.map(([step, value, node]) => {
          at += step;
          return `${at},${value},n${node}`;
        });
        // Fixed leading rows define a period and include every node.
        const text = ["timestamp,value,node", "9000,1,n0", "9060,1,n0", "9060,1,n1", "9060,1,n2", ...lines].join("\n");
        const backwards = rows.filter(([step]) => step < 0).length;
        fc.pre(backwards * 3 < rows.length);
        const sensor = csvSensor(
          {
            "data/readings.csv": text,
            "w.json": JSON.stringify(windows.map(([start, length]) => [9000 + start, 9000 + start + length])),
          },
          {
            node: use.byNode ? "node" : undefined,
            windows: use.truth === "windows" ? "w.json" : undefined,
            truth: use.truth === "truth" ? { change: 4, hold: 100 * SECOND } : undefined,
            speedup: use.speedup,
          },
        );
        const durationUs = Math.floor(sensor.durationUs! * use.part);
        const make = (index: number) => () =>
          sensor.series(
            `n${index % 3}`,
            index,
            streamKey("", "sensor"),
            Math.floor(use.phase * sensor.periodUs),
            durationUs,
          );
        obeysSensorLaws(make(use.nodeIndex), make(use.nodeIndex + 1), durationUs, points);
      }),
      { numRuns: 150 },
    );
  });
});

describe("the sensor laws", () => {
  const good = csvSensor({ "data/readings.csv": minutely([1, 1, 9, 9, 1, 1]) }, { truth: { change: 5, hold: 0 } });
  const series = good.series("a", 0, streamKey("", "sensor"), 0, 6 * MINUTE);
  const faulty = (part: Partial<SensorSeries>): SensorSeries => ({ ...series, ...part });

  it("hold for the series from which the deliberately faulty ones are derived", () => {
    obeysSensorLaws(
      () => series,
      () => series,
      6 * MINUTE,
      [[0.2, 0.7]],
    );
  });

  it("catch a series whose values depend on earlier reads", () => {
    let drawn = 0;
    const stateful = faulty({
      read(from, to, values, labels) {
        series.read(from, to, values, labels);
        for (let k = from; k < to; k++) values[k - from] = drawn++;
      },
    });
    expect(() => readsAlikeInAnyBlocks(stateful, [[0.5, 1]])).toThrow();
    expect(() =>
      isMadeAlike(
        () => stateful,
        () => series,
      ),
    ).toThrow();
  });

  it("catch a series that ignores the start of a block", () => {
    const shifted = faulty({ read: (_from, to, values, labels) => series.read(0, to, values, labels) });
    expect(() => readsAlikeInAnyBlocks(shifted, [[0.5, 1]])).toThrow();
  });

  it("catch sample times that repeat, are fractional or exceed the duration", () => {
    expect(() => takesSamplesInOrder(faulty({ timeUs: () => 5 }), 6 * MINUTE)).toThrow("after 5");
    expect(() => takesSamplesInOrder(faulty({ timeUs: (k) => k + 0.5 }), 6 * MINUTE)).toThrow("0.5");
    expect(() => takesSamplesInOrder(series, 5 * MINUTE)).toThrow("Sample 5");
  });

  it("catch a countBefore that includes the given time", () => {
    const eager = faulty({ countBefore: (timeUs) => series.countBefore(timeUs + 1) });
    expect(() => countsWhatComesBefore(eager, [])).toThrow("countBefore(0)");
  });

  it("catch windows and labels that disagree", () => {
    expect(() => tellsOneTruth(faulty({ windows: [] }), 6 * MINUTE)).toThrow("outside every window, labelled 1");
    expect(() => tellsOneTruth(faulty({ windows: [...series.windows!, [0, 9]] }), 6 * MINUTE)).toThrow("[0, 9)");
    expect(() => tellsOneTruth(faulty({ windows: [[0, 6 * MINUTE]] }), 6 * MINUTE)).toThrow("labelled 0");
  });
});
