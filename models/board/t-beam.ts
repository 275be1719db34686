/** LILYGO (TTGO) T-Beam v1.1 (ESP32 and SX1276). */
import type { Board } from "./board.ts";
import { addBoardCurrent, SX1276_SOURCE, sumA, sx1276 } from "./lora-chip.ts";

/** Light sleep retains memory. */
const ESP32_LIGHT_SLEEP_A = 0.8e-3;
/** The rest of the board: measured at the battery in deep sleep (ESP32 10 µA), LoRa and GPS switched off. */
const T_BEAM_REST_A = 0.9e-3;
/** Midpoint of the data sheet's 20 to 31 mA at 80 MHz, as set by mesh firmware; Wi-Fi and Bluetooth off. */
const ESP32_A = 25.5e-3;
const T_BEAM_CLOCK_HZ = 80e6;
/** Cycles for Espressif's dot product of 256 pairs of 16-bit numbers. */
const T_BEAM_DOT_PRODUCT_CYCLES = 437;
/**
 * 520 kB of RAM are retained in light sleep; larger models are read from quad SPI flash at 80 MHz. `reachedShare` is the rate of
 * Espressif's person-detection network (7.16 million multiply-accumulates in 380 ms at 240 MHz) relative to the dot product.
 */
const T_BEAM_MODELS = { keptBytes: 520 << 10, loadBytesPerS: 40e6, reachedShare: 0.13 };
/** Light sleep with the radio in receive mode. */
const T_BEAM_SAVING_A = sumA(ESP32_LIGHT_SLEEP_A, T_BEAM_REST_A, sx1276.receiveA);
/** Midpoint of the data sheet's 30 to 68 mA at 240 MHz, as under MeshCore. */
const ESP32_FAST_A = 49e-3;
/** Meshtastic: measured with Bluetooth connected. MeshCore: unpublished, so summed from the data sheets. */
const T_BEAM_FIRMWARES = {
  meshcore: { awakeA: sumA(ESP32_FAST_A, T_BEAM_REST_A, sx1276.receiveA), savingA: T_BEAM_SAVING_A },
  meshtastic: { awakeA: 70e-3, savingA: T_BEAM_SAVING_A, deepSleepA: T_BEAM_REST_A },
};

export const tBeam = {
  name: "LILYGO T-Beam",
  summary: "LILYGO (TTGO) T-Beam v1.1: ESP32 at 80 MHz and SX1276; GPS, Wi-Fi and Bluetooth stay off.",
  source:
    "ESP32 Series data sheet, table 4-2; The Things Network forum, TTGO T-Beam V1.0 & OLED & deep sleep (post 61); " +
    "Meshtastic forum, Power requirements (868); " +
    `Espressif DSP Library, Benchmarks; Espressif, esp-tflite-micro, README; ${SX1276_SOURCE}`,
  supplyV: 3.3,
  minimumV: 3.1,
  sleepA: sumA(ESP32_LIGHT_SLEEP_A, T_BEAM_REST_A, sx1276.sleepA),
  cpuA: sumA(ESP32_A, T_BEAM_REST_A, sx1276.sleepA),
  radios: { lora: { ...addBoardCurrent(sx1276, ESP32_LIGHT_SLEEP_A + T_BEAM_REST_A), firmwares: T_BEAM_FIRMWARES } },
  operationsPerS: Math.round((2 * 256 * T_BEAM_CLOCK_HZ) / T_BEAM_DOT_PRODUCT_CYCLES),
  memoryBytesPerS: Math.round((2 * 256 * 2 * T_BEAM_CLOCK_HZ) / T_BEAM_DOT_PRODUCT_CYCLES),
  models: T_BEAM_MODELS,
} satisfies Board;
