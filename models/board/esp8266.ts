/** Espressif ESP8266, as on the module ESP-12F. */
import type { Board } from "./board.ts";

/**
 * Measured ESP8266 join times, including one MQTT message: 4,001 ms by default, 2.9 s with a static address, and 168 ms with channel and
 * access point cached too.
 */
const JOIN_US = { dhcp: 4_001_000, fixed: 2_900_000, cached: 168_000 };
/** Measured on another board: 25.95 mC in 280 ms from wake-up to a UDP message, with everything cached. */
const ESP8266_MEASURED = { cycleC: 25.95e-3, cycleUs: 280_000 };
const RECEIVE_A = 56e-3;
const CPU_A = 15e-3;
const ESP8266_SLEEP_A = 20e-6;
/** The remainder is the boot, during which the radio calibrates. */
const BOOT_US = ESP8266_MEASURED.cycleUs - JOIN_US.cached;
const ESP8266_BOOT_A = (ESP8266_MEASURED.cycleC - (RECEIVE_A + CPU_A) * (JOIN_US.cached / 1e6)) / (BOOT_US / 1e6);

export const esp8266 = {
  name: "Espressif ESP8266",
  summary:
    "Espressif ESP8266 with Wi-Fi, and nothing beside it that draws in deep sleep, as a regulator or a lamp does.",
  source:
    "ESP8266EX data sheet, power consumption; Ai-Thinker's module with it, sensitivity; softplus/esp8266-wifi-timing: time to join; pokewithastick.net, Floater: a waking's charge, " +
    "to which the boot was fitted",
  supplyV: 3.3,
  minimumV: 2.5,
  sleepA: ESP8266_SLEEP_A,
  cpuA: CPU_A,
  boot: { currentA: ESP8266_BOOT_A - ESP8266_SLEEP_A, lastsUs: BOOT_US },
  radios: {
    wifi: {
      receiveA: RECEIVE_A,
      transmitA: [
        [13, 0.12],
        [15, 0.14],
        [17, 0.17],
      ],
      sensitivityDbm: -90,
      startUs: 0,
      joinUs: JOIN_US,
      associatedA: 0.9e-3,
    },
  },
  operationsPerS: 80e6,
  memoryBytesPerS: 160e6,
  models: { keptBytes: 80 << 10, loadBytesPerS: 20e6 },
} satisfies Board;
