/** Heltec WiFi LoRa 32 V3 (ESP32-S3 and SX1262). */
import type { Board } from "./board.ts";
import { addBoardCurrent, SX1262_SOURCE, sumA, sx1262 } from "./lora-chip.ts";

/**
 * An idle repeater with the processor in light sleep was measured at 9.93 mA from the battery. Subtracting the SX1262's receive current
 * leaves 4.63 mA for the sleeping board, far above Espressif's 0.24 mA for the ESP32-S3 alone.
 */
const HELTEC_REST_A = 9.93e-3 - sx1262.receiveA;
const ESP32_S3_LIGHT_SLEEP_A = 0.24e-3;
/** One core active at 80 MHz, as set by mesh firmware; Wi-Fi and Bluetooth off. */
const ESP32_S3_A = 28.4e-3;
const HELTEC_CLOCK_HZ = 80e6;
/** Cycles for Espressif's dot product of 256 pairs of 16-bit numbers. */
const HELTEC_DOT_PRODUCT_CYCLES = 307;
/**
 * 512 kB of RAM are retained in light sleep; larger models are read from quad SPI flash at 80 MHz. `reachedShare` is the rate of
 * Espressif's person-detection network (7.16 million multiply-accumulates in 54 ms at 240 MHz) relative to the dot product.
 */
const HELTEC_MODELS = { keptBytes: 512 << 10, loadBytesPerS: 40e6, reachedShare: 0.66 };
/**
 * Measured on MeshCore repeaters and companions (Bluetooth on), Meshtastic clients (over an hour) and Meshtastic routers (asleep between
 * frames, Bluetooth and Wi-Fi off). A user measured 25 µA at the battery in deep sleep, with radio and display asleep.
 */
const HELTEC_FIRMWARES = {
  meshcore: { awakeA: 47e-3, phoneA: 112.82e-3, savingA: 9.93e-3 },
  meshtastic: { awakeA: 94e-3, savingA: 10e-3, deepSleepA: 25e-6 },
};

export const heltecV3 = {
  name: "Heltec WiFi LoRa 32 V3",
  summary: "Heltec WiFi LoRa 32 V3: ESP32-S3 at 80 MHz and SX1262; Wi-Fi and Bluetooth stay off.",
  source:
    "ESP32-S3 data sheet v2, tables 5-9 and 5-10; dt267, Power Profiles of the Original MeshCore Firmware for Heltec V3 " +
    `(2026-01-23), repeater and companion in idle; MeshCore, pull request 1080 and issues 66 and 950; Heltec-Aaron-Lee/WiFi_Kit_series, issue 6 (deep sleep); Espressif DSP Library, Benchmarks; Espressif, esp-tflite-micro, README; ${SX1262_SOURCE}`,
  supplyV: 3.3,
  minimumV: 3.1,
  sleepA: sumA(HELTEC_REST_A, sx1262.sleepA),
  cpuA: sumA(HELTEC_REST_A, -ESP32_S3_LIGHT_SLEEP_A, ESP32_S3_A, sx1262.sleepA),
  radios: { lora: { ...addBoardCurrent(sx1262, HELTEC_REST_A), firmwares: HELTEC_FIRMWARES } },
  operationsPerS: Math.round((2 * 256 * HELTEC_CLOCK_HZ) / HELTEC_DOT_PRODUCT_CYCLES),
  memoryBytesPerS: Math.round((2 * 256 * 2 * HELTEC_CLOCK_HZ) / HELTEC_DOT_PRODUCT_CYCLES),
  models: HELTEC_MODELS,
} satisfies Board;
