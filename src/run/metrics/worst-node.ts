/** Finds the node whose messages fare worst, which the pooled PDR hides. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { sumOf } from "../../../models/base/sums.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { upperShareBound } from "../statistics/share-bound.ts";
import type { SettledFlow } from "./settling.ts";

/** The probability that sampling alone puts the bound below every node's true PDR. */
const ALPHA = 0.05;

export interface WorstNode {
  readonly node: number;
  readonly pdr: number;
  readonly messages: number;
  /** An upper confidence limit of the lowest true PDR. */
  readonly bound: number;
  /** Whether any other node fares better. */
  readonly standsOut: boolean;
}

const pdrOf = ({ delivered, expected }: SettledFlow): number => Math.min(1, delivered / expected);

/** A filter can keep a node quiet after the warm-up. If nothing of it ever arrived, its other messages count, so that it has a PDR of 0. */
export function withUnheardNodes(sent: readonly SettledFlow[], record: RunRecord): readonly SettledFlow[] {
  const others = sent.map(({ node }) => ({ node, messages: 0, expected: 0, delivered: 0 }));
  for (let message = 0; message < record.origin.length; message++) {
    const flow = others[record.origin.at(message)];
    if (sent[flow.node].messages > 0) continue;
    flow.delivered += record.receiverCount(message);
    if (message >= record.warmupMessages) continue;
    flow.messages++;
    flow.expected += record.expectedOf(message);
  }
  return others.map((flow) => (flow.expected > 0 && flow.delivered === 0 ? flow : sent[flow.node]));
}

/** Finds the lowest PDR among flows; `undefined` if none has a delivery due. */
export function findWorstNode(all: readonly SettledFlow[]): WorstNode | undefined {
  const flows = all.filter(({ expected }) => expected > 0);
  if (flows.length === 0) return undefined;
  // Among perfect nodes, the one with the fewest messages has proven least. Among others, the one with most is surest to be bad.
  const compare = (a: SettledFlow, b: SettledFlow): number =>
    pdrOf(a) - pdrOf(b) || (pdrOf(a) === 1 ? a.messages - b.messages : b.messages - a.messages);
  const worst = flows.reduce((a, b) => (compare(b, a) < 0 ? b : a));
  // The worst node is no better than all together, whose messages are many more. They get half of the error probability.
  const messages = sumOf(flows.map((flow) => flow.messages));
  const pooled = sumOf(flows.map((flow) => flow.messages * pdrOf(flow))) / messages;
  let bound = upperShareBound(pooled, messages, ALPHA / 2);
  for (const flow of flows)
    if (pdrOf(flow) < bound)
      bound = Math.min(bound, upperShareBound(pdrOf(flow), flow.messages, ALPHA / 2 / flows.length));
  const pdr = pdrOf(worst);
  return { node: worst.node, pdr, messages: worst.messages, bound, standsOut: flows.some((flow) => pdrOf(flow) > pdr) };
}

/** Names the node, since a metric can only hold its figure. */
export function worstNodeNotes(worst: WorstNode | undefined, nodes: readonly NodeSpec[]): Diagnostic[] {
  if (!worst?.standsOut) return [];
  const { name } = nodes[worst.node];
  return [diagnose("worst-node", `${name} has the worst PDR.`, { values: { node: name } })];
}
