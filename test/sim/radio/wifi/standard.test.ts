import { describe, expect, it } from "vitest";
import { wifiRates } from "../../../../sim/radio/wifi/rates.ts";
import { ESP_NOW_HEADER_BYTES } from "../../../../sim/radio/wifi/standard.ts";

describe("Wi-Fi frames", () => {
  it.each([
    [1, 544],
    [50, 936],
    [100, 1336],
    [250, 2536],
  ])("have the airtime of ESP-NOW messages: %i bytes", (bytes, us) => {
    expect(wifiRates["1 Mbit/s"].layer.airtimeUs(ESP_NOW_HEADER_BYTES + bytes)).toBe(us);
  });

  it.each([
    ["MCS0", 200, 294],
    ["MCS3", 200, 106],
    ["MCS7", 200, 70],
    ["MCS0", 1500, 1894],
    ["MCS3", 1500, 506],
    ["MCS7", 1500, 230],
  ])("have the airtime that the standard gives: %s, %i bytes", (rate, bytes, us) => {
    expect(wifiRates[rate].layer.airtimeUs(bytes)).toBe(us);
  });

  it.each([
    ["1 Mbit/s", 1024, 0.08],
    ["11 Mbit/s", 1024, 0.08],
    ["MCS0", 4096, 0.1],
    ["MCS7", 4096, 0.1],
  ])("have the error rate that defines the data sheet sensitivity: %s", (rate, bytes, lost) => {
    const { layer } = wifiRates[rate];
    const chance = layer.chanceInNoise(bytes, layer.idealSensitivityDbm - layer.thermalNoiseDbm);
    // The preamble counts as if it were data.
    expect(1 - chance).toBeGreaterThan(lost * 0.95);
    expect(1 - chance).toBeLessThan(lost * 1.3);
  });

  it("need the same additional signal at higher rates as an ESP32", () => {
    const slowest = wifiRates["1 Mbit/s"].layer.idealSensitivityDbm;
    expect(wifiRates.MCS7.layer.idealSensitivityDbm - slowest).toBeCloseTo(25, 6);
    expect(wifiRates["11 Mbit/s"].layer.idealSensitivityDbm - slowest).toBeCloseTo(9, 6);
  });
});
