/** Explains where and why an undelivered message was lost. */

import { formatRoundedDuration } from "../../../models/base/durations.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { NODE_KINDS, RULE_KINDS } from "../../../sim/trace/message-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";
import { formatFigure, formatTimes } from "../../run/text/text-format.ts";
import { hasDelayFault, hasFault } from "./active-faults.ts";
import {
  type Cause,
  describeLossReasons,
  embedCause,
  explainBrokerStall,
  explainStall,
  furthestLoss,
  isLostToDistance,
  type LossContext,
  limitSentences,
  mostFrequent,
  nodesInRange,
} from "./frame-losses.ts";
import {
  BROADCAST,
  type CounterEvent,
  type Journey,
  RULE_ENTRIES,
  readCounterEvent,
  type Transfer,
} from "./message-journeys.ts";

/** Text that continues "Its message of 12:03 …". */
interface DeliveryFailure extends Cause {
  /** Equal for messages that failed the same way at different times. */
  readonly groupKey: string;
}

/** Shorter durations are not mentioned, µs. Our choice. */
const MIN_REPORTED_US = 1e6;
/** Maximum number of nodes named for not forwarding a message. Our choice. */
const MAX_DROPS_SHOWN = 2;

/** Counters of messages dropped from a full queue. */
const OVERFLOW_COUNTERS: ReadonlySet<string> = new Set(["overflow", "crowded-out"]);

/** Other reasons for a drop, by counter name: "node-7 did not forward it, since …". */
const DROP_REASONS: { readonly [counter: string]: (event: CounterEvent) => string } = {
  "not-accepted": ({ amount, limit }) => `its filter found ${formatFigure(amount)} < ${formatFigure(limit)}`,
  suppressed: ({ amount, limit }) =>
    limit > 0
      ? `it had seen a similar message: ${formatFigure(amount)} < ${formatFigure(limit)}`
      : "it had seen a similar message",
  withheld: () => "its forwarding rule suppressed it",
  [RULE_KINDS.outgoing]: () => "its rule outgoing dropped it or still held it",
  [RULE_KINDS.incoming]: () => "its rule incoming dropped it or still held it",
  "ttl-expired": () => "its hop limit was reached",
  "not-routed": () => "it had no route",
  "not-joined": () => "it had not joined its network yet",
  "too-long": () => "it does not fit into a packet",
  "hop-limit": () => "its hop limit was reached",
  "not-reassembled": () => "it had no buffer for its fragments, or had given them up",
  "gateway-down": () => "the gateway that it was addressed to was down",
  "no-keys": () => "it lacked the DTLS keys",
  "unknown-client": () => "it had no session for the sender",
  "session-lost": () => "its session had ended",
  malformed: () => "it could not decode it",
  "not-aligned": () => "it was not yet aligned with the sender",
};

/** Events in which a node decides whether to send a sample. */
const SAMPLE_EVENTS: ReadonlySet<string> = new Set(["sample", "decision", "work done"]);

/** Maximum sentences about lost messages. Our choice. */
const MAX_OUTCOMES = 4;

/** One sentence for each way in which these messages failed. */
export function describeFailures(lost: readonly Journey[], context: LossContext, when: TimePhrases): readonly Cause[] {
  const failures = lost.map((journey) => ({
    sent: `sent ${when.at(journey.publishedUs)}`,
    ...explainDeliveryFailure(journey, context),
  }));
  const sentences = Array.from(Map.groupBy(failures, ({ groupKey }) => groupKey).values(), ([first, ...others]) => {
    const othersText = others.length === 1 ? `the one ${others[0].sent}` : `${others.length} others`;
    const also = others.length === 0 ? "" : ` The same happened to ${othersText}.`;
    return embedCause(`Its message ${first.sent} `, first, `.${also}`);
  });
  return limitSentences(sentences, MAX_OUTCOMES, "more had other outcomes");
}

export function explainDeliveryFailure(journey: Journey, context: LossContext): DeliveryFailure {
  const floods = journey.transfers.filter(({ to }) => to === BROADCAST);
  const lost = floods.length > 0 ? undefined : furthestLoss(journey);
  if (lost !== undefined) return describeLoss(lost, journey, context);
  const cause = floods.length > 0 ? describeFloodEnd(journey, floods, context) : describeUnicastEnd(journey, context);
  return { groupKey: cause.text, ...cause };
}

/** For a unicast message that was not lost on a link. A text that names a time comes with its own key. */
function describeUnicastEnd(journey: Journey, context: LossContext): Cause | DeliveryFailure {
  const { names, trace, untilUs } = context;
  const later = ` ${formatRoundedDuration(Math.min(trace.stoppedUs ?? untilUs, untilUs) - journey.publishedUs)} later`;
  const [origin] = journey.receptions.keys();
  const [node, { hops, atUs }] = [...journey.receptions].reduce((best, reception) =>
    reception[1].hops > best[1].hops ? reception : best,
  );
  const drop = findDrops(journey, context).find((drop) => drop.node === node);
  if (drop !== undefined) return embedCause(`ended at ${names[node]}, since `, drop);
  const unwanted = journey.counterEvents.find(({ counter }) => counter === "no-subscriber");
  if (unwanted !== undefined) {
    const restart = context.hasRestarted?.(unwanted.node, unwanted.atUs)
      ? " The broker had restarted, which a client that only receives notices at its next keep-alive (keepAlive)"
      : "";
    const text = `ended at ${names[unwanted.node]}, since its destination had no subscription or connection there`;
    return { text: restart === "" ? text : `${text}.${restart}` };
  }
  const waiting = journey.transfers.find(({ from, outcomes }) => from === node && outcomes.length === 0);
  const isWaiting = waiting !== undefined;
  const downUs = isWaiting ? findDeathUs(trace, node, atUs, untilUs) : undefined;
  if (downUs !== undefined) return { text: `was in the transmit queue of ${names[node]} when that went down` };
  const hold = waiting?.transmissions === 0 ? context.explainHold?.(node, waiting.to) : undefined;
  if (hold !== undefined) return { text: `still waited at ${names[node]}${later}, since ${hold}`, groupKey: hold };
  if (hops > 0) {
    if (hasDelayFault(context.faults, node, atUs)) return { text: `reached ${names[node]}, where a fault delayed it` };
    if (isWaiting) return { text: `reached ${names[node]}, but got no further${later}`, groupKey: `waiting ${node}` };
    if (context.sinks.has(node) && context.hasLostState(node, atUs))
      return { text: `reached ${names[node]}, which had been restarted and had lost its state for ${names[origin]}` };
    const stall = explainBrokerStall(node, atUs, context);
    if (stall !== undefined) return embedCause(`waited at ${names[node]}, since `, stall);
    return { text: `reached ${names[node]}; what happened to it there is not known${clockFaultNote(node, context)}` };
  }
  const stall = isWaiting ? undefined : explainStall(node, journey.publishedUs, context);
  if (stall !== undefined) return embedCause(`waited at ${names[node]}, since `, stall);
  return {
    text: `had not left ${names[node]}${later}; why is not known${clockFaultNote(node, context)}`,
    groupKey: `unsent ${node}`,
  };
}

/** Mentions a clock fault that may account for an unknown cause. */
function clockFaultNote(node: number, { faults, untilUs, names }: LossContext): string {
  return hasFault(faults, "clock", node, untilUs) ? `, but ${names[node]} had a clock fault` : "";
}

function describeLoss(
  { from, to, transmissions, outcomes }: Transfer,
  { publishedUs }: Journey,
  context: LossContext,
): DeliveryFailure {
  const { names } = context;
  const why = describeLossReasons(outcomes, from, context);
  if (transmissions === 0) {
    const cause = embedCause(`never left ${names[from]}: `, why);
    return { ...cause, groupKey: cause.text };
  }
  const way = `on the way from ${names[from]} to ${names[to] ?? "its neighbours"}`;
  const firstUs = outcomes[0].atUs;
  const lastUs = outcomes.at(-1)!.atUs;
  const later = firstUs - publishedUs < MIN_REPORTED_US ? "" : ` ${formatRoundedDuration(firstUs - publishedUs)} later`;
  const within = lastUs - firstUs < MIN_REPORTED_US ? "" : ` within ${formatRoundedDuration(lastUs - firstUs)}`;
  const attemptsText = transmissions > 1 ? `, ${formatTimes(transmissions)}${within}` : "";
  const moved = isLostToDistance(outcomes) ? context.describeMovement?.(from, to, lastUs) : undefined;
  const cause = embedCause(`was lost${later} ${way}${attemptsText}: `, why, moved && `; ${moved}`);
  return { ...cause, groupKey: `${way}: ${why.text}` };
}

/** For a flooded message. */
function describeFloodEnd(
  journey: Journey,
  floods: readonly Transfer[],
  context: LossContext,
): Cause | DeliveryFailure {
  const { names, sinks } = context;
  const reached = [...journey.receptions.keys()].filter((node) => journey.receptions.get(node)!.hops > 0);
  const drops = findDrops(journey, context);
  const sinkDrop = drops.find(({ node }) => sinks.has(node));
  if (sinkDrop !== undefined)
    return embedCause(`reached ${names[sinkDrop.node]}, which did not accept it, since `, sinkDrop);
  const reachedSink = reached.find((node) => sinks.has(node));
  if (reachedSink !== undefined)
    return { text: `reached ${names[reachedSink]}, which rejected it for an unknown reason` };
  const [{ from }] = floods as [Transfer];
  const moved = reached.length === 0 ? context.describeMovement?.(from, BROADCAST, journey.publishedUs) : undefined;
  if (moved !== undefined && floods.every(({ outcomes }) => isLostToDistance(outcomes)))
    return { text: `reached no node: ${moved}`, groupKey: `moved ${from}` };
  // The medium has the links of time 0.
  if (reached.length === 0 && moved === undefined && nodesInRange(context.medium, from).length === 0)
    return { text: `reached no node: none is in range of ${names[from]}` };
  const forwarderCount = new Set(floods.map((flood) => flood.from)).size - 1;
  const forwardersText = forwarderCount === 0 ? "none" : forwarderCount.toLocaleString("en");
  const extent =
    reached.length === 0
      ? "reached no node"
      : `reached ${formatNameList(reached.map((node) => names[node]))}, of which ${forwardersText} forwarded it`;
  const lost = floods.flatMap((flood) => flood.outcomes.map((outcome) => ({ ...outcome, from: flood.from })));
  const sinkLosses = lost.filter(({ node, kind }) => sinks.has(node) && kind !== "received");
  // Being out of range is a cause only if the flood reached no node.
  const otherLosses = lost.filter(
    ({ node, kind }) =>
      kind !== "received" && !journey.receptions.has(node) && (reached.length === 0 || kind !== "below-sensitivity"),
  );
  const isLostAtSink = sinkLosses.length > 0;
  const losses = isLostAtSink ? sinkLosses.slice(-MAX_DROPS_SHOWN) : otherLosses.slice(-1);
  const unsent = lost.filter(({ node, from }) => node === from).slice(-1);
  const causes = [
    ...unsent.map((loss) => describeLossReasons([loss], loss.from, context)),
    ...losses.map((loss, i) => {
      const receiver = losses[i - 1]?.node === loss.node ? "nor" : `${names[loss.node]} did not hear`;
      return embedCause(`${receiver} ${names[loss.from]}: `, describeLossReasons([loss], loss.from, context));
    }),
    ...drops
      .slice(0, isLostAtSink ? 0 : MAX_DROPS_SHOWN)
      .map((drop) => embedCause(`${names[drop.node]} did not forward it, since `, drop)),
  ];
  if (causes.length === 0) {
    const delayedAt = reached.find((node) => hasDelayFault(context.faults, node, journey.receptions.get(node)!.atUs));
    const why =
      delayedAt === undefined
        ? "it went no further, for an unknown reason"
        : `a fault delayed it at ${names[delayedAt]}`;
    return { text: `${extent}; ${why}` };
  }
  return {
    text: [extent, ...causes.map(({ text }) => text)].join("; "),
    fullQueues: causes.flatMap(({ fullQueues = [] }) => fullQueues),
  };
}

/** Why a node dropped a message; `undefined` if the counter is not about a drop. */
function describeDrop(event: CounterEvent): Cause | undefined {
  if (OVERFLOW_COUNTERS.has(event.counter)) return { text: "its queue was full", fullQueues: ["messages"] };
  const describe = DROP_REASONS[event.counter];
  return describe && { text: describe(event) };
}

/** An outage may have ended the wait of a message that a rule held. */
function describeOutageInRule({ node, counter, atUs }: CounterEvent, trace: Trace, untilUs: number): Cause | undefined {
  if (![...RULE_ENTRIES.values()].includes(counter)) return undefined;
  const downUs = findDeathUs(trace, node, atUs, untilUs);
  if (downUs === undefined) return undefined;
  return {
    text: `its ${counter} had not passed it on when the node went down, ${formatRoundedDuration(downUs - atUs)} later`,
  };
}

/** When a node first went down in an interval. */
function findDeathUs(trace: Trace, node: number, fromUs: number, untilUs: number): number | undefined {
  for (let row = trace.firstFrom(fromUs), end = trace.firstFrom(untilUs); row < end; row++) {
    const { node: at, kind, timeUs } = trace.row(row);
    if (at === node && trace.kinds[kind].name === NODE_KINDS.died) return timeUs;
  }
  return undefined;
}

/** Nodes that had the message but did not forward it, latest first. */
function findDrops({ counterEvents, transfers }: Journey, { sinks, faults, trace, untilUs }: LossContext) {
  const senders = new Set(transfers.map(({ from }) => from));
  return counterEvents.toReversed().flatMap((event) => {
    const { node, counter, atUs } = event;
    const isCorrupted = counter === "malformed" && hasFault(faults, "corrupt", node, atUs);
    const cause = isCorrupted
      ? { text: "a fault had corrupted it" }
      : (describeOutageInRule(event, trace, untilUs) ?? describeDrop(event));
    return cause === undefined || (senders.has(node) && !sinks.has(node)) ? [] : [{ ...cause, node }];
  });
}

/** Returns the most frequent reason for which a node dropped readings at sampling time, with its count. */
export function countDroppedReadings(trace: Trace, node: number, fromUs: number, untilUs: number) {
  const causes: Cause[] = [];
  const end = trace.firstFrom(untilUs);
  for (let row = trace.firstFrom(fromUs); row < end; row++) {
    if (trace.kinds[trace.kindOf(row)].group !== "node" || trace.row(row).node !== node) continue;
    const trigger = trace.causeOf(row);
    if (trigger === NO_ROW || !SAMPLE_EVENTS.has(trace.kinds[trace.kindOf(trigger)].name)) continue;
    const cause = describeDrop(readCounterEvent(trace, row));
    if (cause !== undefined) causes.push(cause);
  }
  return mostFrequent(causes);
}
