/** Bluetooth LE connectivity: two nodes in range are neighbours if at least one scans. */
import { type Reachability, radioNeighbours, radioReachability } from "../../net/reachability.ts";
import { layer } from "./phy.ts";
import { type BleSpec, SCAN } from "./spec.ts";

/**
 * Computes the connectivity graph.
 * @param scans if omitted, all nodes scan
 */
export function bleReachability(spec: Pick<BleSpec, "rows" | "loss"> & Partial<BleSpec>): Reachability {
  const { rows, loss, scans } = spec;
  const { graph, meanLoss } = radioReachability({ layer, rows }, loss);
  if (scans === undefined) return { graph, meanLoss };
  const neighbours = graph.neighbours.map((others, node) => withScanningEnd(scans, node, others));
  return { graph: { ...graph, neighbours }, meanLoss };
}

/** A node's neighbours in either direction, ascending. */
export function bleNeighbours(spec: BleSpec, node: number): readonly number[] {
  return withScanningEnd(spec.scans, node, radioNeighbours({ layer, rows: spec.rows }, node));
}

function withScanningEnd(scans: Uint8Array, node: number, others: readonly number[]): number[] {
  return others.filter((other) => scans[node] === SCAN.always || scans[other] === SCAN.always);
}
