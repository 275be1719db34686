/** Explains why frames were lost. */
import type { Medium } from "../../../sim/net/medium.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import type { Trace } from "../../../sim/trace/trace.ts";
import { NO_ROW } from "../../../sim/trace/trace.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { formatNameList, formatTimes } from "../../run/text/text-format.ts";
import { findLinkFault, hasDelayFault } from "./active-faults.ts";
import type { Journey, Outcome, Transfer } from "./message-journeys.ts";
import { traceJourneys } from "./message-journeys.ts";

export interface LossContext {
  readonly trace: Trace;
  readonly names: readonly string[];
  readonly listeners: ReadonlySet<number>;
  readonly medium: Pick<Medium, "eachHearer">;
  readonly faults: WorldSpec["faults"];
  /** End of the period explained. */
  readonly untilUs: number;
  /** Whether a sink restarted before `atUs` and has received nothing from the node since. */
  readonly hasLostState: (listener: number, atUs: number) => boolean;
  /** Time of a node's first boot, µs. */
  readonly bootUs: (node: number) => number;
}

/** Reason text for a full radio or link queue. */
export const TX_QUEUE_FULL = "had no room for it";

/** Reason text by frame outcome. */
const LOSS_REASONS: { readonly [outcome: string]: (from: string, to: string) => string } = {
  "receiver-down": (_, to) => `${to} was down`,
  "sender-died": (from) => `${from} went down meanwhile`,
  "queue-full": (from) => `${from} ${TX_QUEUE_FULL}`,
  "below-sensitivity": (_, to) => `too weak at ${to}`,
  "half-duplex": (_, to) => `${to} was transmitting`,
  "not-listening": (_, to) => `${to} was asleep`,
  "receiver-busy": (_, to) => `${to} was receiving another frame`,
  "channel-access-failure": (from) => `${from} found no free channel`,
  "duty-cycle": (from) => `${from} had reached its duty-cycle limit`,
  "switch-full": (_, to) => `the switch had no room left for ${to}`,
};
/** This outcome means that the sender gave up; it gives no cause for the loss. */
const NO_ACK = "no-acknowledgement";

function hasArrived({ to, outcomes }: Transfer): boolean {
  return outcomes.some(({ node, what }) => node === to && what === "received");
}

/** Returns the loss that ended a unicast message's path, with all tries on that link merged; `undefined` if no loss ended it. */
export function furthestLoss({ transfers, holders }: Journey): Transfer | undefined {
  const hops = (node: number) => holders.get(node)?.hops ?? 0;
  const furthest = [...holders.keys()].reduce((best, node) => Math.max(best, hops(node)), 0);
  const lost = transfers.filter((one) => !hasArrived(one) && one.outcomes.length > 0 && hops(one.from) >= furthest);
  const last = lost.at(-1);
  if (last === undefined) return undefined;
  const sameLink = lost.filter(({ from, to }) => from === last.from && to === last.to);
  const tries = sameLink.reduce((sum, one) => sum + one.tries, 0);
  return { ...last, tries, outcomes: sameLink.flatMap(({ outcomes }) => outcomes) };
}

/** Whether an outcome gives the cause of a frame loss. */
function isLoss({ what }: Outcome): boolean {
  return what !== "received" && what !== NO_ACK;
}

/** "a collision with node-9, and node-7 was asleep (twice)" */
export function describeLossReasons(outcomes: readonly Outcome[], from: number, context: LossContext): string {
  const { names } = context;
  const counts = new Map<string, number>();
  const losses = outcomes.filter(isLoss);
  for (const { what, node, row, atUs } of losses) {
    const isAbsent = what === "receiver-down" && atUs < context.bootUs(node);
    const text = isAbsent ? `${names[node]} had not joined yet` : LOSS_REASONS[what]?.(names[from]!, names[node]!);
    const why = what === "collision" ? describeCollision(row, context) : text;
    const reason = what === "link-loss" ? describeLinkLoss(from, node, row, context) : (why ?? what);
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  if (counts.size === 0) return "no acknowledgement came";
  return formatNameList(
    Array.from(counts, ([why, n]) => (n > 1 && counts.size > 1 ? `${why} (${formatTimes(n)})` : why)),
  );
}

/** With several interferers, names those in range of the receiver. */
function describeCollision(row: number, { trace, names, medium }: LossContext): string {
  const others = findInterferers(trace, row);
  if (others.length === 0) return "a collision with an unknown sender";
  if (others.length === 1) return `a collision with ${names[others[0]!]}`;
  const { node } = trace.row(row);
  const inRange = others.filter((one) => nodesInRange(medium, one).includes(node));
  const named = (inRange.length > 0 ? inRange : others).map((one) => names[one]!);
  return `a collision, while ${formatNameList(named)} ${named.length === 1 ? "was" : "were"} sending`;
}

export function nodesInRange(medium: LossContext["medium"], from: number): readonly number[] {
  const receivers: number[] = [];
  medium.eachHearer(from, (node) => receivers.push(node));
  return receivers;
}

function describeLinkLoss(from: number, to: number, row: number, { trace, faults }: LossContext): string {
  const fault = findLinkFault(faults, from, to, trace.row(row).timeUs);
  if (fault === undefined) return "the link lost it";
  return fault.share === 1 ? "a fault cut the link" : "the link lost it, while a fault disturbed it";
}

/** Upper bound on airtime, µs: the longest LoRa frames (SF12, 255 bytes at 125 kHz) take 9 s. */
const AIRTIME_MAX_US = 10e6;

/**
 * Finds the nodes whose transmissions overlapped a collided frame.
 * @param row the collision
 */
function findInterferers(trace: Trace, row: number): readonly number[] {
  const collision = trace.row(row);
  if (collision.cause === NO_ROW) return [];
  const lost = trace.row(collision.cause);
  const others = new Set<number>();
  for (let at = row - 1; at >= 0; at--) {
    const one = trace.row(at);
    if (one.timeUs < lost.timeUs - AIRTIME_MAX_US) break;
    const { name } = trace.kinds[one.kind]!;
    const fromUs = name === FRAME_KINDS.copies && one.cause !== NO_ROW ? trace.row(one.cause).timeUs : one.timeUs;
    const untilUs = name === FRAME_KINDS.copies ? one.timeUs : one.timeUs + one.b;
    const isSending = name === FRAME_KINDS.onAir || name === FRAME_KINDS.copies;
    if (isSending && one.node !== lost.node && untilUs > lost.timeUs && fromUs < collision.timeUs) others.add(one.node);
  }
  return [...others];
}

// Stalled senders: streams and acknowledged protocols retransmit lost data before sending more.

/** Look-back window for unacknowledged frames, µs. Our choice: the longest pause of a stream. */
const MAX_STALL_US = 60e6;

/**
 * Returns the most frequent cause of a node's stall, if any: "what node-3 had sent was lost on the way from node-3 to node-4: node-4 was
 * down".
 */
export function explainStall(node: number, atUs: number, context: LossContext): string | undefined {
  const { trace, listeners, untilUs } = context;
  const sent = traceJourneys(trace, {
    node,
    fromUs: Math.max(0, atUs - MAX_STALL_US),
    untilUs,
    listeners,
    isOfFrames: true,
  });
  const counts = new Map<string, number>();
  for (const one of sent) {
    for (const words of describeStallCauses(one, node, context)) counts.set(words, (counts.get(words) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** One entry per lost transmission. */
function describeStallCauses(sent: Journey, node: number, context: LossContext): readonly string[] {
  const { names, faults } = context;
  const lost = furthestLoss(sent);
  if (lost !== undefined) {
    const { from, to, outcomes } = lost;
    const way = `what ${names[node]} had sent was lost on the way from ${names[from]} to ${names[to]}`;
    return outcomes.filter(isLoss).map((one) => `${way}: ${describeLossReasons([one], from, context)}`);
  }
  const delayed = [...sent.holders].find(([at, { atUs, hops }]) => hops > 0 && hasDelayFault(faults, at, atUs));
  return delayed === undefined ? [] : [`a fault delayed a message from ${names[node]} at ${names[delayed[0]]}`];
}
