import { expect, it } from "vitest";
import { QUANTITIES, quantityRatio } from "../../../src/views/conclusion/ratio-text.ts";

// A comparison holds the logarithm of a cost ratio. `firstBattery` is the network lifetime.
const half = { mean: Math.log(0.5), interval: { low: Math.log(0.4), high: Math.log(0.8) } };
const close = (value: number, low: number, high: number) => ({
  value: expect.closeTo(value),
  low: expect.closeTo(low),
  high: expect.closeTo(high),
});

it("states half the cost as half the energy, but as twice the lifetime or token rate", () => {
  expect(quantityRatio(half, QUANTITIES.energy)).toEqual(close(0.5, 0.4, 0.8));
  expect(quantityRatio(half, QUANTITIES.firstBattery)).toEqual(close(2, 1.25, 2.5));
  expect(quantityRatio(half, QUANTITIES.tokenTime)).toEqual(close(2, 1.25, 2.5));
});

it("gives no interval while it is unbounded", () => {
  expect(quantityRatio({ mean: 0, interval: { low: -Infinity, high: Infinity } }, QUANTITIES.energy)).toEqual({
    value: 1,
  });
});
