/** RPL and TSCH against unedited Contiki-NG, run as firmware on the bare radio, and against TSCH-Sim. */

import { meanOf } from "../../../../models/base/sums.ts";
import type { RunResult } from "../../../run/result/result.ts";
import { cited, once, type PublishedModel } from "../published.ts";
import { simulated } from "../simulated.ts";

type Metrics = RunResult["protocols"][string]["metrics"];

const SEEDS = ["s0", "s1", "s2", "s3", "s4"];

const SCENARIO = `
title: UDP over RPL
duration: 20 min
warmup: 10 min
radio: { kind: ieee802154, listening: always-on, retries: 7 }
routing: rpl
rpl: { start: cold }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: { udp: { kind: send-all, route: tree } }
`;
/** TSCH_CONF_RX_WAIT. */
const WINDOW_US = 2200;
const TSCH = `radio.listening={ kind: tsch, start: cold, receiveWindow: ${WINDOW_US} us }`;
const EDGE_FILE = "topology={ kind: file, path: ./edges.txt }";

/** Runs all seeds once, on first use. */
function runs(set: readonly string[], edges: readonly string[] = []): () => Metrics[] {
  const read = () => edges.join("\n");
  return once(() => SEEDS.map((seed) => simulated(SCENARIO, [...set, `seed=${seed}`], read).protocols.udp.metrics));
}

const ringName = (i: number) => (i % 14 === 0 ? "gateway" : `n${i}`);
const ring = runs(
  [EDGE_FILE, "faults=[{ kind: partition, who: [n1], from: [gateway], at: 10 min }]"],
  Array.from({ length: 14 }, (_, i) => `${ringName(i)} ${ringName(i + 1)}`),
);

const cut = (length: string) => `faults=[{ kind: partition, who: [a], at: 10 min, for: ${length} }]`;
const pair = runs([EDGE_FILE, cut("60 s")], ["gateway a"]);
const tschPair = runs([EDGE_FILE, TSCH, cut("130 s")], ["gateway a"]);

const moving = runs([
  "duration=34 min",
  "warmup=4 min",
  "nodes={ count: 25, placement: { kind: random, width: 200 m, height: 200 m } }",
  "nodes.mobility={ kind: gauss-markov, speed: 1 m/s, share: 100 % }",
  "channel.environment=office",
  "outOfRange=simulate",
  "sensor.every=30 s",
]);

const gridName = (i: number) => (i === 12 ? "gateway" : `n${i}`);
const grid = runs(
  [EDGE_FILE, TSCH, "topology.link.loss=10 %", "duration=30 min", "sensor.every=30 s"],
  Array.from({ length: 25 }, (_, i) => [
    ...(i < 20 ? [`${gridName(i)} ${gridName(i + 5)}`] : []),
    ...(i % 5 < 4 ? [`${gridName(i)} ${gridName(i + 1)}`] : []),
  ]).flat(),
);

const mean = (all: () => Metrics[], value: (metrics: Metrics) => number) => () => meanOf(all().map(value));
const pdr = (all: () => Metrics[]) => mean(all, (metrics) => 100 * metrics.deliveryRatio!);
/** The median over the seeds of the longest time without a message from some node. */
const longestGapS = (all: () => Metrics[]) => () => {
  const gapsS = all().map((metrics) => metrics.aoiS!.max);
  return gapsS.sort((a, b) => a - b)[SEEDS.length >> 1];
};
const medianLatencyS = mean(grid, (metrics) => metrics.latencyS!.p50);
const meanLatencyS = mean(grid, (metrics) => metrics.latencyS!.mean);
const joinS = mean(grid, (metrics) => metrics.rplJoinS!.mean);

const contiki = (unit: string) => cited("Own runs of Contiki-NG 9f80681d3 on the bare IEEE 802.15.4 radio", unit);
const tschSim = (unit: string) => cited("Own runs of TSCH-Sim 20890b2", unit);

export const contikiNg: PublishedModel = {
  name: "contiki-ng",
  title: "RPL and TSCH: Contiki-NG and TSCH-Sim",
  about:
    "Nodes start cold and send UDP datagrams to the root, with 7 retries. Values are means of five seeds (three to four for Contiki-NG's grid), and gaps are medians. " +
    "Contiki-NG ran on our radio and channel, so it tests only the protocols. The figures for RPL guided the model, and are not predictions.",
  tags: { radio: "ieee802154", protocol: "send-all" },
  rows: [
    contiki("s")("only link cut for 60 s: longest gap", "340", "fitted", longestGapS(pair)),
    contiki("s")("ring of 14, cut: longest gap", "30", "fitted", longestGapS(ring)),
    contiki("%")("ring of 14, cut: PDR", "98", "fitted", pdr(ring)),
    contiki("%")("25 moving nodes: PDR", "32", "fitted", pdr(moving)),
    ...(
      [
        ["frames", "50600", "framesOnAir"],
        ["unicast DIOs", "3494", "unicastDioMessages"],
        ["DAOs", "1957", "daoMessages"],
        ["parent changes", "2783", "parentChanges"],
      ] as const
    ).map(([name, count, metric]) =>
      contiki("")(
        `25 moving nodes: ${name}`,
        count,
        "fitted",
        mean(moving, (metrics) => metrics[metric]!),
      ),
    ),
    contiki("s")("TSCH link cut for 130 s: longest gap", "230", "fitted", longestGapS(tschPair)),
    contiki("%")("TSCH link cut for 130 s: PDR", "63", "fitted", pdr(tschPair)),
    contiki("s")("TSCH grid: time to a parent", "98", "fitted", joinS),
    contiki("%")("TSCH grid: PDR", "97.6", "measured", pdr(grid)),
    contiki("s")("TSCH grid: median latency", "0.29", "measured", medianLatencyS),
    contiki("s")("TSCH grid: mean latency", "0.35", "measured", meanLatencyS),
    contiki("J")(
      "TSCH grid: time in each radio state, as energy at our prices",
      "16.18",
      "measured",
      mean(grid, (metrics) => metrics.energyJ),
    ),
    tschSim("s")("TSCH-Sim's grid: time to a parent", "73", "fitted", joinS),
    tschSim("%")("TSCH-Sim's grid: PDR", "93.5", "measured", pdr(grid)),
    tschSim("s")("TSCH-Sim's grid: median latency", "0.29", "measured", medianLatencyS),
    tschSim("s")("TSCH-Sim's grid: mean latency", "0.46", "measured", meanLatencyS),
    tschSim("%")(
      "TSCH-Sim's grid: radio duty cycle",
      "2.09",
      "measured",
      mean(grid, (metrics) => 100 * metrics.radioDutyCycle!),
    ),
  ],
};
