/** Tracks samples and alarm detection during a run, by the same rules as the final metrics. */

import { isSymbolic } from "../../../../../models/base/symbolic-samples.ts";
import type { World } from "../../../../../sim/world.ts";
import {
  type Alarm,
  alarmViews,
  createEstimateRecord,
  evaluateAlarms,
  findAlarmEvents,
  findOnsets,
} from "../../../../features/explain/page-api.ts";
import type { BuiltWorld } from "../../../../run/plan/built-world.ts";
import type { EstimateRecord } from "../../../../run/recorders/estimate-record.ts";
import type { BuiltScenario } from "../../../../run/setup/build.ts";
import type { EventIntervals } from "../../../../run/truth/detection.ts";
import type { EVENT_KINDS } from "../messages.ts";

export type EmitEvent = (atUs: number, node: number, what: (typeof EVENT_KINDS)[number], value?: number) => void;
/** Called once an alarm is known to be detected or missed. */
export type OnAlarmDecided = (alarm: Alarm) => void;

/** The alarms of one of a node's quantities. */
interface TrackedNode {
  readonly node: number;
  readonly view: BuiltWorld;
  readonly events: EventIntervals;
  /** Numbers of alarm onsets and alarm ends already emitted. */
  onsetCount: number;
  endCount: number;
  /** Indices of undecided alarms. */
  readonly open: Set<number>;
}

export class AlarmTracker {
  /** Must be added to the run's observers. */
  readonly observer: EstimateRecord;
  readonly #built: BuiltScenario;
  readonly #nodes: readonly TrackedNode[];
  /** By node, the number of samples already emitted. */
  readonly #sampleCounts: number[];

  constructor(built: BuiltScenario) {
    const { world } = built;
    this.#built = built;
    this.observer = createEstimateRecord(built);
    this.#sampleCounts = world.nodes.map(({ sensor, bootUs }) => sensor?.countBefore(bootUs) ?? 0);
    const views = alarmViews(built);
    this.#nodes = world.nodes.flatMap(({ sensor }, node) =>
      (sensor === undefined ? [] : views).map((view): TrackedNode => {
        return { node, view, events: findAlarmEvents(view, node), onsetCount: 0, endCount: 0, open: new Set() };
      }),
    );
  }

  /** Onset of the first alarm after the warm-up; Infinity if there is none. */
  get firstUs(): number {
    const { warmupUs = 0 } = this.#built.world;
    return this.alarms.reduce(
      (first, { beginUs }) => (beginUs < warmupUs ? first : Math.min(first, beginUs)),
      Infinity,
    );
  }

  /** All alarms in the ground truth, with every report of an incident. */
  get alarms(): readonly Pick<Alarm, "node" | "beginUs">[] {
    return this.#nodes.flatMap(({ node, view, events }) => findOnsets(view, node, events).flat());
  }

  /** Emits the events since the last call. */
  update(world: World, emit: EmitEvent, onDecided?: OnAlarmDecided): void {
    const { nowUs } = world.kernel;
    for (const tracked of this.#nodes) {
      this.#emitSamples(tracked.node, Math.min(nowUs, world.diedUs[tracked.node]), emit);
      this.#emitAlarms(tracked, nowUs, emit);
      if (tracked.open.size > 0) this.#emitOutcomes(tracked, nowUs, emit, onDecided);
    }
  }

  #emitSamples(node: number, untilUs: number, emit: EmitEvent): void {
    const sensor = this.#built.world.nodes[node].sensor!;
    const from = this.#sampleCounts[node];
    const end = Math.max(from, sensor.countBefore(untilUs));
    for (const [i, value] of this.#valuesOf(node, from, end).entries())
      emit(sensor.timeUs(from + i), node, "sampled", value);
    this.#sampleCounts[node] = end;
  }

  /** NaN for texts and multi-quantity samples. */
  #valuesOf(node: number, from: number, to: number): Float64Array {
    const values = new Float64Array(to - from).fill(Number.NaN);
    const sensor = this.#built.world.nodes[node].sensor!;
    if (!isSymbolic(sensor)) sensor.read(from, to, values, new Uint8Array(to - from));
    return values;
  }

  #emitAlarms(tracked: TrackedNode, nowUs: number, emit: EmitEvent): void {
    const { node, events } = tracked;
    const { startUs, endUs } = events;
    for (; startUs[tracked.onsetCount] < nowUs; tracked.onsetCount++) {
      const beganUs = startUs[tracked.onsetCount];
      const first = this.#built.world.nodes[node].sensor!.countBefore(beganUs);
      // The page shows the readings of the first sensor.
      const value = tracked.view === this.#built ? this.#valuesOf(node, first, first + 1)[0] : Number.NaN;
      emit(beganUs, node, "alarm begins", value);
      tracked.open.add(tracked.onsetCount);
    }
    // A node shows one alarm at a time, but its incidents may overlap.
    const shownUntilUs = (i: number) => (startUs[i + 1] < endUs[i] ? startUs[i + 1] - 1 : endUs[i]);
    for (; shownUntilUs(tracked.endCount) < nowUs; tracked.endCount++)
      emit(shownUntilUs(tracked.endCount), node, "alarm ends");
  }

  /** Emits "heard" or "missed" for alarms whose outcome is now certain. */
  #emitOutcomes(
    { node, view, events, open }: TrackedNode,
    nowUs: number,
    emit: EmitEvent,
    onDecided?: OnAlarmDecided,
  ): void {
    const { world, audience } = this.#built;
    const alarms = evaluateAlarms(view, this.observer, node, events, nowUs);
    for (const event of open) {
      const alarm = alarms[event];
      const isDetected = alarm.heardUs < Infinity;
      const deadlineUs = Math.min(alarm.endUs + audience.rules.grace, world.durationUs);
      if (!isDetected && nowUs <= deadlineUs && nowUs < world.durationUs) continue;
      open.delete(event);
      emit(isDetected ? alarm.heardUs : deadlineUs, node, isDetected ? "heard" : "missed", alarm.beginUs);
      onDecided?.(alarm);
    }
  }
}
