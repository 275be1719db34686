/** Charge per message of an ESP32 that sleeps between messages, and the lifetimes that owners of such nodes report. */

import { S_PER_DAY } from "../../../../models/base/units.ts";
import { esp32 } from "../../../../models/board/wifi-boards.ts";
import { cited, type Kind, type PublishedModel } from "../published.ts";
import { simulated } from "../simulated.ts";
import { currentRow, lifetimeRow, wholeNode } from "../whole-node.ts";

const MILLI = 1000;
const MAH_PER_C = MILLI / 3600;

/** One device beside its access point. */
const DEVICE = `
title: A device
seed: validation
duration: 1 d
nodes: { count: 1, board: esp32, placement: { kind: line, spacing: 5 m } }
radio: { kind: wifi, sleep: deep, address: fixed }
sensor: { kind: vibration, every: 5 min }
audience: sink
`;

/** The model was fitted with JSON in MQTT's and CoAP's messages. */
const protocolsOf = (protocol: string): string =>
  `protocols: { ${protocol}: ${protocol === "send-all" ? "" : "{ payload: json }"} }\n`;

/** The charge above sleep for each reading of the measured device, with its tuned firmware, mC. */
function readingMc(protocol: string, set: readonly string[] = []): number {
  const { protocols } = simulated(`${DEVICE}${protocolsOf(protocol)}`, ["radio.boot=tuned", ...set]);
  const { energyJ, samples } = protocols[protocol].metrics;
  return (MILLI * (energyJ / esp32.supplyV - esp32.sleepA * S_PER_DAY)) / samples;
}

const DHCP = ["radio.address=dhcp"];
/** Its access point fails after one minute. */
const NO_ACCESS_POINT = ["faults=[{ who: gateways, at: 1 min }]"];
const CELL = (mah: number) => [`battery={ kind: linear, capacity: ${mah} mAh }`];
const { tuned } = esp32.otherBoots;
const node = (protocol: string, set: readonly string[]) => wholeNode(`${DEVICE}${protocolsOf(protocol)}`, set);
const floater = node("coap", ["nodes.board=esp8266", "radio.address=cached", ...CELL(1200)]);
const everyMinute = node("send-all", ["sensor.every=1 min", ...CELL(2500)]);
const wemos = node("mqtt", [
  "nodes.board=esp8266",
  "sensor.every=1 h",
  "nodes.draws=[cheap-regulator, smt50]",
  ...DHCP,
]);

const charge = cited("glenn20/upy-esp32-experiments, ESPNowvsWifiEnergyUsage: MicroPython, measured at 5 V", "mC");
const message = (row: string, published: string, kind: Kind, protocol: string, set: readonly string[] = []) => ({
  ...charge(row, published, kind, () => readingMc(protocol, set)),
  tags: { protocol },
});

export const wifi: PublishedModel = {
  name: "wifi",
  tags: { radio: "wifi", board: "esp32" },
  title: "Wi-Fi and ESP-NOW: a message from deep sleep",
  about:
    "Charges of one ESP32 with tuned firmware (radio.boot) above what it draws in deep sleep. Rows marked as fitted gave the times: for how long it boots, starts its radio and joins, and how often ESP-NOW repeats a message. Currents are those of the data sheet; that the processor works while it joins is assumed, and without it a message of MQTT would take a quarter less. A post over HTTP took 137 mC more: no protocol here speaks HTTP.",
  rows: [
    charge("boot", "3.32", "fitted", () => (MILLI * tuned.currentA * tuned.lastsUs) / 1e6),
    message("a message of ESP-NOW that is heard", "7.68", "fitted", "send-all"),
    message("a message of ESP-NOW that nobody hears", "15.4", "fitted", "send-all", NO_ACCESS_POINT),
    message("to join with the address of before; ours sends a packet, too", "100.2", "fitted", "coap"),
    message("the same, and a message of MQTT", "108.6", "restated", "mqtt"),
    message("to join with DHCP; ours sends a packet, too", "204.3", "fitted", "coap", DHCP),
    lifetimeRow(floater, 1, {
      ...{ row: "ESP8266 with a packet of UDP every 5 min, on 1.2 Ah", published: "239", unit: "d", kind: "measured" },
      source: "pokewithastick.net, Floater: 7 months, 3 weeks and 5 days",
      // The ESP8266's boot was fitted to this node's charge per wake-up.
      setsRange: true,
      reason:
        "its regulator-less board ends at 2.9 V, when some 500 of the 1,200 mAh have come out; its author counted on 8.5 months",
    }),
    lifetimeRow(everyMinute, 12 / 365.25, {
      ...{ row: "a node with ESP-NOW every minute, on 2.5 Ah", published: "13", unit: "months", kind: "calculated" },
      source: "cctweaker/espsensor, issue 1: its type is not stated",
      reason: "its boot is not known: 287 ms here",
    }),
    currentRow(wemos, S_PER_DAY * MAH_PER_C, {
      ...{ row: "Wemos D1 with MQTT every hour: a day's charge", published: "10", unit: "mAh", kind: "measured" },
      source: "top-gun/SMT50-ESP, README: about 10",
    }),
  ],
};
