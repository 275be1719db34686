/** Records the trace, estimates and send decisions needed to explain a run. */

import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import type { NodeState } from "../../../sim/host.ts";
import { protocolSeries } from "../../../sim/node/joint-series.ts";
import type { Comparing, Comparison } from "../../../sim/protocol/framework/change-comparison.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import type { TimedCallback } from "../../run/base/slices.ts";
import { subscriberView } from "../../run/evaluation/event-matching.ts";
import type { BuiltWorld } from "../../run/plan/built-world.ts";
import type { EstimateRecord } from "../../run/recorders/estimate-record.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import { createTimePhrases, findRunDates, type TimePhrases } from "../../run/text/run-dates.ts";
import type { UpdateSeries } from "../../run/truth/detection.ts";
import { type Alarm, buildEvaluationCase, createEstimateRecord, findSinkNodes, SINK_SLOT } from "./alarms.ts";
import type { Cause, LossContext, Queue } from "./frame-losses.ts";
import { createMovementText } from "./movement.ts";
import { lastColdRestartUs } from "./node-outages.ts";

/** Trace rows (38 bytes each); bounds the extra memory of an explanation. Our choice. */
export const MAX_TRACE_ROWS = 2_000_000;

/** The part of an alarm that is known before the run. */
export type AlarmStart = Pick<Alarm, "node" | "beginUs">;

/** The explanation of an alarm, a message, a false report of a dead node, or the traffic in an interval. */
export interface Story {
  /** Simulation time, µs. */
  readonly beginUs: number;
  /** Absent: all nodes. */
  readonly node?: number;
  readonly sentences: readonly string[];
  /** The nodes' states at a violation. */
  readonly states?: readonly NodeState[];
  /** The message explained, and the parts of its latency, longest first. */
  readonly message?: string;
  readonly stages?: readonly { readonly stage: string; readonly durationUs: number }[];
}

/** Something to explain from the trace of an interval, µs. */
export interface Inquiry {
  readonly fromUs: number;
  readonly untilUs: number;
  /** Samples to compare with the last value sent. */
  readonly readings?: readonly AlarmStart[];
  /** Called at `untilUs`. The causes continue the sentences. */
  explain(recorder: RunRecorder, world: World): Story & { fullQueues?: readonly Queue[]; causes?: readonly Cause[] };
}

/** Index of the last update before a time, or −1. */
export function lastBefore({ length, atUs }: UpdateSeries, untilUs: number): number {
  let last = length - 1;
  while (last >= 0 && atUs(last) >= untilUs) last--;
  return last;
}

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
  readonly #measured: ReturnType<typeof protocolSeries>;
  /** The probed samples, by node and ordinal. */
  readonly #comparisons = new Map<string, Comparison | undefined>();

  constructor(
    built: BuiltScenario,
    trace = new Trace(MAX_TRACE_ROWS),
    record = createEstimateRecord(built),
    timePhrases = createTimePhrases(findRunDates(built)),
  ) {
    const { world } = built;
    this.built = built;
    this.#measured = protocolSeries(world, new Set());
    this.trace = trace;
    this.record = record;
    this.timePhrases = timePhrases;
    this.names = world.nodes.map(({ name }) => name);
    this.sinks = findSinkNodes(built);
  }

  /** Returns callbacks, in time order, that query each node's comparison of an alarm's first sample. */
  probes(alarms: readonly AlarmStart[]): readonly TimedCallback[] {
    const callbacks = alarms.map((alarm) => ({
      atUs: this.measuredUs(alarm),
      reached: (world: World) => this.#probe(alarm, world),
    }));
    return callbacks.filter(({ atUs }) => atUs < this.built.world.durationUs).sort((a, b) => a.atUs - b.atUs);
  }

  /** Time of an alarm's first sample; a labelled alarm may begin between samples. */
  measuredUs({ node, beginUs }: AlarmStart): number {
    const sensor = this.built.world.nodes[node].sensor!;
    const first = sensor.countBefore(beginUs);
    return first < sensor.count ? sensor.timeUs(first) : Number.POSITIVE_INFINITY;
  }

  /** How an alarm's first sample compared with the node's last value sent, if recorded. */
  comparisonOf({ node, beginUs }: AlarmStart): Comparison | undefined {
    return this.#comparisons.get(`${node} ${this.#measured[node].sensor!.countBefore(beginUs)}`);
  }

  /** Measured and true value at an alarm's start; empty for symbolic sensors. */
  readingsOf({ node, beginUs }: AlarmStart): readonly number[] {
    const sensor = this.built.world.nodes[node].sensor!;
    const first = sensor.countBefore(beginUs);
    if (isSymbolic(sensor) || first >= sensor.count) return [];
    const values = new Float64Array(1);
    const labels = new Uint8Array(1);
    const [measured, truth] = [this.#measured[node].sensor!, sensor].map((series) => {
      series.read(first, first + 1, values, labels);
      return values[0];
    });
    return [this.built.world.joint?.readingOf(measured, 0) ?? measured, truth];
  }

  /** Says so if the trace was full before `untilUs`. */
  describeGap(untilUs: number): readonly Cause[] {
    const { stoppedUs = untilUs } = this.trace;
    const text = `What happened after ${this.timePhrases.text(stoppedUs)} is not known: the trace was full.`;
    return stoppedUs < untilUs ? [{ text }] : [];
  }

  /** The sink's estimates of a node so far. */
  sinkEstimates(node: number, untilUs: number, view: BuiltWorld = this.built): UpdateSeries {
    return subscriberView(this.record, buildEvaluationCase(view, untilUs), SINK_SLOT, node).estimates;
  }

  /** What is needed to explain the losses of a node's messages on their way to `receiver`, by default the sink. */
  lossContext(world: World, node: number, untilUs: number, receiver?: number): LossContext {
    const hasLostState = (sink: number, atUs: number) => {
      const restartedUs = lastColdRestartUs(world, sink, atUs);
      if (restartedUs === undefined || !this.sinks.has(sink) || this.built.audience.rules.bySubject === true)
        return false;
      const estimates = this.sinkEstimates(node, untilUs);
      const last = lastBefore(estimates, atUs);
      return last < 0 || estimates.atUs(last) < restartedUs;
    };
    const sinks = receiver === undefined || this.sinks.has(receiver) ? this.sinks : new Set([receiver]);
    const { faults, nodes, movement } = world.spec;
    const bootUs = (index: number) => nodes[index].bootUs;
    const { trace, names } = this;
    const hasRestarted = (index: number, atUs: number) => lastColdRestartUs(world, index, atUs) !== undefined;
    const explainHold = (from: number, to: number) => {
      if (this.built.context.hearsAfterSending && to >= 0 && world.medium.sleepsUnasked?.(to))
        return `${names[to]} is a class A device, which receives only after an uplink${nodes[to].sensor ? "" : ", and it has no sensor or traffic of its own"}`;
      const endUs = world.linkLayer.dutyCycleWaitEndUs?.(from) ?? 0;
      if (endUs < untilUs) return undefined;
      return `${names[from]} had reached its duty-cycle limit, and could send again ${this.timePhrases.at(endUs)}`;
    };
    const { medium } = world;
    const describeMovement = movement && createMovementText(movement, this.built.positions!, names);
    const lookups = { hasLostState, bootUs, hasRestarted, explainHold, describeMovement };
    return { trace, names, sinks, medium, faults, untilUs, ...lookups };
  }

  #probe({ node, beginUs }: AlarmStart, world: World): void {
    const sensor = this.#measured[node].sensor!;
    const first = sensor.countBefore(beginUs);
    if (!world.ledger.isUp(node)) return;
    const values = new Float64Array(1);
    const labels = new Uint8Array(1);
    sensor.read(first, first + 1, values, labels);
    this.#compare(world, node, first, values[0], labels[0]);
    if (this.built.world.nodes[node].sensor!.texts === undefined) return;
    // A text may wait for the encoder, and is then compared with one that has been sent meanwhile.
    world.sampling.watcher ??= {
      judged: (at, block, count) => {
        for (let i = 0, ordinal = block.firstOrdinal; i < count; i++, ordinal++)
          if (this.#comparisons.has(`${at} ${ordinal}`))
            this.#compare(world, at, ordinal, block.values[i], block.labels[i]);
      },
    };
  }

  #compare(world: World, node: number, ordinal: number, value: number, label: number): void {
    const protocolNode = world.protocolNode(node) as Partial<Comparing> | undefined;
    this.#comparisons.set(`${node} ${ordinal}`, protocolNode?.compare?.(value, label));
  }
}
