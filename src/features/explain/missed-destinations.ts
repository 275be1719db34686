/** Finds the messages that did not reach their destinations, and the destinations that nothing reaches any more. */
import type { World } from "../../../sim/world.ts";
import { LOST_MESSAGES_MIN } from "../../run/diagnoses/silent-nodes.ts";
import type { RunRecord } from "../../run/metrics/run-record.ts";
import { settlingTimeUs } from "../../run/metrics/settling.ts";
import { messageName } from "../message-name.ts";
import type { TimedMessage } from "./slow-messages.ts";

/** `to` has only the destinations that it missed. */
export type LostMessage = Required<Omit<TimedMessage, "delivery">>;

export interface MissedDestinations {
  /** In time order. */
  readonly lost: readonly LostMessage[];
  /** The nodes that are up but missed all of their last messages, with the first of those and their number. */
  readonly cutOff: readonly { readonly node: number; readonly first: LostMessage; readonly count: number }[];
}

/**
 * Looks at the messages of the measured time that are old enough to have arrived.
 * @param onlyNode restrict to those from or for this node
 */
export function findMissedDestinations(world: World, record: RunRecord, onlyNode?: number): MissedDestinations {
  const { nodes, durationUs, warmupUs = 0 } = world.spec;
  const settledUs = durationUs - settlingTimeUs(record, world, "publication");
  const lost: LostMessage[] = [];
  const streaks = new Map<number, { first: LostMessage; count: number }>();
  for (let index = 0; index < record.origin.length; index++) {
    const [node, publishedUs] = [record.origin.at(index), record.publishedUs.at(index)];
    const isSelected = (one: number) => [undefined, node, one].includes(onlyNode);
    const due = record.destinationsOf(index)?.filter(isSelected);
    if (due === undefined || publishedUs < warmupUs) continue;
    const missed = new Set(record.missedDestinationsOf(index));
    for (const one of due) if (!missed.has(one)) streaks.delete(one);
    const to = due.filter((one) => missed.has(one));
    if (to.length === 0 || publishedUs > settledUs) continue;
    const message = { message: messageName(nodes[node].name, record.timestampMs.at(index)), node, publishedUs, to };
    lost.push(message);
    for (const one of to) {
      const { first = message, count = 0 } = streaks.get(one) ?? {};
      streaks.set(one, { first, count: count + 1 });
    }
  }
  const cutOff = [...streaks].flatMap(([node, streak]) =>
    streak.count >= LOST_MESSAGES_MIN && world.ledger.isUp(node) && !nodes[node].isGateway ? [{ node, ...streak }] : [],
  );
  return { lost, cutOff };
}
