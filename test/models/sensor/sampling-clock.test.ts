// Generated samples and messages are timed by the node's clock.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { defineSensor } from "../../../models/custom/sensor.ts";
import { sensors } from "../../../models/sensor/catalogue.ts";
import { toLocalUs, toSimulationUs } from "../../../models/sensor/sampling-clock.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import { trafficGenerators } from "../../../models/sensor/traffic.ts";
import { obeysSensorLaws } from "../../support/laws/sensor.ts";
import { noFiles, SECOND } from "./support.ts";

const clockRate = fc.oneof(
  fc.integer({ min: -20, max: 20 }).map((ppm) => 1 + ppm / 1e6),
  fc.double({ min: 0.9, max: 1.1, noNaN: true }),
);

const process = { baseline: 50, noise: 2 };
const episodes = (every: number, timing = {}) => {
  const episode = { every: 9 * every, lasts: 3 * every, magnitude: [15, 30] } as const;
  return sensors.episodes.build({ every, ...process, episode, ...timing }, noFiles);
};
const SENSORS: Record<string, (every: number) => Sensor> = {
  vibration: (every) => sensors.vibration.build({ every, ...process, probability: 0.3, spike: [15, 30] }, noFiles),
  "published-vibration": (every) => sensors["published-vibration"].build({ every, samples: 150 }, noFiles),
  episodes,
  "episodes with jitter": (every) => episodes(every, { jitter: every }),
  "episodes with Poisson arrivals": (every) => episodes(every, { arrivals: "poisson" }),
  "periodic traffic": (every) => trafficGenerators.periodic.build({ every, size: 6 }, undefined),
  "on-off traffic": (every) =>
    trafficGenerators["on-off"].build({ every, onTime: 5 * every, offTime: 2 * every, size: 6 }, undefined),
  "a user's sensor": (every) => defineSensor({ summary: "A ramp", node: () => (timeUs) => timeUs }).build({ every }),
};
const KINDS = Object.keys(SENSORS);

function seriesOf(sensor: Sensor, phaseUs: number, durationUs: number, clockRate: number) {
  const key = streamKey("1", "sensor");
  return sensor.series("a", 0, key, phaseUs, durationUs, { sharedKey: key, clockRate });
}

it("finds the first local time at or after any instant of a run of decades", async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.nat(), fc.integer({ min: 1e14, max: 1e15 })), clockRate, (atUs, rate) => {
      const localUs = toLocalUs(atUs, rate);
      expect(toSimulationUs(localUs, rate)).toBeGreaterThanOrEqual(atUs);
      expect(toSimulationUs(localUs - 1, rate)).toBeLessThan(atUs);
    }),
    { numRuns: 1000 },
  );
});

it.each(KINDS)("%s: a drifting clock shows the times of a perfect one at each sample", (kind) => {
  const sensor = SENSORS[kind](SECOND);
  const perfect = seriesOf(sensor, 0, 200 * SECOND, 1);
  for (const rate of [1 - 20e-6, 1 + 20e-6, 1.1]) {
    const series = seriesOf(sensor, 0, 200 * SECOND, rate);
    expect(series.clockRate).toBe(rate);
    for (const k of [1, 50, 99]) expect(Math.abs(series.timeUs(k) - perfect.timeUs(k) / rate)).toBeLessThan(2);
  }
});

it.each(KINDS)("%s: the series obeys the laws on any clock, down to periods of 1 µs", async (kind) => {
  const every = fc.oneof(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 20 * SECOND }));
  await fc.assert(
    fc.property(every, fc.nat(), clockRate, (every, phase, rate) => {
      const [phaseUs, durationUs] = [phase % (50 * every), 150 * every];
      const make = () => seriesOf(SENSORS[kind](every), phaseUs, durationUs, rate);
      obeysSensorLaws(make, make, durationUs, [[0.2, 0.7]]);
      expect(make().countBefore(phaseUs)).toBe(0);
    }),
    { numRuns: 25 },
  );
});

it("leaves episodes where they are, since no node times them", () => {
  const windowsAt = (rate: number) => seriesOf(episodes(SECOND), 0, 200 * SECOND, rate).windows;
  expect(windowsAt(1)!.length).toBeGreaterThan(5);
  expect(windowsAt(1.1)).toEqual(windowsAt(1));
});
