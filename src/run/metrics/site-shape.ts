/** How dense and how deep a network's usable links are at the start of a run. */

import { sumBy } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";

/** The metrics define these. */
export interface SiteShape {
  readonly neighbours: number;
  readonly hops: number;
  readonly cutOffShare: number;
}

/** Measures from the gateways. Without any, it measures across the part around the node with the most links. */
export function measureShape({ gateways, medium }: World): SiteShape {
  const { neighbours } = medium.reachability().graph;
  const hub = neighbours.reduce((best, { length }, node) => (length > neighbours[best].length ? node : best), 0);
  // A second breadth-first search, from the farthest node, rarely underestimates the diameter.
  const { reached, hops } = farthestFrom(
    neighbours,
    gateways.length > 0 ? gateways : [farthestFrom(neighbours, [hub]).node],
  );
  return {
    neighbours: sumBy(neighbours, ({ length }) => length) / neighbours.length,
    hops,
    cutOffShare: (neighbours.length - reached) / Math.max(1, neighbours.length - gateways.length),
  };
}

/** The node farthest from some sources among those that they reach, with its hops and the number of those nodes. */
export function farthestFrom(
  neighbours: readonly Iterable<number>[],
  sources: readonly number[],
): { reached: number; node: number; hops: number } {
  const hops = new Int32Array(neighbours.length).fill(-1);
  const queue = [...sources];
  for (const source of sources) hops[source] = 0;
  for (const node of queue)
    for (const next of neighbours[node])
      if (hops[next] < 0) {
        hops[next] = hops[node] + 1;
        queue.push(next);
      }
  const node = queue.at(-1)!;
  return { reached: queue.length, node, hops: hops[node] };
}
