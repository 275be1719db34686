/** Explains where and why an undelivered message was lost. */

import { MILLIONTHS } from "../../../sim/trace/message-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import { formatFigure, formatNameList, formatTimes } from "../../run/text/text-format.ts";
import { formatRoundedDuration } from "../../run/text/time-format.ts";
import { hasDelayFault, hasFault } from "./active-faults.ts";
import { describeLossReasons, explainStall, furthestLoss, type LossContext, nodesInRange } from "./frame-losses.ts";
import type { CounterEvent, Journey, Outcome, Transfer } from "./message-journeys.ts";

/** Text that continues "Its message of 12:03 …". */
export interface DeliveryFailure {
  /** Equal for messages that failed the same way at different times. */
  readonly groupKey: string;
  readonly words: string;
}

const BROADCAST = -1;
/** Shorter durations are not mentioned, µs. Our choice. */
const MIN_REPORTED_US = 1e6;
/** Maximum number of nodes named for not forwarding a message. Our choice. */
const MAX_DROPS_SHOWN = 2;

/** Reason text for a queue overflow. */
export const FULL_QUEUE = "its queue was full";

/** Reason for not forwarding, by counter name: "node-7 did not pass it on, since …". */
const DROP_REASONS: { readonly [fact: string]: (noted: CounterEvent) => string } = {
  "not-accepted": ({ amount, limit }) => `its filter found ${formatFigure(amount)} < ${formatFigure(limit)}`,
  suppressed: ({ amount, limit }) =>
    limit > 0
      ? `it had seen a similar message: ${formatFigure(amount)} < ${formatFigure(limit)}`
      : "it had seen a similar message",
  withheld: () => "its forwarding rule suppressed it",
  "ttl-expired": () => "its hop limit was reached",
  "not-routed": () => "it had no route",
  overflow: () => FULL_QUEUE,
  "crowded-out": () => FULL_QUEUE,
  "not-joined": () => "it had not joined its network yet",
  "too-long": () => "it does not fit into a packet",
  malformed: () => "it could not decode it",
  "not-aligned": () => "it was not yet aligned with the sender",
};

/** Events in which a node decides whether to send a sample. */
const SAMPLE_EVENTS: ReadonlySet<string> = new Set(["sample", "decision", "work done"]);

export function explainDeliveryFailure(journey: Journey, context: LossContext): DeliveryFailure {
  const floods = journey.transfers.filter(({ to }) => to === BROADCAST);
  const lost = floods.length > 0 ? undefined : furthestLoss(journey);
  if (lost !== undefined) return describeLoss(lost, journey, context);
  const { trace, untilUs } = context;
  const later = ` ${formatRoundedDuration(Math.min(trace.stoppedUs ?? untilUs, untilUs) - journey.publishedUs)} later`;
  const words =
    floods.length > 0 ? describeFloodEnd(journey, floods, context) : describeUnicastEnd(journey, context, later);
  return { groupKey: words.replace(later, ""), words };
}

/**
 * For a unicast message that was not lost on a link.
 * @param later time from publication to the end of the explanation, as text
 */
function describeUnicastEnd(journey: Journey, context: LossContext, later: string): string {
  const { names } = context;
  const [origin] = [...journey.holders.keys()];
  const [node, { hops, atUs }] = [...journey.holders].reduce((best, one) => (one[1].hops > best[1].hops ? one : best));
  const drop = findDrops(journey, context).find((one) => one.node === node);
  if (drop !== undefined) return `ended at ${names[node]}, since ${drop.why}`;
  const isWaiting = journey.transfers.some(({ from, outcomes }) => from === node && outcomes.length === 0);
  if (hops > 0) {
    if (hasDelayFault(context.faults, node, atUs)) return `reached ${names[node]}, where a fault delayed it`;
    if (isWaiting) return `reached ${names[node]}, but got no further${later}`;
    if (context.listeners.has(node) && context.hasLostState(node, atUs))
      return `reached ${names[node]}, which had been restarted and had lost its state for ${names[origin!]}`;
    return `reached ${names[node]}; what happened to it there is not known${clockFaultNote(node, context)}`;
  }
  const stall = isWaiting ? undefined : explainStall(node, journey.publishedUs, context);
  if (stall !== undefined) return `waited at ${names[node]}, since ${stall}`;
  return `had not left ${names[node]}${later}; why is not known${clockFaultNote(node, context)}`;
}

/** Mentions a clock fault that may account for an unknown cause. */
function clockFaultNote(node: number, { faults, untilUs, names }: LossContext): string {
  return hasFault(faults, "clock", node, untilUs) ? `, but ${names[node]} had a wrong clock by a fault` : "";
}

function describeLoss(
  { from, to, tries, outcomes }: Transfer,
  { publishedUs }: Journey,
  context: LossContext,
): DeliveryFailure {
  const { names } = context;
  const why = describeLossReasons(outcomes, from, context);
  if (tries === 0) {
    const words = `never left ${names[from]}: ${why}`;
    return { groupKey: words, words };
  }
  const way = `on the way from ${names[from]} to ${names[to]}`;
  const [firstUs, lastUs] = [outcomes[0]!.atUs, outcomes.at(-1)!.atUs];
  const later = firstUs - publishedUs < MIN_REPORTED_US ? "" : ` ${formatRoundedDuration(firstUs - publishedUs)} later`;
  const within = lastUs - firstUs < MIN_REPORTED_US ? "" : ` within ${formatRoundedDuration(lastUs - firstUs)}`;
  const attemptsText = tries > 1 ? `, ${formatTimes(tries)}${within}` : "";
  return { groupKey: `${way}: ${why}`, words: `was lost${later} ${way}${attemptsText}: ${why}` };
}

/** For a flooded message. */
function describeFloodEnd(journey: Journey, floods: readonly Transfer[], context: LossContext): string {
  const { names, listeners } = context;
  const reached = [...journey.holders.keys()].filter((node) => journey.holders.get(node)!.hops > 0);
  const drops = findDrops(journey, context);
  const sinkDrop = drops.find(({ node }) => listeners.has(node));
  if (sinkDrop !== undefined) return `reached ${names[sinkDrop.node]}, which did not accept it, since ${sinkDrop.why}`;
  const reachedSink = reached.find((node) => listeners.has(node));
  if (reachedSink !== undefined) return `reached ${names[reachedSink]}; why it did not accept it is not known`;
  const [{ from }] = floods as [Transfer];
  if (reached.length === 0 && nodesInRange(context.medium, from).length === 0)
    return `reached no node: none is in range of ${names[from]}`;
  const forwarderCount = new Set(floods.map((one) => one.from)).size - 1;
  const forwardersText = forwarderCount === 0 ? "none" : forwarderCount.toLocaleString("en");
  const extent =
    reached.length === 0
      ? "reached no node"
      : `reached ${formatNameList(reached.map((node) => names[node]!))}, of which ${forwardersText} forwarded it`;
  const lost = floods.flatMap((one) => one.outcomes.map((outcome) => ({ ...outcome, from: one.from })));
  const sinkLosses = lost.filter(({ node, what }) => listeners.has(node) && what !== "received");
  const isLostAtSink = sinkLosses.length > 0;
  const missed = isLostAtSink ? sinkLosses.slice(-MAX_DROPS_SHOWN) : lossesAtUnreachedNodes(lost, journey).slice(-1);
  const ends = missed.map((one, i, { [i - 1]: before }) => {
    const why = describeLossReasons([one], one.from, context);
    const who = before?.node === one.node ? "nor" : `${names[one.node]} did not hear`;
    return `${who} ${names[one.from]}: ${why}`;
  });
  const stops = drops
    .slice(0, isLostAtSink ? 0 : MAX_DROPS_SHOWN)
    .map(({ node, why }) => `${names[node]} did not forward it, since ${why}`);
  const reasons = [...ends, ...stops];
  if (reasons.length === 0) {
    const delayedAt = reached.find((node) => hasDelayFault(context.faults, node, journey.holders.get(node)!.atUs));
    const why =
      delayedAt === undefined ? "why it went no further is not known" : `a fault delayed it at ${names[delayedAt]}`;
    return `${extent}; ${why}`;
  }
  return `${extent}; ${reasons.join("; ")}`;
}

type Lost = Outcome & { readonly from: number };

/** Losses at nodes that a flood never reached. Out-of-range losses count only if it reached no node. */
function lossesAtUnreachedNodes(lost: readonly Lost[], { holders }: Journey): readonly Lost[] {
  return lost.filter(({ node, what }) => !holders.has(node) && (holders.size === 1 || what !== "below-sensitivity"));
}

/** Nodes that had the message but did not forward it, latest first. */
function findDrops({ noted, transfers }: Journey, { listeners, faults }: LossContext) {
  const whyOf = (one: CounterEvent) =>
    one.counter === "malformed" && hasFault(faults, "corrupt", one.node, one.atUs)
      ? "a fault had corrupted it"
      : DROP_REASONS[one.counter]!(one);
  const senders = new Set(transfers.map(({ from }) => from));
  return noted
    .filter(
      ({ node, counter: fact }) => DROP_REASONS[fact] !== undefined && (!senders.has(node) || listeners.has(node)),
    )
    .map((one) => ({ node: one.node, why: whyOf(one) }))
    .reverse();
}

/** Returns the most frequent reason for which a node dropped readings at sampling time, with its count. */
export function countDroppedReadings(trace: Trace, node: number, fromUs: number, untilUs: number) {
  const counts = new Map<string, number>();
  const end = trace.firstFrom(untilUs);
  for (let row = trace.firstFrom(fromUs); row < end; row++) {
    if (trace.kinds[trace.kindOf(row)]!.group !== "node") continue;
    const { node: at, cause, kind, a, b } = trace.row(row);
    const fact = trace.kinds[kind]!.name;
    if (at !== node || cause === NO_ROW || DROP_REASONS[fact] === undefined) continue;
    if (!SAMPLE_EVENTS.has(trace.kinds[trace.kindOf(cause)]!.name)) continue;
    const why = DROP_REASONS[fact]({ atUs: 0, node, counter: fact, amount: a / MILLIONTHS, limit: b / MILLIONTHS });
    counts.set(why, (counts.get(why) ?? 0) + 1);
  }
  const [top] = [...counts].sort((a, b) => b[1] - a[1]);
  return top && { why: top[0], count: top[1] };
}
