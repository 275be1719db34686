/** Records the trace, estimates and send decisions needed to explain a run. */

import { isSymbolic } from "../../../sim/base/symbols.ts";
import { measuredBy } from "../../../sim/faults/measured.ts";
import type { Comparing, Comparison } from "../../../sim/protocol/mesh/comparing.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import type { BeliefRecord } from "../beliefs/belief-record.ts";
import type { Built } from "../build/build.ts";
import type { Instant } from "../slices.ts";
import { type Alarm, listenersIn, recordFor } from "./alarms.ts";
import { datesOf, type When, whenBy } from "./when.ts";

/** Trace rows (30 bytes each); bounds the extra memory of an explanation. Our choice. */
export const ROWS_MAX = 2_000_000;

/** The part of an alarm that is known before the run. */
export type Begun = Pick<Alarm, "node" | "beginUs">;

export class Witness {
  readonly built: Built;
  /** Must be passed in the World's spec. */
  readonly trace: Trace;
  /** Must be registered as an observer. */
  readonly record: BeliefRecord;
  readonly when: When;
  /** Nodes that must receive alarms. */
  readonly listeners: ReadonlySet<number>;
  readonly names: readonly string[];
  /** Measured values, which differ from ground truth under a sensor fault. */
  readonly #measured: ReturnType<typeof measuredBy>;
  readonly #comparisons = new Map<string, Comparison | undefined>();

  constructor(built: Built, trace = new Trace(ROWS_MAX), record = recordFor(built), when = whenBy(datesOf(built))) {
    const { world } = built;
    this.built = built;
    this.#measured = measuredBy(world, new Set());
    this.trace = trace;
    this.record = record;
    this.when = when;
    this.names = world.nodes.map(({ name }) => name);
    this.listeners = listenersIn(built);
  }

  /** Returns callbacks, in time order, that query each node's comparison of an alarm's first sample. */
  looks(alarms: readonly Begun[]): readonly Instant[] {
    const looks = alarms.map((one) => ({
      atUs: this.measuredUs(one),
      reached: (world: World) => this.#look(one, world),
    }));
    return looks.filter(({ atUs }) => atUs < this.built.world.durationUs).sort((a, b) => a.atUs - b.atUs);
  }

  /** Time of an alarm's first sample; a labelled alarm may begin between samples. */
  measuredUs({ node, beginUs }: Begun): number {
    const sensor = this.built.world.nodes[node]!.sensor!;
    const first = sensor.countBefore(beginUs);
    return first < sensor.count ? sensor.timeUs(first) : Number.POSITIVE_INFINITY;
  }

  /** How an alarm's first sample compared with the node's last value sent, if recorded. */
  comparisonOf({ node, beginUs }: Begun): Comparison | undefined {
    return this.#comparisons.get(`${node} ${beginUs}`);
  }

  /** Measured and true value at an alarm's start; empty for symbolic sensors. */
  readingsOf({ node, beginUs }: Begun): readonly number[] {
    const sensor = this.built.world.nodes[node]!.sensor!;
    const first = sensor.countBefore(beginUs);
    if (isSymbolic(sensor) || first >= sensor.count) return [];
    const [values, labels] = [new Float64Array(1), new Uint8Array(1)];
    return [this.#measured[node]!.sensor!, sensor].map((one) => {
      one.read(first, first + 1, values, labels);
      return values[0]!;
    });
  }

  #look({ node, beginUs }: Begun, world: World): void {
    const sensor = this.#measured[node]!.sensor!;
    const first = sensor.countBefore(beginUs);
    if (!world.ledger.isUp(node)) return;
    const [values, labels] = [new Float64Array(1), new Uint8Array(1)];
    sensor.read(first, first + 1, values, labels);
    const asked = world.protocolNode(node) as Partial<Comparing> | undefined;
    this.#comparisons.set(`${node} ${beginUs}`, asked?.compare?.(values[0]!, labels[0]!));
  }
}
