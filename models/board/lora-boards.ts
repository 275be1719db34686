/** LoRa transceivers (SX1262, SX1276) and the boards built on them: Heltec V3, RAK4631 and T-Beam. */

import { sumOf } from "../base/sums.ts";
import type { Board, LoraFigures } from "./board.ts";
import { ESP32_FLOATS_PER_CYCLE, ESP32_S3_FLOATS_PER_CYCLE } from "./float-rate.ts";
import { nrf52840 } from "./nrf52-boards.ts";

/** Currents of the transceiver alone, A. */
export interface LoraChip extends LoraFigures {
  /** Sleep with configuration retained. */
  readonly sleepA: number;
}

/**
 * Semtech SX1262 at 3.3 V with its DC/DC converter on, receiving in boosted mode as Meshtastic and MeshCore do.
 * Transmit currents are from Semtech's driver for the high-power amplifier. The data sheet's 45 mA at +14 dBm needs an amplifier configured
 * and matched for that power, which these boards lack.
 * The CAD current is unpublished; the receive current is used, since CAD is mostly reception. A warm start to standby with the crystal on
 * was measured at 340 µs.
 */
const sx1262: LoraChip = {
  chip: "SX1262",
  sleepA: 600e-9,
  standbyA: 0.8e-3,
  receiveA: 5.3e-3,
  detectA: 5.3e-3,
  transmitA: [
    [-9, 24e-3],
    [0, 40.6e-3],
    [5, 54.1e-3],
    [8, 63.5e-3],
    [10, 70.5e-3],
    [12, 78.4e-3],
    [14, 89.3e-3],
    [17, 95.4e-3],
    [20, 103.8e-3],
    [22, 117.9e-3],
  ],
  wakeUs: 340,
};

const SX1262_SOURCE =
  "Semtech SX1261/2 data sheet, tables 3-5 and 3-6; Semtech LoRa Basics Modem, ral_sx126x_bsp.c (transmit currents)";

/**
 * Semtech SX1276 on the PA_BOOST output, as on +20 dBm boards. The data sheet lists two power levels; lower levels are assumed to draw the
 * +17 dBm current.
 * CAD spends half of its time receiving and half processing (10.8 and 5.6 mA at 125 kHz in the data sheet of the SX1272, which has the same
 * modem).
 */
const sx1276: LoraChip = {
  chip: "SX1276",
  sleepA: 200e-9,
  standbyA: 1.6e-3,
  receiveA: 12e-3,
  detectA: 8.2e-3,
  transmitA: [
    [17, 87e-3],
    [20, 120e-3],
  ],
  wakeUs: 1000,
};

const SX1276_SOURCE =
  "Semtech SX1276 data sheet, table 6; Semtech SX1276Lib, sx1276.h (RADIO_WAKEUP_TIME); Semtech SX1272 data sheet, table 16 (channel activity detection)";

/**
 * Converts transceiver currents to whole-board currents.
 * @param baseA sleep current of the rest of the board
 */
function addBoardCurrent({ sleepA: _, ...chip }: LoraChip, baseA: number): LoraFigures {
  return {
    ...chip,
    standbyA: sumA(chip.standbyA, baseA),
    receiveA: sumA(chip.receiveA, baseA),
    detectA: sumA(chip.detectA, baseA),
    transmitA: chip.transmitA.map(([powerDbm, currentA]) => [powerDbm, sumA(currentA, baseA)]),
  };
}

/** Sums currents, rounded to 1 nA (the resolution of all inputs). */
function sumA(...currents: readonly number[]): number {
  return Math.round(sumOf(currents) * 1e9) / 1e9;
}

// Heltec WiFi LoRa 32 V3 (ESP32-S3 and SX1262).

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
  floatShare: (ESP32_S3_FLOATS_PER_CYCLE * HELTEC_DOT_PRODUCT_CYCLES) / (2 * 256),
  flashBytes: 8 << 20, // PlatformIO, boards/heltec_wifi_lora_32_V3.json
  models: HELTEC_MODELS,
} satisfies Board;

// RAK4631 (nRF52840 and SX1262).

/** Measured on MeshCore repeaters in receive mode. */
const RAK_AWAKE_A = 12e-3;
/**
 * No measurement of the bare board under Meshtastic is published, so the MeshCore current is used. Users report 9 mA (a 2020 prototype with
 * the same two chips) and 15 mA (with GPS). Meshtastic has a power-saving state only on the ESP32.
 */
const RAK_FIRMWARES = {
  meshcore: { awakeA: RAK_AWAKE_A, savingA: 7.5e-3 },
  meshtastic: { awakeA: RAK_AWAKE_A, savingA: RAK_AWAKE_A },
};

/**
 * Sum of both chips' data sheets, with the nRF52840 at 3 V. RAK's data sheet gives more for some states (125 mA at +20 dBm, 17 mA receiving
 * with the processor active) and 2 µA for sleep without memory retention.
 */
export const rak4631 = {
  name: "RAK4631 (WisBlock)",
  summary: "RAK4631 (WisBlock): nRF52840 with its 2.4 GHz radio, and an SX1262 for LoRa.",
  source:
    `${nrf52840.source}; ${SX1262_SOURCE}; MeshCore, pull request 1238; ` +
    "Meshtastic forum, Power requirements (868); Meshtastic's firmware, issue 4101 and PowerFSM.cpp",
  supplyV: 3.3,
  minimumV: 1.8,
  sleepA: sumA(nrf52840.sleepA, sx1262.sleepA),
  cpuA: sumA(nrf52840.cpuA, sx1262.sleepA),
  radios: {
    ieee802154: nrf52840.radios.ieee802154,
    ble: nrf52840.radios.ble,
    lora: { ...addBoardCurrent(sx1262, nrf52840.sleepA), firmwares: RAK_FIRMWARES },
  },
  operationsPerS: nrf52840.operationsPerS,
  memoryBytesPerS: nrf52840.memoryBytesPerS,
  ramBytes: nrf52840.ramBytes,
  models: nrf52840.models,
} satisfies Board;

// LILYGO (TTGO) T-Beam v1.1 (ESP32 and SX1276).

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
  floatShare: (ESP32_FLOATS_PER_CYCLE * T_BEAM_DOT_PRODUCT_CYCLES) / (2 * 256),
  flashBytes: 4 << 20, // PlatformIO, boards/ttgo-t-beam.json
  models: T_BEAM_MODELS,
} satisfies Board;
