/** Tracks samples and alarm detection during a run, by the same rules as the final metrics. */
import type { World } from "../../../sim/world.ts";
import type { BeliefRecord } from "../../experiment/beliefs/belief-record.ts";
import type { Events } from "../../experiment/beliefs/detection.ts";
import { Truth } from "../../experiment/beliefs/truth.ts";
import type { Built } from "../../experiment/build/build.ts";
import { type Alarm, alarmsOf, eventsOf, recordFor } from "../../experiment/explain/alarms.ts";
import type { EVENTS } from "../messages.ts";

export type Tell = (atUs: number, node: number, what: (typeof EVENTS)[number], value?: number) => void;
/** Called once an alarm is known to be detected or missed. */
export type Decided = (alarm: Alarm) => void;

interface Watched {
  readonly node: number;
  readonly truth: Truth;
  readonly events: Events;
  /** Numbers of samples, alarm onsets and alarm ends already emitted. */
  samples: number;
  begun: number;
  ended: number;
  /** Indices of undecided alarms. */
  readonly open: Set<number>;
}

export class AlarmWatch {
  /** Must be added to the run's observers. */
  readonly observer: BeliefRecord;
  readonly #built: Built;
  readonly #watched: readonly Watched[];

  constructor(built: Built) {
    const { world, audience } = built;
    this.#built = built;
    this.observer = recordFor(built);
    this.#watched = world.nodes.flatMap(({ sensor, bootUs }, node): readonly Watched[] => {
      if (sensor === undefined) return [];
      const truth = new Truth(world.nodes[node]!, world.durationUs, audience.samplePeriodUs);
      const events = eventsOf(built, node);
      return [{ node, truth, events, samples: sensor.countBefore(bootUs), begun: 0, ended: 0, open: new Set() }];
    });
  }

  /** Onset of the first alarm; Infinity if there is none. */
  get firstUs(): number {
    return this.#watched.reduce((first, { events }) => Math.min(first, events.startUs[0] ?? Infinity), Infinity);
  }

  /** All alarms in the ground truth. */
  get alarms(): readonly Pick<Alarm, "node" | "beginUs">[] {
    return this.#watched.flatMap(({ node, events }) => Array.from(events.startUs, (beginUs) => ({ node, beginUs })));
  }

  /** Emits the events since the last call. */
  look(world: World, tell: Tell, decided?: Decided): void {
    const { nowUs } = world.kernel;
    for (const one of this.#watched) {
      this.#tellSamples(one, Math.min(nowUs, world.diedUs[one.node]!), tell);
      this.#tellAlarms(one, nowUs, tell);
      if (one.open.size > 0) this.#decide(one, nowUs, tell, decided);
    }
  }

  #tellSamples(one: Watched, untilUs: number, tell: Tell): void {
    const sensor = this.#built.world.nodes[one.node]!.sensor!;
    const end = Math.max(one.samples, sensor.countBefore(untilUs));
    const values = this.#valuesOf(one, one.samples, end);
    values.forEach((value, i) => {
      tell(sensor.timeUs(one.samples + i), one.node, "sampled", value);
    });
    one.samples = end;
  }

  /** NaN for texts and multi-quantity samples. */
  #valuesOf({ node, truth }: Watched, from: number, to: number): Float64Array {
    const values = new Float64Array(to - from).fill(Number.NaN);
    const sensor = this.#built.world.nodes[node]!.sensor!;
    if (!truth.isOfSubjects) sensor.read(from, to, values, new Uint8Array(to - from));
    return values;
  }

  #tellAlarms(one: Watched, nowUs: number, tell: Tell): void {
    const { node, events } = one;
    const { startUs, endUs } = events;
    for (; startUs[one.begun]! < nowUs; one.begun++) {
      const beganUs = startUs[one.begun]!;
      const first = this.#built.world.nodes[node]!.sensor!.countBefore(beganUs);
      tell(beganUs, node, "alarm begins", this.#valuesOf(one, first, first + 1)[0]);
      one.open.add(one.begun);
    }
    for (; endUs[one.ended]! < nowUs; one.ended++) tell(endUs[one.ended]!, node, "alarm ends");
  }

  /** Emits "heard" or "missed" for alarms whose outcome is now certain. */
  #decide({ node, events, open }: Watched, nowUs: number, tell: Tell, decided?: Decided): void {
    const { world, audience } = this.#built;
    const alarms = alarmsOf(this.#built, this.observer, node, events, nowUs);
    for (const event of open) {
      const alarm = alarms[event]!;
      const isHeard = alarm.heardUs < Infinity;
      const lastUs = Math.min(alarm.endUs + audience.rules.grace, world.durationUs);
      if (!isHeard && nowUs <= lastUs && nowUs < world.durationUs) continue;
      open.delete(event);
      tell(isHeard ? alarm.heardUs : lastUs, node, isHeard ? "heard" : "missed", alarm.beginUs);
      decided?.(alarm);
    }
  }
}
