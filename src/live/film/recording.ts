/** The recording of one protocol's run, assembled from the engine's trace chunks. */
import { EVENT, EVENTS, FRAME, OUTCOME, OUTCOMES, type Reel } from "../messages.ts";
import { Alarms } from "./alarms.ts";
import { Snapshots } from "./snapshots.ts";
import { Table } from "./table.ts";

/** Per table; about 50 MB per protocol. Our choice. */
export const ROWS_MAX = 1_000_000;
/** Our choice. */
const ALARMS_MAX = 20_000;

type What = (typeof EVENTS)[number];

/** A frame whose outcome has not been reported. */
export const UNKNOWN = 255;
export const RECEIVED = OUTCOMES.indexOf("received");
const COLLISION = OUTCOMES.indexOf("collision");
const TO_ALL = -1;
const NO_ROW = -1;
/**
 * A reply this soon is an ACK and is not shown: IEEE 802.15.4-2020, 6.7.2, allows nothing else before it, and the turnaround time is 192
 * µs.
 */
const ACKNOWLEDGED_US = 200;
/** Per node; abstract links allow several at once. Our choice. */
const UNDER_WAY = 8;

export const numberOf = (what: What) => EVENTS.indexOf(what);

export interface Stretch {
  readonly fromUs: number;
  readonly untilUs: number;
}

export class Recording {
  /** End of the simulated time. */
  untilUs = 0;
  readonly alarms = new Alarms();
  readonly snapshots: Snapshots;
  /** Alarm explanations by node and onset. */
  readonly #stories = new Map<string, readonly string[]>();
  /** Transmissions. `became` indexes {@link OUTCOMES}: the outcome at the addressee, or the best one for a broadcast. */
  readonly frames = new Table({
    atUs: new Float64Array(),
    from: new Int32Array(),
    to: new Int32Array(),
    origin: new Int32Array(),
    became: new Uint8Array(),
    /** Row of the sender's previous transmission. */
    previous: new Int32Array(),
  });
  readonly losses = new Table({
    atUs: new Float64Array(),
    node: new Int32Array(),
    what: new Uint8Array(),
    /** −1 for a broadcast. */
    to: new Int32Array(),
  });
  /** Samples, publications and deliveries. */
  readonly events = new Table({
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
  #knowsOrigins = false;
  readonly #keepFromUs: number;
  readonly #rowsMax: number;
  #endUs = Infinity;
  /** Transmissions in total, and before the recorded window. */
  #sent = 0;
  #sentBefore = 0;
  readonly #lastFrame: Int32Array;
  /** Per node: end and destination of its last frame, and end of its last ACK. */
  readonly #lastEndUs: Float64Array;
  readonly #lastTo: Int32Array;
  readonly #acknowledgedUs: Float64Array;

  /** @param keepFromUs earlier traffic is counted but not recorded */
  constructor(nodes: number, durationUs: number, keepFromUs = 0, rowsMax = ROWS_MAX) {
    this.snapshots = new Snapshots(durationUs);
    this.#keepFromUs = keepFromUs;
    this.#rowsMax = rowsMax;
    this.#lastFrame = new Int32Array(nodes).fill(NO_ROW);
    this.#lastEndUs = new Float64Array(nodes).fill(Number.NEGATIVE_INFINITY);
    this.#lastTo = new Int32Array(nodes);
    this.#acknowledgedUs = new Float64Array(nodes).fill(Number.NEGATIVE_INFINITY);
  }

  /** The interval whose messages are recorded. */
  get stretch(): Stretch {
    return { fromUs: this.#keepFromUs, untilUs: Math.min(this.untilUs, this.#endUs) };
  }

  /** Whether an instant is recorded, or will be once it is simulated. */
  keeps(atUs: number): boolean {
    return atUs >= this.#keepFromUs && atUs < this.#endUs;
  }

  get isFull(): boolean {
    return this.#endUs < Infinity;
  }

  /** Appends the next chunk. */
  add(reel: Reel): void {
    const isKept = !this.isFull && reel.untilUs > this.#keepFromUs;
    this.#addFrames(reel, isKept);
    if (reel.untilUs <= this.#keepFromUs) this.#sentBefore = this.#sent;
    this.#addEvents(reel, isKept);
    for (const { node, beginUs, sentences } of reel.stories ?? []) this.#stories.set(`${node} ${beginUs}`, sentences);
    this.snapshots.add(reel, this.#sent);
    this.untilUs = reel.untilUs;
    const rows = Math.max(this.frames.length, this.events.length, this.losses.length);
    if (isKept && (rows >= this.#rowsMax || this.alarms.list.length >= ALARMS_MAX)) this.#endUs = reel.untilUs;
  }

  /** Why an alarm was detected or missed, if known yet. */
  storyOf({ node, beginUs }: { readonly node: number; readonly beginUs: number }): readonly string[] | undefined {
    return this.#stories.get(`${node} ${beginUs}`);
  }

  /** Cumulative number of transmissions at an instant. */
  sentAt(atUs: number): number {
    const { fromUs, untilUs } = this.stretch;
    if (atUs >= fromUs && atUs <= untilUs) return this.#sentBefore + this.frames.before(atUs);
    return Math.round(this.snapshots.between(atUs, "sent") ?? 0);
  }

  /** Cumulative number of tokens at an instant. */
  writtenAt(atUs: number): number {
    const after = this.#tokensUs.findIndex((tokenUs) => tokenUs > atUs);
    return after < 0 ? this.#tokensUs.length : after;
  }

  /** Whether a frame carries a reading; true for all if origins are unknown. */
  hasReading(frame: number): boolean {
    return !this.#knowsOrigins || this.frames.columns.origin[frame]! >= 0;
  }

  /** Time of the next reading sent or alarm onset; Infinity if none is recorded. */
  nextAfter(atUs: number): number {
    let message = this.frames.before(atUs + 1);
    while (message < this.frames.length && !this.hasReading(message)) message++;
    const messageUs = message < this.frames.length ? this.frames.columns.atUs[message]! : Infinity;
    return Math.min(messageUs, this.alarms.list.find(({ beginUs }) => beginUs > atUs)?.beginUs ?? Infinity);
  }

  #addFrames({ frames, outcomes }: Reel, isKept: boolean): void {
    let next = 0;
    for (let i = 0; i < frames.length; i += FRAME.length) {
      for (; isKept && next < outcomes.length && outcomes[next]! <= frames[i]!; next += OUTCOME.length)
        this.#addOutcome(outcomes, next);
      if (this.#isAcknowledgement(frames, i)) continue;
      this.#sent++;
      if (isKept) this.#addFrame(frames, i);
    }
    for (; isKept && next < outcomes.length; next += OUTCOME.length) this.#addOutcome(outcomes, next);
  }

  #isAcknowledgement(frames: Float64Array, at: number): boolean {
    const atUs = frames[at]!;
    const endUs = atUs + frames[at + 1]!;
    const from = frames[at + 2]!;
    const to = frames[at + 3]!;
    const isAnswer = to !== TO_ALL && this.#lastTo[to] === from && atUs - this.#lastEndUs[to]! <= ACKNOWLEDGED_US;
    if (isAnswer && atUs >= this.#lastEndUs[to]!) {
      this.#acknowledgedUs[from] = endUs;
      return true;
    }
    this.#lastEndUs[from] = endUs;
    this.#lastTo[from] = to;
    return false;
  }

  #addFrame(frames: Float64Array, at: number): void {
    const row = this.frames.add();
    const { columns } = this.frames;
    const from = frames[at + 2]!;
    columns.atUs[row] = frames[at]!;
    columns.from[row] = from;
    columns.to[row] = frames[at + 3]!;
    columns.origin[row] = frames[at + 5]!;
    this.#knowsOrigins ||= frames[at + 5]! >= 0;
    if (this.hasReading(row)) this.has.readings = true;
    else this.has.others = true;
    columns.became[row] = UNKNOWN;
    columns.previous[row] = this.#lastFrame[from]!;
    this.#lastFrame[from] = row;
  }

  #addOutcome(outcomes: Float64Array, at: number): void {
    const atUs = outcomes[at]!;
    const receiver = outcomes[at + 1]!;
    const from = outcomes[at + 2]!;
    const what = outcomes[at + 3]!;
    // Skip the outcome of an ACK, which coincides with its end.
    if (Math.abs(atUs - this.#acknowledgedUs[from]!) <= 1) return;
    let isCopy = false;
    if (receiver !== from) {
      const row = this.#frameFor(from, receiver, atUs);
      if (row === NO_ROW) return;
      const { to, became } = this.frames.columns;
      const isForAll = to[row] === TO_ALL;
      isCopy = isForAll;
      if (!isForAll || became[row] !== RECEIVED) became[row] = what;
      // A broadcast counts as lost only in a collision, not at sleeping or distant nodes.
      if (what === RECEIVED || (isForAll && what !== COLLISION)) return;
    }
    const loss = this.losses.add();
    const { columns } = this.losses;
    columns.atUs[loss] = atUs;
    columns.node[loss] = receiver;
    columns.what[loss] = what;
    columns.to[loss] = isCopy ? TO_ALL : receiver;
  }

  /**
   * Finds the transmission that an outcome belongs to. On a radio it is the sender's last; on abstract links, earlier ones may still be in
   * flight.
   */
  #frameFor(from: number, receiver: number, atUs: number): number {
    const { columns } = this.frames;
    let row = this.#lastFrame[from]!;
    for (let tries = 0; row !== NO_ROW && tries < UNDER_WAY; tries++, row = columns.previous[row]!) {
      const to = columns.to[row]!;
      const isOpen = tries === 0 || columns.became[row] === UNKNOWN;
      if (isOpen && (to === TO_ALL || to === receiver) && columns.atUs[row]! <= atUs) return row;
    }
    return NO_ROW;
  }

  #addEvents({ events }: Reel, isKept: boolean): void {
    for (let i = 0; i < events.length; i += EVENT.length) {
      const atUs = events[i]!;
      const node = events[i + 1]!;
      const what = events[i + 2]!;
      const value = events[i + 3]!;
      if (EVENTS[what] === "token") {
        this.#tokensUs.push(atUs);
        continue;
      }
      if (this.#isOfAlarm(EVENTS[what]!, node, atUs, value) || !isKept) continue;
      const row = this.events.add();
      const { columns } = this.events;
      columns.atUs[row] = atUs;
      columns.node[row] = node;
      columns.what[row] = what;
      columns.value[row] = value;
      columns.origin[row] = events[i + 4]!;
    }
  }

  #isOfAlarm(what: What, node: number, atUs: number, value: number): boolean {
    if (what === "alarm begins") this.alarms.begin(node, atUs, value);
    else if (what === "alarm ends") this.alarms.end(node, atUs);
    else if (what === "heard") this.alarms.decide(node, value, "heardUs", atUs);
    else if (what === "missed") this.alarms.decide(node, value, "missedUs", atUs);
    else return false;
    return true;
  }
}
