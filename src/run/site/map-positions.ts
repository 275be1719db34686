/** Node positions for maps of measured topologies. They are for display only, since the measured links determine connectivity. */

import { sumBy } from "../../../models/base/sums.ts";
import { hasPositions } from "../../../models/data/site/position-table.ts";
import { readNodePositions } from "../../../models/placement/file-placement.ts";
import type { Position } from "../../../models/placement/placement.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import { withSetupErrors } from "../base/setup-error.ts";

/** The settings that may name a file with positions. */
export interface SiteFiles {
  readonly topology: { readonly kind: string };
  readonly placement?: { readonly kind: string } | undefined;
  readonly text: (path: string) => string;
}

const NO_POSITIONS = { positions: undefined, assumptions: [] };

/** Reads positions from the placement's file, or else the topology's. */
export function mapPositions(
  { topology, placement, text }: SiteFiles,
  graph: Graph,
  vertices: readonly { name: string }[],
) {
  const file = [placement, topology].find((source) => source?.kind === "file") as { readonly path: string } | undefined;
  if (file === undefined || (placement === undefined && !hasPositions(text(file.path)))) return NO_POSITIONS;
  const byName = withSetupErrors(["nodes", "placement"], () => readNodePositions(text(file.path), file.path));
  const positions = vertices.map(({ name }) => byName.get(name));
  const placed = positions.filter((position) => position !== undefined).length;
  if (placed === 0) return NO_POSITIONS;
  const missing = vertices.length - placed;
  const [subject, reason] =
    missing === 1 ? ["1 node is drawn", "its position is"] : [`${missing} nodes are drawn`, "their positions are"];
  return {
    positions: fillMissingPositions(positions, graph),
    assumptions: missing === 0 ? [] : [`On maps, ${subject} among the neighbours, since ${reason} not known.`],
  };
}

/** A node without a position goes to the centroid of its placed neighbours, or else of all placed nodes. */
function fillMissingPositions(
  positions: readonly (Position | undefined)[],
  { neighbours }: Graph,
): readonly Position[] {
  const isPlaced = (position: Position | undefined) => position !== undefined;
  const centre = centroid(positions.filter(isPlaced));
  return positions.map((position, vertex) => {
    const placedNeighbours = neighbours[vertex].map((other) => positions[other]).filter(isPlaced);
    return position ?? (placedNeighbours.length > 0 ? centroid(placedNeighbours) : centre);
  });
}

function centroid(positions: readonly Position[]): Position {
  const mean = (coordinate: (position: Position) => number) => sumBy(positions, coordinate) / positions.length;
  return { x: mean(({ x }) => x), y: mean(({ y }) => y) };
}
