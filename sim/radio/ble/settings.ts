/** The settings of Bluetooth LE. */
import { describe } from "../../base/parameters.ts";

/** Scenario settings under `radio`. */
export const parameters = describe({
  txPower: {
    type: "quantity",
    dimension: "power",
    doc: "transmit power of every node",
    default: "0 dBm",
    source: "Nordic's SoftDevices and Zephyr: the default",
  },
  events: {
    type: "integer",
    doc: "how often a node advertises a message, each time on all three channels; a newer message takes its place. Bluetooth mesh has settings of its own",
    default: 3,
    minimum: 1,
    maximum: 255,
    source: "own choice: beacons are not acknowledged, and Bluetooth mesh sends three times too",
  },
  interval: {
    type: "quantity",
    dimension: "time",
    doc: "the time from one such advertisement to the next; each comes up to 10 ms later, at random",
    default: "100 ms",
    minimum: 20_000,
    maximum: 10_240_000,
    source:
      "Bluetooth Core Specification 4.2, volume 6, part B, 4.4.2.2: the shortest of beacons; since 5.0 it is 20 ms",
  },
  scan: {
    type: "choice",
    options: ["gateways", "relays"],
    doc: "which nodes scan. gateways: they alone, as for beacons; relays: every node that may forward messages, as in a mesh. Left out: gateways; relays where some nodes are mains-powered",
    default: "gateways",
    source: "own choice: as thermometers and other beacons do",
  },
  scanInterval: {
    type: "quantity",
    dimension: "time",
    doc: "the time after which a scanner moves to the next of the three channels",
    default: "30 ms",
    minimum: 2500,
    maximum: 10_240_000,
    source: "zephyrproject-rtos/zephyr, subsys/bluetooth/mesh/adv.h, BT_MESH_SCAN_INTERVAL_MS",
  },
  scanWindow: {
    type: "quantity",
    dimension: "time",
    doc: "for how much of that time it listens; left out: for all of it. An ESP32 that also has Wi-Fi listens for 30 ms of 320 ms with ESPHome's usual settings",
    optional: true,
    minimum: 2500,
    maximum: 10_240_000,
  },
  queue: {
    type: "integer",
    doc: "messages that a node can have waiting",
    default: 16,
    minimum: 1,
    maximum: 1024,
    source: "own choice",
  },
});
