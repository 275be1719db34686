/** Charge drawn by peripherals and by boots from deep sleep. It is a closed form of a node's uptime and sample count, so it needs no events. */

import { sumBy } from "../../models/base/sums.ts";
import { US_PER_S } from "../../models/base/units.ts";
import type { PeripheralDraw, SampleDraw } from "../../models/part/peripheral.ts";
import type { SensorSeries } from "../../models/sensor/sensor.ts";

export interface NodePeripherals {
  readonly parts?: readonly PeripheralDraw[] | undefined;
  readonly boot?: SampleDraw | undefined;
  readonly sensor: SensorSeries | undefined;
}

export class PeripheralLoads {
  private readonly nodes: readonly NodePeripherals[];
  private readonly upUs: (node: number, atUs: number) => number;
  private readonly steadyA: Float64Array;
  /** Charge of the samples before the last power-up, and the part of it for boots from deep sleep. */
  private readonly earlierC: Float64Array;
  private readonly earlierBootsC: Float64Array;
  /** Index of the first sample since the last boot; `Infinity` while the node is down. */
  private readonly firstOrdinal: Float64Array;

  /** @param upUs a node's total uptime at a given time */
  constructor(nodes: readonly NodePeripherals[], upUs: (node: number, atUs: number) => number) {
    this.nodes = nodes.map((node) =>
      node.boot === undefined ? node : { ...node, parts: [...(node.parts ?? []), { steadyA: 0, sample: node.boot }] },
    );
    this.upUs = upUs;
    this.steadyA = Float64Array.from(nodes, ({ parts = [] }) => sumBy(parts, (part) => part.steadyA));
    this.earlierC = new Float64Array(nodes.length);
    this.earlierBootsC = new Float64Array(nodes.length);
    this.firstOrdinal = new Float64Array(nodes.length).fill(Number.POSITIVE_INFINITY);
  }

  /** Returns `undefined` if no node has peripherals, so that batteries can skip them. */
  static of(
    nodes: readonly NodePeripherals[],
    upUs: (node: number, atUs: number) => number,
  ): PeripheralLoads | undefined {
    const hasLoads = nodes.some(({ parts = [], boot }) => parts.length > 0 || boot !== undefined);
    return hasLoads ? new PeripheralLoads(nodes, upUs) : undefined;
  }

  powerUp(node: number, atUs: number): void {
    this.firstOrdinal[node] = this.nodes[node].sensor?.countBefore(atUs) ?? Number.POSITIVE_INFINITY;
  }

  powerDown(node: number, atUs: number): void {
    this.earlierC[node] = this.samplesC(node, atUs);
    this.earlierBootsC[node] = this.bootsC(node, atUs);
    this.firstOrdinal[node] = Number.POSITIVE_INFINITY;
  }

  /** Charge drawn up to `atUs`, which must not be in the future. Pure. */
  drawnC(node: number, atUs: number): number {
    return (this.upUs(node, atUs) * this.steadyA[node]) / US_PER_S + this.samplesC(node, atUs);
  }

  /** The part of {@link drawnC} for boots from deep sleep. Pure. */
  bootsC(node: number, atUs: number): number {
    const { boot, sensor } = this.nodes[node];
    const sampleCount = boot === undefined ? 0 : (sensor?.countBefore(atUs) ?? 0) - this.firstOrdinal[node];
    const sinceBootC = sampleCount > 0 ? pulsesC(boot!, sampleCount, this.sinceSampleUs(node, atUs)) : 0;
    return this.earlierBootsC[node] + sinceBootC;
  }

  /** The current at `atUs`, including a sample taken then. Pure. */
  currentA(node: number, atUs: number): number {
    const sinceUs = this.sinceSampleUs(node, atUs + 1) - 1;
    return this.sum(node, this.steadyA[node], ({ currentA, lastsUs }) => (sinceUs < lastsUs ? currentA : 0));
  }

  largestCurrentA(node: number): number {
    return this.sum(node, this.steadyA[node], ({ currentA }) => currentA);
  }

  /** Time until the current next changes: the end of a pulse, or the next sample. */
  steadyUs(node: number, atUs: number): number {
    const { sensor, parts = [] } = this.nodes[node];
    if (sensor === undefined || !parts.some(({ sample }) => sample !== undefined)) return Number.POSITIVE_INFINITY;
    const sinceUs = this.sinceSampleUs(node, atUs + 1) - 1;
    const next = sensor.countBefore(atUs + 1);
    let steadyUs = next < sensor.count ? sensor.timeUs(next) - atUs : Number.POSITIVE_INFINITY;
    for (const { sample } of parts) {
      if (sample !== undefined && sample.lastsUs > sinceUs) steadyUs = Math.min(steadyUs, sample.lastsUs - sinceUs);
    }
    return steadyUs;
  }

  /** Charge of all samples so far. */
  private samplesC(node: number, atUs: number): number {
    const { sensor } = this.nodes[node];
    if (sensor === undefined) return 0;
    const sampleCount = sensor.countBefore(atUs) - this.firstOrdinal[node];
    if (!(sampleCount > 0)) return this.earlierC[node];
    const sinceUs = this.sinceSampleUs(node, atUs);
    return this.sum(node, this.earlierC[node], (sample) => pulsesC(sample, sampleCount, sinceUs));
  }

  /** Time since the last sample after the boot; `Infinity` if there is none. */
  private sinceSampleUs(node: number, atUs: number): number {
    const { sensor } = this.nodes[node];
    const sampleCount = sensor?.countBefore(atUs) ?? 0;
    return sampleCount > this.firstOrdinal[node] ? atUs - sensor!.timeUs(sampleCount - 1) : Number.POSITIVE_INFINITY;
  }

  private sum(node: number, initial: number, term: (sample: SampleDraw) => number): number {
    const { parts = [] } = this.nodes[node];
    return parts.reduce((sum, { sample }) => (sample === undefined ? sum : sum + term(sample)), initial);
  }
}

/** Charge of `count` pulses, the last of which began `sinceUs` ago and may be unfinished. */
function pulsesC({ currentA, lastsUs }: SampleDraw, count: number, sinceUs: number): number {
  return (currentA * (count * lastsUs - Math.max(0, lastsUs - sinceUs))) / US_PER_S;
}
