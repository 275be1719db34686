import { expect, test } from "vitest";
import { airtimeUs, symbolsOnAir } from "../../../../sim/radio/lora/airtime.ts";

const modulation = (spreadingFactor: number, bandwidthKhz = 125, codingRate = 5, preambleSymbols = 8) => ({
  spreadingFactor,
  bandwidthHz: bandwidthKhz * 1000,
  codingRate,
  preambleSymbols,
});

// The time-on-air test of ns-3's module lorawan: bytes, SF, kHz, coding rate, preamble, header, checksum, optimised, s.
const NS3: readonly (readonly [number, number, number, number, number, boolean, boolean, boolean, number])[] = [
  [10, 7, 125, 5, 8, true, true, false, 0.041216],
  [10, 8, 125, 5, 8, true, true, false, 0.072192],
  [10, 8, 125, 5, 8, false, true, false, 0.072192],
  [10, 8, 125, 6, 8, false, true, false, 0.078336],
  [10, 8, 125, 6, 10, false, true, false, 0.082432],
  [10, 8, 125, 6, 10, false, true, true, 0.082432],
  [10, 10, 125, 6, 10, false, true, true, 0.280576],
  [10, 10, 250, 6, 10, false, true, true, 0.140288],
  [10, 10, 500, 6, 10, false, true, true, 0.070144],
  [10, 10, 500, 6, 10, true, true, true, 0.082432],
  [10, 10, 500, 6, 8, true, true, true, 0.078336],
  [10, 12, 500, 6, 8, true, true, true, 0.264192],
  [50, 12, 500, 6, 8, true, true, true, 0.657408],
  [50, 12, 125, 6, 8, true, true, true, 2.629632],
  [50, 12, 125, 5, 8, true, true, true, 2.301952],
];

test("airtime matches ns-3's lorawan module", () => {
  for (const [bytes, factor, khz, rate, preamble, hasHeader, hasChecksum, isOptimised, seconds] of NS3) {
    const format = { hasHeader, hasChecksum, isOptimised };
    expect(airtimeUs(modulation(factor, khz, rate, preamble), bytes, format)).toBe(Math.round(seconds * 1e6));
  }
});

test("LoRaWAN airtime matches AN1200.13 to the µs, with low data rate optimisation where required", () => {
  // Bytes, and the airtime in ms at SF7 to SF12.
  const tableMs = [
    [1, 25.856, 51.712, 103.424, 206.848, 413.696, 827.392],
    [13, 46.336, 82.432, 164.864, 288.768, 577.536, 1155.072],
    [51, 102.656, 184.832, 328.704, 616.448, 1314.816, 2465.792],
    [242, 379.136, 666.112, 1188.864, 2172.928, 4755.456, 8691.712],
    [255, 399.616, 707.072, 1250.304, 2295.808, 5001.216, 9019.392],
  ];
  for (const [bytes, ...times] of tableMs)
    expect(times.map((_, i) => airtimeUs(modulation(7 + i), bytes) / 1000)).toEqual(times);
});

test("at spreading factors 5 and 6 the two families of chips differ", () => {
  const fast = modulation(6);
  const [sx126x, sx127x] = (["sx126x", "sx127x"] as const).map((chip) =>
    symbolsOnAir(fast, 10, { chip, hasHeader: false }),
  );
  // 72 and 80 bits in blocks of 24; 6.25 and 4.25 symbols of synchronisation.
  expect(sx126x).toBe(8 + 6.25 + 8 + 3 * 5);
  expect(sx127x).toBe(8 + 4.25 + 8 + 4 * 5);
  expect(airtimeUs(modulation(5), 0)).toBe((8 + 6.25 + 8 + 5) * 256);
});

test("the time on air is a whole number of µs", () => {
  for (const khz of [31.25, 62.5, 125, 250, 500])
    for (let factor = 5; factor <= 12; factor++) expect(airtimeUs(modulation(factor, khz), 37) % 1).toBe(0);
});
