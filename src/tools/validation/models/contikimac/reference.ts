/**
 * Own runs of ContikiMAC, with Contiki's CSMA, phase table and CC2420 driver, on Sky motes in Cooja (Contiki 32b5b17, MSPSim 47ae45c).
 * Values are means of 2 to 12 seeds.
 */

import type { LplRules, Site, SiteNode } from "./simulate-site.ts";

const CONTIKI_3 = { drift: "fixed-guard", afterCorruptCopy: "sleep" } as const;
const MASTER = { ...CONTIKI_3, retryWait: "none" } as const;

/** The builds of the firmware, and our settings with the same rules. */
export const BUILDS = {
  /** Contiki 3.0, unedited, with phase learning switched on. */
  "3.0": CONTIKI_3,
  /** Without phase learning, as shipped. */
  "3.0-default": { ...CONTIKI_3, drift: "no-phase" },
  /** The driver drops corrupt frames silently, as the CC2538's does. */
  "silent-drop": { ...CONTIKI_3, afterCorruptCopy: "fast-sleep" },
  /** The same without fast sleep. */
  "no-fast-sleep": { ...CONTIKI_3, afterCorruptCopy: "listen" },
  /** The driver makes no CCA before each copy. With that CCA, contending broadcasters stall in half of the seeds. */
  "no-send-cca": CONTIKI_3,
  /** Contiki 32b5b17, with phase learning. */
  master: MASTER,
  // The same with shorter guard times, named by the approximate lead that remains after the sender's CCAs.
  "lead-1.3ms": { ...MASTER, guardUs: 1300 },
  "lead-2ms": { ...MASTER, guardUs: 2000 },
  "lead-4ms": { ...MASTER, guardUs: 4000 },
  "lead-6ms": { ...MASTER, guardUs: 6000 },
} as const satisfies Record<string, LplRules>;

export type Build = keyof typeof BUILDS;

/** Radio times are those of `Figures`. */
export type Result = readonly [
  pdrPercent: number,
  pdrStandardError: number,
  latencyMs: number,
  senderMs: number,
  receiverMs?: number,
];

export interface Case {
  readonly name: string;
  readonly site: Site;
  readonly results: { readonly [B in Build]?: Result };
}

type Nodes = readonly SiteNode[];

const PAIR: Nodes = [{ xM: 0 }, { xM: 30, to: 0, isSource: true }];
const awake = ([sink, ...others]: Nodes): Nodes => [{ ...sink, isAwake: true }, ...others];
const cell = (receivers: number): Nodes => [
  { xM: 0, isSource: true },
  ...Array.from({ length: receivers }, (_, yM) => ({ xM: 20, yM })),
];
const line = (allSend: boolean): Nodes => [
  { xM: 0 },
  ...[0, 1, 2, 3, 4].map((to) => ({ xM: 40 * (to + 1), to, isSource: allSend || to === 4 })),
];
const twoSenders = (distanceM: number, to?: number): Nodes => [
  { xM: 0 },
  ...[-distanceM, distanceM].map((xM) => ({ xM, isSource: true, ...(to !== undefined && { to }) })),
];
const grid = (spacingM: number): Nodes =>
  Array.from({ length: 25 }, (_, i) => ({
    xM: spacingM * (i % 5),
    yM: spacingM * Math.floor(i / 5),
    isSource: i === 0,
  }));

export const CASES: readonly Case[] = [
  {
    name: "unicast every 8 s",
    site: { nodes: PAIR, traffic: [10, 8, 4], windowS: [11.9, 84] },
    results: { "3.0": [100, 0, 81, 16.6, 5.7] },
  },
  {
    name: "unicast every 1 s",
    site: { nodes: PAIR, traffic: [40, 1, 0.5], windowS: [5, 45] },
    results: { "3.0": [100, 0, 87, 16.1, 4.8], "3.0-default": [100, 0, 80, 71.6, 4.9] },
  },
  {
    name: "unicast every 250 ms",
    site: { nodes: PAIR, traffic: [100, 0.25, 0.125], windowS: [5, 31] },
    results: { "3.0": [100, 0, 85, 16.5, 4.9] },
  },
  {
    name: "unicast of 120 B",
    site: { nodes: PAIR, traffic: [40, 1, 0.5], windowS: [5, 45], mpduBytes: 120 },
    results: { "3.0": [100, 0, 90, 18, 8.9] },
  },
  {
    name: "unicast, interval of 500 ms",
    site: { nodes: PAIR, traffic: [20, 2, 1], windowS: [6, 46], intervalUs: 500_000 },
    results: { "3.0": [100, 0, 288, 16, 4.8] },
  },
  {
    name: "first unicast",
    site: { nodes: PAIR, traffic: [1, 1, 0.5], windowS: [3.9, 5] },
    results: { "3.0": [100, 0, 76, 67.3, 4.8] },
  },
  {
    name: "bursts of four",
    site: { nodes: PAIR, traffic: [20, 2, 1], windowS: [6, 46], burst: 4 },
    results: { "3.0": [100, 0, 115, 6.9, 5.3] },
  },
  {
    name: "unicast to an awake node",
    site: { nodes: awake(PAIR), traffic: [40, 1, 0.5], windowS: [5, 45] },
    results: { "3.0": [100, 0, 77, 6.6], "3.0-default": [100, 0, 14, 6.6] },
  },
  {
    name: "broadcast",
    site: { nodes: cell(4), traffic: [30, 1, 0.5], windowS: [3, 34] },
    results: { "3.0": [100, 0, 80, 111.4, 5.6] },
  },
  {
    name: "broadcast of 120 B",
    site: { nodes: cell(4), traffic: [30, 1, 0.5], windowS: [3, 34], mpduBytes: 120 },
    results: { "3.0": [100, 0, 84, 118.5, 9.3] },
  },
  {
    name: "broadcast, interval of 500 ms",
    site: { nodes: cell(8), traffic: [10, 2, 1], windowS: [3, 26], intervalUs: 500_000 },
    results: { "3.0": [100, 0, 254, 426.2, 5.5] },
  },
  {
    name: "line of five hops",
    site: { nodes: line(false), traffic: [16, 3, 1.5], windowS: [7, 54] },
    results: { "3.0": [100, 0, 466, 18.1] },
  },
  {
    name: "line of five sources",
    site: { nodes: line(true), traffic: [8, 8, 4], windowS: [12, 76] },
    results: { "3.0": [100, 0, 323, 11] },
  },
  {
    name: "hidden senders",
    site: { nodes: twoSenders(40, 0), traffic: [20, 4, 0.125], windowS: [8, 90] },
    results: { "3.0": [100, 0, 636, 43.2, 8.4], master: [38.6, 4.3, 368, 282.5, 17] },
  },
  {
    name: "contending senders",
    site: { nodes: twoSenders(20, 0), traffic: [20, 4, 0.125], windowS: [8, 90] },
    results: { "3.0": [100, 0, 259, 23.1, 5.8] },
  },
  {
    name: "hidden senders to an awake node",
    site: { nodes: awake(twoSenders(40, 0)), traffic: [20, 4, 0.125], windowS: [8, 90] },
    results: { "3.0": [100, 0, 79, 6.9] },
  },
  {
    name: "hidden broadcasters",
    site: { nodes: twoSenders(40), traffic: [32, 1.0390625, 0.125], windowS: [3, 38] },
    results: { "3.0": [33.2, 3.2, 81, 111.3, 3.5] },
  },
  {
    name: "contending broadcasters",
    site: { nodes: twoSenders(20), traffic: [20, 2, 0.125], windowS: [3, 45] },
    results: { "no-send-cca": [95, 4.1, 171, 112.3, 5.1] },
  },
  {
    name: "unicast, 20 % loss",
    site: { nodes: PAIR, traffic: [40, 4, 2], windowS: [8, 168], loss: 0.2 },
    results: { "3.0": [100, 0, 132, 24, 7.2] },
  },
  {
    name: "unicast, 40 % loss",
    site: { nodes: PAIR, traffic: [40, 4, 2], windowS: [8, 168], loss: 0.4 },
    results: {
      "3.0": [100, 0, 324, 45.2, 12.4],
      master: [100, 0, 152, 52.4, 13.5],
      "silent-drop": [97.4, 1.5, 155, 34.8, 23],
      "no-fast-sleep": [98.7, 1.3, 122, 31.5, 21.8],
    },
  },
  {
    name: "broadcast, 20 % loss",
    site: { nodes: cell(8), traffic: [30, 1, 0.5], windowS: [3, 34], loss: 0.2 },
    results: {
      "3.0": [81.3, 3.4, 77, 111.1, 5.6],
      "silent-drop": [95.6, 1.4, 78, 111.1, 6.3],
      "no-fast-sleep": [99.4, 0.4, 80, 111.2, 6.2],
    },
  },
  {
    name: "broadcast, 40 % loss",
    site: { nodes: cell(8), traffic: [30, 1, 0.5], windowS: [3, 34], loss: 0.4 },
    results: {
      "3.0": [65.1, 2.6, 76, 111.1, 5.6],
      "silent-drop": [88.6, 1.1, 79, 111.1, 7.7],
      "no-fast-sleep": [98.2, 0.5, 80, 111.2, 8.6],
    },
  },
  {
    name: "flood, four neighbours",
    site: { nodes: grid(40), traffic: [6, 4, 0.25], windowS: [3, 28], floodJitterS: 0.125 },
    results: { "3.0": [95, 1.3, 809, 120.5] },
  },
  {
    name: "flood, eight neighbours",
    site: { nodes: grid(30), traffic: [6, 4, 0.25], windowS: [3, 28], floodJitterS: 0.125 },
    results: { "3.0": [100, 0, 601, 139.1] },
  },
  {
    name: "flood, jitter of 1 s",
    site: { nodes: grid(40), traffic: [6, 8, 0.25], windowS: [3, 52], floodJitterS: 1 },
    results: { "3.0": [98.8, 0.6, 1569, 127] },
  },
  {
    name: "flood, 30 % loss",
    site: { nodes: grid(40), traffic: [6, 4, 0.25], windowS: [3, 28], loss: 0.3, floodJitterS: 0.125 },
    results: { "3.0": [75.9, 5.8, 1043, 97.9] },
  },
  {
    name: "short guard, 45 B",
    site: { nodes: PAIR, traffic: [30, 2, 1], windowS: [6, 66], mpduBytes: 45 },
    results: {
      "lead-1.3ms": [55.2, 3.1, 84, 111.3, 2.6],
      "lead-2ms": [75.9, 3.5, 79, 51.2, 3.5],
      "lead-4ms": [100, 0, 88, 10.3, 4.3],
      "lead-6ms": [100, 0, 88, 12.3, 4.4],
    },
  },
  {
    name: "short guard, 60 B",
    site: { nodes: PAIR, traffic: [30, 2, 1], windowS: [6, 66] },
    results: {
      "lead-1.3ms": [44.8, 2.4, 81, 132.8, 2.7],
      "lead-2ms": [82.8, 3.5, 82, 41, 4.2],
      "lead-4ms": [100, 0, 89, 10.9, 5.4],
      "lead-6ms": [100, 0, 88, 12.8, 4.5],
    },
  },
  {
    name: "short guard, 120 B",
    site: { nodes: PAIR, traffic: [30, 2, 1], windowS: [6, 66], mpduBytes: 120 },
    results: {
      "lead-1.3ms": [42.2, 2.6, 88, 124.5, 4.1],
      "lead-2ms": [48.3, 3.5, 83, 109, 4.6],
      "lead-4ms": [96.5, 3.5, 94, 19.2, 8.2],
      "lead-6ms": [100, 0, 93, 14.7, 9.2],
    },
  },
];
