/** Warns of deliveries at the wrong node, and of destinations that nothing reached. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { World } from "../../../sim/world.ts";
import { findCustomKind } from "../../scenario/custom-kinds.ts";
import type { RunRecord } from "../metrics/run-record.ts";
import type { BuiltProtocol } from "../setup/protocol.ts";
import type { BuiltWorld } from "../setup/world.ts";
import { formatNameList } from "../text/text-format.ts";
import { LOST_MESSAGES_MIN } from "./silent-nodes.ts";

/** Diagnoses one protocol's run. */
export function diagnoseDestinations(
  built: BuiltWorld,
  one: BuiltProtocol,
  world: World,
  record: RunRecord,
): Diagnostic[] {
  return [...wrongReceivers(one, world, record), ...unreachedDestinations(built, one, world, record)];
}

function wrongReceivers(
  { kind }: BuiltProtocol,
  { guests }: World,
  { strays, deliveries, transmissions }: RunRecord,
): Diagnostic[] {
  const isOwnCode = guests !== undefined || findCustomKind("protocol", kind) !== undefined;
  const { addressed, unsubscribed } = strays;
  if (addressed.first !== undefined) {
    const { count, first } = addressed;
    const remedy = isOwnCode
      ? "Call host.deliver only at a message's destinations: those given to host.published, or host.destinationsOf(ordinal)"
      : "Check faults for corruption, which can garble a destination";
    const text = `${count} deliveries do not count, since they were not at the message's destination; first, ${first.receiver} delivered a message of ${first.origin}. ${remedy}.`;
    return [diagnose("wrong-receiver", text, { values: { ...first, count } })];
  }
  // A flood reaches other nodes on its way, which matters only if it reaches no subscriber.
  if (!isOwnCode || unsubscribed.first === undefined || deliveries > 0 || transmissions === 0) return [];
  const { first } = unsubscribed;
  const remedy =
    guests === undefined
      ? "name each message's destination, as in host.published(ordinal, timestampMs, undefined, address), or "
      : "";
  const text = `no delivery counts, since none was at a subscriber; first, ${first.receiver} delivered a message of ${first.origin}. If messages are meant for such nodes, ${remedy}make them subscribers (audience).`;
  return [diagnose("wrong-receiver", text, { path: "audience", values: first })];
}

function unreachedDestinations(
  { context }: BuiltWorld,
  { traits: { hopLimit } }: BuiltProtocol,
  { spec }: World,
  record: RunRecord,
): Diagnostic[] {
  if (record.addressingNodes.size === 0) return [];
  const due = new Uint32Array(spec.nodes.length);
  const reached = new Set<number>();
  for (let message = record.warmupMessages; message < record.origin.length; message++) {
    const to = record.destinationsOf(message);
    for (const node of to ?? []) due[node]++;
    if (to !== undefined) for (const receiver of record.receiversOf(message)) reached.add(receiver);
  }
  const nodes = spec.nodes.flatMap(({ name }, node) =>
    due[node] >= LOST_MESSAGES_MIN && !reached.has(record.destinationIndex(node)) ? [name] : [],
  );
  if (nodes.length === 0) return [];
  const limit = hopLimit === undefined ? "" : `A flood crosses only ${hopLimit.hops} links (${hopLimit.setting}). `;
  const wait = context.hearsAfterSending
    ? "A class A device receives only after its own uplinks: give it a sensor, or use mqtt-sn with sleep. "
    : "";
  const text = `nothing arrived at ${formatNameList(nodes, 5)}, although each was the destination of at least ${LOST_MESSAGES_MIN} messages. ${limit}${wait}resonance explain --message follows one; the table messages lists them.`;
  return [diagnose("unreached-destinations", text, { values: { nodes } })];
}
