/** Current draw and lifetime of real Thread and Zigbee end devices. */
import { S_PER_MIN } from "../../../../models/base/units.ts";
import { partCatalogue } from "../../../../models/part/catalogue.ts";
import { cited, citedNode, type PublishedModel, type PublishedRow } from "../published.ts";
import { currentRow, lifetimeRow, type WholeNode, wholeNode } from "../whole-node.ts";

const MICRO = 1e6;
const DAYS_A_MONTH = 365.25 / 12;

/** A leaf beside its parent. */
const LEAF = `
title: A leaf
seed: validation
duration: 2 h
nodes: { count: 1, board: nrf52840, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: sleepy-leaf, pollInterval: 236 s } }
channel: { pathLoss: { kind: log-distance } }
security: link
battery: cr2032
sensor: { kind: vibration, every: 20 s }
audience: sink
protocols: { mqtt-sn: { qos: -1, payload: json } }
`;

const sensorTag = wholeNode(LEAF, ["nodes.draws=[{ sample: 54 uA, for: 1700 ms }]"]);
const thermometer = wholeNode(LEAF, [
  "nodes.draws=[segment-lcd, sht4x]",
  "radio.listening.pollInterval=10 s",
  "sensor.every=10 min",
]);
const button = wholeNode(LEAF, ["radio.listening.pollInterval=20 s", "sensor.every=1 d", "duration=6 h"]);

/** A bare board that reports every minute. It hardly polls, since the published charges contain no periodic poll. */
const reporter = (...set: string[]) =>
  wholeNode(LEAF, [
    "duration=130 min",
    "warmup=10 min",
    "sensor.every=1 min",
    "radio.listening.pollInterval=1 h",
    ...set,
  ]);
const SWITCH_MQTT = "protocols={ mqtt: { qos: 1, keepAlive: 10 min, payload: json } }";
const pressedSwitch = reporter(SWITCH_MQTT);
const idleSwitch = reporter(SWITCH_MQTT, "sensor.every=100 d", "radio.listening.pollInterval=716 s");
/** Its transmit power is not published; the peak of 19 mA suggests the highest. */
const SOIL = ["radio.txPower=8 dBm", "protocols.mqtt-sn.payload=binary"];
const soilSensor = reporter(...SOIL);
/** The board's Bluetooth trace has 369.87 µC, of which ten advertisements and sleep leave 86 µC for its sensors. */
const loadedSoilSensor = reporter(...SOIL, "nodes.draws=[{ sample: 2.867 mA, for: 30 ms }]");
const JSON_REPORTS = ["radio.txPower=8 dBm", "protocols.mqtt-sn.payload=json"];
const dongle = reporter(...JSON_REPORTS);
const loadedDongle = reporter(...JSON_REPORTS, "nodes.currents.sleep=12 uA");

const sleepA = ({ simulate }: WholeNode) => simulate().spec.board.sleepA;

/** A row for the charge above sleep of one of a {@link reporter}'s reports. */
function reportRow(node: WholeNode, row: Omit<PublishedRow, "ours">): PublishedRow {
  return { tags: node.tags, ...row, ours: () => (node.simulate().meanA - sleepA(node)) * S_PER_MIN * MICRO };
}

const SWITCH = "github.com/fgervais/project-nrf-thread-switch, README.md: with the DC/DC converter, firmware 86a8f0d";
const SOIL_SENSOR =
  "github.com/rbaron/b-parasite at 37237a4, code/nrf-connect/samples/zigbee: README.md and its power profiles";
const DONGLE =
  "github.com/Brezensalzer/ot-sensor-lp at 7b78fa0: 17.25 µA over a cycle of one minute (ppk-20230317T112846.png), and 12 µA asleep (README.md)";
const DONGLE_CURRENT = "Thread dongle with a BME280, a report a minute: mean current";
const SLEEPS_DEEPER = "it sleeps below the board's 3.16 µA";
const WITH_SENSORS = "the measurement includes its sensors and the processor's work for them, and our board is bare";

const BARE_BOARD_ROWS: readonly PublishedRow[] = [
  currentRow(
    idleSwitch,
    MICRO,
    citedNode(SWITCH, "µA")("Thread switch with MQTT, idle: mean current", "2.53", "measured", SLEEPS_DEEPER),
  ),
  reportRow(
    pressedSwitch,
    citedNode(SWITCH, "µC")(
      "Thread switch with MQTT: one report",
      "291",
      "measured",
      "it scans its button and polls every 10 ms until the PUBACK arrives; no load that it publishes explains the gap",
    ),
  ),
  // Its polls were not measured, so its mean current is not known.
  {
    ...cited(SOIL_SENSOR, "µA")(
      "Zigbee soil sensor: current asleep",
      "2",
      "measured",
      () => sleepA(soilSensor) * MICRO,
      SLEEPS_DEEPER,
    ),
    tags: soilSensor.tags,
  },
  reportRow(
    soilSensor,
    citedNode(SOIL_SENSOR, "µC")("Zigbee soil sensor: one report", "128", "measured", WITH_SENSORS),
  ),
  currentRow(
    dongle,
    MICRO,
    citedNode(DONGLE, "µA")(DONGLE_CURRENT, "17.25", "measured", `it sleeps at 12 µA; ${WITH_SENSORS}`),
  ),
  reportRow(
    dongle,
    citedNode(`${DONGLE}; the charge is calculated from them`, "µC")(
      "Thread dongle with a BME280: one report",
      "315",
      "measured",
      WITH_SENSORS,
    ),
  ),
];

/** The switch has no such row, since its loads are not published. */
const LOADED_ROWS: readonly PublishedRow[] = [
  reportRow(
    loadedSoilSensor,
    citedNode(`${SOIL_SENSOR}; the sensors' charge is from the power profiles of its sample ble`, "µC")(
      "Zigbee soil sensor with its sensors' 86 µC: one report",
      "128",
      "measured",
    ),
  ),
  currentRow(loadedDongle, MICRO, {
    ...citedNode(DONGLE, "µA")(
      "Thread dongle with its 12 µA asleep: mean current",
      "17.25",
      "measured",
      "it also powers and initialises its BME280 for each sample, whose charge is not published",
    ),
    loads: DONGLE_CURRENT,
    // The bare row already tests the range with this node.
    setsRange: true,
  }),
];

const IN_ITS_PLACE = "an nRF52840 stands for its TLSR825x, which no board here has";

export const leaves: PublishedModel = {
  name: "leaves",
  title: "Leaves of Thread and Zigbee: whole nodes",
  about:
    "Nodes that people built and measured, simulated with the settings that are published, and nothing fitted. What is not published is at its default. The switch, the soil sensor and the dongle are simulated as bare boards, as a scenario without `nodes.draws` would be, and the last two also with their published loads. Most of their gaps are sensors and sleep current, which a node pays whether or not it sends.",
  rows: [
    currentRow(sensorTag, MICRO, {
      row: "Thread SensorTag, a report every 20 s: mean current",
      published: "13.5",
      unit: "µA",
      source:
        "cnx-software.com, Coin cell-powered OpenThread sensor board, 2021: 3.19 µA asleep, 125 µA for 1.7 s around each report, sensors 54 µA of it; the mean is calculated from them",
      kind: "measured",
      // The worst-case awake time was taken from this node.
      setsRange: true,
      reason: "its processor works for longer around each report, which we do not count unless nodes.awake says so",
    }),
    currentRow(thermometer, MICRO, {
      row: "Zigbee thermometer with display (LYWSD03MMC), polls every 10 s: mean current",
      published: "19.7",
      unit: "µA",
      source:
        "github.com/devbis/z03mmc, issue 11, 2023-11-29: measured 35 ms at 3.9 mA around each poll and 6 µA asleep, from which the mean is calculated",
      kind: "measured",
      reason: `its processor is awake for 35 ms around each poll, ours for 1.4 ms; and ${IN_ITS_PLACE}`,
    }),
    ...BARE_BOARD_ROWS,
    ...LOADED_ROWS,
    lifetimeRow(button, 1 / DAYS_A_MONTH, {
      row: "Zigbee button on a CR2032, polls every 20 s: life",
      published: "6",
      unit: "months",
      source: "github.com/doctor64/tuyaZigbee, issue 4: reckoned from a measured current",
      kind: "calculated",
      reason: `six months of a CR2032 are 50 µA, far more than such polls take: its author had not yet looked for what else keeps it awake; and ${IN_ITS_PLACE}`,
    }),
    {
      row: "two dividers of 20 kΩ at the battery",
      published: "300",
      unit: "µA",
      source:
        "tomasmcguinness.com, More adventures in nRF52840 power consumption, 2025: 300 µA without them, more than 600 µA with them",
      kind: "restated",
      ours: () => 2 * partCatalogue["battery-divider"].steadyA * MICRO,
    },
  ],
};
