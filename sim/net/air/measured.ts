/** Rows from the edges of a graph: nodes that are not neighbours do not even interfere. */
import type { Graph } from "../../../models/topology/topology.ts";
import type { RadioRows } from "./radio-rows.ts";
import { buildRows } from "./rows.ts";

/** A network of links with the power that arrives over each. */
export interface MeasuredField {
  readonly graph: Graph;
  /** Like the graph's neighbours: the power at which each neighbour receives the vertex, dBm; −∞: not at all. */
  readonly receivedDbm: readonly (readonly number[])[];
  /** That of a receiver, dBm. */
  noiseDbm(node: number): number;
  /** The ratio to noise and interference, dB, above which a receiver locks. */
  readonly lockThresholdDb: number;
}

export function rowsOfLinks({ graph, receivedDbm, noiseDbm, lockThresholdDb }: MeasuredField): RadioRows {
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
