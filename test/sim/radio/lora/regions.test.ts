/** LoRa's regional limits. A band's `share` is its duty-cycle limit; `findBand` takes a channel's centre and bandwidth in Hz. */
import { expect, test } from "vitest";
import { airtimeUs } from "../../../../sim/radio/lora/airtime.ts";
import { findPreset, PRESET_NAMES, presetsByRegion } from "../../../../sim/radio/lora/presets.ts";
import { findBand, offTimeUs, regions } from "../../../../sim/radio/lora/regions.ts";

test("after 20 bytes at SF12 a band of 1 % is closed for 130.572 s", () => {
  const airtime = airtimeUs(presetsByRegion.eu868.DR0, 20);
  expect(airtime).toBe(1_318_912);
  expect(offTimeUs(airtime, 0.01)).toBe(130_572_288);
});

test("a channel belongs to a band only if its whole bandwidth fits", () => {
  expect(findBand(regions.eu868, 868.1e6, 125_000)?.share).toBe(0.01);
  expect(findBand(regions.eu868, 869.525e6, 250_000)?.share).toBe(0.1);
  expect(findBand(regions.eu868, 869.525e6, 500_000)).toBeUndefined();
  expect(findBand(regions.us915, 906.875e6, 500_000)?.share).toBe(1);
});

test("every preset is selectable by name, and all LoRaWAN channels lie within bands", () => {
  for (const region of ["eu868", "us915"] as const) {
    expect(PRESET_NAMES).toEqual(expect.arrayContaining(Object.keys(presetsByRegion[region])));
    for (const channel of [...regions[region].lorawanHz, regions[region].secondWindow.frequencyHz])
      expect(findBand(regions[region], channel, 125_000)).toBeDefined();
  }
  expect(findPreset("us915", "DR5")).toBeUndefined();
});

test("the longest LoRaWAN frames in US915 meet the dwell time limit", () => {
  const lorawanOverheadBytes = 13;
  const { DR0, DR1, DR2, DR3, DR4 } = presetsByRegion.us915;
  for (const rate of [DR0, DR1, DR2, DR3, DR4])
    expect(airtimeUs(rate, rate.payloadBytes! + lorawanOverheadBytes)).toBeLessThanOrEqual(regions.us915.dwellUs);
});
