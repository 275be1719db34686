/** Collects the marks of a recording that are visible at an instant. Arrays are reused, since this runs for every animation frame. */
import type { RecordedAlarm } from "./alarm-log.ts";
import { eventCode, type Recording } from "./recording.ts";

/** Per kind; more are slow and unreadable. Our choice. */
const MAX_MARKS = 3000;
/** Newest first. Our choice: about a millisecond of work. */
const MAX_SCANNED_ROWS = 100_000;
const BROADCAST = -1;
const DELIVERED = eventCode("delivered");

/** Marks in columns; the first `count` entries are valid. */
export interface Marks {
  count: number;
  readonly node: Int32Array;
  /** Destination; −1 for a broadcast. */
  readonly to: Int32Array;
  /** From 0 (now) to 1 (about to disappear). */
  readonly age: Float32Array;
}

export interface VisibleMarks {
  /** Frames that carry readings, the newest per node pair. */
  readonly readings: Marks;
  /** Other traffic: polls, replies, beacons. */
  readonly others: Marks;
  /** Lost frames, at the node that lost them. */
  readonly losses: Marks;
  /** Nodes that received another node's reading. */
  readonly deliveries: Marks;
  /** Active alarms. */
  readonly alarms: RecordedAlarm[];
}

const emptyMarks = (): Marks => ({
  count: 0,
  node: new Int32Array(MAX_MARKS),
  to: new Int32Array(MAX_MARKS),
  age: new Float32Array(MAX_MARKS),
});

/** Extracts the visible marks from a recording. */
export class MarkCollector {
  readonly #visible: VisibleMarks = {
    readings: emptyMarks(),
    others: emptyMarks(),
    losses: emptyMarks(),
    deliveries: emptyMarks(),
    alarms: [],
  };
  readonly #recording: Recording;
  /** Per node: the last destination seen, and in which pass. */
  readonly #seenTo: Int32Array;
  readonly #seenInPass: Int32Array;
  #pass = 0;

  constructor(recording: Recording, nodes: number) {
    this.#recording = recording;
    this.#seenTo = new Int32Array(nodes);
    this.#seenInPass = new Int32Array(nodes);
  }

  /**
   * Returns the marks at an instant, valid until the next call.
   * @param glowUs how long a message stays visible
   */
  at(atUs: number, glowUs: number): VisibleMarks {
    const { frames, losses, events, alarms } = this.#recording;
    const visible = this.#visible;
    const { from, to } = frames.columns;
    for (const [marks, withReading] of [
      [visible.readings, true],
      [visible.others, false],
    ] as const) {
      const sender = (row: number) =>
        this.#recording.hasReading(row) === withReading && this.#isNew(from[row], to[row]) && from[row];
      this.#collect(marks, frames, atUs, glowUs, sender, to);
    }
    const { node: lostAt, to: lostFor } = losses.columns;
    const lossNode = (row: number) => this.#isNew(lostAt[row], lostFor[row]) && lostAt[row];
    this.#collect(visible.losses, losses, atUs, glowUs, lossNode, lostFor);
    const { node, what, origin } = events.columns;
    const receiver = (row: number) =>
      what[row] === DELIVERED && origin[row] !== node[row] && this.#isNew(node[row], BROADCAST) && node[row];
    this.#collect(visible.deliveries, events, atUs, glowUs, receiver);
    visible.alarms.length = 0;
    for (const alarm of alarms.list) {
      if (alarm.beginUs > atUs) break;
      if (alarm.endUs > atUs) visible.alarms.push(alarm);
    }
    return visible;
  }

  /** Filters repeats of a node and destination within one pass. */
  #isNew(node: number, to: number): boolean {
    if (this.#seenInPass[node] === this.#pass && this.#seenTo[node] === to) return false;
    this.#seenInPass[node] = this.#pass;
    this.#seenTo[node] = to;
    return true;
  }

  /** @param nodeOf the node at which to mark a row, or `false` to skip it */
  #collect(
    marks: Marks,
    table: { readonly columns: { readonly atUs: Float64Array }; before(atUs: number): number },
    atUs: number,
    glowUs: number,
    nodeOf: (row: number) => number | false,
    to?: Int32Array,
  ): void {
    this.#pass++;
    marks.count = 0;
    const times = table.columns.atUs;
    const last = table.before(atUs + 1) - 1;
    for (let row = last; row >= 0 && row > last - MAX_SCANNED_ROWS && marks.count < MAX_MARKS; row--) {
      const age = (atUs - times[row]) / glowUs;
      if (age >= 1) return;
      const node = nodeOf(row);
      if (node === false) continue;
      marks.node[marks.count] = node;
      marks.to[marks.count] = to === undefined ? BROADCAST : to[row];
      marks.age[marks.count++] = age;
    }
  }
}
