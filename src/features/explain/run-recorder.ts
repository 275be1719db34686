/** Records the trace, estimates and send decisions needed to explain a run. */

import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import { applySensorFaults } from "../../../sim/faults/sensor-faults.ts";
import type { Comparing, Comparison } from "../../../sim/protocol/mesh/change-comparison.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import type { EstimateRecord } from "../../run/estimates/estimate-record.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import type { TimedCallback } from "../../run/slices.ts";
import { createTimePhrases, findRunDates, type TimePhrases } from "../../run/text/run-dates.ts";
import { type Alarm, createEstimateRecord, findSinkNodes } from "./alarms.ts";

/** Trace rows (30 bytes each); bounds the extra memory of an explanation. Our choice. */
export const MAX_TRACE_ROWS = 2_000_000;

/** The part of an alarm that is known before the run. */
export type AlarmStart = Pick<Alarm, "node" | "beginUs">;

export class RunRecorder {
  readonly built: BuiltScenario;
  /** Must be passed in the World's spec. */
  readonly trace: Trace;
  /** Must be registered as an observer. */
  readonly record: EstimateRecord;
  readonly timePhrases: TimePhrases;
  /** Nodes that must receive alarms. */
  readonly sinks: ReadonlySet<number>;
  readonly names: readonly string[];
  /** Measured values, which differ from ground truth under a sensor fault. */
  readonly #measured: ReturnType<typeof applySensorFaults>;
  readonly #comparisons = new Map<string, Comparison | undefined>();

  constructor(
    built: BuiltScenario,
    trace = new Trace(MAX_TRACE_ROWS),
    record = createEstimateRecord(built),
    timePhrases = createTimePhrases(findRunDates(built)),
  ) {
    const { world } = built;
    this.built = built;
    this.#measured = applySensorFaults(world, new Set());
    this.trace = trace;
    this.record = record;
    this.timePhrases = timePhrases;
    this.names = world.nodes.map(({ name }) => name);
    this.sinks = findSinkNodes(built);
  }

  /** Returns callbacks, in time order, that query each node's comparison of an alarm's first sample. */
  probes(alarms: readonly AlarmStart[]): readonly TimedCallback[] {
    const callbacks = alarms.map((one) => ({
      atUs: this.measuredUs(one),
      reached: (world: World) => this.#probe(one, world),
    }));
    return callbacks.filter(({ atUs }) => atUs < this.built.world.durationUs).sort((a, b) => a.atUs - b.atUs);
  }

  /** Time of an alarm's first sample; a labelled alarm may begin between samples. */
  measuredUs({ node, beginUs }: AlarmStart): number {
    const sensor = this.built.world.nodes[node]!.sensor!;
    const first = sensor.countBefore(beginUs);
    return first < sensor.count ? sensor.timeUs(first) : Number.POSITIVE_INFINITY;
  }

  /** How an alarm's first sample compared with the node's last value sent, if recorded. */
  comparisonOf({ node, beginUs }: AlarmStart): Comparison | undefined {
    return this.#comparisons.get(`${node} ${beginUs}`);
  }

  /** Measured and true value at an alarm's start; empty for symbolic sensors. */
  readingsOf({ node, beginUs }: AlarmStart): readonly number[] {
    const sensor = this.built.world.nodes[node]!.sensor!;
    const first = sensor.countBefore(beginUs);
    if (isSymbolic(sensor) || first >= sensor.count) return [];
    const [values, labels] = [new Float64Array(1), new Uint8Array(1)];
    return [this.#measured[node]!.sensor!, sensor].map((one) => {
      one.read(first, first + 1, values, labels);
      return values[0]!;
    });
  }

  #probe({ node, beginUs }: AlarmStart, world: World): void {
    const sensor = this.#measured[node]!.sensor!;
    const first = sensor.countBefore(beginUs);
    if (!world.ledger.isUp(node)) return;
    const [values, labels] = [new Float64Array(1), new Uint8Array(1)];
    sensor.read(first, first + 1, values, labels);
    const protocolNode = world.protocolNode(node) as Partial<Comparing> | undefined;
    this.#comparisons.set(`${node} ${beginUs}`, protocolNode?.compare?.(values[0]!, labels[0]!));
  }
}
