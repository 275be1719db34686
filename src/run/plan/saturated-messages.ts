/**
 * Estimates the messages of saturated traffic before a run. The estimate errs low, so that a run within the limit is not refused: it
 * counts one sender beside a gateway, and nothing where sleep, movement or a protocol's timers set the pace.
 */

import type { Medium } from "../../../sim/net/medium.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { sendsBy, usesBroker } from "../../scenario/protocol-profile.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { undisturbedUs } from "../site/node-sources.ts";

/** Our choices: ample headers for a message, and the loss up to which a link counts. */
const HEADER_BYTES = 96;
const GOOD_LINK_LOSS = 0.01;
/** Attempts per frame. A few hidden senders can use up theirs: 16, with OpenThread's default. */
const ATTEMPTS = { least: 2, most: 16 } as const;
/** The packets per message of the longest exchange with a broker (QoS 2). */
const EXCHANGE_PACKETS = 4;

/** A low estimate of the messages that saturated nodes make under the scenario's fastest protocol. */
export function estimateSaturatedMessages(
  { world, medium }: { readonly world: WorldSpec; readonly medium: Medium },
  { protocols, audience, reporting }: Settings,
): number {
  const { nodes } = world;
  const saturated = [...nodes.keys()].filter(
    (node) => nodes[node].sensor?.traffic?.isSaturated && !nodes[node].destinations,
  );
  if (saturated.length === 0 || world.movement !== undefined || audience.who !== "sink") return 0;
  if (!medium.takesTime) return 0;
  const { graph, meanLoss } = medium.reachability();
  const isGood = (a: number, b: number) => meanLoss(a, b) + meanLoss(b, a) < GOOD_LINK_LOSS;
  const entries: readonly { kind: string; route?: unknown }[] = Object.values(protocols);
  const isUnpaced = entries.some(({ kind, route }) => sendsBy(kind, "relayed", "none") && route !== "flood");
  const isAcknowledged = entries.some(({ kind }) => usesBroker(kind));
  const attempts = Math.max(ATTEMPTS.least, saturated.length > 1 ? ATTEMPTS.most / saturated.length : 0);
  return saturated.reduce((most, node) => {
    if (!isUnpaced && !(isAcknowledged && medium.isAlwaysOn(node))) return most;
    if (!graph.neighbours[node].some((other) => nodes[other].isGateway && isGood(node, other))) return most;
    const attemptUs = medium.packetUs?.(node, nodes[node].sensor!.traffic!.sizeBytes + HEADER_BYTES);
    if (attemptUs === undefined) return most;
    const messageUs = attempts * attemptUs * (isUnpaced ? 1 : EXCHANGE_PACKETS) + (reporting.apart ?? 0);
    return Math.max(most, undisturbedUs(world, node) / messageUs);
  }, 0);
}
