/** RAK4631 (nRF52840 and SX1262). */
import type { Board } from "./board.ts";
import { addBoardCurrent, SX1262_SOURCE, sumA, sx1262 } from "./lora-chip.ts";
import { nrf52840 } from "./nrf52840.ts";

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
  models: nrf52840.models,
} satisfies Board;
