/** Finds the messages that did not reach their destinations or subscribers, and the destinations that nothing reaches any more. */
import type { World } from "../../../sim/world.ts";
import { LOST_MESSAGES_MIN } from "../../run/diagnoses/silent-nodes.ts";
import { settlingTimeUs } from "../../run/metrics/settling.ts";
import type { RunRecord } from "../../run/recorders/run-record.ts";
import { messageName } from "../message-name.ts";
import type { TimedMessage } from "./slow-messages.ts";

/** `to` has only the destinations or subscribers that it missed. */
export interface LostMessage extends Required<Omit<TimedMessage, "delivery">> {
  /** Present if it reached others. */
  readonly isPartial?: true;
}

export interface MissedDestinations {
  readonly count: number;
  /** The earliest of them, in time order. */
  readonly first: readonly LostMessage[];
  /** The nodes that are up but missed all of their last messages, with the first of those and their number. */
  readonly cutOff: readonly { readonly node: number; readonly first: LostMessage; readonly count: number }[];
}

/**
 * Looks at the messages of the measured time that are old enough to have arrived.
 * @param onlyNode restrict to those from this node, or addressed to it
 */
export function findMissedDestinations(
  world: World,
  record: RunRecord,
  maxListed: number,
  onlyNode?: number,
): MissedDestinations {
  const { nodes, durationUs, warmupUs = 0 } = world.spec;
  const settledUs = durationUs - settlingTimeUs(record, world, "publication");
  const isSelected = (...ends: number[]): boolean => onlyNode === undefined || ends.includes(onlyNode);
  const describe = (index: number): LostMessage => {
    const node = record.origin.at(index);
    const missed = record.countByReceiver(node, [index]).flatMap(({ at, missed }) => (missed > 0 ? at[0] : []));
    return {
      message: messageName(nodes[node].name, record.timestampMs.at(index)),
      node,
      publishedUs: record.publishedUs.at(index),
      to: missed.filter((destination) => isSelected(node, destination)),
      ...(record.receiverCount(index) > 0 && { isPartial: true }),
    };
  };
  const lost: number[] = [];
  const streaks = new Map<number, { first: number; count: number }>();
  for (let index = 0; index < record.origin.length; index++) {
    const node = record.origin.at(index);
    const publishedUs = record.publishedUs.at(index);
    if (publishedUs < warmupUs) continue;
    const due = record.destinationsOf(index)?.filter((destination) => isSelected(node, destination)) ?? [];
    const missed = new Set(record.missedDestinationsOf(index));
    for (const destination of due) if (!missed.has(destination)) streaks.delete(destination);
    const to = due.filter((destination) => missed.has(destination));
    const isLost = isSelected(node) ? record.receiverCount(index) < record.expectedOf(index) : to.length > 0;
    if (!isLost || publishedUs > settledUs) continue;
    lost.push(index);
    for (const destination of to) {
      const { first = index, count = 0 } = streaks.get(destination) ?? {};
      streaks.set(destination, { first, count: count + 1 });
    }
  }
  const cutOff = [...streaks].flatMap(([node, { first, count }]) =>
    count >= LOST_MESSAGES_MIN && world.ledger.isUp(node) && !nodes[node].isGateway
      ? [{ node, first: describe(first), count }]
      : [],
  );
  return { count: lost.length, first: lost.slice(0, maxListed).map(describe), cutOff };
}
