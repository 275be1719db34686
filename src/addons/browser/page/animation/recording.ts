/** The recording of one protocol's run, assembled from the engine's trace chunks. */

import {
  type AlarmExplanation,
  COPY_COLUMNS,
  EVENT_COLUMNS,
  EVENT_KINDS,
  FRAME_COLUMNS,
  OUTCOME_COLUMNS,
  OUTCOME_KINDS,
  type TraceChunk,
} from "../messages.ts";
import { AlarmLog, type RecordedAlarm } from "./alarm-log.ts";
import { Snapshots } from "./snapshots.ts";

// A growable table of typed-array columns: a few dozen bytes per row and no objects.

type Column = Float64Array | Float32Array | Int32Array | Uint8Array;

interface Columns {
  readonly atUs: Float64Array;
  readonly [name: string]: Column;
}

const INITIAL_CAPACITY = 1024;

/** Rows in time order. */
class ColumnTable<Shape extends Columns> {
  columns: Shape;
  length = 0;

  /** @param empty an empty array for each column */
  constructor(empty: Shape) {
    this.columns = resized(empty, INITIAL_CAPACITY);
  }

  /**
   * Appends a row for the caller to fill.
   * @returns its index
   */
  add(): number {
    if (this.length === this.columns.atUs.length) this.columns = resized(this.columns, this.length * 2);
    return this.length++;
  }

  /** Number of rows before an instant, by binary search. */
  before(atUs: number): number {
    const times = this.columns.atUs;
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (times[middle] < atUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function resized<Shape extends Columns>(columns: Shape, rows: number): Shape {
  const larger = Object.entries(columns).map(([name, column]) => {
    const grown = new (column.constructor as new (length: number) => Column)(rows);
    grown.set(column);
    return [name, grown];
  });
  return Object.fromEntries(larger) as Shape;
}

/** Per table; about 50 MB per protocol. Our choice. */
const MAX_RECORDED_ROWS = 1_000_000;
/** Our choice. */
const MAX_ALARMS = 20_000;

type EventKind = (typeof EVENT_KINDS)[number];

/** A frame whose outcome has not been reported. */
export const OUTCOME_UNKNOWN = 255;
export const OUTCOME_RECEIVED = OUTCOME_KINDS.indexOf("received");
const COLLISION = OUTCOME_KINDS.indexOf("collision");
const BROADCAST = -1;
const NO_ROW = -1;
/**
 * A reply this soon is an ACK and is not shown: IEEE 802.15.4-2020, 6.7.2, allows nothing else before it, and the turnaround time is 192
 * µs.
 */
const ACK_WINDOW_US = 200;
/** Per node; abstract links allow several at once. Our choice. */
const MAX_IN_FLIGHT = 8;

export const eventCode = (what: EventKind) => EVENT_KINDS.indexOf(what);

export class Recording {
  /** End of the simulated time. */
  untilUs = 0;
  readonly durationUs: number;
  /** The counters start again here. */
  readonly warmupUs: number;
  readonly alarms = new AlarmLog();
  readonly snapshots: Snapshots;
  /** Alarm explanations by node and onset. */
  readonly #explanations = new Map<string, AlarmExplanation>();
  /** Transmissions. The outcome indexes {@link OUTCOME_KINDS}: the one at the addressee, or the best one for a broadcast. */
  readonly frames = new ColumnTable({
    atUs: new Float64Array(),
    from: new Int32Array(),
    to: new Int32Array(),
    origin: new Int32Array(),
    became: new Uint8Array(),
    /** Row of the sender's previous transmission. */
    previous: new Int32Array(),
  });
  /** All frames on air, also acknowledgements; a strobe's copies share a row. */
  readonly #onAir = new ColumnTable({
    atUs: new Float64Array(),
    from: new Int32Array(),
    /** The frames of the whole run before it. */
    sentBefore: new Float64Array(),
  });
  readonly losses = new ColumnTable({
    atUs: new Float64Array(),
    node: new Int32Array(),
    what: new Uint8Array(),
    /** −1 for a broadcast. */
    to: new Int32Array(),
  });
  /** Samples, publications and deliveries. */
  readonly events = new ColumnTable({
    atUs: new Float64Array(),
    node: new Int32Array(),
    what: new Uint8Array(),
    value: new Float32Array(),
    origin: new Int32Array(),
  });
  /** Times of generated tokens, ascending. */
  readonly #tokensUs: number[] = [];
  /** Which kinds of marks have occurred, for the legend. */
  readonly has = { readings: false, others: false, cutOff: false };
  /** Whether the trace identifies the origins of frames. */
  #hasOrigins = false;
  readonly #keepFromUs: number;
  readonly #maxRows: number;
  #endUs = Infinity;
  /** Frames on air in total, in the warm-up, and up to the end of the recorded window. */
  #sent = 0;
  #sentInWarmup = 0;
  #sentByWindowEnd = 0;
  readonly #lastFrame: Int32Array;
  /** Per node: end and destination of its last frame, and end of its last ACK. */
  readonly #lastEndUs: Float64Array;
  readonly #lastTo: Int32Array;
  readonly #lastAckEndUs: Float64Array;

  /** @param keepFromUs earlier traffic is counted but not recorded */
  constructor(nodes: number, durationUs: number, keepFromUs = 0, maxRows = MAX_RECORDED_ROWS, warmupUs = 0) {
    this.warmupUs = warmupUs;
    this.snapshots = new Snapshots(durationUs);
    this.durationUs = durationUs;
    this.#keepFromUs = keepFromUs;
    this.#maxRows = maxRows;
    this.#lastFrame = new Int32Array(nodes).fill(NO_ROW);
    this.#lastEndUs = new Float64Array(nodes).fill(Number.NEGATIVE_INFINITY);
    this.#lastTo = new Int32Array(nodes);
    this.#lastAckEndUs = new Float64Array(nodes).fill(Number.NEGATIVE_INFINITY);
  }

  /** The interval whose messages are recorded. */
  get window(): { readonly fromUs: number; readonly untilUs: number } {
    return { fromUs: this.#keepFromUs, untilUs: Math.min(this.untilUs, this.#endUs) };
  }

  /** Whether an instant is recorded, or will be once it is simulated. */
  covers(atUs: number): boolean {
    return atUs >= this.#keepFromUs && atUs < this.#endUs;
  }

  /** Where all totals at an instant begin: at the end of the warm-up, like the metrics, or at the start while it lasts. */
  countedFromUs(atUs: number): number {
    return atUs < this.warmupUs ? 0 : this.warmupUs;
  }

  /** The alarms that the results count. */
  get measuredAlarms(): readonly RecordedAlarm[] {
    return this.alarms.list.filter(({ beginUs }) => beginUs >= this.warmupUs);
  }

  /** Whether the run ended before an alarm was detected, and before its time for that was over. */
  isCutShort({ missedUs }: RecordedAlarm): boolean {
    return missedUs === this.durationUs;
  }

  get isFull(): boolean {
    return this.#endUs < Infinity;
  }

  /** Appends the next chunk. */
  add(chunk: TraceChunk): void {
    const isRecorded = !this.isFull && chunk.untilUs > this.#keepFromUs;
    this.#addFrames(chunk, isRecorded);
    if (!this.isFull) this.#sentByWindowEnd = this.#sent;
    this.#addEvents(chunk, isRecorded);
    for (const story of chunk.stories ?? []) this.#explanations.set(`${story.node} ${story.beginUs}`, story);
    this.snapshots.add(chunk, this.#sent);
    if (chunk.warmupEnergyJ !== undefined) this.snapshots.endWarmup(this.warmupUs, this.#sentInWarmup, chunk);
    this.untilUs = chunk.untilUs;
    const rows = Math.max(this.frames.length, this.events.length, this.losses.length);
    if (isRecorded && (rows >= this.#maxRows || this.alarms.list.length >= MAX_ALARMS)) this.#endUs = chunk.untilUs;
  }

  /** Why an alarm was detected or missed, if known yet. */
  explanationOf({ node, beginUs }: { readonly node: number; readonly beginUs: number }): AlarmExplanation | undefined {
    return this.#explanations.get(`${node} ${beginUs}`);
  }

  /** The frames on air up to an instant, with acknowledgements and repeated copies, like the metric `framesOnAir`. */
  sentAt(atUs: number): number {
    const { fromUs, untilUs } = this.window;
    if (atUs === this.warmupUs) return this.#sentInWarmup;
    if (atUs < fromUs || atUs > untilUs) return Math.round(this.snapshots.interpolate(atUs, ({ sent }) => sent) ?? 0);
    return this.#sentBefore(this.#onAir.before(atUs));
  }

  /** One node's part of those frames, between two recorded instants. */
  sentBy(node: number, fromUs: number, untilUs: number): number {
    const onAir = this.#onAir;
    let sent = 0;
    for (let row = onAir.before(fromUs), end = onAir.before(untilUs); row < end; row++)
      if (onAir.columns.from[row] === node) sent += this.#sentBefore(row + 1) - this.#sentBefore(row);
    return sent;
  }

  #sentBefore(row: number): number {
    return row < this.#onAir.length ? this.#onAir.columns.sentBefore[row] : this.#sentByWindowEnd;
  }

  /** Cumulative number of tokens at an instant. */
  tokensAt(atUs: number): number {
    const after = this.#tokensUs.findIndex((tokenUs) => tokenUs > atUs);
    return after < 0 ? this.#tokensUs.length : after;
  }

  /** Whether a frame carries a reading; true for all if origins are unknown. */
  hasReading(frame: number): boolean {
    return !this.#hasOrigins || this.frames.columns.origin[frame] >= 0;
  }

  /** Time of the next reading sent or alarm onset; Infinity if none is recorded. */
  nextAfter(atUs: number): number {
    let message = this.frames.before(atUs + 1);
    while (message < this.frames.length && !this.hasReading(message)) message++;
    const messageUs = message < this.frames.length ? this.frames.columns.atUs[message] : Infinity;
    return Math.min(messageUs, this.alarms.list.find(({ beginUs }) => beginUs > atUs)?.beginUs ?? Infinity);
  }

  #addFrames({ frames, outcomes, copies = new Float64Array() }: TraceChunk, isRecorded: boolean): void {
    let next = 0;
    let nextCopy = 0;
    const countCopiesBefore = (atUs: number): void => {
      for (; copies[nextCopy] < atUs; nextCopy += COPY_COLUMNS.length)
        this.#countSent(copies[nextCopy], copies[nextCopy + 2], copies[nextCopy + 1], isRecorded);
    };
    for (let i = 0; i < frames.length; i += FRAME_COLUMNS.length) {
      for (; isRecorded && next < outcomes.length && outcomes[next] <= frames[i]; next += OUTCOME_COLUMNS.length)
        this.#addOutcome(outcomes, next);
      countCopiesBefore(frames[i]);
      if (!this.#isAcknowledgement(frames, i) && isRecorded) this.#addFrame(frames, i);
      this.#countSent(frames[i], frames[i + 2], 1, isRecorded);
    }
    countCopiesBefore(Infinity);
    for (; isRecorded && next < outcomes.length; next += OUTCOME_COLUMNS.length) this.#addOutcome(outcomes, next);
  }

  #countSent(startUs: number, from: number, frames: number, isRecorded: boolean): void {
    if (isRecorded) {
      const row = this.#onAir.add();
      const { columns } = this.#onAir;
      // A strobe that outlasts its chunk is reported after frames that began later.
      columns.atUs[row] = Math.max(startUs, columns.atUs[row - 1] ?? 0);
      columns.from[row] = from;
      columns.sentBefore[row] = this.#sent;
    }
    this.#sent += frames;
    if (startUs < this.warmupUs) this.#sentInWarmup += frames;
  }

  #isAcknowledgement(frames: Float64Array, at: number): boolean {
    const atUs = frames[at];
    const endUs = atUs + frames[at + 1];
    const from = frames[at + 2];
    const to = frames[at + 3];
    const isReply = to !== BROADCAST && this.#lastTo[to] === from && atUs - this.#lastEndUs[to] <= ACK_WINDOW_US;
    if (isReply && atUs >= this.#lastEndUs[to]) {
      this.#lastAckEndUs[from] = endUs;
      return true;
    }
    this.#lastEndUs[from] = endUs;
    this.#lastTo[from] = to;
    return false;
  }

  #addFrame(frames: Float64Array, at: number): void {
    const row = this.frames.add();
    const { columns } = this.frames;
    const from = frames[at + 2];
    columns.atUs[row] = frames[at];
    columns.from[row] = from;
    columns.to[row] = frames[at + 3];
    columns.origin[row] = frames[at + 5];
    this.#hasOrigins ||= frames[at + 5] >= 0;
    if (this.hasReading(row)) this.has.readings = true;
    else this.has.others = true;
    columns.became[row] = OUTCOME_UNKNOWN;
    columns.previous[row] = this.#lastFrame[from];
    this.#lastFrame[from] = row;
  }

  #addOutcome(outcomes: Float64Array, at: number): void {
    const atUs = outcomes[at];
    const receiver = outcomes[at + 1];
    const from = outcomes[at + 2];
    const what = outcomes[at + 3];
    // Skip the outcome of an ACK, which coincides with its end.
    if (Math.abs(atUs - this.#lastAckEndUs[from]) <= 1) return;
    let isCopy = false;
    if (receiver !== from) {
      const row = this.#frameFor(from, receiver, atUs);
      if (row === NO_ROW) return;
      const { to, became: outcome } = this.frames.columns;
      const isBroadcast = to[row] === BROADCAST;
      isCopy = isBroadcast;
      if (!isBroadcast || outcome[row] !== OUTCOME_RECEIVED) outcome[row] = what;
      // A broadcast counts as lost only in a collision, not at sleeping or distant nodes.
      if (what === OUTCOME_RECEIVED || (isBroadcast && what !== COLLISION)) return;
    }
    const loss = this.losses.add();
    const { columns } = this.losses;
    columns.atUs[loss] = atUs;
    columns.node[loss] = receiver;
    columns.what[loss] = what;
    columns.to[loss] = isCopy ? BROADCAST : receiver;
  }

  /**
   * Finds the transmission that an outcome belongs to. On a radio it is the sender's last; on abstract links, earlier ones may still be in
   * flight.
   */
  #frameFor(from: number, receiver: number, atUs: number): number {
    const { columns } = this.frames;
    let row = this.#lastFrame[from];
    for (let tries = 0; row !== NO_ROW && tries < MAX_IN_FLIGHT; tries++, row = columns.previous[row]) {
      const to = columns.to[row];
      const isOpen = tries === 0 || columns.became[row] === OUTCOME_UNKNOWN;
      if (isOpen && (to === BROADCAST || to === receiver) && columns.atUs[row] <= atUs) return row;
    }
    return NO_ROW;
  }

  #addEvents({ events }: TraceChunk, isRecorded: boolean): void {
    for (let i = 0; i < events.length; i += EVENT_COLUMNS.length) {
      const atUs = events[i];
      const node = events[i + 1];
      const what = events[i + 2];
      const value = events[i + 3];
      if (EVENT_KINDS[what] === "token") {
        this.#tokensUs.push(atUs);
        continue;
      }
      if (this.#handleAlarmEvent(EVENT_KINDS[what], node, atUs, value) || !isRecorded) continue;
      const row = this.events.add();
      const { columns } = this.events;
      columns.atUs[row] = atUs;
      columns.node[row] = node;
      columns.what[row] = what;
      columns.value[row] = value;
      columns.origin[row] = events[i + 4];
    }
  }

  #handleAlarmEvent(what: EventKind, node: number, atUs: number, value: number): boolean {
    if (what === "alarm begins") this.alarms.begin(node, atUs, value);
    else if (what === "alarm ends") this.alarms.end(node, atUs);
    else if (what === "heard") this.alarms.setOutcome(node, value, "heardUs", atUs);
    else if (what === "missed") this.alarms.setOutcome(node, value, "missedUs", atUs);
    else return false;
    return true;
  }
}
