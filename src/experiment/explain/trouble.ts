/** Stalled senders: streams and acknowledged protocols retransmit lost data before sending more. */
import { hasDelayFault } from "./disturbances.ts";
import { type Journey, traceJourneys } from "./journeys.ts";
import { type LossContext, furthestLoss, isLoss, describeLossReasons } from "./losses.ts";

/** Look-back window for unacknowledged frames, µs. Our choice: the longest pause of a stream. */
const MAX_STALL_US = 60e6;

/**
 * Returns the most frequent cause of a node's stall, if any: "what node-3 had sent was lost on the way from node-3 to node-4: node-4 was
 * down".
 */
export function explainStall(node: number, atUs: number, context: LossContext): string | undefined {
  const { trace, listeners, untilUs } = context;
  const sent = traceJourneys(trace, { node, fromUs: Math.max(0, atUs - MAX_STALL_US), untilUs, listeners, isOfFrames: true });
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
  const held = [...sent.holders].find(([at, { atUs, hops }]) => hops > 0 && hasDelayFault(faults, at, atUs));
  return held === undefined ? [] : [`a fault delayed what ${names[node]} had sent, at ${names[held[0]]}`];
}
