/** Follows a node's messages through a trace, collecting the frames, losses and drops they cause. */
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { MILLIONTHS, NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import type { Trace, TraceRow } from "../../../sim/trace/trace.ts";
import { NO_ROW } from "../../../sim/trace/trace.ts";

/** One unicast or broadcast frame, with its retries. */
export interface Transfer {
  readonly from: number;
  /** −1: broadcast. */
  readonly to: number;
  readonly bytes: number;
  /** Number of transmissions. */
  tries: number;
  /** In chronological order. Recorded at the sender if it gave up or never transmitted. */
  readonly outcomes: Outcome[];
}

export interface Outcome {
  readonly atUs: number;
  readonly node: number;
  /** Frame outcome kind. */
  readonly what: string;
  readonly row: number;
}

/** A counter event that a node recorded for the message. */
export interface CounterEvent {
  readonly atUs: number;
  readonly node: number;
  readonly counter: string;
  readonly amount: number;
  readonly limit: number;
}

/** The path of one message, or of several sent together. */
export interface Journey {
  readonly publishedUs: number;
  /** Ordinals of the samples it carries. */
  readonly samples: number[];
  readonly transfers: Transfer[];
  readonly noted: CounterEvent[];
  /** First delivery at each node, with its trace row. */
  readonly delivered: Map<number, { readonly atUs: number; readonly row: number }>;
  /** Previous hop of each node that has the message; none for the origin. */
  readonly holders: Map<number, Holder>;
}

interface Holder {
  readonly from: number;
  readonly atUs: number;
  readonly hops: number;
}

const NONE = -1;
/**
 * A frame caused later than this carries the message only if its length matches an earlier one; otherwise it is a ping or beacon. Our
 * choice, µs.
 */
const AGE_MAX_US = 60e6;

/** Selects the messages that a node published in an interval; they are followed to its end. */
export interface JourneyQuery {
  readonly node: number;
  readonly fromUs: number;
  readonly untilUs: number;
  /** Destination nodes; frames from them are replies. */
  readonly listeners: ReadonlySet<number>;
  /** Follow the unicast frames that the node originated, instead of messages. */
  readonly isOfFrames?: boolean;
}

export function traceJourneys(trace: Trace, query: JourneyQuery): readonly Journey[] {
  return new JourneyTracer(trace, query).journeys;
}

class JourneyTracer {
  readonly journeys: Journey[] = [];
  readonly #trace: Trace;
  readonly #query: JourneyQuery;
  readonly #firstRow: number;
  readonly #publishedKind: number;
  readonly #deliveredKind: number;
  /** Row kind that starts a journey when following frames; otherwise −1. */
  readonly #queuedKind: number;
  readonly #byMessage = new Map<number, Journey>();
  /** Journey index per row, or −1. */
  readonly #journeyByRow: Int32Array;
  /** Transfers by the row that queued the frame. */
  readonly #transfers = new Map<number, Transfer>();

  constructor(trace: Trace, query: JourneyQuery) {
    this.#trace = trace;
    this.#query = query;
    this.#firstRow = trace.firstFrom(query.fromUs);
    this.#publishedKind = trace.kind(NODE_KINDS.published, "message");
    this.#deliveredKind = trace.kind(NODE_KINDS.delivered, "message");
    this.#queuedKind = query.isOfFrames === true ? trace.kind(FRAME_KINDS.queued, "frame") : -1;
    const end = trace.firstFrom(query.untilUs);
    this.#journeyByRow = new Int32Array(Math.max(0, end - this.#firstRow)).fill(NONE);
    for (let row = this.#firstRow; row < end; row++) this.#journeyByRow[row - this.#firstRow] = this.#processRow(row);
  }

  /** @returns index of the journey to which the row's effects belong */
  #processRow(row: number): number {
    const cause = this.#trace.causeOf(row);
    const kind = this.#trace.kindOf(row);
    const journeyIndex = cause < this.#firstRow ? NONE : this.#journeyByRow[cause - this.#firstRow]!;
    // Most rows are about other messages.
    if (
      journeyIndex === NONE &&
      kind !== this.#publishedKind &&
      kind !== this.#deliveredKind &&
      kind !== this.#queuedKind
    )
      return NONE;
    const one = this.#trace.row(row);
    if (journeyIndex === NONE && kind === this.#queuedKind) return this.#beginFrame(one, row);
    if (kind === this.#publishedKind) return this.#queuedKind < 0 ? this.#begin(one, journeyIndex) : journeyIndex;
    const { name, group } = this.#trace.kinds[kind]!;
    if (kind === this.#deliveredKind) {
      const delivered = this.#byMessage.get(one.about)?.delivered;
      if (delivered?.has(one.node) === false) delivered.set(one.node, { atUs: one.timeUs, row });
      return journeyIndex;
    }
    const journey = this.journeys[journeyIndex]!;
    if (group === "frame") return this.#frame(one, row, name, journey) ? journeyIndex : NONE;
    if (group === "node") {
      const { timeUs: atUs, node, a, b } = one;
      journey.noted.push({ atUs, node, counter: name, amount: a / MILLIONTHS, limit: b / MILLIONTHS });
    }
    return journeyIndex;
  }

  #begin({ node, timeUs, a, cause, about }: TraceRow, journeyIndex: number): number {
    if (node !== this.#query.node) return NONE;
    const before = cause === NO_ROW ? undefined : this.#trace.row(cause);
    const isBatched = before?.timeUs === timeUs && before.kind === this.#publishedKind;
    if (isBatched && journeyIndex !== NONE) {
      const journey = this.journeys[journeyIndex]!;
      journey.samples.push(a);
      this.#byMessage.set(about, journey);
      return journeyIndex;
    }
    const holders = new Map([[node, { from: NONE, atUs: timeUs, hops: 0 }]]);
    const journey = { publishedUs: timeUs, samples: [a], transfers: [], noted: [], delivered: new Map(), holders };
    this.#byMessage.set(about, journey);
    return this.journeys.push(journey) - 1;
  }

  /** Replies and forwarded frames do not start a journey. */
  #beginFrame(one: TraceRow, row: number): number {
    const { node, about, cause, timeUs } = one;
    if (node !== this.#query.node || about === NONE) return NONE;
    if (cause !== NO_ROW && this.#trace.kinds[this.#trace.kindOf(cause)]!.group === "frame") return NONE;
    const holders = new Map([[node, { from: NONE, atUs: timeUs, hops: 0 }]]);
    const journey = { publishedUs: timeUs, samples: [], transfers: [], noted: [], delivered: new Map(), holders };
    this.#frame(one, row, FRAME_KINDS.queued, journey);
    return this.journeys.push(journey) - 1;
  }

  /** @returns whether the frame carries the message */
  #frame(one: TraceRow, row: number, kind: string, journey: Journey): boolean {
    const { node, about, cause } = one;
    if (kind === FRAME_KINDS.queued) {
      // A frame back to the previous hop is a reply.
      const isReply = this.#query.listeners.has(node) || journey.holders.get(node)?.from === about;
      if (isReply && about !== NONE) return false;
      const isOld = one.timeUs - journey.publishedUs > AGE_MAX_US;
      if (isOld && !journey.transfers.some(({ bytes }) => bytes === one.a)) return false;
      const transfer = { from: node, to: about, bytes: one.a, tries: 0, outcomes: [] };
      this.#transfers.set(row, transfer);
      journey.transfers.push(transfer);
      return true;
    }
    const sent = this.#transferOf(cause);
    const isSending = kind === FRAME_KINDS.onAir || kind === FRAME_KINDS.copies;
    // An acknowledgement is caused by another node's frame.
    if (sent === undefined || sent.from !== (isSending ? node : about)) return false;
    if (kind === FRAME_KINDS.onAir) sent.tries++;
    else if (!isSending) this.#outcome(sent, one, row, kind, journey);
    return true;
  }

  #outcome(transfer: Transfer, { node, timeUs: atUs }: TraceRow, row: number, what: string, journey: Journey): void {
    // Ignore nodes that only overhear the frame.
    if (transfer.to !== NONE && node !== transfer.to && node !== transfer.from) return;
    transfer.outcomes.push({ atUs, node, what, row });
    if (what !== "received" || journey.holders.has(node)) return;
    const hops = (journey.holders.get(transfer.from)?.hops ?? 0) + 1;
    journey.holders.set(node, { from: transfer.from, atUs, hops });
  }

  /** Finds the transfer of the most recently queued frame in a row's cause chain. */
  #transferOf(row: number): Transfer | undefined {
    for (let at = row; at >= this.#firstRow; at = this.#trace.row(at).cause) {
      const transfer = this.#transfers.get(at);
      if (transfer !== undefined) return transfer;
    }
    return undefined;
  }
}

// Time that a message spent waiting at one node.

export interface Wait {
  readonly node: number;
  readonly fromUs: number;
  readonly waitedUs: number;
  /** Destination of the frame, if it waited in the transmit queue. */
  readonly to: number | undefined;
}

/** Arrival event of a frame delayed by a fault. */
const DELAYED_FRAME_EVENT = "late frame";

/**
 * Finds the longest wait in a delivery's cause chain, and the total delay added by faults, µs.
 * @param row the delivery
 * @param fromUs publication time
 */
export function analyzeDelays(
  trace: Trace,
  row: number,
  fromUs: number,
): { slowest: Wait | undefined; lateUs: number } {
  let slowest: Wait | undefined;
  let lateUs = 0;
  let after = trace.row(row);
  while (after.cause >= 0 && after.timeUs > fromUs) {
    const before = trace.row(after.cause);
    const beganUs = Math.max(before.timeUs, fromUs);
    const waitedUs = after.timeUs - beganUs;
    const [what, then] = [trace.kinds[before.kind]!.name, trace.kinds[after.kind]!.name];
    if (then === DELAYED_FRAME_EVENT) lateUs += waitedUs;
    if (waitedUs > (slowest?.waitedUs ?? 0)) {
      const isHeld = what === FRAME_KINDS.queued && then === FRAME_KINDS.onAir && before.about >= 0;
      slowest = { node: before.node, fromUs: beganUs, waitedUs, to: isHeld ? before.about : undefined };
    }
    after = before;
  }
  return { slowest, lateUs };
}
