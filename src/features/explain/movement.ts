/** Says how far apart movement had taken the ends of a link. */
import { createCursors, type Movement } from "../../../models/mobility/track.ts";
import type { Position } from "../../../models/placement/placement.ts";
import { BROADCAST } from "./message-journeys.ts";

/**
 * "movement had put node-1 200 m from gateway"; `undefined` if both are where they started.
 * @param to {@link BROADCAST}: the nearest node
 */
export type MovementText = (from: number, to: number, atUs: number) => string | undefined;

/** @param starts the positions at time 0 */
export function createMovementText(
  movement: Movement,
  starts: readonly Position[],
  names: readonly string[],
): MovementText {
  const cursors = createCursors(movement);
  return (from, to, atUs) => {
    const places = starts.map((start, node) => cursors[node]?.seek(atUs) ?? start);
    const distancesM = places.map(({ x, y }, node) =>
      node === from ? Number.POSITIVE_INFINITY : Math.hypot(x - places[from].x, y - places[from].y),
    );
    const other = to === BROADCAST ? distancesM.indexOf(distancesM.reduce((a, b) => Math.min(a, b))) : to;
    const hasMoved = (node: number) => places[node].x !== starts[node].x || places[node].y !== starts[node].y;
    if (!hasMoved(from) && !hasMoved(other)) return undefined;
    const nearest = to === BROADCAST ? ", the nearest node" : "";
    return `movement had put ${names[from]} ${Math.round(distancesM[other])} m from ${names[other]}${nearest}`;
  };
}
