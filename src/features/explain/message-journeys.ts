/**
 * Follows a node's messages through a trace. Every trace row names the earlier row that caused it, so one forward pass suffices: a
 * publication starts a journey, and every later row inherits the journey of its cause, unless it is a frame that does not carry the
 * message (a reply, an acknowledgement, a ping).
 */
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { MILLIONTHS, NODE_KINDS, RULE_KINDS } from "../../../sim/trace/message-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";

/** The destination of a broadcast frame. */
export const BROADCAST = -1;
/** A frame queued later than this after a message is taken for a ping or beacon, unless it repeats an earlier frame. Our choice. */
export const MAX_MESSAGE_AGE_US = 60e6;

/** The rule that a message leaves by each call, as kinds of row. */
export const RULE_ENTRIES: ReadonlyMap<string, string> = new Map([
  [RULE_KINDS.send, RULE_KINDS.outgoing],
  [RULE_KINDS.accept, RULE_KINDS.incoming],
]);

/** Everything that happened to one message, or to a batch of messages published together. */
export interface Journey {
  readonly publishedUs: number;
  /** Ordinals of the samples that it carries. */
  readonly samples: number[];
  readonly transfers: Transfer[];
  /** Protocol counters that nodes incremented while handling it, such as "ttl-expired". */
  readonly counterEvents: CounterEvent[];
  /** The first delivery to each node's application. */
  readonly deliveries: Map<number, { readonly atUs: number; readonly row: number }>;
  /** The first reception at each node, in time order. The origin comes first, with 0 hops and no previous hop, unless a broker has sent the message on: then they start there. */
  readonly receptions: Map<number, { readonly previousHop?: number; readonly atUs: number; readonly hops: number }>;
}

/** One frame on one hop, with its link-layer retries. */
export interface Transfer {
  readonly from: number;
  /** A node, or {@link BROADCAST}. */
  readonly to: number;
  readonly bytes: number;
  transmissions: number;
  /** In time order. */
  readonly outcomes: Outcome[];
}

/** What became of a transmission at a receiver, or at the sender if it gave up or never transmitted. */
export interface Outcome {
  readonly atUs: number;
  readonly node: number;
  /** "received", "collision", "queue-full" … */
  readonly kind: string;
  readonly row: number;
}

export interface CounterEvent {
  readonly atUs: number;
  readonly node: number;
  readonly counter: string;
  /** The value that the node tested and its threshold, if the counter records them. */
  readonly amount: number;
  readonly limit: number;
}

interface JourneyQuery {
  /** The origin of the journeys. */
  readonly node: number;
  /** Journeys that start in this interval are followed until its end. */
  readonly fromUs: number;
  readonly untilUs: number;
  /** The destinations of the messages. */
  readonly sinks: ReadonlySet<number>;
  /** The nodes at which a message for another node may turn back. */
  readonly brokers?: ReadonlySet<number>;
  /** What starts a journey: a published message (the default), or a unicast frame that the node originated and each reply. */
  readonly startsAt?: "message" | "frame";
}

/** Returns a node's journeys in the order in which they started. */
export function traceJourneys(trace: Trace, query: JourneyQuery): readonly Journey[] {
  const { node: origin, sinks, startsAt = "message" } = query;
  const firstRow = trace.firstFrom(query.fromUs);
  const endRow = trace.firstFrom(query.untilUs);
  const journeys: Journey[] = [];
  const journeyByMessage = new Map<number, Journey>();
  const transferByQueuedRow = new Map<number, Transfer>();
  /** The journeys in the frame that a rule has sent last, and those of each transfer. */
  let batch: { readonly row: number; readonly journeys: Journey[] } | undefined;
  const journeysByTransfer = new Map<Transfer, readonly Journey[]>();
  /** The frames that a node queues for one receiver at one instant are the fragments of a packet. */
  const packetByTransfer = new Map<Transfer, string>();
  /** Indexed by `row - firstRow`. */
  const journeyByRow: (Journey | undefined)[] = [];
  for (let row = firstRow; row < endRow; row++) journeyByRow.push(recordRow(row));
  for (const journey of journeys) dropPartialReceptions(journey, packetByTransfer);
  return journeys;

  /** Adds a row to its journey, and returns the journey that the row's effects inherit. */
  function recordRow(row: number): Journey | undefined {
    const cause = trace.causeOf(row);
    const inherited = cause < firstRow ? undefined : journeyByRow[cause - firstRow];
    const { name, group } = trace.kinds[trace.kindOf(row)];
    if (group === "message" && startsAt === "message") {
      if (name === NODE_KINDS.published) return recordPublication(row, inherited);
      if (name !== NODE_KINDS.delivered) return recordRuleStep(row, name);
      recordDelivery(row);
    } else if (group === "frame" && name === FRAME_KINDS.queued) {
      const journey = startsAt === "frame" && startsExchange(row, inherited) ? startJourney(row) : inherited;
      return journey && recordQueuedFrame(row, journey);
    } else if (group === "frame") {
      return inherited && recordTransmission(row, name, inherited);
    } else if (group === "node") inherited?.counterEvents.push(readCounterEvent(trace, row));
    return inherited;
  }

  function startJourney(row: number): Journey {
    const { timeUs: publishedUs, node } = trace.row(row);
    const receptions = new Map([[node, { atUs: publishedUs, hops: 0 }]]);
    journeys.push({ publishedUs, samples: [], transfers: [], counterEvents: [], deliveries: new Map(), receptions });
    return journeys.at(-1)!;
  }

  /** A publication caused by another one at the same instant joins its batch. */
  function recordPublication(row: number, inherited: Journey | undefined): Journey | undefined {
    const { node, timeUs, kind, cause, about: message, a: sample } = trace.row(row);
    if (node !== origin) return undefined;
    const isBatched = inherited !== undefined && trace.kindOf(cause) === kind && trace.row(cause).timeUs === timeUs;
    const journey = isBatched ? inherited : startJourney(row);
    journey.samples.push(sample);
    journeyByMessage.set(message, journey);
    return journey;
  }

  /** Matched by message and not by cause, since a broker or a stream may deliver it during another message's journey. */
  function recordDelivery(row: number): void {
    const { node, timeUs: atUs, about: message } = trace.row(row);
    const deliveries = journeyByMessage.get(message)?.deliveries;
    if (deliveries?.has(node) === false) deliveries.set(node, { atUs, row });
  }

  /** A message that enters a rule counts as dropped there, until the rule passes it on. */
  function recordRuleStep(row: number, kind: string): Journey | undefined {
    const { node, about: message, a: position } = trace.row(row);
    const journey = journeyByMessage.get(message);
    const events = journey?.counterEvents ?? [];
    const rule = RULE_ENTRIES.get(kind);
    if (rule === undefined) {
      events.push(readCounterEvent(trace, row));
      return journey;
    }
    const entry = events.findLastIndex((event) => event.node === node && event.counter === rule);
    if (entry >= 0) events.splice(entry, 1);
    if (kind === RULE_KINDS.accept) return journey;
    batch = { row, journeys: (position > 0 && batch?.journeys) || [] };
    if (journey) batch.journeys.push(journey);
    return batch.journeys[0];
  }

  /** Whether a frame is the node's own or answers one. Any other frame that a frame caused is being forwarded. */
  function startsExchange(row: number, inherited: Journey | undefined): boolean {
    const { node, cause, about: to } = trace.row(row);
    if (inherited !== undefined) return inherited.receptions.get(node)?.previousHop === to;
    if (node !== origin || to === BROADCAST) return false;
    return cause === NO_ROW || trace.kinds[trace.kindOf(cause)].group !== "frame";
  }

  /** Starts a transfer; returns `undefined` if the frame does not carry the message. */
  function recordQueuedFrame(row: number, journey: Journey): Journey | undefined {
    const { node: from, timeUs, cause, about: to, a: bytes } = trace.row(row);
    const sentByRule = batch?.row === cause ? batch.journeys : undefined;
    const { previousHop, hops } = journey.receptions.get(from) ?? {};
    // Only its label tells a broker's PUBLISH from its replies, which may take the same link.
    const isTurn =
      query.brokers?.has(from) && previousHop !== undefined && trace.labelOf(row)?.text?.includes("PUBLISH");
    if (isTurn && journey.receptions.keys().next().value !== from) {
      // The way down may pass the nodes of the way up again.
      for (const node of journey.receptions.keys()) if (node !== from) journey.receptions.delete(node);
      journey.transfers.length = 0;
    }
    const isReply = !isTurn && to !== BROADCAST && ((sinks.has(from) && hops !== 0) || previousHop === to);
    const isOld = !sentByRule && timeUs - journey.publishedUs > MAX_MESSAGE_AGE_US;
    if (isReply || (isOld && !isTurn && !journey.transfers.some((earlier) => earlier.bytes === bytes)))
      return undefined;
    const transfer = { from, to, bytes, transmissions: 0, outcomes: [] };
    transferByQueuedRow.set(row, transfer);
    packetByTransfer.set(transfer, `${from} ${to} ${timeUs}`);
    journeysByTransfer.set(transfer, sentByRule ?? [journey]);
    for (const { transfers } of sentByRule ?? [journey]) transfers.push(transfer);
    return journey;
  }

  /** Adds a transmission or its outcome to its transfer; returns `undefined` for an acknowledgement, which has another sender. */
  function recordTransmission(row: number, kind: string, journey: Journey): Journey | undefined {
    const { node, timeUs: atUs, cause, about: peer } = trace.row(row);
    const isOutcome = kind !== FRAME_KINDS.onAir && kind !== FRAME_KINDS.copies;
    const sender = isOutcome ? peer : node;
    const transfer = findTransfer(cause);
    if (transfer?.from !== sender) return undefined;
    if (kind === FRAME_KINDS.onAir) transfer.transmissions++;
    const isOverheard = transfer.to !== BROADCAST && node !== transfer.to && node !== sender;
    if (!isOutcome || isOverheard) return journey;
    transfer.outcomes.push({ atUs, node, kind, row });
    for (const { receptions } of journeysByTransfer.get(transfer)!)
      if (kind === "received" && !receptions.has(node))
        receptions.set(node, { previousHop: sender, atUs, hops: (receptions.get(sender)?.hops ?? 0) + 1 });
    return journey;
  }

  /** Finds the transfer of the most recently queued frame among a row and its causes. */
  function findTransfer(row: number): Transfer | undefined {
    while (row >= firstRow && !transferByQueuedRow.has(row)) row = trace.causeOf(row);
    return transferByQueuedRow.get(row);
  }
}

/** A message has not reached a node that heard only some fragments of each copy, and did nothing with it. */
function dropPartialReceptions(journey: Journey, packetByTransfer: ReadonlyMap<Transfer, string>): void {
  const { transfers, receptions, deliveries, counterEvents } = journey;
  const reached = new Set([
    ...deliveries.keys(),
    ...transfers.map(({ from }) => from),
    ...counterEvents.map(({ node }) => node),
  ]);
  for (const fragments of Map.groupBy(transfers, (transfer) => packetByTransfer.get(transfer)).values()) {
    const heard = fragments.map(({ outcomes }) =>
      outcomes.flatMap(({ kind, node }) => (kind === "received" ? node : [])),
    );
    for (const node of heard[0]) if (heard.every((nodes) => nodes.includes(node))) reached.add(node);
  }
  for (const node of [...receptions.keys()].slice(1)) if (!reached.has(node)) receptions.delete(node);
}

/** Decodes a row of the trace group "node". */
export function readCounterEvent(trace: Trace, row: number): CounterEvent {
  const { timeUs: atUs, node, kind, a: amount, b: limit } = trace.row(row);
  return { atUs, node, counter: trace.kinds[kind].name, amount: amount / MILLIONTHS, limit: limit / MILLIONTHS };
}
