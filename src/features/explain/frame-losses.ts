/** Explains why frames were lost. */

import { sumBy } from "../../../models/base/sums.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NO_ROW, type Trace } from "../../../sim/trace/trace.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { formatTimes } from "../../run/text/text-format.ts";
import { findLinkFault, hasDelayFault } from "./active-faults.ts";
import { type Journey, type Outcome, type Transfer, traceJourneys } from "./message-journeys.ts";
import type { MovementText } from "./movement.ts";

export interface LossContext {
  readonly trace: Trace;
  readonly names: readonly string[];
  readonly sinks: ReadonlySet<number>;
  readonly medium: Pick<Medium, "eachReceiver">;
  readonly faults: WorldSpec["faults"];
  /** End of the period explained. */
  readonly untilUs: number;
  /** Whether a sink restarted before `atUs` and has received nothing from the node since. */
  readonly hasLostState: (sink: number, atUs: number) => boolean;
  /** Time of a node's first boot, µs. */
  readonly bootUs: (node: number) => number;
  /** Whether a node has restarted, and lost its memory, by this time. */
  readonly hasRestarted?: (node: number, atUs: number) => boolean;
  /** Why a node's link layer still holds a frame at `untilUs`, if that is known. */
  readonly explainHold?: (from: number, to: number) => string | undefined;
  /** Set if nodes move. */
  readonly describeMovement?: MovementText | undefined;
}

/** A node's queue of messages (in the protocol) or of frames (in the link layer). */
export type Queue = "messages" | "frames";

/** Part of an explanation, with the queues whose overflow it reports. */
export interface Cause {
  readonly text: string;
  readonly fullQueues?: readonly Queue[];
}

/** Embeds a cause in a longer text. */
export function embedCause(prefix: string, { text, fullQueues = [] }: Cause, suffix = ""): Cause {
  return { text: `${prefix}${text}${suffix}`, fullQueues };
}

/** Keeps the first sentences and counts the rest: "3 more had other outcomes." */
export function limitSentences<T extends Cause>(all: readonly T[], most: number, rest: string): readonly (T | Cause)[] {
  return all.length > most ? [...all.slice(0, most), { text: `${all.length - most} ${rest}.` }] : all;
}

/** Returns the most frequent cause with its count; ties go to the earliest. */
export function mostFrequent(causes: readonly Cause[]): (Cause & { readonly count: number }) | undefined {
  const [largest] = [...Map.groupBy(causes, ({ text }) => text).values()].sort((a, b) => b.length - a.length);
  return largest && { ...largest[0], count: largest.length };
}

/** Reason text by frame outcome. */
const LOSS_REASONS: { readonly [outcome: string]: (from: string, to: string) => string } = {
  "receiver-down": (_, to) => `${to} was down`,
  "sender-died": (from) => `${from} went down meanwhile`,
  "queue-full": (from) => `${from} had no room for it`,
  "below-sensitivity": (_, to) => `too weak at ${to}`,
  "half-duplex": (_, to) => `${to} was transmitting`,
  "not-listening": (_, to) => `${to} was not listening for it`,
  "receiver-busy": (_, to) => `${to} was receiving another frame`,
  "channel-access-failure": (from) => `${from} found no free channel`,
  "not-synchronised": (from) => `${from} was not synchronised`,
  "cell-full": (from) => `${from} had a full queue of frames that waited for a TSCH cell`,
  "no-parent": (from) => `${from} had lost its parent`,
  "duty-cycle": (from) => `${from} had reached its duty-cycle limit`,
  "gateway-busy": (from) => `${from} was transmitting in both receive windows`,
  "child-lost": (from) => `${from} held it for a leaf that stopped polling or changed its parent`,
  "poll-dropped": (from) => `${from} had no room for a poll or its answer`,
  "downlink-too-long": (from) => `${from} could not fit it into either receive window`,
  "switch-full": (_, to) => `the switch had no room left for ${to}`,
};
/** This outcome means that the sender gave up; it gives no cause for the loss. */
const NO_ACK = "no-acknowledgement";

function hasArrived({ to, outcomes }: Transfer): boolean {
  return outcomes.some(({ node, kind }) => node === to && kind === "received");
}

/** Returns the loss that ended a unicast message's path, with all attempts on that link merged; `undefined` if no loss ended it. */
export function furthestLoss({ transfers, receptions }: Journey): Transfer | undefined {
  const hops = (node: number) => receptions.get(node)?.hops ?? 0;
  const furthest = [...receptions.keys()].reduce((best, node) => Math.max(best, hops(node)), 0);
  const lost = transfers.filter(
    (transfer) => !hasArrived(transfer) && transfer.outcomes.length > 0 && hops(transfer.from) >= furthest,
  );
  const last = lost.at(-1);
  if (last === undefined) return undefined;
  const sameLink = lost.filter(({ from, to }) => from === last.from && to === last.to);
  const transmissions = sumBy(sameLink, (transfer) => transfer.transmissions);
  return { ...last, transmissions, outcomes: sameLink.flatMap(({ outcomes }) => outcomes) };
}

/** Whether an outcome gives the cause of a frame loss. */
function isLoss({ kind }: Outcome): boolean {
  return kind !== "received" && kind !== NO_ACK;
}

/** Whether distance alone can account for the outcomes: a receiver far out of range has none. */
export function isLostToDistance(outcomes: readonly Outcome[]): boolean {
  return outcomes.filter(isLoss).every(({ kind }) => kind === "below-sensitivity");
}

/** "a collision with node-9, and node-7 was down (twice)" */
export function describeLossReasons(outcomes: readonly Outcome[], from: number, context: LossContext): Cause {
  const losses = outcomes.filter(isLoss);
  if (losses.length === 0) return { text: "no acknowledgement arrived" };
  const byReason = Map.groupBy(losses, (loss) => describeLossReason(loss, from, context));
  const reasons = Array.from(byReason, ([reason, { length }]) =>
    length > 1 && byReason.size > 1 ? `${reason} (${formatTimes(length)})` : reason,
  );
  return {
    text: formatNameList(reasons),
    fullQueues: losses.some(({ kind }) => kind === "queue-full") ? ["frames"] : [],
  };
}

function describeLossReason({ kind, node, row, atUs }: Outcome, from: number, context: LossContext): string {
  const { names, faults } = context;
  if (kind === "collision") return describeCollision(row, context);
  if (kind === "receiver-down" && atUs < context.bootUs(node)) return `${names[node]} had not joined yet`;
  if (kind !== "link-loss") return LOSS_REASONS[kind]?.(names[from], names[node]) ?? kind;
  const fault = findLinkFault(faults, from, node, atUs, context.trace.labelOf(row)?.channel);
  if (fault === undefined) return "the link lost it";
  if (fault.channels !== undefined) return "its channel was jammed";
  return fault.share === 1 ? "a fault cut the link" : "it was lost during a link fault";
}

/** With several interferers, names those in range of the receiver. */
function describeCollision(row: number, { trace, names, medium }: LossContext): string {
  const others = findInterferers(trace, row);
  if (others.length === 0) return "a collision with an unknown sender";
  if (others.length === 1) return `a collision with ${names[others[0]]}`;
  const { node } = trace.row(row);
  const inRange = others.filter((other) => nodesInRange(medium, other).includes(node));
  const named = (inRange.length > 0 ? inRange : others).map((interferer) => names[interferer]);
  return `a collision, while ${formatNameList(named)} ${named.length === 1 ? "was" : "were"} sending`;
}

export function nodesInRange(medium: LossContext["medium"], from: number): readonly number[] {
  const receivers: number[] = [];
  medium.eachReceiver(from, (node) => receivers.push(node));
  return receivers;
}

/** Upper bound on airtime, µs: the longest LoRa frames (SF12, 255 bytes at 125 kHz) take 9 s. */
const AIRTIME_MAX_US = 10e6;

/**
 * Finds the nodes whose transmissions overlapped a collided frame, on its channel.
 * @param row the collision
 */
function findInterferers(trace: Trace, row: number): readonly number[] {
  const collision = trace.row(row);
  if (collision.cause === NO_ROW) return [];
  const lost = trace.row(collision.cause);
  const channel = trace.labelOf(collision.cause)?.channel;
  const others = new Set<number>();
  for (let at = row - 1; at >= 0; at--) {
    const row = trace.row(at);
    if (row.timeUs < lost.timeUs - AIRTIME_MAX_US) break;
    const { name } = trace.kinds[row.kind];
    const fromUs = name === FRAME_KINDS.copies && row.cause !== NO_ROW ? trace.row(row.cause).timeUs : row.timeUs;
    const untilUs = name === FRAME_KINDS.copies ? row.timeUs : row.timeUs + row.b;
    const isSending =
      (name === FRAME_KINDS.onAir || name === FRAME_KINDS.copies) && trace.labelOf(at)?.channel === channel;
    if (isSending && row.node !== lost.node && untilUs > lost.timeUs && fromUs < collision.timeUs) others.add(row.node);
  }
  return [...others];
}

// Stalled senders: streams and acknowledged protocols retransmit lost data before sending more.

/** Look-back window for unacknowledged frames, µs. Our choice: the longest pause of a stream. */
export const MAX_STALL_US = 60e6;

/** Returns the most frequent reason why the node's recent frames, or the replies to them, were lost or delayed, if any were. */
export function explainStall(node: number, atUs: number, context: LossContext): Cause | undefined {
  return mostFrequent(findStalls(node, atUs, context, "earlier data"));
}

/** The same for a broker's stream to the destination of a message. Its other streams do not hold that message up. */
export function explainBrokerStall(broker: number, atUs: number, context: LossContext): Cause | undefined {
  const topics = [...context.sinks].map((node) => `to/${context.names[node]}`);
  const isOfStream = (row: number) =>
    context.trace
      .labelOf(row)
      ?.text.split(/[ ,]/)
      .some((word) => topics.includes(word));
  return mostFrequent(
    findStalls(broker, atUs, context, "earlier data").filter(({ row }) => row !== undefined && isOfStream(row)),
  );
}

/** Lists those reasons, one for each transmission. `data` is the noun for the node's own frames. */
export function findStalls(node: number, sinceUs: number, context: LossContext, data = "data") {
  const { trace, names, faults } = context;
  const query = { ...context, node, fromUs: Math.max(0, sinceUs - MAX_STALL_US), startsAt: "frame" } as const;
  return traceJourneys(trace, query).flatMap(
    (journey): (Cause & { readonly atUs: number; readonly row?: number })[] => {
      const lost = furthestLoss(journey);
      if (lost !== undefined) {
        const { from, to, outcomes } = lost;
        const what = journey.transfers[0].from === node ? `${data} from` : "a reply to";
        const where = `${what} ${names[node]} was lost on the way from ${names[from]} to ${names[to] ?? "its neighbours"}: `;
        return outcomes.filter(isLoss).map((loss) => ({
          ...embedCause(where, describeLossReasons([loss], from, context)),
          atUs: loss.atUs,
          row: loss.row,
        }));
      }
      const delayed = [...journey.receptions].find(
        ([at, { atUs, hops }]) => hops > 0 && hasDelayFault(faults, at, atUs),
      );
      if (delayed === undefined) return [];
      return [{ text: `a fault delayed a message from ${names[node]} at ${names[delayed[0]]}`, atUs: delayed[1].atUs }];
    },
  );
}
