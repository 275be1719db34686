/** Plausible ranges of the settings that `resonance sweep --flip` varies. */
import type { SweptValue } from "../../../scenario/sweep/axis.ts";

/** Paths of World settings, or the name of a per-protocol setting. */
type SettingLocation = { readonly paths: readonly string[] } | { readonly ofProtocols: string };

export type PlausibleRange = SettingLocation & {
  /** Display name: "listening interval". */
  readonly name: string;
  /** Ascending values; `options`: all choices; `widths`: scale factors for an interval. */
  readonly values: readonly SweptValue[] | "options" | { readonly widths: readonly number[] };
  /** Rationale for the values. */
  readonly source: string;
};

export const PLAUSIBLE_RANGES: readonly PlausibleRange[] = [
  {
    name: "listening interval",
    paths: ["radio.listening.interval"],
    values: ["125 ms", "500 ms", "1 s", "2 s", "4 s"],
    source:
      "from Contiki's 8 checks a second (A. Dunkels, SICS T2011:13) to one in 4 s, an own choice: alarms then take seconds for each hop",
  },
  {
    name: "poll interval",
    paths: ["radio.listening.pollInterval", "radio.leaves.pollInterval"],
    values: ["1 s", "2.5 s", "5 s", "7.5 s"],
    source:
      "own choice, below the 7.68 s after which a parent gives a frame up (IEEE 802.15.4, macTransactionPersistenceTime)",
  },
  {
    name: "CSL period",
    paths: ["radio.listening.period", "radio.leaves.period"],
    values: ["250 ms", "500 ms", "1 s", "2 s", "4 s"],
    source:
      "own choice, around the 1 s of Nordic's measurements (nRF Connect SDK, OpenThread power consumption): from a quarter to four times",
  },
  {
    name: "keep-alive",
    ofProtocols: "keepAlive",
    values: ["1 min", "10 min", "1 h", "18 h"],
    source: "from the usual 60 s of MQTT libraries to the longest that MQTT 3.1.1 allows (3.1.2.10: 18 h 12 min)",
  },
  {
    name: "longest silence",
    paths: ["reporting.silence"],
    values: ["10 min", "1 h", "6 h", "1 d"],
    source:
      "from what Home Assistant asks of battery-powered devices of Matter (python-matter-server) to a day, an own choice; Zigbee2MQTT has 1 h",
  },
  {
    name: "encoder range",
    paths: ["encoder.range"],
    values: { widths: [0.5, 1, 2, 4] },
    source: "own choice: half to four times as wide, since few people know beforehand what their sensors will read",
  },
  {
    name: "frame loss",
    paths: ["channel.loss", "topology.link.loss"],
    values: ["0 %", "10 %", "20 %", "30 %"],
    source: "own choice: from an undisturbed channel to one that loses almost every third frame",
  },
  {
    name: "payload",
    ofProtocols: "payload",
    values: "options",
    source: "all forms that there are",
  },
  {
    name: "board",
    paths: ["nodes.board"],
    values: "options",
    source: "all boards that there are",
  },
];
