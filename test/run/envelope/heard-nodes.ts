/** Observers that restrict the shares of aligned and locked nodes to those that a control hears. */
import { AlignmentRecord } from "../../../src/run/recorders/alignment-record.ts";
import { CoherenceRecord } from "../../../src/run/recorders/phase-coherence.ts";

/** Adds the nodes that are heard to a set: the origins of the updates that reach a subscriber, and the gateways that receive one. */
export function recordHeard(nodes, heard: Set<number>) {
  const indexOf = new Map<string, number>(nodes.map(({ name }, node) => [name, node]));
  const hasGateway = nodes.some(({ isGateway }) => isGateway);
  return {
    delivered(node: number, origin: string) {
      if (origin === nodes[node].name || (hasGateway && !nodes[node].isGateway)) return;
      heard.add(indexOf.get(origin)!);
      if (hasGateway) heard.add(node);
    },
  };
}

/** The run's own records of alignment and lock, with observers that pass on only the events of the counted nodes, up to a time. */
export function recordShares(nodes, isCounted: (node: number) => boolean, untilUs: number) {
  const gateways = new Set<number>(nodes.flatMap(({ isGateway }, node) => (isGateway ? node : [])));
  const [alignment, coherence] = [new AlignmentRecord(nodes.length, gateways), new CoherenceRecord(nodes.length)];
  const forward =
    (event: string, timeIndex: number) =>
    (node: number, ...details) => {
      if (isCounted(node) && !(details[timeIndex] > untilUs))
        for (const record of [alignment, coherence]) record[event]?.(node, ...details);
    };
  const timeIndices = { booted: 0, died: 0, noted: 1, keptRhythm: 3, excludedFromLock: 0 };
  const observer = Object.fromEntries(Object.entries(timeIndices).map(([event, at]) => [event, forward(event, at)]));
  return { alignment, coherence, observer };
}
