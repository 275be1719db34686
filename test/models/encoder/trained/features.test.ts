// Band energies and the envelope spectrum of one window, whose samples are bytes.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { xxh3Hex } from "../../../../models/base/hashes.ts";
import { resolveFeatures } from "../../../../models/encoder/trained/feature-settings.ts";
import { featureSet } from "../../../../models/encoder/trained/features.ts";
import { createSpectrum, fftSize } from "../../../../models/encoder/trained/spectrum.ts";
import { checkProperty } from "../../../support/properties.ts";

const formatOf = (length, rateHz = 1000, channels = ["x"]) => ({ length, rateHz, channels });
const setOf = (settings, format) => featureSet(format, resolveFeatures(settings, format));
const tone = (hz, timeS) => 100 * Math.sin(2 * Math.PI * hz * timeS);
const around = (...centresHz) => centresHz.map((hz) => [0.9 * hz, 1.1 * hz]);

function featuresOf(settings, format, valueAt) {
  const { count, compute } = setOf(settings, format);
  const channels = format.channels.length;
  const samples = Int8Array.from({ length: format.length * channels }, (_, i) =>
    Math.round(valueAt(Math.floor(i / channels) / format.rateHz, i % channels)),
  );
  const features = new Float64Array(count).fill(Number.NaN);
  compute(samples, features);
  return features;
}

describe("a spectrum", () => {
  /** Checks each inner bin against the definition of the Fourier transform, with a Tukey window. */
  const matchesDefinition = (create) =>
    fc.property(fc.int8Array({ minLength: 4, maxLength: 150 }), (bytes) => {
      const [values, length, size] = [[...bytes], bytes.length, fftSize(bytes.length)];
      const sum = (term) => values.reduce((total, value, t) => total + term(value, t), 0);
      const mean = sum((value) => value) / length;
      const phase = (t) => (t + 0.5) / length;
      const taper = (t) => (Math.abs(phase(t) - 0.5) < 0.25 ? 1 : Math.sin(2 * Math.PI * phase(t)) ** 2);
      const power = create(length)(Float64Array.from(values));
      for (let k = 1; k < size / 2; k++) {
        const part = (wave) => sum((value, t) => (value - mean) * taper(t) * wave((2 * Math.PI * k * t) / size));
        const expected = (2 * (part(Math.cos) ** 2 + part(Math.sin) ** 2)) / size / sum((_, t) => taper(t) ** 2);
        expect(power[k]).toBeCloseTo(expected, 6);
      }
    });

  it("of any length equals the Fourier transform, unlike one that is cut to a power of two", async () => {
    await fc.assert(matchesDefinition(createSpectrum));
    const truncating = (length) => createSpectrum(Math.min(length, fftSize(length)));
    expect((await checkProperty(matchesDefinition(truncating), { endOnFailure: true })).failed).toBe(true);
  });

  it("costs an FFT, and hardly more just above a power of two", () => {
    const [exact, above] = [512, 520].map((length) => setOf({ statistics: false }, formatOf(length)).operations);
    expect(exact).toBeGreaterThan(2.5 * 512 * 9);
    expect(above / exact).toBeLessThan(1.01);
  });
});

describe("band energies", () => {
  it("hold the power of any tone within 1.5 dB, at any length", async () => {
    const property = fc.property(
      fc.integer({ min: 32, max: 3000 }),
      fc.integer({ min: 60, max: 440 }),
      (length, hz) => {
        const bands = featuresOf({ statistics: false }, formatOf(length), (timeS) => 20 + tone(hz, timeS));
        const power = bands.reduce((sum, one) => sum + Math.exp(one), 0);
        expect(Math.abs(10 * Math.log10(power / 5000))).toBeLessThan(1.5);
      },
    );
    await fc.assert(property);
  });

  it("cover each bin once", async () => {
    const property = fc.property(fc.integer({ min: 1, max: 128 }), (count) => {
      const { bands } = resolveFeatures({ bands: count }, formatOf(256));
      expect(bands.every(([first, last]) => first <= last)).toBe(true);
      expect([...bands.map(([first]) => first - 1), 128]).toEqual([0, ...bands.map(([, last]) => last)]);
    });
    await fc.assert(property);
  });

  it("of audio follow each channel through the window", () => {
    const valueAt = (timeS, channel) => tone(channel === 0 && timeS < 0.25 ? 500 : 2000, timeS);
    const bands = featuresOf({ statistics: false, bands: around(500) }, formatOf(4003, 8000, ["x", "y"]), valueAt);
    expect([...bands].map((one) => Number(one > 5))).toEqual([1, 1, 0, 0, 0, 0, 0, 0]);
  });

  it("are left out for slow channels, unless they are asked for", () => {
    expect([undefined, { bands: 3 }].map((settings) => setOf(settings, formatOf(60, 1)).count)).toEqual([2, 5]);
  });
});

describe("the envelope spectrum", () => {
  it.each([
    [900, 1],
    [1400, 0.3],
  ])("finds the depth of a modulation on a carrier of %d Hz, at a gain of %d", (hz, gain) => {
    const valueAt = (timeS) => 0.8 * gain * tone(hz, timeS) * (1 + tone(95, timeS) / 200);
    const settings = { statistics: false, bands: 0, envelope: around(95, 145) };
    const [present, absent] = featuresOf(settings, formatOf(1200, 4000), valueAt);
    expect(present).toBeCloseTo(0.5 / Math.SQRT2, 1);
    expect(absent).toBeLessThan(0.02);
  });
});

describe("spectral features", () => {
  it("of a flat signal are finite", () => {
    expect(featuresOf({ envelope: 4 }, formatOf(50), () => 7).every(Number.isFinite)).toBe(true);
  });

  it("have the same bits on every machine", () => {
    const features = featuresOf({ envelope: 4, segments: 2 }, formatOf(301), (timeS) => (timeS * timeS * 1e6) % 101);
    expect(xxh3Hex([new Uint8Array(features.buffer)])).toMatchInlineSnapshot(`"381729a55107fb0f"`);
  });

  it.each([
    ["features", { statistics: false, bands: [] }],
    ["features", { bands: 0, segments: 2 }],
    ["features", { segments: 64 }],
    ["features.bands", { bands: 33 }],
    ["features.bands.0", { bands: around(1) }],
    ["features.envelope.1", { envelope: around(100, 500) }],
  ])("are refused at %s: %j", (path, settings) => {
    expect(() => resolveFeatures(settings, formatOf(64))).toThrow(expect.objectContaining({ path }));
  });
});
