/** Bluetooth LE: current draw of beacons, and latency and PDR of a mesh. */

import { formatCountOf } from "../../../../models/base/number-format.ts";
import { sumOf } from "../../../../models/base/sums.ts";
import { US_PER_MS, US_PER_S } from "../../../../models/base/units.ts";
import type { Observer } from "../../../../sim/observer.ts";
import { World } from "../../../../sim/world.ts";
import { nodeLifetimeDays } from "../../../run/energy/battery-lifetime.ts";
import { lifetimeInput, worstCaseLifetimeInput } from "../../../run/energy/node-energy.ts";
import { cited, citedNode, once, type PublishedModel, type PublishedRow } from "../published.ts";
import { broadcaster, watched, worldOf } from "../simulated.ts";
import { currentRow, tagsOf, type WholeNode } from "../whole-node.ts";

const MICRO = 1e6;
const PER_CENT = 100;
/** Advertisements simulated per beacon; one more or less changes the mean current by at most 0.2 %. */
const ADVERTISEMENTS = 500;

interface Tag {
  /** Bytes in the manufacturer-specific data element. */
  readonly messageBytes: number;
  readonly everyMs: number;
  /** Sampling interval of its sensors, ms. */
  readonly sampledMs: number;
  readonly draws: string;
  readonly battery: string;
  /** Default: the RuuviTag's currents. */
  readonly currents?: string;
}

/** A beacon that advertises at a fixed interval, regardless of its readings. */
function beacon({ messageBytes, everyMs, sampledMs, draws, battery, currents = "{}" }: Tag): WholeNode {
  const text = `
title: A beacon
seed: validation
duration: ${ADVERTISEMENTS * everyMs} ms
nodes: { count: 1, board: ruuvitag, bootSpread: 0 s, currents: ${currents}, draws: ${draws}, placement: { kind: line, spacing: 3 m } }
radio: { kind: ble, txPower: 4 dBm, events: 1 }
battery: ${battery}
sensor: { kind: vibration, every: ${sampledMs} ms }
audience: sink
protocols: { send-all: }
`;
  const simulate = once(() => {
    const spec = worldOf(text);
    const world = new World(
      spec,
      broadcaster(messageBytes, () => everyMs * US_PER_MS),
      [],
    );
    world.run();
    const node = spec.nodes.findIndex(({ isGateway }) => !isGateway);
    return {
      spec: world.spec.nodes[node],
      meanA: (world.chargeC(node, world.kernel.nowUs) * US_PER_S) / spec.durationUs,
      nominalDays: nodeLifetimeDays(lifetimeInput(world, node, true)!),
      worstDays: nodeLifetimeDays(worstCaseLifetimeInput(world, node, ADVERTISEMENTS)!),
    };
  });
  return { tags: tagsOf(text), simulate };
}

const NODES = 12;
/** Hops from a node to the gateway in the middle of the line. @param node a zero-based index */
const hopsFrom = (node: number) => (node < NODES / 2 ? NODES / 2 - node : node + 1 - NODES / 2);

/** Records the messages sent and their latencies, by hop count. */
class Hops implements Observer {
  readonly sent = new Float64Array(NODES);
  readonly delaysMs: readonly number[][] = Array.from({ length: NODES }, () => []);
  readonly #takenUs = new Map<string, number>();

  published(node: number, _ordinal: number, timestampMs: number, takenAtUs: number): void {
    this.sent[hopsFrom(node)]++;
    this.#takenUs.set(`node-${node + 1}/${timestampMs}`, takenAtUs);
  }
  delivered(_node: number, origin: string, timestampMs: number, _value: number, _hops: number, atUs: number): void {
    const node = Number(origin.slice("node-".length)) - 1;
    this.delaysMs[hopsFrom(node)].push((atUs - this.#takenUs.get(`${origin}/${timestampMs}`)!) / US_PER_MS);
  }
}

/**
 * Six nodes in a line on each side of the gateway; path loss is so steep that each reaches only its neighbours.
 * They report rarely, so that messages do not queue: the source has one sender.
 */
function lineWith(set: readonly string[]): Hops {
  const hops = new Hops();
  const text = `
title: Hops
seed: validation
duration: 12 h
nodes: { count: ${NODES}, placement: { kind: line, spacing: 6.5 m } }
radio: { kind: ble, scanInterval: 20 ms }
channel: { pathLoss: { kind: log-distance, exponent: 6, shadowing: 0 dB } }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols:
  bluetooth-mesh:
    { transmit: { times: 2, interval: 10 ms }, relayTransmit: { times: 4, interval: 10 ms }, report: { interval: 10 min } }
`;
  watched(text, set, hops);
  return hops;
}

const TI = "TI SWRA732, Bluetooth mesh, table 6-2: six nodes, 4 bytes, 100 messages";

/** Mean delays over one to six hops, ms. */
const TI_DELAYS = ["20.28", "103.94", "119.41", "136.13", "162.25", "196.11"];
/** Fitted to those by least squares. Hops two to six alone would give 12 ms. */
const FITTED_PROCESSING = "23 ms";
const line = once(() => lineWith([]));
const fittedLine = once(() => lineWith([`protocols.bluetooth-mesh.processing=${FITTED_PROCESSING}`]));

const SOFTWARE =
  "the source does not state what its software and the serial lines to both ends take: here it is nothing";
const SECOND_HOP = "no time for each hop explains why the second takes 84 ms there, and the others 15 to 34";

function delays(published: string, index: number): PublishedRow[] {
  const hops = index + 1;
  const row = `mesh: delay over ${formatCountOf(hops, "hop")}`;
  const meanMs = ({ delaysMs }: Hops) => sumOf(delaysMs[hops]) / delaysMs[hops].length;
  const delay = cited(TI, "ms");
  const withProcessing = `${row}, with a fitted processing time of ${FITTED_PROCESSING}`;
  return [
    { ...delay(row, published, "measured", () => meanMs(line()), SOFTWARE), outcome: "latency" },
    delay(withProcessing, published, "fitted", () => meanMs(fittedLine()), SECOND_HOP),
  ];
}

const arrival = (hops: number, published: string): PublishedRow => ({
  row: `mesh: messages that arrive over ${formatCountOf(hops, "hop")}, at least`,
  ...{ published, unit: "%", source: TI, kind: "measured" },
  ours: () => {
    const { delaysMs, sent } = line();
    return (PER_CENT * delaysMs[hops].length) / sent[hops];
  },
});

/** Its sensors sample once a second, independently of advertising (ruuvi.com, Power optimizing your application). */
const SENSORS = "[bme280, 0.002 mA]";
const raw = (messageBytes: number, everyMs: number) =>
  beacon({ messageBytes, everyMs, sampledMs: 1000, draws: SENSORS, battery: "cr2477" });
/** Payloads of 14 and 24 bytes plus three bytes of flags; the interval includes the advertising delay of up to 10 ms. */
const rawV1 = raw(17, 1285);
const rawV2 = raw(27, 1285);
const slow = raw(27, 6425);

const release = citedNode("ruuvi/ruuvitag_fw, release notes of 2.5.9, at 3 V", "µA");
const wiki = citedNode("ruuvi/ruuvitag_fw, wiki, FAQ: battery, firmware 2.4.2", "µA");
const current = { unit: "µA", kind: "measured" } as const;
const READING = "what its processor takes to read sensors is not stated: here it is nothing";

const xiaomi = beacon({
  ...{ messageBytes: 20, everyMs: 2505, sampledMs: 10_000, draws: "[sht4x]", battery: "cr2032" },
  currents: "{ sleep: 0.001 mA, transmit: 4.8 mA, receive: 5.3 mA }",
});
const meshTag = beacon({ messageBytes: 27, everyMs: 30_000, sampledMs: 30_000, draws: "[bme280]", battery: "cr2032" });

export const bluetooth: PublishedModel = {
  name: "bluetooth",
  tags: { radio: "ble", board: "nrf52840", protocol: "bluetooth-mesh" },
  title: "Bluetooth LE: beacons and mesh",
  about:
    "Currents of beacons follow from data sheets alone: chip, sensors and three packets for each advertisement. In the mesh, relays send each message four times and its origin twice, and receivers change their channel every 20 ms, as in the source. Each delay is shown twice: as scenarios get it, and with one time for processing at each hop that was fitted to these six delays.",
  rows: [
    currentRow(rawV1, MICRO, release("RuuviTag, RAWv1", "20", "measured", READING)),
    currentRow(rawV2, MICRO, release("RuuviTag, RAWv2", "20", "measured", READING)),
    currentRow(slow, MICRO, release("RuuviTag, RAWv2 slow", "14", "measured", READING)),
    currentRow(rawV1, MICRO, wiki("RuuviTag, RAWv1, earlier firmware", "15", "measured")),
    currentRow(rawV2, MICRO, wiki("RuuviTag, RAWv2, earlier firmware", "18", "measured")),
    currentRow(slow, MICRO, wiki("RuuviTag, RAWv2 slow, earlier firmware", "13", "measured", READING)),
    currentRow(xiaomi, MICRO, {
      ...{ row: "Xiaomi LYWSD03MMC: advertises every 2.5 s, measures every 10 s", published: "14.8", ...current },
      source: "pvvx.github.io/ATC_MiThermometer, CustPower: firmware 2.1 at 3.3 V",
      reason: "its display, which changes every 2.5 s, and the receiver after each packet are left out here",
    }),
    currentRow(meshTag, MICRO, {
      ...{ row: "SimpleMesh tag, a broadcast every 30 s", published: "50", ...current },
      source: "HomeSmartMesh/website, content/protocols/simple_mesh: about, on an nRF52832 with a protocol of its own",
      reason: "the source does not say what draws so much between broadcasts",
    }),
    ...TI_DELAYS.flatMap(delays),
    ...[arrival(1, "90"), arrival(2, "97"), arrival(3, "95"), arrival(4, "97"), arrival(5, "95"), arrival(6, "90")],
  ],
};
