import { expect, test } from "vitest";
import { captureRatioDb, captureRules } from "../../../../sim/radio/lora/capture.ts";
import {
  demodulationThresholdDb,
  noiseFloorDbm,
  sensitivityDbm,
  successProbability,
} from "../../../../sim/radio/lora/demodulation.ts";

test("sensitivity is what the SX127x data sheet implies at 125 kHz and a noise figure of 6 dB", () => {
  const sensitivities = [7, 8, 9, 10, 11, 12].map((factor) => sensitivityDbm(factor, 125_000, 6));
  expect(sensitivities.map((dbm) => Number(dbm.toFixed(1)))).toEqual([-124.5, -127, -129.5, -132, -134.5, -137]);
  expect(noiseFloorDbm(250_000, 6) - noiseFloorDbm(125_000, 6)).toBeCloseTo(3.01, 2);
});

test("the reception probability rises from 0 to 1 over the 3 dB below the threshold", () => {
  for (let factor = 5; factor <= 12; factor++) {
    const threshold = demodulationThresholdDb(factor);
    const chances = [-4, -3, -1.5, 0, 10].map((above) => successProbability(threshold + above, factor));
    expect(chances).toEqual([0, 0, 0.5, 1, 1]);
  }
});

test("capture ratios match the published values", () => {
  // captureRatioDb(rule, SF of the frame, SF of the interferer) is the least SIR at which the frame survives.
  const { goursaud, croce, lorasim, none } = captureRules;
  expect([captureRatioDb(goursaud, 7, 12), captureRatioDb(goursaud, 12, 7)]).toEqual([-20, -36]);
  expect([captureRatioDb(croce, 7, 12), captureRatioDb(croce, 12, 7), captureRatioDb(croce, 9, 9)]).toEqual([
    -9, -25, 1,
  ]);
  expect([captureRatioDb(lorasim, 8, 8), captureRatioDb(lorasim, 8, 9)]).toEqual([6, Number.NEGATIVE_INFINITY]);
  expect(captureRatioDb(none, 8, 8)).toBe(Number.POSITIVE_INFINITY);
});

test("spreading factors below 7 use the capture ratios of SF7, but remain distinct from it", () => {
  const { goursaud } = captureRules;
  expect([captureRatioDb(goursaud, 5, 5), captureRatioDb(goursaud, 5, 12)]).toEqual([6, -20]);
  expect(captureRatioDb(goursaud, 5, 7)).toBe(-16);
});
