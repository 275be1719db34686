/** UDP and TCP over 6LoWPAN and CSMA-CA, against ns-3's own stack, radio and channel. */

import { meanOf } from "../../../../models/base/sums.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";

const SEEDS = ["s0", "s1", "s2"];
const WARMUP_S = 120;

/** The radio and the channel have ns-3's defaults. ns-3 sends the headers of MQTT-SN and MQTT as payload. */
const SCENARIO = `
title: Senders around a receiver, or in a line
warmup: ${WARMUP_S} s
radio: { kind: ieee802154, listening: always-on, retries: 3, queue: 64, sensitivity: -106.5 dBm, ccaThreshold: 10 dB }
channel: { pathLoss: { kind: log-distance, referenceLoss: 46.68 dB } }
protocols:
  UDP: { kind: mqtt-sn, qos: -1, payload: json }
  TCP: { kind: mqtt, qos: 0, topic: "{node}", keepAlive: 1 h, payload: json }
`;

type Points = readonly (readonly [xM: number, yM: number])[];

const star = (radiusM: number): Points =>
  Array.from({ length: 8 }, (_, i) => [radiusM * Math.cos((Math.PI * i) / 4), radiusM * Math.sin((Math.PI * i) / 4)]);
/** Only adjacent nodes hear each other, so the last has four hops. */
const LINE: Points = [70, 140, 210, 280].map((xM) => [xM, 0]);

/** What ns-3 gave, and why ours differs where it does. */
type Reference = readonly [pdrPercent: string, medianMs: string, reason?: string];

interface Site {
  readonly name: string;
  readonly points: Points;
  readonly sizeBytes: number;
  /** The mean time between a node's messages. Default: 5. */
  readonly gapS?: number;
  /** The share of all frames that is lost. Default: 0. */
  readonly lossPercent?: number;
  readonly UDP: Reference;
  readonly TCP: Reference;
}

const ONE_SEGMENT = "our TCP has one segment in flight, as uIP has, and ns-3's a whole window";
const NO_RECONNECTION = "one seed of ns-3 loses one sender's share, and its program does not reconnect as MQTT does";
const FOURTH_FRAGMENT = "ns-3's longer headers take a fourth fragment";

const SITES: readonly Site[] = [
  { name: "star", points: star(10), sizeBytes: 40, UDP: ["100.0", "4.0"], TCP: ["100.0", "4.5"] },
  {
    name: "star, 40 % loss",
    points: star(10),
    sizeBytes: 40,
    lossPercent: 40,
    UDP: ["96.8", "4.8"],
    TCP: ["100.0", "5.2"],
  },
  {
    name: "star, 60 % loss",
    points: star(10),
    sizeBytes: 40,
    lossPercent: 60,
    UDP: ["85.8", "7.6"],
    TCP: ["97.8", "12.1"],
  },
  {
    name: "busy star",
    points: star(10),
    sizeBytes: 40,
    gapS: 0.1,
    UDP: ["99.5", "4.3"],
    TCP: ["100.0", "10.0", ONE_SEGMENT],
  },
  {
    name: "busy wide star",
    points: star(45),
    sizeBytes: 40,
    gapS: 0.1,
    UDP: ["99.1", "4.3"],
    TCP: ["100.0", "8.3", ONE_SEGMENT],
  },
  {
    name: "star, fragments",
    points: star(10),
    sizeBytes: 300,
    UDP: ["99.7", "22.3", FOURTH_FRAGMENT],
    TCP: ["100.0", "23.0"],
  },
  {
    name: "star, fragments, 30 % loss",
    points: star(10),
    sizeBytes: 300,
    lossPercent: 30,
    UDP: ["94.8", "40.2", FOURTH_FRAGMENT],
    TCP: ["100.0", "43.0"],
  },
  {
    name: "busy star, fragments",
    points: star(10),
    sizeBytes: 300,
    gapS: 0.5,
    UDP: ["92.4", "23.8", FOURTH_FRAGMENT],
    TCP: ["100.0", "172", ONE_SEGMENT],
  },
  { name: "line", points: LINE, sizeBytes: 40, UDP: ["100.0", "11.4"], TCP: ["100.0", "13.0"] },
  {
    name: "line, 30 % loss",
    points: LINE,
    sizeBytes: 40,
    lossPercent: 30,
    UDP: ["97.2", "16.8"],
    TCP: ["91.8", "18.1", NO_RECONNECTION],
  },
  { name: "line, fragments", points: LINE, sizeBytes: 300, UDP: ["98.4", "64.7"], TCP: ["100.0", "67.4"] },
];

/** A run lasts for this many mean gaps, and for at least 20 s, as in ns-3. */
const GAPS = 120;
const SHORTEST_S = 20;

const ns3 = (unit: string) => cited("Own runs of ns-3 3.37: lr-wpan, sixlowpan and internet", unit);

function rowsOf(site: Site): PublishedRow[] {
  const { name, points, sizeBytes, gapS = 5, lossPercent = 0 } = site;
  const places = points.map(([xM, yM]) => `[${xM.toFixed(3)} m, ${yM.toFixed(3)} m]`);
  const set = [
    `duration=${WARMUP_S + Math.max(SHORTEST_S, GAPS * gapS)} s`,
    `nodes={ count: ${points.length}, placement: { kind: points, nodes: [${places}], gateways: [[0 m, 0 m]] } }`,
    `traffic={ kind: poisson, every: ${gapS} s, size: ${sizeBytes} B }`,
    `channel.loss=${lossPercent} %`,
  ];
  const runs = once(() => SEEDS.map((seed) => simulated(SCENARIO, [...set, `seed=${seed}`]).protocols));
  return (["UDP", "TCP"] as const).flatMap((transport) => {
    const [pdrPercent, medianMs, reason] = site[transport];
    const all = () => runs().map((protocols) => protocols[transport].metrics);
    const ourPdr = () => meanOf(all().map((metrics) => 100 * metrics.settledDeliveryRatio!));
    const ourMedianMs = () => meanOf(all().map((metrics) => 1000 * metrics.latencyS!.p50));
    return [
      ns3("%")(`${name}: ${transport}'s PDR`, pdrPercent, "measured", ourPdr, reason),
      ns3("ms")(`${name}: ${transport}'s median latency`, medianMs, "measured", ourMedianMs, reason),
    ];
  });
}

export const ns3Stack: PublishedModel = {
  name: "ns3",
  title: "UDP and TCP over 6LoWPAN: ns-3",
  about:
    "Eight nodes around a receiver, or four in a line, send Poisson traffic. All are always on, and make three retries. " +
    "Values are means of three seeds. No constant was fitted to them.",
  tags: { radio: "ieee802154" },
  rows: SITES.flatMap(rowsOf),
};
