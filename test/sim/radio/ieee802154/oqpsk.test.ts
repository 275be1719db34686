/** The error model of the 2.4 GHz O-QPSK PHY of IEEE 802.15.4. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { exp, fromDecibel, toDecibel } from "../../../../models/base/maths.ts";
import { noiseFigureDb, noiseFloorDbm } from "../../../../sim/net/air/physical-layer.ts";
import { SuccessTable } from "../../../../sim/net/air/success-table.ts";
import { bitErrorRate, layer, logBitSuccess } from "../../../../sim/radio/ieee802154/phy.ts";
import { BIT_US } from "../../../../sim/radio/ieee802154/standard.ts";

/** Table of the log probability of surviving one µs, by linear SINR. */
const { success } = layer;
const SHORT_BITS = 20 * 8;
const LONG_BITS = 127 * 8;
const ratioForSuccess = (bits: number, probability: number): number => success.ratioFor(bits * BIT_US, probability);
/** Probability that a chunk, a stretch of bits at constant SINR, has no error. */
const chunkSuccess = (sinr: number, bits: number): number => exp(bits * logBitSuccess(sinr));

describe("bit error rate", () => {
  test("matches the values of ns-3's lr-wpan error model test", () => {
    // src/lr-wpan/test/lr-wpan-error-model-test.cc and the curve of IEEE Std 802.15.4-2006, annex E.
    const published = [
      { snrDb: 5, ber: 7.38e-14, tolerance: 0.01e-14 },
      { snrDb: 2, ber: 5.13e-7, tolerance: 0.01e-7 },
      { snrDb: -1, ber: 0.00114, tolerance: 0.00001 },
      { snrDb: -4, ber: 0.0391, tolerance: 0.0001 },
      { snrDb: -7, ber: 0.175, tolerance: 0.001 },
    ];
    for (const { snrDb, ber, tolerance } of published)
      expect(Math.abs(bitErrorRate(fromDecibel(snrDb)) - ber)).toBeLessThan(tolerance);
  });

  test("is one half without a signal and falls as the signal grows", async () => {
    expect(bitErrorRate(0)).toBeCloseTo(0.5, 12);
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 3.9, noNaN: true }), (sinr) => {
        expect(bitErrorRate(sinr + 0.01)).toBeLessThan(bitErrorRate(sinr));
      }),
    );
  });
});

describe("frame error rate", () => {
  // Closed form of the same equation, 20 and 127 bytes. (Success probabilities multiply: 1 − (1 − .929263)^(127/20) = .99999995.)
  const golden = [
    { snrDb: -3, shortLoss: 0.929263, longLoss: 0.99999995 },
    { snrDb: -2, shortLoss: 0.565556, longLoss: 0.994978 },
    { snrDb: -1, shortLoss: 0.168012, longLoss: 0.689011 },
    { snrDb: 0, shortLoss: 0.0255152, longLoss: 0.151364 },
    { snrDb: 0.5, shortLoss: 0.00787168, longLoss: 0.0489446 },
    { snrDb: 1, shortLoss: 0.00206378, longLoss: 0.0130329 },
    { snrDb: 2, shortLoss: 8.20989e-5, longLoss: 5.21214e-4 },
  ];
  test.each(golden)("at $snrDb dB", ({ snrDb, shortLoss, longLoss }) => {
    const snr = fromDecibel(snrDb);
    expect(1 - chunkSuccess(snr, SHORT_BITS)).toBeCloseTo(shortLoss, 6);
    expect(1 - chunkSuccess(snr, LONG_BITS)).toBeCloseTo(longLoss, 6);
    const successByTable = exp(LONG_BITS * BIT_US * success.logPerUs(snr));
    expect(1 - successByTable).toBeCloseTo(longLoss, 5);
  });

  test("the success probability of a frame is the product of those of its chunks", async () => {
    const ratio = fc.double({ min: 0, max: 6, noNaN: true });
    await fc.assert(
      fc.property(ratio, fc.nat(500), fc.nat(500), (sinr, a, b) => {
        expect(chunkSuccess(sinr, a) * chunkSuccess(sinr, b)).toBeCloseTo(chunkSuccess(sinr, a + b), 12);
      }),
    );
  });

  test("the signal-to-noise ratio for 1, 10 and 50 % loss", () => {
    expect(toDecibel(ratioForSuccess(SHORT_BITS, 0.99))).toBeCloseTo(0.4035, 3);
    expect(toDecibel(ratioForSuccess(SHORT_BITS, 0.9))).toBeCloseTo(-0.6889, 3);
    expect(toDecibel(ratioForSuccess(SHORT_BITS, 0.5))).toBeCloseTo(-1.8626, 3);
    expect(toDecibel(ratioForSuccess(LONG_BITS, 0.99))).toBeCloseTo(1.0924, 3);
    expect(toDecibel(ratioForSuccess(LONG_BITS, 0.9))).toBeCloseTo(0.1944, 3);
    expect(toDecibel(ratioForSuccess(LONG_BITS, 0.5))).toBeCloseTo(-0.7079, 3);
  });
});

describe("the success probability table", () => {
  const longestUs = layer.airtimeUs(layer.longestFrameBytes);

  /** The largest error in the longest frame's success probability, over all SINRs. */
  function largestError(lookUp: (sinr: number) => number): number {
    let largest = 0;
    for (let i = 0; i < 20_000; i++) {
      const sinr = (i + 0.5) / 4_000;
      largest = Math.max(largest, Math.abs(exp(longestUs * lookUp(sinr)) - chunkSuccess(sinr, longestUs / BIT_US)));
    }
    return largest;
  }

  test("is accurate to 10⁻⁵ for the longest frame", () => {
    expect(largestError((sinr) => success.logPerUs(sinr))).toBeLessThan(1e-5);
  });

  test("would miss that bound without interpolation", () => {
    expect(largestError((sinr) => success.logPerUs(Math.floor(sinr * 1024) / 1024))).toBeGreaterThan(1e-5);
  });

  test("gives a log probability of zero beyond its end, where losses are negligible", () => {
    expect(success.logPerUs(success.certainRatio)).toBe(0);
    expect(success.logPerUs(1e9)).toBe(0);
    // The longest frame has 1,064 bits with its PHY header.
    expect(1064 * bitErrorRate(success.certainRatio)).toBeLessThan(1e-13);
  });

  test("equals the closed form at every step once filled, regardless of earlier look-ups, and ends with zeros", () => {
    const logPerUs = (ratio: number): number => logBitSuccess(ratio) / BIT_US;
    const table = new SuccessTable({ logPerUs, certainRatio: 4, stepsPerUnit: 1024 });
    table.logPerUs(0.7);
    const closed = Array.from({ length: 4096 }, (_, step) => logPerUs(step / 1024));
    expect(table.fillAll()).toEqual(Float64Array.of(...closed, 0, 0));
  });
});

describe("noise", () => {
  test("floor and sensitivity of a noiseless receiver are ns-3's", () => {
    expect(layer.thermalNoiseDbm).toBeCloseTo(-106.98659, 5);
    expect(layer.idealSensitivityDbm).toBeCloseTo(-106.58, 2);
  });

  test("noise figures follow from stated sensitivities", () => {
    expect(noiseFigureDb(layer, -95)).toBeCloseTo(11.6, 1);
    expect(noiseFigureDb(layer, -97)).toBeCloseTo(9.6, 1);
    expect(noiseFigureDb(layer, -100)).toBeCloseTo(6.6, 1);
    expect(noiseFloorDbm(layer, -100)).toBeCloseTo(-100.4035, 3);
  });

  test("at its sensitivity a receiver loses 1 % of frames of 20 bytes", async () => {
    await fc.assert(
      fc.property(fc.double({ min: -110, max: -80, noNaN: true }), (sensitivity) => {
        expect(chunkSuccess(fromDecibel(sensitivity - noiseFloorDbm(layer, sensitivity)), SHORT_BITS)).toBeCloseTo(
          0.99,
          4,
        );
      }),
    );
  });
});
