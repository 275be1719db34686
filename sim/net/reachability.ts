/** Connectivity graph and link loss rates, from which routes and neighbour lists are derived. */

import { exp } from "../../models/base/maths.ts";
import type { LossModel } from "../../models/link/loss-model.ts";
import type { Graph } from "../../models/topology/topology.ts";
import type { SinrPhy } from "./air/physical-layer.ts";
import type { RadioRows } from "./air/power-rows.ts";
import { findLink } from "./air/power-rows.ts";
import type { LinkLoss } from "./etx-tree.ts";

/** A radio link is usable if the longest frame has at least this reception ratio in both directions, without interference. */
const MIN_LINK_PRR = 0.5;

/** The graph of usable links and the mean loss on each. */
export interface Reachability {
  readonly graph: Graph;
  readonly meanLoss: LinkLoss;
}

/** The radios among which links are evaluated. */
export interface RadioField {
  readonly layer: SinrPhy;
  readonly rows: RadioRows;
  /** Whether a signal over this link would wake a duty-cycled receiver. */
  canWake(edge: number, to: number): boolean;
}

/**
 * Computes the radios' connectivity.
 * @param loss frame loss in addition to noise
 * @param frameBytes the frame size that mean losses refer to. Default: the longest
 */
export function radioReachability(field: RadioField, loss: LossModel, frameBytes?: number): Reachability {
  const { rows } = field;
  const noiseLoss: LinkLoss = (from, to) => 1 - noiseOnlyPrr(field, findLink(rows, from, to), to, frameBytes);
  const meanLoss: LinkLoss = (from, to) => 1 - (1 - noiseLoss(from, to)) * (1 - loss.meanLoss);
  return { graph: radioGraph(field), meanLoss };
}

/** Returns a node's neighbours over usable radio links, ascending. */
export function radioNeighbours(field: RadioField, node: number): number[] {
  const { start, split, receiver } = field.rows;
  const neighbours: number[] = [];
  for (let edge = start[node]; edge < split[node]; edge++)
    if (isUsable(field, node, edge)) neighbours.push(receiver[edge]);
  return neighbours;
}

/** Reception probability of a frame without interference. */
function noiseOnlyPrr(
  { layer, rows }: RadioField,
  edge: number,
  receiver: number,
  bytes = layer.longestFrameBytes,
): number {
  if (edge < 0) return 0;
  const ratio = rows.power[edge] / rows.noise[receiver];
  return exp(layer.airtimeUs(bytes) * layer.success.logPerUs(ratio));
}

/** Each pair is tested once, from its lower node, which keeps the adjacency lists sorted. */
function radioGraph(field: RadioField): Graph {
  const { nodes, start, split, receiver } = field.rows;
  const neighbours: number[][] = Array.from({ length: nodes }, () => []);
  for (let node = 0; node < nodes; node++) {
    for (let edge = start[node]; edge < split[node]; edge++) {
      const other = receiver[edge];
      if (other < node || !isUsable(field, node, edge)) continue;
      neighbours[node].push(other);
      neighbours[other].push(node);
    }
  }
  return { order: nodes, neighbours };
}

/** Whether a link is usable in both directions. */
function isUsable(field: RadioField, from: number, edge: number): boolean {
  const to = field.rows.receiver[edge];
  return reaches(field, edge, to) && reaches(field, findLink(field.rows, to, from), from);
}

function reaches(field: RadioField, edge: number, to: number): boolean {
  return edge >= 0 && field.canWake(edge, to) && noiseOnlyPrr(field, edge, to) >= MIN_LINK_PRR;
}
