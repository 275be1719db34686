/** Tracks whose waypoints come from a user, and so are checked and kept in memory. */
import { US_PER_S } from "../base/units.ts";
import { distanceM } from "../placement/placement.ts";
import { SPEED_MAX_MPS, type Track, type Waypoint } from "./track.ts";

/** Of one file or module, over all nodes. Own choice: about 100 MB. */
export const WAYPOINTS_MAX = 1_000_000;
/** Own choice: beyond any map projection of the earth. */
const COORDINATE_MAX_M = 1e8;
/** Own choice: a step this short is rounding, and has no meaningful speed. */
export const ROUNDING_M = 1e-6;

/** Throws an error that names the place in the user's input. */
export type Refuse = (found: string, expected: string, hint?: string) => never;

/** A track that grows by checked waypoints. */
export class ListedTrack implements Track {
  speedMaxMps = 0;
  readonly points: Waypoint[] = [];

  /** Appends a waypoint, unless it is out of range, out of order or too far from the last. */
  add(point: Waypoint, refuse: Refuse): void {
    const { atUs, x, y } = point;
    const last = this.points.at(-1) ?? point;
    if (!(Math.max(Math.abs(x), Math.abs(y)) <= COORDINATE_MAX_M && Math.abs(atUs) <= Number.MAX_SAFE_INTEGER))
      refuse(`(${x}, ${y}) at ${atUs / US_PER_S} s`, `metres up to ${COORDINATE_MAX_M}, and a time since the start`);
    if (atUs < last.atUs)
      refuse(`${atUs / US_PER_S} s after ${last.atUs / US_PER_S} s`, "ascending times for each node", "sort by time");
    const lengthM = distanceM(last, point);
    const legS = (atUs - last.atUs) / US_PER_S;
    if (lengthM > SPEED_MAX_MPS * legS + ROUNDING_M)
      refuse(
        `a move of ${Number(lengthM.toPrecision(4))} m in ${legS} s`,
        `a speed of at most ${SPEED_MAX_MPS} m/s`,
        "check the units, or remove the jump",
      );
    if (lengthM > ROUNDING_M) this.speedMaxMps = Math.max(this.speedMaxMps, Math.min(lengthM / legS, SPEED_MAX_MPS));
    this.points.push(point);
  }

  waypoints(): Iterator<Waypoint> {
    return this.points.values();
  }
}
