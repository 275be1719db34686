/** Stalled senders: streams and acknowledged protocols retransmit lost data before sending more. */
import { isHeldUp } from "./disturbances.ts";
import { type Journey, journeysIn } from "./journeys.ts";
import { type FateContext, furthestLoss, isLoss, reasonsOf } from "./losses.ts";

/** Look-back window for unacknowledged frames, µs. Our choice: the longest pause of a stream. */
const BEFORE_US = 60e6;

/**
 * Returns the most frequent cause of a node's stall, if any: "what node-3 had sent was lost on the way from node-3 to node-4: node-4 was
 * down".
 */
export function troubleOf(node: number, atUs: number, context: FateContext): string | undefined {
  const { trace, listeners, untilUs } = context;
  const sent = journeysIn(trace, { node, fromUs: Math.max(0, atUs - BEFORE_US), untilUs, listeners, isOfFrames: true });
  const counts = new Map<string, number>();
  for (const one of sent) {
    for (const words of wordsOf(one, node, context)) counts.set(words, (counts.get(words) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** One entry per lost transmission. */
function wordsOf(sent: Journey, node: number, context: FateContext): readonly string[] {
  const { names, faults } = context;
  const lost = furthestLoss(sent);
  if (lost !== undefined) {
    const { from, to, outcomes } = lost;
    const way = `what ${names[node]} had sent was lost on the way from ${names[from]} to ${names[to]}`;
    return outcomes.filter(isLoss).map((one) => `${way}: ${reasonsOf([one], from, context)}`);
  }
  const held = [...sent.holders].find(([at, { atUs, hops }]) => hops > 0 && isHeldUp(faults, at, atUs));
  return held === undefined ? [] : [`a fault delayed what ${names[node]} had sent, at ${names[held[0]]}`];
}
