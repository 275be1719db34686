/** UDP and TCP over 6LoWPAN and CSMA-CA, against ns-3's own stack, radio and channel. `npm run bench -- ns3 --only stack` repeats its figures. */

import { meanOf } from "../../../../models/base/sums.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../published.ts";
import { simulated } from "../simulated.ts";

export const SEEDS = ["s0", "s1", "s2"];
export const WARMUP_S = 120;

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

type Transport = "UDP" | "TCP";

interface Site {
  readonly name: string;
  readonly points: Points;
  readonly sizeBytes: number;
  /** The mean time between a node's messages. */
  readonly gapS: number;
  /** The share of all frames that is lost. */
  readonly lossPercent: number;
  readonly UDP: Reference;
  readonly TCP: Reference;
}

const ONE_SEGMENT = "our TCP has one segment in flight, as uIP has, and ns-3's a whole window";
const FOURTH_FRAGMENT = "ns-3's longer headers take a fourth fragment";

const QUIET = { gapS: 5, lossPercent: 0 };

export const SITES: readonly Site[] = [
  { ...QUIET, name: "star", points: star(10), sizeBytes: 40, UDP: ["100.0", "4.0"], TCP: ["100.0", "4.5"] },
  {
    ...QUIET,
    name: "star, 40 % loss",
    points: star(10),
    sizeBytes: 40,
    lossPercent: 40,
    UDP: ["96.8", "4.8"],
    TCP: ["100.0", "5.2"],
  },
  {
    ...QUIET,
    name: "star, 60 % loss",
    points: star(10),
    sizeBytes: 40,
    lossPercent: 60,
    UDP: ["85.8", "7.6"],
    TCP: ["97.8", "12.1"],
  },
  {
    ...QUIET,
    name: "busy star",
    points: star(10),
    sizeBytes: 40,
    gapS: 0.1,
    UDP: ["99.5", "4.3"],
    TCP: ["100.0", "10.0", ONE_SEGMENT],
  },
  {
    ...QUIET,
    name: "busy wide star",
    points: star(45),
    sizeBytes: 40,
    gapS: 0.1,
    UDP: ["99.1", "4.3"],
    TCP: ["100.0", "8.3", ONE_SEGMENT],
  },
  {
    ...QUIET,
    name: "star, fragments",
    points: star(10),
    sizeBytes: 300,
    UDP: ["99.7", "22.3", FOURTH_FRAGMENT],
    TCP: ["100.0", "23.0"],
  },
  {
    ...QUIET,
    name: "star, fragments, 30 % loss",
    points: star(10),
    sizeBytes: 300,
    lossPercent: 30,
    UDP: ["94.8", "40.2", FOURTH_FRAGMENT],
    TCP: ["100.0", "43.0"],
  },
  {
    ...QUIET,
    name: "busy star, fragments",
    points: star(10),
    sizeBytes: 300,
    gapS: 0.5,
    UDP: ["92.4", "23.8", FOURTH_FRAGMENT],
    TCP: ["100.0", "172", ONE_SEGMENT],
  },
  { ...QUIET, name: "line", points: LINE, sizeBytes: 40, UDP: ["100.0", "11.2"], TCP: ["100.0", "13.1"] },
  {
    ...QUIET,
    name: "line, 30 % loss",
    points: LINE,
    sizeBytes: 40,
    lossPercent: 30,
    UDP: ["97.9", "15.8"],
    TCP: ["100.0", "18.8"],
  },
  { ...QUIET, name: "line, fragments", points: LINE, sizeBytes: 300, UDP: ["98.7", "64.7"], TCP: ["100.0", "67.5"] },
];

/** A run lasts for this many mean gaps, and for at least 20 s, as in ns-3. */
const GAPS = 120;
const SHORTEST_S = 20;

const ns3 = (unit: string) => cited("Own runs of ns-3 3.37: lr-wpan, sixlowpan and internet", unit);

export const measuredSecondsOf = ({ gapS }: Site): number => Math.max(SHORTEST_S, GAPS * gapS);

/** Returns our means over the seeds for each transport. The site is simulated on the first call. */
export function simulateSite(
  site: Site,
): (transport: Transport) => { readonly pdrPercent: number; readonly medianMs: number } {
  const { points, sizeBytes, gapS, lossPercent } = site;
  const places = points.map(([xM, yM]) => `[${xM.toFixed(3)} m, ${yM.toFixed(3)} m]`);
  const set = [
    `duration=${WARMUP_S + measuredSecondsOf(site)} s`,
    `nodes={ count: ${points.length}, placement: { kind: points, nodes: [${places}], gateways: [[0 m, 0 m]] } }`,
    `traffic={ kind: poisson, every: ${gapS} s, size: ${sizeBytes} B }`,
    `channel.loss=${lossPercent} %`,
  ];
  const runs = once(() => SEEDS.map((seed) => simulated(SCENARIO, [...set, `seed=${seed}`]).protocols));
  return (transport) => {
    const all = runs().map((protocols) => protocols[transport].metrics);
    return {
      pdrPercent: meanOf(all.map((metrics) => 100 * metrics.settledDeliveryRatio!)),
      medianMs: meanOf(all.map((metrics) => 1000 * metrics.latencyS!.p50)),
    };
  };
}

function rowsOf(site: Site): PublishedRow[] {
  const ours = simulateSite(site);
  return (["UDP", "TCP"] as const).flatMap((transport) => {
    const [pdrPercent, medianMs, reason] = site[transport];
    const subject = `${site.name}: ${transport}'s`;
    return [
      ns3("%")(`${subject} PDR`, pdrPercent, "measured", () => ours(transport).pdrPercent, reason),
      ns3("ms")(`${subject} median latency`, medianMs, "measured", () => ours(transport).medianMs, reason),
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
