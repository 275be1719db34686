/** Node positions on the canvas, in px. */
import { layOutFloors } from "../../../../../reports/charts/floor-layout.ts";
import type { Point, SiteLayout, SiteMovement } from "../messages.ts";

export interface MapProjection {
  readonly x: Float32Array;
  readonly y: Float32Array;
  /** Radius of an ordinary node. */
  readonly radius: number;
  /** Canvas width. */
  readonly width: number;
  /** 0 if all nodes are at one point. */
  readonly pxPerMetre: number;
  /** A frame for each floor, if there are several. */
  readonly floors?: readonly {
    readonly floor: number;
    readonly box: readonly [x: number, y: number, width: number, height: number];
  }[];
}

/** Height over width. Our choice. */
const MIN_ASPECT = 0.3;
const MAX_ASPECT = 0.7;
const MAX_RADIUS_PX = 7;
const MIN_RADIUS_PX = 1.4;
/** Our choice. */
const RADIUS_PER_SPACING = 0.16;
/** Room for labels around the outermost nodes. */
const MARGIN_PX = 24;
/** Large enough for a finger. */
const HIT_RADIUS_PX = 22;

function boundingBox(nodes: readonly Point[]) {
  let left = Infinity;
  let bottom = Infinity;
  let right = -Infinity;
  let top = -Infinity;
  for (const { x, y } of nodes) {
    left = Math.min(left, x);
    right = Math.max(right, x);
    bottom = Math.min(bottom, y);
    top = Math.max(top, y);
  }
  return { left, bottom, width: right - left, height: top - bottom };
}

/** Returns the canvas height for a given width. */
export function mapHeightPx(nodes: readonly Point[], widthPx: number): number {
  const { width, height } = boundingBox(nodes);
  const aspect = width > 0 ? height / width : 1;
  const roomPx = widthPx - 2 * MARGIN_PX;
  return Math.round(2 * MARGIN_PX + roomPx * Math.min(MAX_ASPECT, Math.max(MIN_ASPECT, aspect)));
}

/** Fits the nodes and `corners` into a canvas with one scale for both axes, north up. */
export function projectNodes(
  nodes: readonly Point[],
  widthPx: number,
  heightPx: number,
  corners: readonly Point[] = [],
): MapProjection {
  const box = boundingBox([...nodes, ...corners]);
  const roomX = widthPx - 2 * MARGIN_PX;
  const roomY = heightPx - 2 * MARGIN_PX;
  const scale = Math.min(box.width > 0 ? roomX / box.width : Infinity, box.height > 0 ? roomY / box.height : Infinity);
  const pxPerMetre = scale === Infinity ? 0 : scale;
  const centreX = box.left + box.width / 2;
  const centreY = box.bottom + box.height / 2;
  const spacingPx = Math.sqrt((roomX * roomY) / Math.max(1, nodes.length));
  return {
    x: Float32Array.from(nodes, ({ x }) => widthPx / 2 + (x - centreX) * pxPerMetre),
    y: Float32Array.from(nodes, ({ y }) => heightPx / 2 - (y - centreY) * pxPerMetre),
    radius: Math.min(MAX_RADIUS_PX, Math.max(MIN_RADIUS_PX, spacingPx * RADIUS_PER_SPACING)),
    width: widthPx,
    pxPerMetre,
  };
}

/** Fits a site with its tracks into a canvas of a given width, with each floor apart. */
export function projectSite(
  { nodes, movement }: SiteLayout,
  widthPx: number,
): { readonly projection: MapProjection; readonly heightPx: number } {
  const tracks = movement?.corners ?? [];
  const panels = layOutFloors(
    nodes.map(({ floor = 0 }) => floor),
    [...nodes, ...tracks],
  );
  const shifted = nodes.map(({ x, y, floor }) => {
    const { shiftX = 0, shiftY = 0 } = panels.find((panel) => panel.floor === floor) ?? {};
    return { x: x + shiftX, y: y + shiftY };
  });
  const corners = [
    ...panels.flatMap(({ x, x2, y2, top }) => [
      { x, y: top },
      { x: x2, y: y2 },
    ]),
    ...tracks,
  ];
  const heightPx = mapHeightPx([...shifted, ...corners], widthPx);
  const { x, y } = projectNodes(corners, widthPx, heightPx, shifted);
  const floors = panels.map(({ floor }, i) => {
    const from = 2 * i;
    const to = 2 * i + 1;
    return { floor, box: [x[from], y[from], x[to] - x[from], y[to] - y[from]] as const };
  });
  return { projection: { ...projectNodes(shifted, widthPx, heightPx, corners), floors }, heightPx };
}

/**
 * Returns the positions at a time, interpolated between the samples.
 * @param initial the positions at time 0
 */
export function projectMovement(
  initial: MapProjection,
  { stepUs, offsetsM }: SiteMovement,
  atUs: number,
): MapProjection {
  const offsetPx = (node: number, axis: 0 | 1) => {
    const offsets = offsetsM[node];
    if (offsets === undefined) return 0;
    const step = Math.max(0, Math.min(atUs / stepUs, offsets.length / 2 - 1));
    const from = offsets[2 * Math.floor(step) + axis];
    const to = offsets[2 * Math.ceil(step) + axis];
    return (from + (step % 1) * (to - from)) * initial.pxPerMetre;
  };
  return {
    ...initial,
    x: initial.x.map((x, node) => x + offsetPx(node, 0)),
    y: initial.y.map((y, node) => y - offsetPx(node, 1)),
  };
}

/** Returns the node nearest to a point, if any is within reach. */
export function nodeAt({ x, y }: MapProjection, atX: number, atY: number): number | undefined {
  let nearest: number | undefined;
  let minDistance = HIT_RADIUS_PX * HIT_RADIUS_PX;
  for (let node = 0; node < x.length; node++) {
    const distance = (x[node] - atX) ** 2 + (y[node] - atY) ** 2;
    if (distance >= minDistance) continue;
    minDistance = distance;
    nearest = node;
  }
  return nearest;
}
