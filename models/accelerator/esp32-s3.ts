/** Espressif ESP32-S3, with 8- or 16-lane SIMD instructions. */
import { defineBuiltInAccelerator } from "./machine.ts";

const SPEED = "Espressif, esp-tflite-micro, README: person detection in 54 ms at 240 MHz, internal memory";
const SHEET = "Espressif, ESP32-S3 Series Datasheet v2.2";

/** The person-detection network has 7.16 million multiply-accumulates (MobileNet 0.25 on 96 × 96 grey pixels). */
export const esp32S3 = defineBuiltInAccelerator({
  summary: "An ESP32-S3 at 240 MHz beside the node, in deep sleep between calls",
  source: `${SPEED}; ${SHEET}`,
  scope: "package",
  wakeUp: {
    default: "70 ms",
    source: "glenn20/upy-esp32-experiments, ESPNowvsWifiEnergyUsage: boot from deep sleep, measured on an ESP32",
  },
  operationsPerSecond: { default: 265e6, source: `${SPEED}; 7.16 million multiply-accumulates` },
  memory: { default: "3840 MB/s", source: "own arithmetic: 16 bytes a cycle at 240 MHz from internal memory" },
  current: { default: "79.6 mA", source: `${SHEET}, table 5-9: one core, 128-bit data access: 72.4 mA at 3.3 V` },
  sleepCurrent: { default: "8.8 uA", source: `${SHEET}, table 5-10: deep sleep with RTC memory, 8 µA at 3.3 V` },
  keeps: { default: "0 B", source: "own definition: deep sleep loses the internal memory" },
  load: {
    default: "40 MB/s",
    source: "own arithmetic: flash with four lines at 80 MHz; unverified, such memories reach 10 to 50 MB/s",
  },
});
