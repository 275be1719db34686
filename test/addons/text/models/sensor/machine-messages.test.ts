/**
 * A sensor that generates a machine's status texts, with occasional faults. A sample's value is an index into the text table, and its
 * subject identifies the fault that it reports (0: none); `windows` are the times of faults. The sensor laws are the checks that every
 * sensor must pass, such as ordered samples and reproducible reads.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, streamKey } from "../../../../../models/base/random.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";
import { thrownBy } from "../../../../input/support.ts";
import { HOUR, MINUTE, noFiles } from "../../../../models/sensor/support.ts";
import { obeysSensorLaws, samplesOf } from "../../../../support/laws/sensor.ts";

const DAY = 24 * HOUR;
const build = (machine = {}) =>
  builtInCatalogues.sensors.text.build(
    {
      machine: {
        every: 10 * MINUTE,
        fault: { every: 2 * DAY, lasts: 2 * HOUR },
        matter: HOUR,
        reworded: 0.5,
        ...machine,
      },
    },
    noFiles,
  );
const seriesOf = (sensor, durationUs = 60 * DAY) => sensor.series("a", 0, streamKey("a", "sensor"), 0, durationUs);

describe("synthetic machine messages", () => {
  it("obey the sensor laws", async () => {
    const hours = fc.integer({ min: 1, max: 50 });
    const cases = fc.record({
      seed: fc.string(),
      everyH: hours,
      lastsH: hours,
      reworded: fc.double({ min: 0, max: 1, noNaN: true }),
    });
    const [nodeIndex, phaseUs, durationUs] = [0, 77, 3 * DAY];
    const partialRead = [0.3, 0.6] as const;
    await fc.assert(
      fc.property(cases, ({ seed, everyH, lastsH, reworded }) => {
        const sensor = build({ fault: { every: everyH * HOUR, lasts: lastsH * HOUR }, reworded });
        const seriesFactory = (node) => () =>
          sensor.series(node, nodeIndex, deriveKey(streamKey(seed, "sensor"), node), phaseUs, durationUs);
        obeysSensorLaws(seriesFactory("a"), seriesFactory("b"), durationUs, [partialRead]);
      }),
      { numRuns: 20 },
    );
  });

  it("have a fault as their subject exactly while it lasts", () => {
    const sensor = build();
    const series = seriesOf(sensor);
    const { values, labels } = samplesOf(series);
    values.forEach((text, ordinal) => {
      const subject = series.subjects.at(ordinal);
      expect(subject > 0).toBe(labels[ordinal] === 1);
      expect(series.subjects.isAbout(text, subject)).toBe(true);
      expect(series.subjects.nameOf(subject) === "").toBe(subject === 0);
    });
    expect(series.windows.length).toBeGreaterThan(15);
    expect(new Set(sensor.texts.texts).size).toBe(sensor.texts.texts.length);
  });

  it("use one wording or several, as reworded specifies", () => {
    // Neither a change of routine topic (`matter`) nor a fault falls within the run.
    const oneTopic = { matter: 1000 * DAY, fault: { every: 1e6 * DAY, lasts: 1 } };
    const countWordings = ({ reworded }) => {
      const sensor = build({ ...oneTopic, reworded });
      const { values } = samplesOf(seriesOf(sensor));
      return new Set(values.map((text) => sensor.texts.textOf(text).replace(/\d+/, "#"))).size;
    };
    expect(countWordings({ reworded: 0 })).toBe(1);
    expect(countWordings({ reworded: 1 })).toBe(4);
  });

  it("are an alternative to a log: exactly one of the two must be set", () => {
    const errorOf = (settings) => thrownBy(() => builtInCatalogues.sensors.text.build(settings, noFiles));
    expect(errorOf({})).toMatchObject({ name: "SettingError", path: "file" });
    expect(errorOf({ file: "a.csv", machine: { every: 1 } })).toMatchObject({ name: "SettingError", path: "machine" });
  });
});
