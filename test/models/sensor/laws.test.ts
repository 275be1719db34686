// `obeysSensorLaws` checks that any block of samples reads the same, times increase within the run, `countBefore` is exact, labels agree
// with the anomaly windows, and rebuilding gives the same series. Its `points` are the blocks to read, as fractions of the series.

import * as fc from "fast-check";
import { describe, it } from "vitest";
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { sensors } from "../../../models/sensor/catalogue.ts";
import { obeysSensorLaws } from "../../support/laws/sensor.ts";
import { noFiles, SECOND } from "./support.ts";

const points = fc.array(
  fc.tuple(fc.double({ min: 0, max: 1, noNaN: true }), fc.double({ min: 0, max: 1, noNaN: true })),
  {
    maxLength: 5,
  },
);
const sampling = fc.record({
  seed: fc.string(),
  every: fc.integer({ min: 1, max: 20 * SECOND }),
  phase: fc.double({ min: 0, max: 0.999, noNaN: true }),
  samples: fc.integer({ min: 0, max: 300 }),
  rest: fc.double({ min: 0, max: 1, noNaN: true }),
  points,
});
const RUNS = { numRuns: 40 };

describe("sensor series", () => {
  it("of vibration obey the laws", async () => {
    await fc.assert(
      fc.property(sampling, ({ seed, every, phase, samples, rest, points }) => {
        const durationUs = Math.floor((samples + rest) * every) + 1;
        const sensor = sensors.vibration.build(
          { every, baseline: 50, noise: 2, probability: 0.3, spike: [15, 30] },
          noFiles,
        );
        const make = (name: string) => () =>
          sensor.series(name, 0, deriveKey(streamKey(seed, "sensor"), name), Math.floor(phase * every), durationUs);
        obeysSensorLaws(make("a"), make("b"), durationUs, points);
      }),
      RUNS,
    );
  });

  it("of the published data obey the laws", async () => {
    await fc.assert(
      fc.property(sampling, ({ every, phase, samples, rest, points }) => {
        const durationUs = Math.floor((samples + rest) * every) + 1;
        const sensor = sensors["published-vibration"].build({ every, samples: 150 }, noFiles);
        const make = () => sensor.series("a", 0, streamKey("", "sensor"), Math.floor(phase * every), durationUs);
        obeysSensorLaws(make, make, durationUs, points);
      }),
      RUNS,
    );
  });

  it("of episodes obey the laws, even if episodes begin and end exactly at sample times", async () => {
    const episode = fc.record({
      unit: fc.constantFrom(1, SECOND),
      every: fc.integer({ min: 1, max: 100 }),
      lasts: fc.integer({ min: 1, max: 100 }),
    });
    await fc.assert(
      fc.property(sampling, episode, ({ seed, every, phase, samples, rest, points }, { unit, every: gap, lasts }) => {
        const periodUs = unit === 1 ? 1 + (every % 3) : every;
        const durationUs = Math.floor((samples + rest) * periodUs) + 1;
        const sensor = sensors.episodes.build(
          {
            every: periodUs,
            baseline: 50,
            noise: 2,
            episode: { every: gap * unit, lasts: lasts * unit, magnitude: [15, 30] },
          },
          noFiles,
        );
        const make = (name: string) => () =>
          sensor.series(name, 0, deriveKey(streamKey(seed, "sensor"), name), Math.floor(phase * periodUs), durationUs);
        obeysSensorLaws(make("a"), make("b"), durationUs, points);
      }),
      { numRuns: 100 },
    );
  });
});
