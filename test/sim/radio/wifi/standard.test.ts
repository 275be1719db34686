/** Airtime and sensitivity of the Wi-Fi rates, against IEEE 802.11 and the ESP32's data sheet. */
import { describe, expect, it } from "vitest";
import { wifiRates } from "../../../../sim/radio/wifi/rates.ts";
import { ESP_NOW_HEADER_BYTES } from "../../../../sim/radio/wifi/standard.ts";

describe("Wi-Fi frames", () => {
  it.each([
    { bytes: 1, airtimeUs: 544 },
    { bytes: 50, airtimeUs: 936 },
    { bytes: 100, airtimeUs: 1336 },
    { bytes: 250, airtimeUs: 2536 },
  ])("have the airtime of ESP-NOW messages: $bytes bytes", ({ bytes, airtimeUs }) => {
    expect(wifiRates["1 Mbit/s"].layer.airtimeUs(ESP_NOW_HEADER_BYTES + bytes)).toBe(airtimeUs);
  });

  it.each([
    { rate: "MCS0", bytes: 200, airtimeUs: 294 },
    { rate: "MCS3", bytes: 200, airtimeUs: 106 },
    { rate: "MCS7", bytes: 200, airtimeUs: 70 },
    { rate: "MCS0", bytes: 1500, airtimeUs: 1894 },
    { rate: "MCS3", bytes: 1500, airtimeUs: 506 },
    { rate: "MCS7", bytes: 1500, airtimeUs: 230 },
  ])("have the airtime that the standard gives: $rate, $bytes bytes", ({ rate, bytes, airtimeUs }) => {
    expect(wifiRates[rate].layer.airtimeUs(bytes)).toBe(airtimeUs);
  });

  it.each([
    { rate: "1 Mbit/s", bytes: 1024, errorRate: 0.08 },
    { rate: "11 Mbit/s", bytes: 1024, errorRate: 0.08 },
    { rate: "MCS0", bytes: 4096, errorRate: 0.1 },
    { rate: "MCS7", bytes: 4096, errorRate: 0.1 },
  ])("have the error rate that defines the data sheet sensitivity: $rate", ({ rate, bytes, errorRate }) => {
    const { layer } = wifiRates[rate];
    const success = layer.chanceInNoise(bytes, layer.idealSensitivityDbm - layer.thermalNoiseDbm);
    // The preamble counts as if it were data.
    expect(1 - success).toBeGreaterThan(errorRate * 0.95);
    expect(1 - success).toBeLessThan(errorRate * 1.3);
  });

  it("need the same additional signal at higher rates as an ESP32", () => {
    const slowest = wifiRates["1 Mbit/s"].layer.idealSensitivityDbm;
    expect(wifiRates.MCS7.layer.idealSensitivityDbm - slowest).toBeCloseTo(25, 6);
    expect(wifiRates["11 Mbit/s"].layer.idealSensitivityDbm - slowest).toBeCloseTo(9, 6);
  });
});
