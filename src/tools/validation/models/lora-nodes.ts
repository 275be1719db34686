/** Complete LoRa nodes against published measurements with the same firmware: current, lifetime and latency. */

import { heltecV3 } from "../../../../models/board/lora-boards.ts";
import { citedNode, once, type PublishedModel, type PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";
import { currentRow, lifetimeRow, type WholeNode, wholeNode } from "../whole-node.ts";

const MILLI = 1e3;
const SIMULATED_S = 3600;

/** One nearly idle node next to its gateway. @param protocol the protocol and its settings, in scenario syntax */
const node = (board: string, preset: string, protocol: string): WholeNode =>
  wholeNode(`
title: One node
seed: validation
duration: ${SIMULATED_S} s
nodes: { count: 1, board: ${board}, placement: { kind: line, spacing: 20 m } }
radio: { kind: lora, preset: ${preset}, region: none, txPower: 20 dBm }
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 1 h }
audience: sink
protocols: { ${protocol} }
`);
const meshcore = (board: string, settings: string) => node(board, "MeshCore", `meshcore: { ${settings} }`);
const meshtastic = (board: string, settings: string) => node(board, "LongFast", `meshtastic: { ${settings} }`);

const meanMa = ({ simulate }: WholeNode) => simulate().meanA * MILLI;

const SAVING = "repeaters: [node-1], powerSaving: true";
const sleepingHeltec = meshcore("heltec-v3", SAVING);
const sleepingRak = meshcore("rak4631", SAVING);
const awakeRak = meshcore("rak4631", "");
const awakeHeltec = meshcore("heltec-v3", "");
const awakeMeshtastic = meshtastic("heltec-v3", "");

const profile = citedNode(
  "dt267/MeshCore-Low-Power-Firmware-For-Heltec-V3-V4, Power Profiles of the Original MeshCore Firmware for Heltec V3 (2026-01-23)",
  "mA",
);
const lowPower = citedNode(
  "dt267/MeshCore-Low-Power-Firmware-For-Heltec-V3-V4, README, v1.17_0816: for 2,000 mAh",
  "days",
);
const pull = (which: string) => citedNode(`meshcore-dev/MeshCore, pull request ${which}`, "mA");
const router = citedNode("meshcore-dev/MeshCore, issue 950: SaschaKt", "mA");
const release = citedNode("IoTThinks/EasySkyMesh, release PowerSaving17, test results", "mA");
const amplified = citedNode("IoTThinks/EasySkyMesh, issue 115: MissMusic, with a Fluke 83V at USB, 5.04 V", "mA");
const firmware = citedNode("meshtastic/firmware, issue 702: IZ1IVA", "mA");

const OTHER_NRF52 = "the RAK4631 was measured by somebody else, who found more";
const AMPLIFIER = "this board has an amplifier for its receiver, and a converter from 5 V; ours is a RAK4631";
const RECEIVER_SLEEPS = "here receivers of a mesh listen all the time";

const current = (node: WholeNode, row: Omit<PublishedRow, "ours">) => currentRow(node, MILLI, row);

const currents: readonly PublishedRow[] = [
  current(awakeRak, pull("1238")("RAK4631, MeshCore", "12", "fitted")),
  current(sleepingRak, pull("1238")("RAK4631, MeshCore, saving power", "7.5", "fitted")),
  current(awakeRak, pull("1562: 6 to 7 mA at 3.6 V")("another nRF52840, MeshCore", "7", "measured", OTHER_NRF52)),
  current(
    sleepingRak,
    pull("1562: at 3.6 V")("another nRF52840, MeshCore, saving power", "5", "measured", OTHER_NRF52),
  ),
  current(sleepingRak, release("Heltec T114, MeshCore, saving power", "7.9", "measured")),
  current(awakeRak, amplified("Heltec T096, MeshCore", "26.4", "measured", AMPLIFIER)),
  current(sleepingRak, amplified("Heltec T096, MeshCore, saving power", "21.5", "measured", AMPLIFIER)),
  current(awakeHeltec, pull("1080")("Heltec V3, MeshCore", "47", "fitted")),
  current(sleepingHeltec, profile("Heltec V3, MeshCore, saving power", "9.93", "fitted")),
  current(sleepingHeltec, pull("1107")("Heltec V3, MeshCore, saving power: another owner's", "9", "measured")),
  current(
    meshcore("heltec-v3", `${SAVING}, to: channel, text: 5 s`),
    profile(
      "Heltec V3, MeshCore, saving power: 6 messages in 30 s",
      "67.29",
      "measured",
      "its firmware, 1.11, stays awake for 5 s after a message; ours, 1.17, falls asleep at once (pull request 1687)",
    ),
  ),
  current(
    meshcore("heltec-v3", "repeaters: 0 %, text: 100 d"),
    profile("Heltec V3, MeshCore, Bluetooth on", "112.82", "fitted"),
  ),
  current(
    meshtastic("heltec-v3", "roles: { router: [node-1] }"),
    router("Heltec V3, Meshtastic's router, asleep", "10", "fitted"),
  ),
  { ...router("Heltec V3, Meshtastic's router, awake", "30", "restated"), ours: () => heltecV3.cpuA * MILLI },
  current(meshtastic("t-beam", ""), firmware("TLORA32 v1, Meshtastic", "65", "measured")),
];

/** A thermometer with two AA cells. */
const LORA_NOW = `
title: LoRaNow
seed: validation
duration: 2 d
nodes: { count: 1, board: rak4631, placement: { kind: line, spacing: 20 m } }
radio: { kind: lora, preset: DR3, region: us915 }
battery: { kind: 2-aa-alkaline, cutOff: 2.2 V }
sensor: { kind: vibration, every: 525 s }
audience: sink
protocols: { lorawan: }
`;
const loraNow = (row: string, set: readonly string[]): PublishedRow =>
  lifetimeRow(wholeNode(LORA_NOW, set), 1, {
    row: `LoRaNow, LoRaWAN${row}: life`,
    published: "543",
    unit: "days",
    source: "ricaun/LoRaNow-18-months, data-days.json: from 6 April 2019 to 29 September 2020 on two AA cells",
    kind: "measured",
    reason:
      "another processor, which stays awake through receive windows that are set for clocks 10 % off; which cells and data rate it had is not known",
  });

const lives: readonly PublishedRow[] = [
  lifetimeRow(sleepingHeltec, 1, lowPower("Heltec V3, MeshCore, saving power: life", "9.1", "calculated")),
  lifetimeRow(
    sleepingHeltec,
    1,
    lowPower("Heltec V3, MeshCore, its receiver saving, too: life", "14.5", "calculated", RECEIVER_SLEEPS),
  ),
  loraNow("", []),
  // The same measurement again, which results and ranges count once.
  { ...loraNow(", 15 µA at rest, 2 s awake", ["nodes.awake=2 s", "nodes.draws=[15 uA]"]), outcome: undefined },
];

const LOGS =
  "N. Sundnes Bruheim, F. Lunde Fosen, H. Verpe, J. Løve Frantzen, Bachelor's thesis, NTNU 2026 (njaalsb/Bachelor_Meshtastic, commit 725cced)";
const BATTERY_LOGS = `${LOGS}, Raspberry-Pi/battery_test`;

const OFTEN = "publicChannel: false, background: { deviceMetrics: 2 min }";
const SELDOM = "publicChannel: false, background: { deviceMetrics: 16 min }";

/** Nine radios out of reach of their gateway, and a router between them: nearly all readings take two hops. */
const ROUTED = `
title: By way of a router
seed: validation
duration: 10 h
nodes:
  count: 10
  board: heltec-v3
  placement:
    kind: points
    nodes: [[2 km, 0 m], [0 m, 0 m], [0 m, 1 m], [0 m, 2 m], [0 m, 3 m], [0 m, 4 m], [0 m, 5 m], [0 m, 6 m], [0 m, 7 m], [0 m, 8 m]]
    gateways: [[4 km, 0 m]]
radio: { kind: lora, preset: ShortFast, txPower: 14 dBm }
sensor: { kind: vibration, every: 5 min }
audience: sink
protocols:
  meshtastic:
    report: { kind: change, delta: 0 Hz }
    publicChannel: false
    roles: { router: [node-1], clientMute: [node-2, node-3, node-4, node-5, node-6, node-7, node-8, node-9, node-10] }
    background: { nodeInfo: off, position: off, deviceMetrics: off }
`;
const delays = once(() => simulated(ROUTED).protocols.meshtastic.metrics.latencyS!);

const thesis: readonly PublishedRow[] = [
  {
    row: "T3-S3, Meshtastic: life, saving power or not",
    published: "3.3",
    unit: "×",
    source: `${BATTERY_LOGS}: 19 % of the charge in 2.52 h (battery_log_2min), and 5 % in 2.15 h (T3-S3_sleep)`,
    kind: "measured",
    ours: () => meanMa(awakeMeshtastic) / meanMa(meshtastic("heltec-v3", `powerSaving: true, ${OFTEN}`)),
    reason: "it reports every 2 min, and wakes for some seconds each time, while ours falls asleep at once",
  },
  {
    row: "T3-S3, Meshtastic: life, a report in 16 or in 2 min",
    published: "1.01",
    unit: "×",
    source: `${BATTERY_LOGS}: 19 % of the charge in 2.52 h (battery_log_2min), and 20 % in 2.67 h (battery_log_20min)`,
    kind: "measured",
    ours: () => meanMa(meshtastic("heltec-v3", OFTEN)) / meanMa(meshtastic("heltec-v3", SELDOM)),
  },
  {
    row: "ShortFast, over a router: delay, median",
    published: "1.17",
    unit: "s",
    source: `${LOGS}, Raspberry-Pi/congenstion_test/no_congestion.csv: 21 messages`,
    kind: "measured",
    outcome: "latency",
    ours: () => delays().p50,
    reason: "they were stamped in whole seconds, so that up to 1 s of it is none",
  },
  {
    row: "ShortFast, over a router: delay, 9th tenth less median",
    published: "0.08",
    unit: "s",
    source: `${LOGS}, Raspberry-Pi/congenstion_test/no_congestion.csv: 21 messages`,
    kind: "measured",
    ours: () => delays().p90 - delays().p50,
    reason: "21 messages leave much to chance, and a computer reads them from its radio",
  },
];

export const loraNodes: PublishedModel = {
  name: "lora-nodes",
  tags: { radio: "lora", board: "heltec-v3", protocol: "meshtastic" },
  title: "Whole LoRa nodes: currents, lives and delays",
  about:
    "One node in a simulation, as its firmware has it, beside what owners measured on theirs. Lives are those of 2,000 mAh, or for LoRaNow of two AA cells with a reading every 525 s; of the T3-S3, whose battery is not known, how many times as long it lasts. Boards that are not in the catalogue stand beside one with the same chips (another nRF52840, T114 and T096: RAK4631; T3-S3: Heltec V3) or the same processor (TLORA32: T-Beam); LoRaNow, an ATmega328P with an RFM95, stands beside a RAK4631. Fitted rows have set what the catalogue says; all others tell how far another copy, board or firmware may be off.",
  rows: [...currents, ...lives, ...thesis],
};
