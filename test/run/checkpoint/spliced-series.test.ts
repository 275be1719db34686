// A spliced series is a sensor's samples in a forked run: those of one series before the fork, and of another after it.
import fc from "fast-check";
import { expect, it } from "vitest";
import { TextTable } from "../../../models/base/text-table.ts";
import { periodicTimes } from "../../../models/sensor/periodic-times.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import { splicedSeries } from "../../../src/run/checkpoint/fork.ts";

const DURATION_US = 1000;

function series(periodUs: number, phaseUs: number, offset: number, windows: SensorSeries["windows"]): SensorSeries {
  return {
    ...periodicTimes({ periodUs, phaseUs, durationUs: DURATION_US }),
    read(from, to, values, labels) {
      for (let i = from; i < to; i++) {
        values[i - from] = offset + i;
        labels[i - from] = i % 2;
      }
    },
    windows,
  };
}

/** Every sample as [time, value, label]. */
function all(one: SensorSeries): number[][] {
  const values = new Float64Array(one.count);
  const labels = new Uint8Array(one.count);
  one.read(0, one.count, values, labels);
  return Array.from(values, (value, i) => [one.timeUs(i), value, labels[i]]);
}

// [period, phase], in µs.
const timing = fc.tuple(fc.integer({ min: 1, max: 90 }), fc.nat(89));

it("equals the first series before the splice and the second from then on, for any block that is read", () => {
  fc.assert(
    fc.property(
      timing,
      timing,
      fc.integer({ min: 1, max: DURATION_US - 1 }),
      fc.nat(),
      fc.nat(),
      (a, b, atUs, i, n) => {
        const before = series(a[0], a[1], 0, undefined);
        // The offset of 5000 makes the values of the two series distinct.
        const after = series(b[0], b[1], 5000, undefined);
        const spliced = splicedSeries(before, atUs, after);
        const expected = [...all(before).filter(([us]) => us < atUs), ...all(after).filter(([us]) => us >= atUs)];
        expect(all(spliced)).toEqual(expected);
        for (let us = 0; us <= DURATION_US; us += 37) {
          expect(spliced.countBefore(us)).toBe(expected.filter(([at]) => at < us).length);
        }
        const from = i % (spliced.count + 1);
        const to = from + (n % (spliced.count - from + 1));
        const [values, labels] = [new Float64Array(to - from), new Uint8Array(to - from)];
        spliced.read(from, to, values, labels);
        expect([...values]).toEqual(expected.slice(from, to).map(([, value]) => value));
        expect([...labels]).toEqual(expected.slice(from, to).map(([, , label]) => label));
      },
    ),
    { numRuns: 60 },
  );
});

it("cuts alarm windows at the splice, and has none if neither series has any", () => {
  const before = series(10, 0, 0, [
    [0, 20],
    [40, 80],
    [90, 95],
  ]);
  const after = series(10, 0, 0, [
    [10, 30],
    [45, 70],
    [85, 99],
  ]);
  expect(splicedSeries(before, 50, after).windows).toEqual([
    [0, 20],
    [40, 50],
    [50, 70],
    [85, 99],
  ]);
  const bare = series(10, 0, 0, undefined);
  expect(splicedSeries(bare, 50, after).windows).toEqual([
    [50, 70],
    [85, 99],
  ]);
  expect(splicedSeries(bare, 50, bare).windows).toBeUndefined();
});

it("preserves the subjects of texts, and keeps the events of the two series distinct", () => {
  const texts = new TextTable(["All well", "Oil leaks"]);
  const of = (about: number, name: string): SensorSeries => ({
    ...series(100, 0, 0, undefined),
    texts,
    subjects: { at: () => about, nameOf: () => name, isAbout: (text, subject) => (text === 1 ? about : 0) === subject },
  });
  const { subjects, texts: kept } = splicedSeries(of(1, "leak"), 500, of(1, "other leak"));
  // Samples 4 and 5 are taken at 400 µs and 500 µs, on either side of the splice. Subject 0 means no event.
  const [first, second] = [subjects!.at(4), subjects!.at(5)];
  expect([subjects!.nameOf(first), subjects!.nameOf(second), kept]).toEqual(["leak", "other leak", texts]);
  expect(first).not.toBe(second);
  expect([0, first, second].map((subject) => subjects!.isAbout(1, subject))).toEqual([false, true, true]);
  const silent = splicedSeries({ ...of(0, ""), subjects: undefined }, 500, of(1, "leak")).subjects!;
  expect([silent.at(0), silent.isAbout(1, 0), silent.at(5) > 0]).toEqual([0, true, true]);
});
