/** Compares each radio with published values from standards, data sheets and other simulators. */
import { expect, test } from "vitest";
import type { PhysicalLayer } from "../../../sim/net/air/physical-layer.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";

interface Golden {
  /** The settings to which the values apply. */
  readonly settings?: { readonly [setting: string]: unknown };
  readonly airtimes: readonly { bytes: number; airtimeUs: number }[];
  /** Probability that a frame is received, with noise but no interference. */
  readonly receptions: readonly { bytes: number; snrDb: number; probability: number }[];
  readonly idealSensitivityDbm: number;
  readonly captureDb: number;
  readonly bandMHz: readonly [lowest: number, highest: number];
  readonly longestFrameBytes: number;
}

const golden: { readonly [name in keyof typeof radioCatalogue]: Golden } = {
  ieee802154: {
    // IEEE Std 802.15.4-2006, 6.3 and 6.5: six bytes come before the frame, 32 µs each.
    airtimes: [
      { bytes: 5, airtimeUs: 352 },
      { bytes: 20, airtimeUs: 832 },
      { bytes: 127, airtimeUs: 4256 },
    ],
    // Annex E.4.1.8 in closed form, for frames of 14 bytes and the six before them.
    receptions: [
      { bytes: 14, snrDb: -2, probability: 1 - 0.565556 },
      { bytes: 14, snrDb: 0, probability: 1 - 0.0255152 },
      { bytes: 14, snrDb: 1, probability: 1 - 0.00206378 },
    ],
    // ns-3, lr-wpan-error-distance-plot.cc; LrWpanPhy::StartRx; IEEE Std 802.15.4-2006, 6.1.2.1 and 6.4.1.
    idealSensitivityDbm: -106.58,
    captureDb: -5,
    bandMHz: [2400, 2483.5],
    longestFrameBytes: 127,
  },
  lora: {
    settings: { preset: "DR3", region: "eu868", txPower: 14, capture: "goursaud" },
    // Semtech AN1200.13, and ns-3's module lorawan: spreading factor 9 at 125 kHz, a rate of 4/5 and 8 symbols of preamble.
    airtimes: [
      { bytes: 13, airtimeUs: 164_864 },
      { bytes: 20, airtimeUs: 185_344 },
    ],
    // SX1276 data sheet, table 13: −12.5 dB at spreading factor 9.
    receptions: [
      { bytes: 13, snrDb: -12.5, probability: 1 },
      { bytes: 13, snrDb: -15.5, probability: 0 },
    ],
    // The same data sheet's −129.5 dBm include a noise figure of 6 dB.
    idealSensitivityDbm: -135.53,
    // C. Goursaud and J.-M. Gorce 2015.
    captureDb: 6,
    bandMHz: [863, 870],
    // LoRaWAN's 115 bytes at DR3 (LoRaMac-node, RegionEU868.h), and its header of 13.
    longestFrameBytes: 128,
  },
  wifi: {
    settings: { rate: "1 Mbit/s" },
    // ESP-IDF, ESP-NOW: 1 Mbit/s, the long preamble of 192 µs, and 43 bytes around a message.
    airtimes: [
      { bytes: 44, airtimeUs: 544 },
      { bytes: 93, airtimeUs: 936 },
      { bytes: 293, airtimeUs: 2536 },
    ],
    // ns-3, DsssErrorRateModel: BER = 0.5 · exp(−22 · SNR), here for 304 bits.
    receptions: [
      { bytes: 14, snrDb: -5, probability: 0.865257 },
      { bytes: 14, snrDb: -3, probability: 0.99753 },
    ],
    // Frame error rate of 8 % at 1,024 bytes; an ESP32's −97 dBm imply a noise figure of 6.6 dB.
    idealSensitivityDbm: -103.64,
    captureDb: -6.1,
    bandMHz: [2400, 2483.5],
    longestFrameBytes: 1758,
  },
  ble: {
    // Bluetooth Core Specification 5.4, volume 6, part B, 2.1: eight bits a µs; five bytes come before the packet.
    airtimes: [
      { bytes: 11, airtimeUs: 128 },
      { bytes: 42, airtimeUs: 376 },
    ],
    // BER = 0.5 · exp(−0.68/2 · SNR); the packet and the five bytes before it have 376 bits.
    receptions: [
      { bytes: 42, snrDb: 12.62, probability: 0.686714 },
      { bytes: 42, snrDb: 14, probability: 0.963928 },
    ],
    // At a BER of 0.1 %. The nRF52840's −95 dBm imply a noise figure of 6.4 dB.
    idealSensitivityDbm: -101.36,
    captureDb: 9.7,
    bandMHz: [2400, 2483.5],
    longestFrameBytes: 42,
  },
};

test("every radio of the catalogue has published values", () => {
  expect(Object.keys(golden)).toEqual(Object.keys(radioCatalogue));
});

test.each(Object.entries(golden))(
  "%s matches its published values",
  (name, { settings, airtimes, receptions, bandMHz, ...published }) => {
    const layer: PhysicalLayer = radioCatalogue[name].build(settings);
    for (const { bytes, airtimeUs } of airtimes) expect(layer.airtimeUs(bytes)).toBe(airtimeUs);
    for (const { bytes, snrDb, probability } of receptions)
      expect(layer.chanceInNoise(bytes, snrDb)).toBeCloseTo(probability, 5);
    expect(layer.idealSensitivityDbm).toBeCloseTo(published.idealSensitivityDbm, 2);
    expect(layer.captureDb).toBe(published.captureDb);
    expect(layer.frequencyHz / 1e6).toBeGreaterThanOrEqual(bandMHz[0]);
    expect(layer.frequencyHz / 1e6).toBeLessThanOrEqual(bandMHz[1]);
    expect(layer.longestFrameBytes).toBe(published.longestFrameBytes);
  },
);
