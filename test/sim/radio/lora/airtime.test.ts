/** LoRa time on air, against ns-3's lorawan module and Semtech's AN1200.13. */
import { expect, test } from "vitest";
import { airtimeUs, symbolsOnAir } from "../../../../sim/radio/lora/airtime.ts";

const modulation = ({ spreadingFactor, bandwidthKhz = 125, codingRate = 5, preambleSymbols = 8 }) => ({
  spreadingFactor,
  bandwidthHz: bandwidthKhz * 1000,
  codingRate,
  preambleSymbols,
});

// The time-on-air test of ns-3's module lorawan. A coding rate of 5 is 4/5; `isOptimised` is low data rate optimisation.
const NS3: readonly [
  bytes: number,
  spreadingFactor: number,
  bandwidthKhz: number,
  codingRate: number,
  preambleSymbols: number,
  hasHeader: boolean,
  hasChecksum: boolean,
  isOptimised: boolean,
  seconds: number,
][] = [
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
  for (const row of NS3) {
    const [
      bytes,
      spreadingFactor,
      bandwidthKhz,
      codingRate,
      preambleSymbols,
      hasHeader,
      hasChecksum,
      isOptimised,
      seconds,
    ] = row;
    const settings = modulation({ spreadingFactor, bandwidthKhz, codingRate, preambleSymbols });
    expect(airtimeUs(settings, bytes, { hasHeader, hasChecksum, isOptimised })).toBe(Math.round(seconds * 1e6));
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
  for (const [bytes, ...publishedMs] of tableMs) {
    const computedMs = [7, 8, 9, 10, 11, 12].map(
      (spreadingFactor) => airtimeUs(modulation({ spreadingFactor }), bytes) / 1000,
    );
    expect(computedMs).toEqual(publishedMs);
  }
});

test("at spreading factors 5 and 6 the two families of chips differ", () => {
  const symbolsFor10Bytes = (chip: "sx126x" | "sx127x") =>
    symbolsOnAir(modulation({ spreadingFactor: 6 }), 10, { chip, hasHeader: false });
  // Preamble + synchronisation + first block + further blocks of 5 symbols. These hold 72 and 80 bits, 24 in each.
  expect(symbolsFor10Bytes("sx126x")).toBe(8 + 6.25 + 8 + 3 * 5);
  expect(symbolsFor10Bytes("sx127x")).toBe(8 + 4.25 + 8 + 4 * 5);
  const sf5SymbolUs = 256;
  expect(airtimeUs(modulation({ spreadingFactor: 5 }), 0)).toBe((8 + 6.25 + 8 + 5) * sf5SymbolUs);
});

test("the time on air is a whole number of µs", () => {
  for (const bandwidthKhz of [31.25, 62.5, 125, 250, 500])
    for (let spreadingFactor = 5; spreadingFactor <= 12; spreadingFactor++)
      expect(airtimeUs(modulation({ spreadingFactor, bandwidthKhz }), 37) % 1).toBe(0);
});
