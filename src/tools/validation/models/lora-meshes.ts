/** LoRa meshes against published measurements and simulations: channel utilisation, coverage and duplicate receptions. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { toDecibel } from "../../../../models/base/maths.ts";
import { highMedianOf } from "../../../../models/base/median.ts";
import { sumOf } from "../../../../models/base/sums.ts";
import type { FrameOutcome } from "../../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../../sim/observer.ts";
import { decodePacket } from "../../../addons/lora-mesh/protocol/meshtastic/packet.ts";
import { root } from "../../project.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../published.ts";
import { simulated, watched, worldOf } from "../simulated.ts";

interface Sending {
  readonly packet: string;
  readonly airtimeS: number;
}

/** Outcomes in which the frame occupied the receiver, whether or not it was decoded. */
const OCCUPIES_RECEIVER: readonly FrameOutcome[] = ["received", "collision", "below-sensitivity"];

/** Records the transmissions and receptions of a mesh's packets. */
class Mesh implements Observer {
  readonly #nodes: number;
  readonly #durationS: number;
  /** By node: its current transmission. */
  readonly #sending: Sending[] = [];
  /** By packet: the nodes that have it, including its origin. */
  readonly #having = new Map<string, Set<number>>();
  /** By node: transmit time, and time for which its receiver was busy. */
  readonly #sentS: number[];
  readonly #takenS: number[];
  /** By node: the packets received, and those received more than once. */
  readonly #heard: { readonly once: Set<string>; readonly again: Set<string> }[];
  #received = 0;
  #useful = 0;

  constructor(nodes: number, durationS: number) {
    this.#nodes = nodes;
    this.#durationS = durationS;
    this.#sentS = Array(nodes).fill(0);
    this.#takenS = Array(nodes).fill(0);
    this.#heard = Array.from({ length: nodes }, () => ({ once: new Set(), again: new Set() }));
  }

  frameOnAir(node: number, _startUs: number, airtimeUs: number, _bytes: number, _to: number, frame: Uint8Array): void {
    const packet = decodePacket(frame.slice())!.identity;
    const airtimeS = airtimeUs / 1e6;
    this.#sending[node] = { packet, airtimeS };
    this.#sentS[node] += airtimeS;
    if (!this.#having.has(packet)) this.#having.set(packet, new Set([node]));
  }

  frameOutcome(receiver: number, transmitter: number, _atUs: number, outcome: FrameOutcome): void {
    const { packet, airtimeS } = this.#sending[transmitter];
    if (OCCUPIES_RECEIVER.includes(outcome)) this.#takenS[receiver] += airtimeS;
    if (outcome !== "received") return;
    this.#received++;
    const having = this.#having.get(packet)!;
    if (!having.has(receiver)) this.#useful++;
    having.add(receiver);
    const { once: heardOnce, again } = this.#heard[receiver];
    if (heardOnce.has(packet)) again.add(packet);
    heardOnce.add(packet);
  }

  /** Mean share of time for which a node transmits, %. */
  get sending(): number {
    return (100 * sumOf(this.#sentS)) / this.#durationS / this.#nodes;
  }
  /** By node: share of time for which it transmits or its receiver is busy, %. */
  get channelUse(): readonly number[] {
    return this.#sentS.map((sentS, node) => (100 * (sentS + this.#takenS[node])) / this.#durationS);
  }
  /** Mean share of the other nodes that a packet reaches, %. */
  get reach(): number {
    const others = sumOf([...this.#having.values()].map(({ size }) => size - 1));
    return (100 * others) / this.#having.size / (this.#nodes - 1);
  }
  /** Share of receptions that were not duplicates, %. */
  get useful(): number {
    return (100 * this.#useful) / this.#received;
  }
  /** Share of a node's received packets that it received more than once; median over nodes, %. */
  get duplicateShare(): number {
    return highMedianOf(this.#heard.map(({ once: heardOnce, again }) => (100 * again.size) / heardOnce.size));
  }
}

const SIMULATED = { nodes: 100, seconds: 600 };
/** Meshtasticator's defaults; its path loss is the 3GPP suburban model with antennas at 1 m, expressed as log-distance. */
const MESHTASTICATOR = `
title: Meshtasticator's default scenario
seed: validation
duration: ${SIMULATED.seconds} s
nodes: { count: ${SIMULATED.nodes - 1}, gateways: 1, board: rak4631, placement: { kind: random, width: 15 km, height: 15 km } }
radio: { kind: lora, preset: LongFast, region: us915, txPower: 22 dBm }
channel: { pathLoss: { kind: log-distance, exponent: 4.49, referenceDistance: 1 m, referenceLoss: 5.15 dB, shadowing: 3 dB } }
sensor: { kind: vibration, every: 100 h }
audience: all
protocols:
  meshtastic:
    report: { kind: change, delta: 1000 Hz }
    background: { nodeInfo: off, position: off, deviceMetrics: off, text: 100 s, textBytes: 34 }
`;

const EVENT = { nodes: 1606, minutes: 5 };
/** The packet rate and mix captured at one gateway, sent by all nodes of the capture on an area the size of Black Rock City. */
const BURNING_MAN = `
title: Burning Man
seed: validation
duration: ${EVENT.minutes} min
nodes: { count: ${EVENT.nodes - 1}, gateways: 1, board: rak4631, placement: { kind: random, width: 3 km, height: 3 km } }
radio: { kind: lora, preset: ShortTurbo, region: us915, txPower: 22 dBm }
channel: { pathLoss: { kind: log-distance, exponent: 3.5, shadowing: 6 dB } }
sensor: { kind: vibration, every: 1000 h }
audience: all
protocols:
  meshtastic:
    report: { kind: change, delta: 1000 Hz }
    scaleIntervals: false
    background: { nodeInfo: 6.6 h, position: 7.3 h, deviceMetrics: 10.9 h, text: 86 h }
`;

/** Four nodes with strong links to each other: two sensors, a relay and a gateway. */
const BENCH = `
title: Four nodes on a bench
seed: validation
duration: 10 h
nodes: { count: 3, gateways: 1, board: rak4631, placement: { kind: line, spacing: 1 m } }
radio: { kind: lora, preset: ShortFast, bandwidth: 125 kHz, region: us915, txPower: 10 dBm }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols:
  meshcore: { to: channel, repeaters: [node-2], advert: off, report: { kind: change, delta: 0 Hz } }
`;

/** A town with the area and node count of the measured one; the path-loss exponent gives about as many links. */
const TOWN = `
title: A town
seed: validation
duration: 1 s
nodes: { count: 91, gateways: 1, board: rak4631, placement: { kind: random, width: 30 km, height: 35 km } }
radio: { kind: lora, preset: LongFast, region: us915, txPower: 22 dBm }
channel: { pathLoss: { kind: log-distance, exponent: 3.5, shadowing: 8 dB } }
sensor: { kind: vibration, every: 1 h }
audience: all
protocols: { meshtastic: {} }
`;
const SHIPPED = { nodes: 92, hours: 3 };
/** The weakest link that was measured, dB. */
const WEAKEST_DB = -20.75;

const random = once(() => meshOf(MESHTASTICATOR, SIMULATED.nodes, SIMULATED.seconds));
const event = once(() => meshOf(BURNING_MAN, EVENT.nodes, EVENT.minutes * 60));

function meshOf(scenario: string, nodes: number, durationS: number): Mesh {
  const mesh = new Mesh(nodes, durationS);
  watched(scenario, [], mesh);
  return mesh;
}

/** The first arm of the shipped scenario: the event's packet rate, in a town with the measured distribution of link quality. */
const shipped = once(() => {
  const folder = join(root, "scenarios");
  const read = (path: string) => readFileSync(join(folder, path), "utf8");
  const mesh = new Mesh(SHIPPED.nodes, SHIPPED.hours * 3600);
  // The capture had one gateway.
  const set = [`duration=${SHIPPED.hours} h`, "warmup=0 s", "topology.gatewayNodes=[gateway]"];
  watched(read("town-mesh.yaml"), set, mesh, read);
  return mesh;
});

/** SNR of all links, dB, ascending. */
const townDb = once((): readonly number[] => {
  const { medium } = worldOf(TOWN);
  if (medium.kind !== "lora") throw new Error("The town has LoRa radios.");
  const { rows } = medium;
  const found: number[] = [];
  for (let node = 0; node < rows.nodes; node++)
    for (let link = rows.start[node]; link < rows.split[node]; link++)
      found.push(toDecibel(rows.power[link] / rows.noise[rows.receiver[link]]));
  return found.filter((db) => db >= WEAKEST_DB).sort((a, b) => a - b);
});

const captured = cited("meshtastic/meshtastic-mcp, docs/sim-realism-plan.md (commit 0291779)", "%");
const batumi = cited(
  "meshtastic/Meshtasticator, docs/batumi_radio_calibration.md (commit cc27875): 296 links of 92 nodes in 30 days",
  "dB",
);
const simulator = cited(
  "Meshtasticator 17ceb82, seed 44, as StrazPrzyszlosci/MESHTASTIC_ADAPTIVE_RELAY prints it in UPSTREAM_BASELINE.md",
  "%",
);

const ANOTHER_FIELD =
  "another random field; a third of its nodes move, and it lets whatever overlaps collide unless one is 6 dB stronger";
const ANOTHER_TOWN = "another field, with slower radios";
const NO_HILLS = "a plain and a fixed exponent have no hills: roofs with a view make more good links";

const ofSimulator = (row: string, published: string, ours: () => number) =>
  simulator(`Meshtasticator: ${row}`, published, "measured", ours, ANOTHER_FIELD);
const ofTown = (row: string, published: string, reason: string, ours: () => number) =>
  captured(`scenarios/town-mesh.yaml: ${row}`, published, "measured", ours, reason);
function linkQuality(row: string, published: string, share: number): PublishedRow {
  const ours = () => townDb()[Math.floor(share * townDb().length)];
  return batumi(`signal to noise of a town's links, ${row}`, published, "measured", ours, NO_HILLS);
}

export const loraMeshes: PublishedModel = {
  name: "lora-meshes",
  tags: { radio: "lora", board: "rak4631", protocol: "meshtastic" },
  title: "LoRa meshes: how busy, how far, how often",
  about: `Meshtastic's managed flood, three hops. Meshtasticator is the simulator of its developers: ${SIMULATED.nodes} nodes that say something every 100 s, far more than the channel takes. Burning Man is a mesh of ${EVENT.nodes} nodes at its fastest preset, of which one gateway heard 643 packets an hour; ours send as many. So does the shipped scenario, from 92 nodes whose links are as good as a town's. The other town is a plain with log-distance path loss, 3.5 the exponent, and 8 dB of shadowing.`,
  rows: [
    ofSimulator("nodes that a packet reaches", "18.79", () => random().reach),
    ofSimulator("receptions that bring something new", "46.75", () => random().useful),
    ofSimulator("time in which a node sends", "6.37", () => random().sending),
    captured(
      "Burning Man 2025: channel utilisation, median",
      "7.4",
      "measured",
      () => highMedianOf(event().channelUse),
      "how many of the nodes were there at a time is not known: with 400 it is 4 %",
    ),
    ofTown("channel utilisation, median", "7.4", ANOTHER_TOWN, () => highMedianOf(shipped().channelUse)),
    ofTown("channel utilisation, most", "39", "theirs is of a minute, ours of three hours at the busiest node", () =>
      Math.max(...shipped().channelUse),
    ),
    ofTown(
      "packets heard more than once",
      "42",
      "the same report says 29 % further down",
      () => shipped().duplicateShare,
    ),
    captured(
      "DEF CON 33: packets heard more than once",
      "42",
      "measured",
      () => event().duplicateShare,
      "a node tells its computer of the first copy only, so that the capture has copies of different gateways alone",
    ),
    linkQuality("lower quartile", "-17.50", 0.25),
    linkQuality("median", "-10.88", 0.5),
    linkQuality("upper quartile", "-3.75", 0.75),
    {
      row: "flooding on a bench: readings that arrive",
      published: "85",
      unit: "%",
      source: "ncwn/xMESH, protocol1/4node_linear_20251111_161918/ANALYSIS.md: 51 of 60, from two sensors by one relay",
      kind: "measured",
      tags: { protocol: "meshcore" },
      outcome: "delivery",
      ours: () => 100 * (simulated(BENCH).protocols.meshcore.metrics.deliveryRatio ?? Number.NaN),
      reason:
        "two messages a minute hardly collide; receivers a metre apart are overdriven, which is not modelled, and 60 messages leave 74 to 92 % open",
    },
  ],
};
