/** RuuviTag: an nRF52832 with sensors, on a coin cell. */
import type { Board } from "./board.ts";
import { nrf52840 } from "./nrf52840.ts";

/**
 * RuuviTag: an nRF52832 with sensors, on a coin cell. Radio currents are those of the nRF52810, which has the same radio; sleep and CPU
 * currents are from a power calculator for the nRF52832; the rest is as on the nRF52840. Sensors are excluded: specify them in
 * `nodes.draws`.
 */
export const ruuvitag = {
  name: "RuuviTag",
  summary: "RuuviTag: nRF52832, Cortex-M4F at 64 MHz with Bluetooth LE; without its sensors.",
  source:
    "Nordic nRF52810 Product Specification, Current consumption, RADIO; embedwise.pages.dev, nRF52 Power Profiler: nRF52832 at 3 V; " +
    nrf52840.source,
  supplyV: 3,
  minimumV: nrf52840.minimumV,
  sleepA: 2e-6,
  cpuA: 3.4e-3,
  radios: {
    ble: {
      ...nrf52840.radios.ble,
      receiveA: 6.1e-3,
      transmitA: [
        [-40, 3.4e-3],
        [0, 5.8e-3],
        [4, 8e-3],
      ],
    },
  },
  operationsPerS: nrf52840.operationsPerS,
  memoryBytesPerS: nrf52840.memoryBytesPerS,
  models: { ...nrf52840.models, keptBytes: 512 << 10 },
} satisfies Board;
