/**
 * Applies sensor faults to the series that nodes read. The world specification keeps the ground truth, against which estimates are scored.
 */

import { deriveKey, deriveKeyFrom, normal, type RngKey, streamKey } from "../../models/base/random.ts";
import { TWO_POW_32 } from "../../models/base/units.ts";
import type { SensorSeries } from "../../models/sensor/sensor.ts";
import { faultsOfKind, type SensorFault, type WorldFault } from "./fault.ts";

export type SampleTimes = Pick<SensorSeries, "count" | "timeUs" | "countBefore">;

/** The part of a series that nodes can read. */
export interface MeasuredSeries extends SampleTimes, Pick<SensorSeries, "read"> {
  /** Set if it holds only one in this many of the sensor's samples. */
  readonly stride?: number;
  /** Like `read`, where that is cheaper if the values need to be valid only until the next call. */
  readAhead?: SensorSeries["read"];
}

export interface SensingNode {
  readonly name: string;
  readonly sensor: SensorSeries | undefined;
}

interface SensorWorld {
  readonly seed: string;
  readonly nodes: readonly SensingNode[];
  readonly faults?: readonly WorldFault[];
}

/**
 * Returns the nodes with their faulty series; unchanged without sensor faults.
 * @param effectiveFaults collects the faults that alter a sample
 */
export function applySensorFaults(
  { seed, nodes, faults }: SensorWorld,
  effectiveFaults: Set<WorldFault>,
): readonly { readonly sensor: MeasuredSeries | undefined }[] {
  const sensorFaults = faultsOfKind(faults, "sensor");
  if (sensorFaults.length === 0) return nodes;
  const key = streamKey(seed, "faults");
  const faultsByNode = new Map<number, SensorFault[]>();
  for (const fault of sensorFaults)
    for (const node of fault.nodes) (faultsByNode.get(node) ?? faultsByNode.getOrInsert(node, [])).push(fault);
  return nodes.map(({ name, sensor }, node) => {
    const nodeFaults = faultsByNode.get(node);
    if (nodeFaults === undefined || sensor === undefined) return { sensor };
    return { sensor: new FaultySeries(sensor, nodeFaults, deriveKey(key, name), effectiveFaults) };
  });
}

/** Reads are pure, as for any series. */
class FaultySeries implements MeasuredSeries {
  readonly count: number;
  private readonly truth: SensorSeries;
  private readonly key: RngKey;
  private readonly effectiveFaults: Set<WorldFault>;
  /** Each fault with its samples [first, end). */
  private readonly affectedRanges: readonly {
    readonly fault: SensorFault;
    readonly first: number;
    readonly end: number;
  }[];
  private readonly value = new Float64Array(1);
  private readonly label = new Uint8Array(1);

  constructor(truth: SensorSeries, faults: readonly SensorFault[], key: RngKey, effectiveFaults: Set<WorldFault>) {
    this.truth = truth;
    this.count = truth.count;
    this.key = key;
    this.effectiveFaults = effectiveFaults;
    this.affectedRanges = faults.map((fault) => ({
      fault,
      first: truth.countBefore(fault.atUs),
      end: fault.untilUs === Number.POSITIVE_INFINITY ? truth.count : truth.countBefore(fault.untilUs),
    }));
  }

  timeUs(ordinal: number): number {
    return this.truth.timeUs(ordinal);
  }

  countBefore(timeUs: number): number {
    return this.truth.countBefore(timeUs);
  }

  read(from: number, to: number, values: Float64Array, labels: Uint8Array): void {
    this.truth.read(from, to, values, labels);
    for (const { fault, first, end } of this.affectedRanges) {
      const until = Math.min(to, end);
      if (Math.max(from, first) >= until) continue;
      if (fault.isStuck) this.truth.read(Math.max(0, first - 1), Math.max(0, first - 1) + 1, this.value, this.label);
      for (let ordinal = Math.max(from, first); ordinal < until; ordinal++) {
        const i = ordinal - from;
        const original = values[i];
        values[i] = fault.isStuck ? this.value[0] : this.distort(fault, ordinal, original);
        // Otherwise an oracle encoder would see through the fault.
        if (fault.isStuck) labels[i] = this.label[0];
        if (values[i] !== original) this.effectiveFaults.add(fault);
      }
    }
  }

  private distort(
    { gain, offset, withinUs: rampUs, noise, atUs }: SensorFault,
    ordinal: number,
    value: number,
  ): number {
    const elapsedUs = this.truth.timeUs(ordinal) - atUs;
    const ramp = elapsedUs >= rampUs ? 1 : elapsedUs / rampUs;
    return value * (1 + (gain - 1) * ramp) + offset * ramp + (noise === 0 ? 0 : noise * this.normal(atUs, ordinal));
  }

  /** Each fault has its own RNG stream. */
  private normal(atUs: number, ordinal: number): number {
    const key = deriveKeyFrom(this.key, { k0: atUs | 0, k1: (atUs / TWO_POW_32) | 0 });
    return normal(key, ordinal);
  }
}
