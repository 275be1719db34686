/** The Bluetooth LE radio model: its scenario settings and catalogue entry. */
import { defineRadio, FEWER_FRAMES } from "../radio-model.ts";
import { layer } from "./layer.ts";
import { bleMedium } from "./medium.ts";
import { planBle } from "./plan.ts";
import { parameters } from "./settings.ts";
import { SCAN } from "./spec.ts";

export const ble = defineRadio({
  summary:
    "Bluetooth LE as beacons use it, such as RuuviTags and Xiaomi's thermometers: short advertisements, which any scanner in range can receive.",
  source: "Bluetooth Core Specification 5.4, volume 6, parts A and B; zephyrproject-rtos/zephyr, subsys/bluetooth",
  parameters,
  build: () => layer,
  nameOf: () => "Bluetooth LE",
  usualHz: () => layer.frequencyHz,
  besideLeaves: (written) => ({ scan: "relays", ...written }),
  besideMeshes: (written) => ({ scan: "relays", ...written }),
  plan: planBle,
  medium: bleMedium,
  carriesStreams: false,
  isDrivable: true,
  // Under the only firmware modelled, sleeping nodes scan on demand.
  underFirmware: (spec) => ({ ...spec, scans: spec.scans.map((scan) => (scan === SCAN.never ? SCAN.told : scan)) }),
  decisive: [
    { path: "radio.events", change: "fewer take less energy, and more is lost", favours: FEWER_FRAMES },
    { path: "radio.scanWindow", change: "a shorter one loses more messages", favours: "protocols that repeat them" },
  ],
  moreReach: ({ scan }) =>
    scan === "relays" ? "send with more radio.txPower" : "let nodes relay (radio.scan: relays)",
  ways: [
    {
      name: "Bluetooth LE",
      board: "ruuvitag",
      gateway: "a Bluetooth gateway",
      // Other protocols need replies, which a node that only advertises cannot receive.
      carries: ({ streamPort, usesDatagrams }) => streamPort === undefined && usesDatagrams !== true,
      devices: { path: "radio.scan", value: "gateways", words: "advertise without listening" },
      others: [
        {
          path: "radio.scanWindow",
          usual: "30 ms",
          value: "3 ms",
          words: "with a gateway that listens a tenth of the time, as ESP32s do beside Wi-Fi",
        },
      ],
    },
  ],
});
