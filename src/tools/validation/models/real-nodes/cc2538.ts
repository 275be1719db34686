/** TSCH with RPL against Contiki-NG's nightly tests on 25 CC2538 nodes. Their logs have no licence, so the links are not in the project. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { cited, type PublishedModel, type PublishedRow } from "../../published.ts";
import { CONTROL_SEEDS, meanFigure, networkRows, runsOf } from "./network-rows.ts";
import { requests, WARMUPS_S } from "./test-programs.ts";

const FOLDER = process.env.RESONANCE_DEPLOYMENTS;
const LINKS = "sics-rpl/links.csv";
const path = resolve(FOLDER ?? "", LINKS);

const SOURCE =
  "S. Duquennoy, Contiki-NG's nightly tests at RISE SICS, 2018; github.com/simonduq/simonduq.github.io at 96d5a57ab3, our totals of _logs 4846, 4847 and 4883 to 4886";

/** The links are those of a night with CSMA on one channel. */
const TESTBED = `
title: 25 Fireflies at RISE SICS
duration: 70 min
warmup: ${WARMUPS_S.requests} s
topology: { kind: file, path: ${JSON.stringify(path)}, gatewayNodes: [n1] }
radio: { kind: ieee802154, listening: { kind: tsch }, retries: 7, sensitivity: -97 dBm }
routing: rpl
sensor: { kind: vibration, every: 1 h }
`;

/** The mean round trip of the two nights with CSMA, in which no radio slept. */
const ALWAYS_ON_MS = 287;
const alwaysOn = runsOf(TESTBED, requests, ["radio.listening=always-on"], CONTROL_SEEDS);
const SLOW_FIRMWARE = `the real nodes take ${ALWAYS_ON_MS} ms even with their radios always on, probably for their serial log`;

/** The measured values are means of two nights, from the tenth minute on. */
function setup(window: string, set: readonly string[], pdr: string, tripMs: number, dutyCycle: string): PublishedRow[] {
  const name = `window of ${window}`;
  const tags = { listening: "tsch", chip: "CC2538" };
  const runs = runsOf(TESTBED, requests, [`radio.listening.receiveWindow=${window}`, ...set]);
  const extraMs = () => meanFigure(runs(), "mean round trip") - meanFigure(alwaysOn(), "mean round trip");
  return [
    ...networkRows({ name, source: SOURCE, tags, runs }, "measured", {
      PDR: [pdr],
      "mean round trip": [`${tripMs}`, SLOW_FIRMWARE],
      "duty cycle": [dutyCycle],
    }),
    {
      ...cited(SOURCE, "ms")(`${name}: round trip beyond always-on`, `${tripMs - ALWAYS_ON_MS}`, "control", extraMs),
      tags,
    },
  ];
}

const hasLinks = FOLDER !== undefined && existsSync(path);

export const cc2538: PublishedModel = {
  name: "cc2538",
  title: "TSCH with RPL: real CC2538 nodes",
  about:
    "Once a second, the root of 25 nodes sends a request to one of them, with RPL Lite and Orchestra. The setup with the short window also has a unicast slotframe of 7. " +
    "Duty cycles are by the firmware's own timer, without the root; they are no currents. Ours are means of three seeds, with an nRF52840's times, and with the links of a night with CSMA. No constant was fitted to these logs.",
  ...(!hasLinks && {
    skipped: `Rows of real CC2538 nodes are skipped: RESONANCE_DEPLOYMENTS names no folder with ${LINKS}.`,
  }),
  tags: { radio: "ieee802154" },
  rows: hasLinks
    ? [
        ...setup("2.2 ms", [], "99.9", 758, "2.41"),
        ...setup("1 ms", ["radio.listening.schedule.unicastSlotframe=7"], "100", 480, "2.26"),
      ]
    : [],
};
