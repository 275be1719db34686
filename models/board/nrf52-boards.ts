/** Boards with a Nordic nRF52 (Cortex-M4F and 2.4 GHz radio on one chip): nRF52840 and RuuviTag. */
import type { Board } from "./board.ts";

/**
 * nRF52840 currents: whole chip at 3 V with the DC/DC converter on, from the product specification ("Current consumption"). Receive: IEEE
 * 802.15.4. Transmit: +8 and −40 dBm in BLE 1 Mbit/s mode (the only one listed), 0 dBm in either mode. CPU: CoreMark from flash (ICPU0).
 * Sleep: RTC running and all 256 kB of RAM retained for the node's state (ION_RAMON_RTC).
 * Radio wake-up: Nordic's driver allows 300 µs for the crystal to start. The crystal current is that of one 1 MHz timer on that clock
 * (ITIMER2). The crystal stays on in the pause of a channel check, since a restart would take most of it. Fast ramp-up takes 40 µs
 * (tRXEN,FAST), and a CCA 8 symbols.
 * CPU time per wake-up is the only fitted value, from Nordic's Thread measurement on this board. An empty reception takes 14.2 µC. Ramp-up,
 * crystal start and the receive window explain 9.5 µC (mean window 1,384 µs: OpenThread's guard time for ±20 ppm clocks synchronised up to
 * 19 s earlier, 2 × 120 µs of uncertainty either way, and 104 µs). The rest equals 1,430 µs of CPU time. A Thread data poll then costs 17.3
 * µC; Nordic measured 18.0 µC, and 15.3 µC with later software.
 * Channel checks, TSCH cells and Bluetooth events take the same time, which costs 4.7 µC. That is an assumption: we found no measured
 * channel check on this chip. Five measurements of other wake-ups give these charges beyond our radio and crystal:
 * - an nRF52832's advertisement: 1.9 µC on bare metal, and 3.4 µC with Zephyr (em-foundation/BlueJoule at e30d112, interpolated to 3 V);
 * - an nRF52840's Thread poll: 2.7 to 5.4 µC, and its CSL window: 4.7 µC (Nordic, OpenThread power consumption);
 * - an nRF52840's advertisement at 8 dBm: 7.3 µC (rbaron/b-parasite, Bluetooth sample).
 * Sensitivity: from the radio's electrical specification; for BLE 1 Mbit/s as quoted in jpconstantineau/BlueMicro_BLE,
 * documentation/docs/supported_hardware.md.
 * The CCA threshold is an unsigned register whose zero is −92 dBm (ED_RSSIOFFS in Nordic's nrf_802154_nrfx_addons.h and RIOT's
 * nrf802154_radio.c). The chip's correlator may hear weaker signals, but we found no figure for it.
 * Speed: one multiply-accumulate (two operations) and one pipelined 32-bit load or store per cycle at 64 MHz (Arm Cortex-M4 Technical
 * Reference Manual, instruction timings). Neural networks achieve 0.35 of that, with DSP instructions (MLPerf Tiny v1.1,
 * STMicroelectronics, NUCLEO-L4R5ZI, keyword spotting; Krai's 0.25 to 0.33 on the nRF5340 use other software). Encoder models up to 1 MB
 * are in internal flash, larger ones in quad SPI flash at 32 MHz, whose current is ignored.
 */
const transmitA = [
  [-40, 3.83e-3],
  // The other levels: the radio's own current (product specification 1.11, 6.20.15.2) plus the 1.6 mA that the chip adds at 0 and +8 dBm.
  // −8 dBm is left out, since it is listed as drawing more than −4 dBm.
  [-20, 4.3e-3],
  [-16, 4.4e-3],
  [-12, 4.6e-3],
  [-4, 4.7e-3],
  [0, 6.4e-3],
  [4, 11.2e-3],
  [8, 16.4e-3],
] as const;
const wakeUp = { crystalStartUs: 300, crystalA: 646e-6, rampUpUs: 40, frameWorkUs: 1430 };

export const nrf52840 = {
  name: "Nordic nRF52840",
  summary: "Nordic nRF52840: Cortex-M4F at 64 MHz and 2.4 GHz radio on one chip.",
  source:
    "Nordic nRF52840 Product Specification v1.1, Current consumption, RADIO; Nordic nRF IEEE 802.15.4 radio driver " +
    "(PREC_RAMP_UP_TIME, ED_RSSIOFFS); nRF Connect SDK, OpenThread power consumption; Arm Cortex-M4 TRM, instruction timings; MLPerf Tiny v1.1",
  supplyV: 3,
  minimumV: 1.7,
  // With the RC oscillator, which is the cautious figure: the crystal that our default drift assumes draws about 0.5 µA less.
  sleepA: 3.16e-6,
  cpuA: 3.3e-3,
  radios: {
    ieee802154: {
      receiveA: 6.53e-3,
      sensitivityDbm: -100,
      lowestCcaDbm: -92,
      transmitA,
      ...wakeUp,
      assessmentUs: 128,
      // A channel check has two CCAs.
      assessmentWorkUs: wakeUp.frameWorkUs / 2,
    },
    ble: { receiveA: 6.26e-3, sensitivityDbm: -95, transmitA, ...wakeUp },
  },
  operationsPerS: 128e6,
  memoryBytesPerS: 256e6,
  ramBytes: 256 << 10,
  models: { keptBytes: 1 << 20, loadBytesPerS: 16e6, reachedShare: 0.35 },
} satisfies Board;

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
      // 3.4 µC, as measured on an nRF52832 with Zephyr (em-foundation/BlueJoule at e30d112). Bare metal takes 1.9, but a tag runs a stack.
      frameWorkUs: 1000,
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
  ramBytes: 64 << 10, // Zephyr, ruuvi_ruuvitag.yaml
  models: { ...nrf52840.models, keptBytes: 512 << 10 },
} satisfies Board;
