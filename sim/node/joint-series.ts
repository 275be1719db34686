/** Joins each sample of a node's sensor with the latest reading of each of its other sensors. */

import type { JointSamples } from "../../models/base/joint-samples.ts";
import type { SensorSeries } from "../../models/sensor/sensor.ts";
import type { WorldFault } from "../faults/fault.ts";
import { applySensorFaults, type MeasuredSeries } from "../faults/sensor-faults.ts";
import type { WorldSpec } from "../world-spec.ts";

/**
 * The series that the nodes' protocols get: with sensor faults, and with codes in place of readings where a node has other sensors.
 * @param effectiveFaults collects the faults that alter a sample
 */
export function protocolSeries(
  spec: WorldSpec,
  effectiveFaults: Set<WorldFault>,
): readonly { readonly sensor: MeasuredSeries | undefined }[] {
  const { joint, nodes } = spec;
  const measured = applySensorFaults(spec, effectiveFaults);
  if (joint === undefined) return measured;
  return measured.map(({ sensor }, node) => {
    const { otherSensors } = nodes[node];
    return { sensor: sensor && otherSensors ? new JointSeries(sensor, otherSensors, joint) : sensor };
  });
}

class JointSeries implements MeasuredSeries {
  readonly count: number;
  readonly #first: MeasuredSeries;
  readonly #others: readonly SensorSeries[];
  readonly #joint: JointSamples;

  constructor(first: MeasuredSeries, others: readonly SensorSeries[], joint: JointSamples) {
    this.count = first.count;
    this.#first = first;
    this.#others = others;
    this.#joint = joint;
  }

  timeUs(ordinal: number): number {
    return this.#first.timeUs(ordinal);
  }

  countBefore(timeUs: number): number {
    return this.#first.countBefore(timeUs);
  }

  read(from: number, to: number, values: Float64Array, labels: Uint8Array): void {
    this.#join(from, to, values, labels, (readings) => this.#joint.numberOf(readings));
  }

  readAhead(from: number, to: number, values: Float64Array, labels: Uint8Array): void {
    this.#join(from, to, values, labels, (readings, at) => this.#joint.temporaryNumberOf(readings, at));
  }

  #join(
    from: number,
    to: number,
    values: Float64Array,
    labels: Uint8Array,
    codeOf: (readings: readonly number[], at: number) => number,
  ): void {
    if (from >= to) return;
    this.#first.read(from, to, values, labels);
    const columns = this.#others.map((other) => this.#latestReadings(other, from, to));
    const readings: number[] = [];
    for (let at = 0; at < to - from; at++) {
      if (!Number.isFinite(values[at])) continue;
      readings[0] = values[at];
      for (let i = 0; i < columns.length; i++) readings[i + 1] = columns[i][at];
      values[at] = codeOf(readings, at);
    }
  }

  /** What another sensor last read at each of the first one's samples. Until its first reading, that one stands in. */
  #latestReadings(other: SensorSeries, from: number, to: number): number[] {
    const latestAt = (ordinal: number): number => Math.max(0, other.countBefore(this.timeUs(ordinal) + 1) - 1);
    const first = latestAt(from);
    const length = latestAt(to - 1) + 1 - first;
    const own = new Float64Array(length);
    other.read(first, first + length, own, new Uint8Array(length));
    const readings: number[] = [];
    for (let ordinal = from, at = 0; ordinal < to; ordinal++) {
      while (at + 1 < length && other.timeUs(first + at + 1) <= this.timeUs(ordinal)) at++;
      readings.push(own[at]);
    }
    return readings;
  }
}
