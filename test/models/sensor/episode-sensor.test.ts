// A synthetic sensor: a baseline with Gaussian noise, shifted by a random offset during episodes, whose periods are its `windows`.

import { describe, expect, it } from "vitest";
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { SettingError } from "../../../models/base/setting-error.ts";
import { sensors } from "../../../models/sensor/catalogue.ts";
import { drawEpisodes } from "../../../models/sensor/episode-process.ts";
import { samplesOf } from "../../support/laws/sensor.ts";
import { HOUR, MINUTE, noFiles, SECOND } from "./support.ts";

const key = streamKey("episodes", "sensor");
const episodeSettings = { gapUs: 30 * MINUTE, lastsUs: 2 * MINUTE, magnitude: [15, 30] as const };
const settings = {
  every: 10 * SECOND,
  baseline: 50,
  noise: 2,
  episode: { every: 30 * MINUTE, lasts: 2 * MINUTE, magnitude: [15, 30] as const },
};
const build = (changed: Partial<typeof settings> = {}) => sensors.episodes.build({ ...settings, ...changed }, noFiles);
/** The samples of a sensor at the first node. */
const seriesOf = (sensor, { rngKey = key, phaseUs = 0, durationUs }) =>
  sensor.series("a", 0, rngKey, phaseUs, durationUs);
const mean = (numbers: readonly number[]) => numbers.reduce((sum, x) => sum + x, 0) / numbers.length;

describe("the episode process", () => {
  // About 4000 episodes, since a gap and an episode together last 32 min on average.
  const { windows, offsets } = drawEpisodes(key, episodeSettings, 4000 * 32 * MINUTE);
  const gaps = windows.map(([start], n) => start - (n === 0 ? 0 : windows[n - 1]![1]));
  const lengths = windows.map(([start, end]) => end - start);

  it("has exponential gaps and lengths of the given means: first two moments within five standard errors", () => {
    for (const [times, expected] of [
      [gaps, 30 * MINUTE],
      [lengths, 2 * MINUTE],
    ] as const) {
      const scaled = times.map((us) => us / expected);
      // An exponential of mean 1 has variance 1, second moment 2 and, of its square, variance 20.
      expect(Math.abs(mean(scaled) - 1)).toBeLessThan(5 / Math.sqrt(scaled.length));
      expect(Math.abs(mean(scaled.map((x) => x * x)) - 2)).toBeLessThan(5 * Math.sqrt(20 / scaled.length));
    }
    expect(Math.min(...gaps, ...lengths)).toBeGreaterThanOrEqual(1);
  });

  it("shifts by a uniform magnitude, with either sign equally likely", () => {
    const sizes = Array.from(offsets, Math.abs);
    expect(Math.min(...sizes) >= 15 && Math.max(...sizes) < 30).toBe(true);
    // U(15, 30) has mean 22.5 and variance 15²/12.
    expect(Math.abs(mean(sizes) - 22.5)).toBeLessThan(5 * Math.sqrt(225 / 12 / sizes.length));
    expect(Math.abs(mean(Array.from(offsets, Math.sign)))).toBeLessThan(5 / Math.sqrt(sizes.length));
  });

  it("generates a prefix of the same episodes in a shorter run", () => {
    const shorter = drawEpisodes(key, episodeSettings, 50 * HOUR);
    expect(shorter.windows).toEqual(windows.slice(0, shorter.windows.length));
    expect(shorter.windows.length).toBe(windows.filter(([start]) => start < 50 * HOUR).length);
  });

  it("rejects settings that would generate too many episodes", () => {
    expect(() => drawEpisodes(key, { ...episodeSettings, gapUs: 1, lastsUs: 1 }, 1e9)).toThrow(SettingError);
  });
});

describe("episodes", () => {
  it("add their offset to the Gaussian noise at exactly the samples inside them", () => {
    const durationUs = 100 * HOUR;
    const noisy = seriesOf(build(), { phaseUs: 4 * SECOND, durationUs });
    const noiseless = seriesOf(build({ noise: 0 }), { phaseUs: 4 * SECOND, durationUs });
    const { windows, offsets } = drawEpisodes(deriveKey(key, "episodes"), episodeSettings, durationUs);
    const clean = samplesOf(noiseless);
    for (let k = 0; k < noiseless.count; k++) {
      const n = windows.findIndex(([start, end]) => start <= noiseless.timeUs(k) && noiseless.timeUs(k) < end);
      if (clean.values[k] !== 50 + (n < 0 ? 0 : offsets[n]!)) throw new Error(`Sample ${k} is ${clean.values[k]}.`);
    }
    const noise = samplesOf(noisy).values.map((value, k) => value - clean.values[k]!);
    expect(samplesOf(noisy).labels).toEqual(clean.labels);
    // N(0, 4): the mean's variance is 4/n, the second moment's 32/n; the fourth moment is 48.
    expect(Math.abs(mean(noise))).toBeLessThan(5 * Math.sqrt(4 / noise.length));
    expect(Math.abs(mean(noise.map((x) => x * x)) - 4)).toBeLessThan(5 * Math.sqrt(32 / noise.length));
    expect(Math.abs(mean(noise.map((x) => x * x * x * x)) - 48)).toBeLessThan(5);
  });

  it("occur at the same times for any sampling period", () => {
    const durationUs = 10 * HOUR;
    const often = seriesOf(build({ every: SECOND }), { durationUs });
    expect(seriesOf(build(), { phaseUs: 7, durationUs }).windows).toEqual(often.windows);
    expect(seriesOf(build(), { rngKey: deriveKey(key, "b"), phaseUs: 7, durationUs }).windows).not.toEqual(
      often.windows,
    );
  });

  it("produce a warning with the share that falls between samples, which matches the measured share", () => {
    const sensor = build({ every: 2 * MINUTE });
    // lasts = period: 1 − (1 − 1/e) = 1/e.
    expect(sensor.diagnostics).toMatchObject([
      { code: "episodes-between-samples", values: { missedShare: expect.closeTo(0.368, 3) } },
    ]);
    const series = seriesOf(sensor, { phaseUs: 30 * SECOND, durationUs: 2000 * HOUR });
    const unseen = series.windows!.filter(
      ([start, end]) => series.countBefore(start) === series.countBefore(end),
    ).length;
    const share = unseen / series.windows!.length;
    // 0.24 is just above the variance p(1 − p) at p = 1/e.
    expect(Math.abs(share - Math.exp(-1))).toBeLessThan(5 * Math.sqrt(0.24 / series.windows!.length));
    expect(build({ every: SECOND }).diagnostics).toEqual([]);
  });
});
