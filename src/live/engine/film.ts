/** Records one protocol's run as trace chunks for the animation. */
import type { Fact } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/outcome.ts";
import type { Observer } from "../../../sim/observer.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import { NO_ROW, Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import type { Built } from "../../experiment/build/build.ts";
import { type Story, storyOf } from "../../experiment/explain/alarm-story.ts";
import { logTimeOf } from "../../experiment/explain/log-time.ts";
import { whenBy } from "../../experiment/explain/when.ts";
import { Witness } from "../../experiment/explain/witness.ts";
import { energyOfNode } from "../../experiment/metrics/node-energy.ts";
import type { Instant } from "../../experiment/slices.ts";
import { shareLeft } from "../../experiment/tables/collector.ts";
import { isWriter } from "../../verdict/contest.ts";
import { ENERGY, EVENTS, OUTCOMES, type Reel } from "../messages.ts";
import { AlarmWatch } from "./alarm-watch.ts";

type What = (typeof EVENTS)[number];
type Became = (typeof OUTCOMES)[number];

const BECAME: { readonly [outcome in FrameOutcome]: Became } = {
  received: "received",
  "link-loss": "lost",
  "receiver-down": "lost",
  "sender-died": "lost",
  "queue-full": "not sent",
  "below-sensitivity": "lost",
  collision: "collision",
  "half-duplex": "lost",
  "not-listening": "asleep",
  "receiver-busy": "lost",
  "channel-access-failure": "not sent",
  "no-acknowledgement": "given up",
  "duty-cycle": "not sent",
  "switch-full": "lost",
};

/** A node's most recently reported beat and period. */
interface Rhythm {
  readonly beatUs: number;
  readonly periodUs: number;
}

export class Film implements Observer {
  readonly #alarms: AlarmWatch;
  readonly #origins = new Origins();
  readonly #witness: Witness;
  readonly #names: ReadonlyMap<string, number>;
  readonly #rhythms: (Rhythm | undefined)[];
  readonly #writes: boolean;
  #frames: number[] = [];
  #outcomes: number[] = [];
  /** Rows of the event table. */
  #events: (readonly number[])[] = [];

  constructor(built: Built) {
    const { world } = built;
    this.#alarms = new AlarmWatch(built);
    this.#witness = new Witness(built, this.#origins.trace, this.#alarms.observer, whenBy(logTimeOf(built)));
    this.#names = new Map(world.nodes.map(({ name }, node) => [name, node]));
    this.#writes = built.protocols.every(isWriter);
    this.#rhythms = new Array<undefined>(world.nodes.length).fill(undefined);
  }

  get observers(): readonly Observer[] {
    return [this.#alarms.observer, this];
  }

  /** Must be set in the world's spec, or frames have no origin. */
  get trace(): Trace {
    return this.#origins.trace;
  }

  /** Instants at which to inspect node state for alarm explanations. */
  get looks(): readonly Instant[] {
    return this.#witness.looks(this.#alarms.alarms);
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number, sent: number, to: number, bytes: Uint8Array): void {
    this.#frames.push(startUs, airtimeUs, node, to, sent, this.#origins.ofTransmission(to, bytes.length === 0));
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    this.#outcomes.push(atUs, receiver, transmitter, OUTCOMES.indexOf(BECAME[outcome]));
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

  readonly #event = (atUs: number, node: number, what: What, value = Number.NaN, origin = -1): void => {
    this.#events.push([atUs, node, EVENTS.indexOf(what), value, origin]);
  };

  /** Returns what happened since the previous chunk. */
  reel(world: World): Reel {
    const { nowUs } = world.kernel;
    const { nodes } = world.spec;
    const stories: Story[] = [];
    this.#alarms.look(world, this.#event, (alarm) => stories.push(storyOf(this.#witness, world, alarm, nowUs)));
    const reel = {
      untilUs: nowUs,
      frames: Float64Array.from(this.#frames),
      outcomes: Float64Array.from(this.#outcomes),
      // Sensor events were appended last, so sort by time.
      events: Float64Array.from(this.#events.sort(([a], [b]) => a! - b!).flat()),
      stories,
      charge: Float64Array.from(nodes, (_, node) => shareLeft(world, node)),
      energyJ: Float64Array.from(nodes.flatMap((_, node) => energyRow(world, node))),
      ...(this.#writes && {
        computedUs: Float64Array.from(nodes, (_, node) => world.processors.busyUs(node, nowUs)),
      }),
      ...(this.#rhythms.some((one) => one !== undefined) && {
        phase: Float64Array.from(this.#rhythms, (rhythm) => phaseAt(nowUs, rhythm)),
      }),
    };
    this.#frames = [];
    this.#outcomes = [];
    this.#events = [];
    return reel;
  }
}

function energyRow(world: World, node: number): readonly number[] {
  const energy = energyOfNode(world, node);
  return ENERGY.map((state) => energy[state] ?? 0);
}

function phaseAt(atUs: number, rhythm: Rhythm | undefined): number {
  if (rhythm === undefined) return Number.NaN;
  const beats = (atUs - rhythm.beatUs) / rhythm.periodUs;
  return beats - Math.floor(beats);
}

const NOBODY = -1;
/** 30 bytes each. Our choice: an hour of the chattiest protocol in a hall of 50 nodes takes a million. */
const ROWS_MAX = 4_000_000;
/** Our choice: a hop has four or five causes. */
const STEPS_MAX = 100;
/** Timers link pings and beacons to old messages too, but no reading travels this long. Our choice. */
const AGE_MAX_US = 60e6;

/** Finds the source of the reading in a frame by following the causal trace. */
class Origins {
  readonly trace = new Trace(ROWS_MAX);
  readonly #published = this.trace.kind(NODE_KINDS.published, "message");
  readonly #onAir = this.trace.kind(FRAME_KINDS.onAir, "frame");

  /**
   * The origin of the transmission starting now; −1 if none or unknown.
   * @param to destination, or −1 for broadcast
   * @param isEmpty the frame has no payload (ACK, poll)
   */
  ofTransmission(to: number, isEmpty: boolean): number {
    const { trace } = this;
    if (isEmpty || trace.current === NO_ROW) return NOBODY;
    const begun = trace.row(trace.current);
    let { cause } = begun;
    for (let steps = 0; cause !== NO_ROW && steps < STEPS_MAX; steps++) {
      const row = trace.row(cause);
      if (begun.timeUs - row.timeUs > AGE_MAX_US) return NOBODY;
      if (row.kind === this.#published) return row.node;
      // A frame going back to an earlier sender is a reply.
      if (row.kind === this.#onAir && row.node === to) return NOBODY;
      cause = row.cause;
    }
    return NOBODY;
  }
}
