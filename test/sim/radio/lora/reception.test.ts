/** LoRa sensitivity, demodulation and capture by spreading factor (SF), against published values. */
import { expect, test } from "vitest";
import { captureRatioDb, captureRules } from "../../../../sim/radio/lora/capture.ts";
import {
  demodulationThresholdDb,
  noiseFloorDbm,
  sensitivityDbm,
  successProbability,
} from "../../../../sim/radio/lora/demodulation.ts";

const NOISE_FIGURE_DB = 6;

test("sensitivity is what the SX127x data sheet implies at 125 kHz and a noise figure of 6 dB", () => {
  const sensitivities = [7, 8, 9, 10, 11, 12].map((factor) => sensitivityDbm(factor, 125_000, NOISE_FIGURE_DB));
  expect(sensitivities.map((dbm) => Number(dbm.toFixed(1)))).toEqual([-124.5, -127, -129.5, -132, -134.5, -137]);
});

test("twice the bandwidth raises the noise floor by 3 dB", () => {
  expect(noiseFloorDbm(250_000, NOISE_FIGURE_DB) - noiseFloorDbm(125_000, NOISE_FIGURE_DB)).toBeCloseTo(3.01, 2);
});

test("the reception probability rises from 0 to 1 over the 3 dB below the threshold", () => {
  for (let factor = 5; factor <= 12; factor++) {
    const threshold = demodulationThresholdDb(factor);
    const chances = [-4, -3, -1.5, 0, 10].map((above) => successProbability(threshold + above, factor));
    expect(chances).toEqual([0, 0, 0.5, 1, 1]);
  }
});

// The capture ratio is the least signal-to-interference ratio at which a frame survives. Rules are named after their sources.
test.each([
  { rule: "goursaud", frameSf: 7, interfererSf: 12, ratioDb: -20 },
  { rule: "goursaud", frameSf: 12, interfererSf: 7, ratioDb: -36 },
  { rule: "croce", frameSf: 7, interfererSf: 12, ratioDb: -9 },
  { rule: "croce", frameSf: 12, interfererSf: 7, ratioDb: -25 },
  { rule: "croce", frameSf: 9, interfererSf: 9, ratioDb: 1 },
  { rule: "lorasim", frameSf: 8, interfererSf: 8, ratioDb: 6 },
  { rule: "lorasim", frameSf: 8, interfererSf: 9, ratioDb: Number.NEGATIVE_INFINITY },
  { rule: "none", frameSf: 8, interfererSf: 8, ratioDb: Number.POSITIVE_INFINITY },
])(
  "by rule $rule, SF $frameSf needs $ratioDb dB against SF $interfererSf",
  ({ rule, frameSf, interfererSf, ratioDb }) => {
    expect(captureRatioDb(captureRules[rule], frameSf, interfererSf)).toBe(ratioDb);
  },
);

test("spreading factors below 7 use the capture ratios of SF7, but remain distinct from it", () => {
  const ratioOfSf5Against = (interfererSf: number) => captureRatioDb(captureRules.goursaud, 5, interfererSf);
  expect(ratioOfSf5Against(5)).toBe(6);
  expect(ratioOfSf5Against(12)).toBe(-20);
  expect(ratioOfSf5Against(7)).toBe(-16);
});
