/** A node position in m. */

export interface Position {
  readonly x: number;
  readonly y: number;
  /** Height above a common datum. Default: 0. */
  readonly z?: number;
}

/** Context in which a placement is built. */
export interface PlacementContext {
  /** Number of nodes, excluding gateways. */
  readonly count: number;
  readonly gateways: number;
  /** Node and gateway names, for matching the entries of a file. */
  readonly names?: readonly string[];
  readonly gatewayNames?: readonly string[];
  /** Reads a file named in the settings. */
  text?(path: string): string;
  /** The height of a storey, if the scenario states it. */
  readonly floorHeightM?: number | undefined;
  /** Sequential uniform draws in [0, 1). */
  readonly random: () => number;
}

/** A rectangle, by the coordinates of its sides in m. */
export interface Area {
  readonly left: number;
  readonly right: number;
  readonly bottom: number;
  readonly top: number;
}

/** Positions of the nodes and gateways, in index order. */
export interface Placement {
  readonly nodes: readonly Position[];
  readonly gateways: readonly Position[];
  /** The rectangle around all positions that could have been drawn. Default: around these. */
  readonly area?: Area;
  /** The height of a storey, if the placement has floors of its own. */
  readonly floorHeightM?: number | undefined;
}

/** Returns the Euclidean distance between two positions. */
export function distanceM(a: Position, b: Position): number {
  const dx = a.x - b.x;
  const dy = a.y - b.y;
  if (a.z === undefined && b.z === undefined) return Math.sqrt(dx * dx + dy * dy);
  const dz = (a.z ?? 0) - (b.z ?? 0);
  return Math.sqrt(dx * dx + dy * dy + dz * dz);
}

/** Positions closer than this count as one spot. Own choice: the reference distance of path loss. */
const APART_M = 1;

/**
 * Default gateway positions: divides the nodes' bounding box into cells that are about square, row by row, with one gateway at each centre,
 * at mid-height. No two gateways coincide.
 */
export function centredGateways(nodes: readonly Position[], gateways: number): readonly Position[] {
  const { left, right, bottom, top } = boundingBox(nodes);
  const widthM = right - left;
  const depthM = top - bottom;
  const heights = nodes.some(({ z }) => z !== undefined) && boundingBox(nodes.map(({ z = 0 }) => ({ x: z, y: 0 })));
  if (Math.max(widthM, depthM) < APART_M) {
    // The nodes stand above each other, as in a shaft, or on one spot.
    const heightM = heights ? heights.right - heights.left : 0;
    return Array.from({ length: gateways }, (_, i) => ({
      x: left + widthM / 2 + (heightM < APART_M ? i * APART_M : 0),
      y: bottom + depthM / 2,
      ...(heights && { z: heights.left + (heightM * (i + 0.5)) / gateways }),
    }));
  }
  const rows = Math.min(gateways, Math.round(Math.sqrt((gateways * depthM) / widthM)) || 1);
  return Array.from({ length: rows }, (_, row) => {
    const inRow = Math.ceil((gateways - row) / rows);
    return Array.from({ length: inRow }, (_, column) => ({
      x: left + (widthM * (column + 0.5)) / inRow,
      y: bottom + (depthM * (row + 0.5)) / rows,
      ...(heights && { z: (heights.left + heights.right) / 2 }),
    }));
  }).flat();
}

/** Centres the gateways of a line or grid. With a single node, a single gateway is offset by one spacing so that they do not coincide. */
export function gatewaysForLattice(nodes: readonly Position[], gateways: number, spacing: number): readonly Position[] {
  return nodes.length === 1 && gateways === 1 ? [{ x: -spacing, y: 0 }] : centredGateways(nodes, gateways);
}

/** The smallest rectangle around the positions. */
export function boundingBox(positions: readonly Position[]): Area {
  if (positions.length === 0) return { left: 0, right: 0, bottom: 0, top: 0 };
  let left = positions[0].x;
  let right = left;
  let bottom = positions[0].y;
  let top = bottom;
  for (const { x, y } of positions) {
    left = Math.min(left, x);
    right = Math.max(right, x);
    bottom = Math.min(bottom, y);
    top = Math.max(top, y);
  }
  return { left, right, bottom, top };
}
