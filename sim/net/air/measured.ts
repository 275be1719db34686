/** Rows from the edges of a graph: nodes that are not neighbours do not even interfere. */
import type { Graph } from "../../../models/topology/topology.ts";
import type { RadioRows } from "./radio-rows.ts";
import { buildRows } from "./rows.ts";

/** A graph with the received power of each link. Nodes that are not neighbours do not interfere. */
export interface MeasuredField {
  readonly graph: Graph;
  /** Parallel to the graph's `neighbours`: power received at each neighbour; −∞ for none. */
  readonly receivedDbm: readonly (readonly number[])[];
  /** A receiver's noise floor. */
  noiseDbm(node: number): number;
  /** SINR above which a receiver locks. */
  readonly lockThresholdDb: number;
}

export function buildRowsFromLinks({ graph, receivedDbm, noiseDbm, lockThresholdDb }: MeasuredField): RadioRows {
  // Nodes are visited in order and neighbour lists ascend, so a counter finds the reverse edge without a search.
  const reverse = new Int32Array(graph.order);
  return buildRows({
    nodes: graph.order,
    noiseDbm,
    lockThresholdDb,
    pairsOf(node, add) {
      graph.neighbours[node].forEach((other, i) => {
        if (other > node) add(other, receivedDbm[node][i], receivedDbm[other][reverse[other]++]);
      });
    },
  });
}
