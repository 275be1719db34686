/** Observer that counts a run's activity per node and time interval, in memory independent of the event count. */

import { meanOf } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { totalBatteryEnergyJ } from "../recorders/energy-timeline.ts";
import type { Recorder } from "../recorders/recorder.ts";
import { EventRows } from "./event-tables.ts";

/** Counters indexed by node or by interval. */
class ActivityCounters {
  readonly transmissions: Float64Array;
  readonly deliveries: Float64Array;
  readonly frames: Float64Array;
  readonly bytes: Float64Array;
  readonly airtimeUs: Float64Array;

  constructor(length: number) {
    this.transmissions = new Float64Array(length);
    this.deliveries = new Float64Array(length);
    this.frames = new Float64Array(length);
    this.bytes = new Float64Array(length);
    this.airtimeUs = new Float64Array(length);
  }

  addFrames(index: number, frames: number, bytes: number, airtimeUs: number): void {
    this.frames[index] += frames;
    this.bytes[index] += bytes;
    this.airtimeUs[index] += airtimeUs;
  }
}

/** Battery state at the end of an interval. */
export interface BatterySample {
  readonly endUs: number;
  /** Cumulative energy of battery-powered nodes, J. */
  readonly drawnJ: number;
  /** Share of capacity left; NaN without batteries. */
  readonly leftMean: number;
  readonly leftMin: number;
  readonly aliveNodes: number;
}

export class RunCollector implements Recorder {
  hopsAfterWarmup: Float64Array | undefined;
  /** Excludes the warm-up, like the metrics; intervals cover the whole run. */
  readonly byNode: ActivityCounters;
  readonly byInterval: ActivityCounters;
  readonly samples: BatterySample[] = [];
  /** A separate observer, whose memory has a fixed limit. */
  readonly rows: EventRows;
  private readonly lastBytes: Float64Array;
  private readonly spec: WorldSpec;
  private readonly intervals: number;
  private readonly slicesPerInterval: number;

  constructor(spec: WorldSpec, intervals: number, slicesPerInterval: number) {
    this.spec = spec;
    this.rows = new EventRows(spec);
    this.intervals = intervals;
    this.slicesPerInterval = slicesPerInterval;
    this.byNode = new ActivityCounters(spec.nodes.length);
    this.byInterval = new ActivityCounters(intervals);
    this.lastBytes = new Float64Array(spec.nodes.length);
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number, onAirBytes: number): void {
    this.lastBytes[node] = onAirBytes;
    if (this.isMeasured(startUs)) this.byNode.addFrames(node, 1, onAirBytes, airtimeUs);
    this.byInterval.addFrames(this.intervalIndex(startUs), 1, onAirBytes, airtimeUs);
  }

  /** Copies count in the interval in which their strobe began. */
  copiesOnAir(node: number, startUs: number, copies: number, airtimeUs: number): void {
    const bytes = copies * this.lastBytes[node];
    if (this.isMeasured(startUs)) this.byNode.addFrames(node, copies, bytes, airtimeUs);
    this.byInterval.addFrames(this.intervalIndex(startUs), copies, bytes, airtimeUs);
  }

  published(node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    if (this.isMeasured(atUs)) this.byNode.transmissions[node]++;
    this.byInterval.transmissions[this.intervalIndex(atUs)]++;
  }

  /** Called on a message's first delivery to a subscriber. */
  readonly onDelivery = (origin: number, atUs: number, publishedUs: number): void => {
    if (this.isMeasured(publishedUs)) this.byNode.deliveries[origin]++;
    this.byInterval.deliveries[this.intervalIndex(atUs)]++;
  };

  begin(world: World): void {
    if (this.spec.warmupUs === undefined) this.warmupEnds(world);
  }

  warmupEnds(world: World): void {
    this.hopsAfterWarmup = hopsToGateway(world);
  }

  /** Samples the batteries at the ends of intervals. */
  sliceEnds(slice: number, world: World): void {
    if (slice % this.slicesPerInterval !== 0) return;
    const shares = this.spec.nodes.flatMap(({ battery }, node) => (battery ? [batteryShareLeft(world, node)] : []));
    this.samples.push({
      endUs: world.kernel.nowUs,
      drawnJ: totalBatteryEnergyJ(world),
      leftMean: meanOf(shares),
      leftMin: shares.length === 0 ? Number.NaN : shares.reduce((min, share) => Math.min(min, share)),
      aliveNodes: this.spec.nodes.filter(({ isGateway }, node) => !isGateway && world.diedUs[node] === Infinity).length,
    });
  }

  private isMeasured(atUs: number): boolean {
    return atUs >= (this.spec.warmupUs ?? 0);
  }

  private intervalIndex(atUs: number): number {
    return Math.min(this.intervals - 1, Math.floor((atUs * this.intervals) / this.spec.durationUs));
  }
}

/** Returns the share of battery capacity left; NaN if mains-powered. */
export function batteryShareLeft(world: World, node: number): number {
  const { battery } = world.spec.nodes[node];
  if (battery === undefined) return Number.NaN;
  return (world.depletion.remainingC(node) ?? battery.capacityC) / battery.capacityC;
}

/** Hops along the routing tree: 0 at gateways, NaN where there is no route. */
export function hopsToGateway(world: World): Float64Array {
  const { nodes } = world.spec;
  const hops = Float64Array.from(nodes, ({ isGateway }) => (isGateway ? 0 : -1));
  for (let node = 0; node < nodes.length; node++) {
    const path: number[] = [];
    let at: number | undefined = node;
    for (; at !== undefined && hops[at] === -1; at = world.network.nextHopToGateway(at)) path.push(at);
    let hopCount = at === undefined ? Number.NaN : hops[at];
    for (const passed of path.reverse()) hops[passed] = ++hopCount;
  }
  return hops;
}
