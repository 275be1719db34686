/** Current draw of a sleepy end device with an nRF52840. */
import { S_PER_MIN } from "../../../../models/base/units.ts";
import { cited, citedNode, once, type PublishedModel, type PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";
import { currentRow, wholeNode } from "../whole-node.ts";

const MINUTES = 60;
const POLLS_A_MINUTE = 60;
const SUPPLY_V = 3;
const MICRO = 1e6;

/** It polls every second and has no other traffic: its first sample is due after the run ends. */
const SLEEPY = `
title: A sleepy end device
seed: validation
duration: ${MINUTES} min
nodes: { count: 1, board: nrf52840, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: sleepy-leaf, pollInterval: 1 s } }
channel: { pathLoss: { kind: log-distance } }
security: link
sensor: { kind: vibration, every: 100 d }
audience: sink
protocols: { send-all: }
`;

/** Own choice of cell: a larger one would last its shelf life, whatever the error. */
const sleepy = wholeNode(SLEEPY, ["battery=cr2032"]);
const drawn = once(() => {
  const { transmissions, energyJ, energyByStateJ } = simulated(SLEEPY).protocols["send-all"].metrics;
  if (transmissions > 0) throw new Error("The sleepy end device was to send nothing.");
  const perMinuteC = energyJ / SUPPLY_V / MINUTES;
  const sleepA = energyByStateJ.sleep / SUPPLY_V / (MINUTES * S_PER_MIN);
  return { sleepA, pollC: (perMinuteC - sleepA * S_PER_MIN) / POLLS_A_MINUTE };
});

const NORDIC = "Nordic, nRF Connect SDK, OpenThread power consumption, nRF52840 DK at 3.0 V and 0 dBm";

/** The columns that Nordic measured, for one version of its software. */
const sleepyDevice = (version: string, minute: string, poll: string, asleep: string): readonly PublishedRow[] => {
  const [charge, current] = ["µC", "µA"].map((unit) => cited(`${NORDIC}, ${version} SED`, unit));
  return [
    currentRow(
      sleepy,
      S_PER_MIN * MICRO,
      citedNode(`${NORDIC}, ${version} SED`, "µC")(`${version}: charge a minute`, minute, "measured"),
    ),
    charge(`${version}: one data poll`, poll, "measured", () => drawn().pollC * MICRO),
    current(`${version}: current asleep`, asleep, "restated", () => drawn().sleepA * MICRO),
  ];
};

/** It opens a receive window for its parent every second and has no other traffic. */
const SYNCHRONISED = SLEEPY.replace(
  "listening: { kind: sleepy-leaf, pollInterval: 1 s }",
  "listening: { kind: csl, period: 1 s, timeout: 20 s }",
).replace("count: 1,", "count: 1, bootSpread: 0 s, clockDrift: 20 ppm,");
const WINDOWS_A_MINUTE = 60;
/** It polls a second before its timeout. */
const S_PER_POLL = 19;

const synchronised = once(() => {
  const { energyJ, energyByStateJ } = simulated(SYNCHRONISED).protocols["send-all"].metrics;
  const { sleep, idleListening, transmit, receive } = energyByStateJ;
  const chargeOf = (energy: number, parts: number) => energy / SUPPLY_V / parts;
  return {
    perMinuteC: chargeOf(energyJ, MINUTES),
    windowC: chargeOf(idleListening, MINUTES * WINDOWS_A_MINUTE),
    pollC: chargeOf(transmit + receive, Math.floor((MINUTES * S_PER_MIN) / S_PER_POLL)),
    sleepA: chargeOf(sleep, MINUTES * S_PER_MIN),
  };
});

const LONGER_POLLS =
  "Thread's polls are at least 16 bytes longer there than ours (security header, integrity code, CSL element), which takes 3 µC; Nordic does not say what the rest goes into";

const FEWER = "our polls take less, see below";
const SSED = "Thread 1.3, synchronised";
const [charge, current] = ["µC", "µA"].map((unit) => cited(`${NORDIC}, Thread 1.3 SSED`, unit));

const SYNCHRONISED_ROWS: readonly PublishedRow[] = [
  charge(`${SSED}: charge a minute`, "1112.50", "restated", () => synchronised().perMinuteC * MICRO, FEWER),
  charge(`${SSED}: reception without a frame`, "14.22", "fitted", () => synchronised().windowC * MICRO),
  charge(`${SSED}: one data poll`, "24.90", "measured", () => synchronised().pollC * MICRO, LONGER_POLLS),
  current(`${SSED}: current asleep`, "3.20", "restated", () => synchronised().sleepA * MICRO),
];

export const polling: PublishedModel = {
  name: "polling",
  tags: { radio: "ieee802154", board: "nrf52840", protocol: "send-all" },
  title: "Board: an nRF52840 that sleeps and polls",
  about:
    "A node that asks its parent each second whether there is anything for it; Nordic measured that twice, with different versions of its software. And one that listens for its parent each second without asking (synchronised, CSL): what a reception takes there in which nothing comes has set the board's work for a frame.",
  rows: [
    ...sleepyDevice("Thread 1.3", "1263", "18.02", "3.05"),
    ...sleepyDevice("Thread 1.4", "1110", "15.3", "3.19"),
    ...SYNCHRONISED_ROWS,
  ],
};
