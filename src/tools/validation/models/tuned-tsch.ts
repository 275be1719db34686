/** TSCH from its defaults to the settings that `tune` chooses, against Contiki-NG as firmware on the bare radio, and against TSCH-Sim. */

import { medianOf } from "../../../../models/base/median.ts";
import { builtInScenario } from "../../../loader/load.ts";
import { run } from "../../../run/run.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../published.ts";

const SEEDS = ["s0", "s1", "s2"];
const COLUMNS = 12;
const SPACING_M = 70;

const COMMON = `
title: Two rows of twelve
audience: sink
battery: cr2032
protocols: { udp: { kind: send-all, route: tree } }
`;
/** A factory, in which the clocks wander. */
const FACTORY = `${COMMON}
nodes: { count: ${2 * COLUMNS}, gateways: 1, board: nrf52840, draws: [adxl362], clockDrift: 20 ppm, placement: { kind: grid, spacing: ${SPACING_M} m, columns: ${COLUMNS} } }
radio: { kind: ieee802154, txPower: 8 dBm }
channel: { environment: factory, pathLoss: { shadowing: 0 dB } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
`;
/** The same positions as a graph. TSCH-Sim has no clock drift. */
const GRAPH = `${COMMON}
nodes: { clockDrift: 0 ppm }
radio: { kind: ieee802154 }
topology: { kind: file, path: ./edges.txt, link: { loss: 10 % } }
`;
const GRAPH_RANGE_M = 180;

function edgeListText(): string {
  const nodes = Array.from({ length: 2 * COLUMNS }, (_, i) => ({
    name: `n${i}`,
    x: i % COLUMNS,
    y: Math.floor(i / COLUMNS),
  }));
  nodes.push({ name: "gateway", x: (COLUMNS - 1) / 2, y: 0.5 });
  const isLinked = (dx: number, dy: number): boolean => SPACING_M * Math.sqrt(dx * dx + dy * dy) <= GRAPH_RANGE_M;
  return nodes
    .flatMap((a, i) => nodes.slice(0, i).flatMap((b) => (isLinked(a.x - b.x, a.y - b.y) ? `${a.name} ${b.name}` : [])))
    .join("\n");
}

function tsch([beacon, unicast, broadcast]: readonly number[], window: string): string[] {
  const schedule = `{ kind: orchestra, beaconSlotframe: ${beacon}, unicastSlotframe: ${unicast}, broadcastSlotframe: ${broadcast} }`;
  return [`radio.listening={ kind: tsch, start: cold, receiveWindow: ${window}, schedule: ${schedule} }`];
}

const DEFAULT = [397, 17, 31];
const MIDDLE = [797, 53, 307];

function tuned(unicast: number, broadcast: number, window: string, beaconInterval = "1 min"): string[] {
  const changes = [
    `beaconInterval=${beaconInterval}`,
    "keepAlive=2 min",
    "firstKeepAlive=5 s",
    "schedule.rootRule=true",
  ];
  return [
    ...tsch([6397, unicast, broadcast], window),
    "radio.retries=15",
    ...changes.map((change) => `radio.listening.${change}`),
  ];
}

const KNOWN = ["routing=known"];
const RPL = ["routing=rpl", "rpl.start=cold"];
const SLOW_RPL = [
  "routing=rpl",
  "rpl={ start: cold, minInterval: 32768 ms, doublings: 9, redundancy: 1, probeInterval: off, disInterval: 512 s, routeLifetime: 254 min }",
];

const timing = (everyMin: number, warmupMin: number, measuredMin: number): string[] => [
  `traffic={ kind: periodic, every: ${everyMin} min, size: 30 B }`,
  `warmup=${warmupMin} min`,
  `duration=${warmupMin + measuredMin} min`,
];

function measure(text: string, set: readonly string[]) {
  const { result, tables } = run(builtInScenario(text, set), edgeListText, { tables: true });
  const { metrics } = result.protocols.udp;
  // Contiki-NG's currents leave out the processor's time in unused cells, which is all of our `cpuJ`.
  const { isGateway, meanCurrentA, cpuJ, sleepJ, transmitJ, receiveJ, idleListeningJ, partsJ } = tables!.nodes;
  const currentsUa = Array.from(meanCurrentA, (currentA, i) => {
    const otherJ = sleepJ[i] + transmitJ[i] + receiveJ[i] + idleListeningJ[i] + partsJ[i];
    return (1e6 * currentA * otherJ) / (otherJ + cpuJ[i]);
  }).filter((_, i) => !isGateway[i]);
  return {
    PDR: 100 * metrics.deliveryRatio!,
    "median latency": metrics.latencyS!.p50,
    "p90 latency": metrics.latencyS!.p90,
    "median node's current": medianOf(currentsUa),
    "worst node's current": Math.max(...currentsUa),
    frames: metrics.framesOnAir,
    "radio duty cycle": 100 * metrics.radioDutyCycle!,
  };
}

type Figure = keyof ReturnType<typeof measure>;

const UNITS: Readonly<Record<Figure, string>> = {
  PDR: "%",
  "median latency": "s",
  "p90 latency": "s",
  "median node's current": "µA",
  "worst node's current": "µA",
  frames: "",
  "radio duty cycle": "%",
};

/** Makes the rows of one peer. A case's published values are in the order of `figures`. */
function peer(name: string, source: string, text: string, figures: readonly Figure[]) {
  return (title: string, settings: readonly (readonly string[])[], published: readonly string[]): PublishedRow[] => {
    const runs = once(() => SEEDS.map((seed) => measure(text, [...settings.flat(), `seed=${seed}`])));
    return figures.map((figure, i) =>
      cited(source, UNITS[figure])(`${name}, ${title}: ${figure}`, published[i], "measured", () =>
        medianOf(runs().map((measured) => measured[figure])),
      ),
    );
  };
}

const contiki = peer("Contiki-NG", "Own runs of Contiki-NG 9f80681d3 on the bare IEEE 802.15.4 radio", FACTORY, [
  "PDR",
  "p90 latency",
  "median node's current",
  "worst node's current",
  "frames",
  "radio duty cycle",
]);
const tschSim = peer("TSCH-Sim", "Own runs of TSCH-Sim 20890b2", GRAPH, [
  "PDR",
  "median latency",
  "p90 latency",
  "radio duty cycle",
]);

export const tunedTsch: PublishedModel = {
  name: "tuned-tsch",
  title: "TSCH at tuned settings: Contiki-NG and TSCH-Sim",
  about:
    "Twenty-four nodes in two rows start cold, and send UDP datagrams to a gateway in the middle. Our values are medians of three seeds; the peers' are medians of three at the tuned settings, and otherwise single runs. " +
    "Contiki-NG ran on our radio and channel, so it tests only the protocols. Its currents, and ours here, leave out the processor's time in unused cells.",
  tags: { radio: "ieee802154", protocol: "send-all" },
  rows: [
    contiki(
      "default",
      [tsch(DEFAULT, "2.2 ms"), KNOWN, timing(1, 20, 20)],
      ["100", "0.40", "201", "204", "3910", "2.26"],
    ),
    contiki(
      "middle",
      [tsch(MIDDLE, "1.8 ms"), KNOWN, timing(2, 20, 30)],
      ["100", "1.81", "51.1", "52.5", "4535", "0.496"],
    ),
    contiki(
      "rare beacons",
      [tuned(157, 4919, "1 ms", "4 min"), KNOWN, timing(1, 120, 50)],
      ["100", "1.60", "16.0", "18.3", "4616", "0.099"],
    ),
    contiki(
      "tuned",
      [tuned(223, 9839, "1 ms"), KNOWN, timing(10, 55, 90)],
      ["100", "2.53", "12.0", "12.3", "2975", "0.064"],
    ),
    contiki(
      "tuned with slow RPL",
      [tuned(223, 2459, "1 ms"), SLOW_RPL, timing(10, 70, 120)],
      ["98.6", "3.08", "12.4", "67.6", "5190", "0.124"],
    ),
    tschSim("default", [tsch(DEFAULT, "2.2 ms"), RPL, timing(1, 10, 20)], ["96.2", "0.15", "0.55", "2.02"]),
    tschSim("middle", [tsch(MIDDLE, "2.2 ms"), RPL, timing(2, 20, 30)], ["95.8", "0.78", "2.18", "0.531"]),
    tschSim(
      "tuned with slow RPL",
      [tuned(223, 2459, "2.2 ms"), SLOW_RPL, timing(5, 70, 60)],
      ["99.7", "0.28", "3.85", "0.113"],
    ),
    tschSim(
      "rare broadcasts with slow RPL",
      [tuned(223, 9839, "2.2 ms"), SLOW_RPL, timing(5, 70, 60)],
      ["62.2", "0.72", "8.41", "0.093"],
    ),
  ].flat(),
};
