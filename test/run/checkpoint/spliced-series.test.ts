// A spliced series is a sensor's samples in a forked run: those of one series before the fork, and of another after it.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TextTable } from "../../../models/base/text-table.ts";
import { periodicTimes } from "../../../models/sensor/periodic-times.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import { splicedSeries } from "../../../src/run/checkpoint/fork.ts";

const DURATION_US = 1000;

/** Sample i has the value `firstValue + i`; labels alternate. `windows` are the labelled events, as [start, end] in µs. */
function series({
  periodUs = 10,
  phaseUs = 0,
  firstValue = 0,
  windows = undefined as SensorSeries["windows"],
} = {}): SensorSeries {
  return {
    ...periodicTimes({ periodUs, phaseUs, durationUs: DURATION_US }),
    read(from, to, values, labels) {
      for (let i = from; i < to; i++) {
        values[i - from] = firstValue + i;
        labels[i - from] = i % 2;
      }
    },
    windows,
  };
}

function samplesOf(sensor: SensorSeries) {
  const values = new Float64Array(sensor.count);
  const labels = new Uint8Array(sensor.count);
  sensor.read(0, sensor.count, values, labels);
  return Array.from(values, (value, i) => ({ timeUs: sensor.timeUs(i), value, label: labels[i] }));
}

const timing = fc.record({ periodUs: fc.integer({ min: 1, max: 90 }), phaseUs: fc.nat(89) });
const splices = fc.record({
  timingBefore: timing,
  timingAfter: timing,
  atUs: fc.integer({ min: 1, max: DURATION_US - 1 }),
  blockStart: fc.nat(),
  blockLength: fc.nat(),
});

it("equals the first series before the splice and the second from then on, for any block that is read", async () => {
  await fc.assert(
    fc.property(splices, ({ timingBefore, timingAfter, atUs, blockStart, blockLength }) => {
      const before = series(timingBefore);
      // Keeps the values of the two series distinct.
      const after = series({ ...timingAfter, firstValue: 5000 });
      const spliced = splicedSeries(before, atUs, after);
      const expected = [
        ...samplesOf(before).filter(({ timeUs }) => timeUs < atUs),
        ...samplesOf(after).filter(({ timeUs }) => timeUs >= atUs),
      ];
      expect(samplesOf(spliced)).toEqual(expected);
      for (let us = 0; us <= DURATION_US; us += 37) {
        expect(spliced.countBefore(us)).toBe(expected.filter(({ timeUs }) => timeUs < us).length);
      }
      const from = blockStart % (spliced.count + 1);
      const to = from + (blockLength % (spliced.count - from + 1));
      const [values, labels] = [new Float64Array(to - from), new Uint8Array(to - from)];
      spliced.read(from, to, values, labels);
      expect([...values]).toEqual(expected.slice(from, to).map(({ value }) => value));
      expect([...labels]).toEqual(expected.slice(from, to).map(({ label }) => label));
    }),
    { numRuns: 60 },
  );
});

it("cuts alarm windows at the splice, and has none if neither series has any", () => {
  const before = series({
    windows: [
      [0, 20],
      [40, 80],
      [90, 95],
    ],
  });
  const after = series({
    windows: [
      [10, 30],
      [45, 70],
      [85, 99],
    ],
  });
  expect(splicedSeries(before, 50, after).windows).toEqual([
    [0, 20],
    [40, 50],
    [50, 70],
    [85, 99],
  ]);
  const bare = series();
  expect(splicedSeries(bare, 50, after).windows).toEqual([
    [50, 70],
    [85, 99],
  ]);
  expect(splicedSeries(bare, 50, bare).windows).toBeUndefined();
});

describe("the subjects (events) that a text sensor's samples are about", () => {
  const texts = new TextTable(["All well", "Oil leaks"]);
  const OIL_LEAKS = 1;
  const NO_EVENT = 0;
  /** A sample every 100 µs, each about subject 1, which has this name. Samples 4 and 5 lie on either side of the splice. */
  const seriesAbout = (name: string): SensorSeries => ({
    ...series({ periodUs: 100 }),
    texts,
    subjects: {
      at: () => 1,
      nameOf: () => name,
      isAbout: (text, subject) => subject === (text === OIL_LEAKS ? 1 : NO_EVENT),
    },
  });
  const SPLICE_US = 500;

  it("keep their names and texts, and stay distinct even if both series number them alike", () => {
    const spliced = splicedSeries(seriesAbout("leak"), SPLICE_US, seriesAbout("other leak"));
    const subjects = spliced.subjects!;
    const [before, after] = [subjects.at(4), subjects.at(5)];
    expect(spliced.texts).toEqual(texts);
    expect(subjects.nameOf(before)).toBe("leak");
    expect(subjects.nameOf(after)).toBe("other leak");
    expect(before).not.toBe(after);
    expect(subjects.isAbout(OIL_LEAKS, NO_EVENT)).toBe(false);
    expect(subjects.isAbout(OIL_LEAKS, before)).toBe(true);
    expect(subjects.isAbout(OIL_LEAKS, after)).toBe(true);
  });

  it("are 'no event' before the splice if the first series has none", () => {
    const withoutSubjects = { ...seriesAbout(""), subjects: undefined };
    const subjects = splicedSeries(withoutSubjects, SPLICE_US, seriesAbout("leak")).subjects!;
    expect(subjects.at(0)).toBe(NO_EVENT);
    expect(subjects.isAbout(OIL_LEAKS, NO_EVENT)).toBe(true);
    expect(subjects.at(5)).toBeGreaterThan(NO_EVENT);
  });
});
