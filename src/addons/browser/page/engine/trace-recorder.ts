/** Records one protocol's run as trace chunks for the animation. */
import type { Fact } from "../../../../../sim/host.ts";
import type { FrameOutcome } from "../../../../../sim/net/frame-outcome.ts";
import type { Observer } from "../../../../../sim/observer.ts";
import { FRAME_KINDS } from "../../../../../sim/trace/frame-trace.ts";
import { NODE_KINDS } from "../../../../../sim/trace/message-trace.ts";
import { NO_ROW, Trace } from "../../../../../sim/trace/trace.ts";
import type { World } from "../../../../../sim/world.ts";
import { drawSequence, explainAlarm, RunRecorder } from "../../../../features/explain/page-api.ts";
import type { TimedCallback } from "../../../../run/base/slices.ts";
import { nodeEnergyByState } from "../../../../run/energy/node-energy.ts";
import type { BuiltScenario } from "../../../../run/setup/build.ts";
import { batteryShareLeft } from "../../../../run/tables/run-collector.ts";
import { buildLogTime, createTimePhrases } from "../../../../run/text/run-dates.ts";
import { isInference } from "../../../../study/candidates.ts";
import { type AlarmExplanation, ENERGY_COLUMNS, EVENT_KINDS, OUTCOME_KINDS, type TraceChunk } from "../messages.ts";
import { AlarmTracker } from "./alarm-tracker.ts";

type EventKind = (typeof EVENT_KINDS)[number];
type OutcomeKind = (typeof OUTCOME_KINDS)[number];

const OUTCOME_CATEGORIES: { readonly [outcome in FrameOutcome]: OutcomeKind } = {
  received: "received",
  "link-loss": "lost",
  "receiver-down": "lost",
  "sender-died": "lost",
  "queue-full": "not sent",
  "below-sensitivity": "lost",
  collision: "collision",
  "half-duplex": "lost",
  "not-listening": "not listening",
  "receiver-busy": "lost",
  "channel-access-failure": "not sent",
  "no-acknowledgement": "given up",
  "duty-cycle": "not sent",
  "switch-full": "lost",
  "not-synchronised": "not sent",
  "cell-full": "not sent",
  "no-parent": "not sent",
  "gateway-busy": "not sent",
  "child-lost": "given up",
  "poll-dropped": "not sent",
  "downlink-too-long": "not sent",
};

/** A node's most recently reported beat and period. */
interface Rhythm {
  readonly beatUs: number;
  readonly periodUs: number;
}

export class TraceRecorder implements Observer {
  readonly #alarms: AlarmTracker;
  readonly #origins = new OriginFinder();
  readonly #recorder: RunRecorder;
  readonly #names: ReadonlyMap<string, number>;
  readonly #rhythms: (Rhythm | undefined)[];
  readonly #isInference: boolean;
  #warmupEnergyJ: Float64Array | undefined;
  #frames: number[] = [];
  /** Rows of the table of copies. */
  #copies: (readonly number[])[] = [];
  #outcomes: number[] = [];
  /** Rows of the event table. */
  #events: (readonly number[])[] = [];

  constructor(built: BuiltScenario) {
    const { world } = built;
    this.#alarms = new AlarmTracker(built);
    this.#recorder = new RunRecorder(
      built,
      this.#origins.trace,
      this.#alarms.observer,
      createTimePhrases(buildLogTime(built)),
    );
    this.#names = new Map(world.nodes.map(({ name }, node) => [name, node]));
    this.#isInference = built.protocols.every(isInference);
    this.#rhythms = new Array<undefined>(world.nodes.length).fill(undefined);
  }

  get observers(): readonly Observer[] {
    return [this.#alarms.observer, this];
  }

  /** Must be set in the world's spec, or frames have no origin. */
  get trace(): Trace {
    return this.#origins.trace;
  }

  /** Instants at which to inspect node state for alarm explanations, and at the end of the warm-up. */
  get probeInstants(): readonly TimedCallback[] {
    const probes = this.#recorder.probes(this.#alarms.alarms);
    const atUs = this.#recorder.built.world.warmupUs;
    const reached = (world: World) => {
      this.#warmupEnergyJ = energyTable(world);
    };
    return atUs ? [...probes, { atUs, reached }] : probes;
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number, sent: number, to: number, bytes: Uint8Array): void {
    this.#frames.push(startUs, airtimeUs, node, to, sent, this.#origins.findOrigin(to, bytes.length === 0));
  }

  copiesOnAir(node: number, startUs: number, copies: number): void {
    this.#copies.push([startUs, copies, node]);
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    this.#outcomes.push(atUs, receiver, transmitter, OUTCOME_KINDS.indexOf(OUTCOME_CATEGORIES[outcome]));
  }

  published(node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    this.#event(atUs, node, "published");
  }

  delivered(node: number, origin: string, _stampMs: number, value: number, _hops: number, atUs: number): void {
    this.#event(atUs, node, "delivered", value, this.#names.get(origin));
  }

  died(node: number, atUs: number): void {
    this.#event(atUs, node, "died");
  }

  noted(node: number, fact: Fact, atUs: number): void {
    if (fact === "first-token" || fact === "token") this.#event(atUs, node, "token");
  }

  keptRhythm(node: number, beatUs: number, periodUs: number): void {
    this.#rhythms[node] = { beatUs, periodUs };
  }

  readonly #event = (atUs: number, node: number, what: EventKind, value = Number.NaN, origin = -1): void => {
    this.#events.push([atUs, node, EVENT_KINDS.indexOf(what), value, origin]);
  };

  /** Returns what happened since the previous chunk. */
  takeChunk(world: World): TraceChunk {
    const { nowUs } = world.kernel;
    const { nodes } = world.spec;
    const stories: AlarmExplanation[] = [];
    this.#alarms.update(world, this.#event, (alarm) => {
      const { trace, names, sinks, built } = this.#recorder;
      const untilUs = Math.min(nowUs, alarm.heardUs + 1, alarm.endUs + built.audience.rules.grace + 1);
      const scope = { title: "Sequence diagram", fromUs: alarm.beginUs, untilUs, source: alarm.node, sinks };
      stories.push({
        ...explainAlarm(this.#recorder, world, alarm, nowUs),
        diagram: drawSequence(trace, names, scope),
      });
    });
    const chunk = {
      untilUs: nowUs,
      frames: Float64Array.from(this.#frames),
      // A strobe is reported when it ends.
      copies: Float64Array.from(this.#copies.sort(([a], [b]) => a - b).flat()),
      outcomes: Float64Array.from(this.#outcomes),
      // Sensor events were appended last, so sort by time.
      events: Float64Array.from(this.#events.sort(([a], [b]) => a - b).flat()),
      stories,
      charge: Float64Array.from(nodes, (_, node) => batteryShareLeft(world, node)),
      energyJ: energyTable(world),
      warmupEnergyJ: this.#warmupEnergyJ,
      ...(this.#isInference && {
        computedUs: Float64Array.from(nodes, (_, node) => world.processors.busyUs(node, nowUs)),
      }),
      ...(this.#rhythms.some((rhythm) => rhythm !== undefined) && {
        phase: Float64Array.from(this.#rhythms, (rhythm) => phaseAt(nowUs, rhythm)),
      }),
    };
    this.#frames = [];
    this.#copies = [];
    this.#outcomes = [];
    this.#events = [];
    this.#warmupEnergyJ = undefined;
    return chunk;
  }
}

function energyTable(world: World): Float64Array {
  const energies = world.spec.nodes.map((_, node) => nodeEnergyByState(world, node));
  return Float64Array.from(energies.flatMap((energy) => ENERGY_COLUMNS.map((state) => energy[state] ?? 0)));
}

function phaseAt(atUs: number, rhythm: Rhythm | undefined): number {
  if (rhythm === undefined) return Number.NaN;
  const beats = (atUs - rhythm.beatUs) / rhythm.periodUs;
  return beats - Math.floor(beats);
}

const NO_ORIGIN = -1;
/** 38 bytes each. Our choice: an hour of the chattiest protocol in a hall of 50 nodes takes a million. */
const MAX_TRACE_ROWS = 4_000_000;
/** Our choice: a hop has four or five causes. */
const MAX_CAUSE_DEPTH = 100;
/** Timers link pings and beacons to old messages too, but no reading travels this long. Our choice. */
const MAX_CAUSE_AGE_US = 60e6;

/** Finds the source of the reading in a frame by following the causal trace. */
class OriginFinder {
  readonly trace = new Trace(MAX_TRACE_ROWS);
  readonly #published = this.trace.kind(NODE_KINDS.published, "message");
  readonly #onAir = this.trace.kind(FRAME_KINDS.onAir, "frame");

  /**
   * The origin of the transmission starting now; −1 if none or unknown.
   * @param to destination, or −1 for broadcast
   * @param isEmpty the frame has no payload (ACK, poll)
   */
  findOrigin(to: number, isEmpty: boolean): number {
    const { trace } = this;
    if (isEmpty || trace.current === NO_ROW) return NO_ORIGIN;
    const frameRow = trace.row(trace.current);
    let { cause } = frameRow;
    for (let steps = 0; cause !== NO_ROW && steps < MAX_CAUSE_DEPTH; steps++) {
      const row = trace.row(cause);
      if (frameRow.timeUs - row.timeUs > MAX_CAUSE_AGE_US) return NO_ORIGIN;
      if (row.kind === this.#published) return row.node;
      // A frame going back to an earlier sender is a reply.
      if (row.kind === this.#onAir && row.node === to) return NO_ORIGIN;
      cause = row.cause;
    }
    return NO_ORIGIN;
  }
}
