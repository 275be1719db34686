/**
 * Applies sensor faults to the series that nodes read. The world specification keeps the ground truth, against which estimates are scored.
 */

import type { SensorSeries } from "../../models/sensor/sensor.ts";
import { deriveKey, deriveKeyFrom, type Key, keyOf, normal } from "../base/chance.ts";
import { stored } from "../base/stored.ts";
import { faultsOf, type MeasuresWrongly, type WorldFault } from "./fault.ts";

const TWO_POW_32 = 4294967296;

/** The part of a series that nodes can read. */
export type Measured = Pick<SensorSeries, "count" | "timeUs" | "countBefore" | "read">;

export interface Measuring {
  readonly name: string;
  readonly sensor: SensorSeries | undefined;
}

interface World {
  readonly seed: string;
  readonly nodes: readonly Measuring[];
  readonly faults?: readonly WorldFault[];
}

/**
 * Returns the nodes with their faulty series; unchanged without sensor faults.
 * @param effectiveFaults collects the faults that alter a sample
 */
export function measuredBy(
  { seed, nodes, faults }: World,
  felt: Set<WorldFault>,
): readonly { readonly sensor: Measured | undefined }[] {
  const wrong = faultsOf(faults, "sensor");
  if (wrong.length === 0) return nodes;
  const key = keyOf(seed, "faults");
  const ofNode = new Map<number, MeasuresWrongly[]>();
  for (const fault of wrong) for (const node of fault.nodes) (ofNode.get(node) ?? stored(ofNode, node, [])).push(fault);
  return nodes.map(({ name, sensor }, node) => {
    const own = ofNode.get(node);
    if (own === undefined || sensor === undefined) return { sensor };
    return { sensor: new WrongSeries(sensor, own, deriveKey(key, name), felt) };
  });
}

/** Reads are pure, as for any series. */
class WrongSeries implements Measured {
  readonly count: number;
  private readonly truth: SensorSeries;
  private readonly key: Key;
  private readonly felt: Set<WorldFault>;
  /** Each fault with its samples [first, end). */
  private readonly struck: readonly { readonly fault: MeasuresWrongly; readonly first: number; readonly end: number }[];
  private readonly value = new Float64Array(1);
  private readonly label = new Uint8Array(1);

  constructor(truth: SensorSeries, faults: readonly MeasuresWrongly[], key: Key, felt: Set<WorldFault>) {
    this.truth = truth;
    this.count = truth.count;
    this.key = key;
    this.felt = felt;
    this.struck = faults.map((fault) => ({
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
    for (const { fault, first, end } of this.struck) {
      const until = Math.min(to, end);
      if (Math.max(from, first) >= until) continue;
      if (fault.isStuck) this.truth.read(Math.max(0, first - 1), Math.max(0, first - 1) + 1, this.value, this.label);
      for (let ordinal = Math.max(from, first); ordinal < until; ordinal++) {
        const i = ordinal - from;
        const before = values[i];
        values[i] = fault.isStuck ? this.value[0] : this.wrong(fault, ordinal, before);
        // Otherwise an oracle encoder would see through the fault.
        if (fault.isStuck) labels[i] = this.label[0];
        if (values[i] !== before) this.felt.add(fault);
      }
    }
  }

  private wrong({ gain, offset, withinUs, noise, atUs }: MeasuresWrongly, ordinal: number, value: number): number {
    const lastedUs = this.truth.timeUs(ordinal) - atUs;
    const grown = lastedUs >= withinUs ? 1 : lastedUs / withinUs;
    return value * (1 + (gain - 1) * grown) + offset * grown + (noise === 0 ? 0 : noise * this.normal(atUs, ordinal));
  }

  /** Each fault has its own RNG stream. */
  private normal(atUs: number, ordinal: number): number {
    const key = deriveKeyFrom(this.key, { k0: atUs | 0, k1: (atUs / TWO_POW_32) | 0 });
    return normal(key, ordinal);
  }
}
