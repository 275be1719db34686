/** The benefit of report suppression: lifetimes of a network that sends 1 % of its reports. */
import { once, type PublishedModel, type PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";

const REPORTED = "30 s";
/** 99 % fewer. */
const SILENT = "3000 s";

/** A tunnel: nodes along a wall whose reports go hop by hop to its middle. */
const TUNNEL = `
title: A road tunnel
seed: validation
duration: 1 h
nodes: { count: 40, board: telosb, placement: { kind: line, spacing: 6.5 m } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, afterCorruptCopy: listen } }
channel: { pathLoss: { kind: log-distance } }
battery: linear
sensor: { kind: vibration, every: ${REPORTED} }
audience: sink
protocols: { send-all: { route: tree } }
`;

/** Network lifetime (time to first node death), days. */
function lifeDays(set: readonly string[]): number {
  return simulated(TUNNEL, set).protocols["send-all"].metrics.lifeDays?.firstDead ?? Number.NaN;
}

const reportingDays = once(() => lifeDays([]));
const silent = ["duration=6 h", `sensor.every=${SILENT}`];

const SOURCE =
  "U. Raza, A. Camerra, A. Murphy, T. Palpanas, G. P. Picco, Practical data prediction for real-world wireless sensor networks, IEEE TKDE 27(8), 2015, abstract";

const tuned = (interval: string): PublishedRow => ({
  row: `MAC tuned: checks every ${interval}`,
  published: "7",
  unit: "×",
  source: SOURCE,
  kind: "measured",
  ours: () => lifeDays([...silent, `radio.listening.interval=${interval}`]) / reportingDays(),
  reason: "the gain grows with the interval, and the abstract does not say which one was chosen",
});

export const silence: PublishedModel = {
  name: "silence",
  tags: { radio: "ieee802154", board: "telosb", protocol: "send-all" },
  title: "Silence: 99 % fewer reports, and how much longer a network lives",
  about: `In a real road tunnel, nodes that kept 99 % of their reports to themselves lived three times as long, and seven times once the MAC was tuned. Ours are 40 TelosB-like nodes under low-power listening that report every ${REPORTED}, against every ${SILENT}; a network lives until its first battery is empty.`,
  rows: [
    {
      row: "MAC as it was",
      published: "3",
      unit: "×",
      source: SOURCE,
      kind: "measured",
      ours: () => lifeDays(silent) / reportingDays(),
      reason: "the gain depends on how often receivers check the channel, which the abstract does not say",
    },
    tuned("500 ms"),
    tuned("1 s"),
    tuned("2 s"),
  ],
};
