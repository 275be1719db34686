/** Floors of a building. A node's floor always follows from its height, so floors that a file names become heights. */

import { highMedianOf } from "../base/median.ts";
import type { MeshPosition } from "../data/site/mesh.ts";
import type { Position } from "./placement.ts";

/** 3GPP TR 38.901 puts indoor terminals 3 m apart by floor (as in the QuaDRiGa channel model). */
export const DEFAULT_FLOOR_HEIGHT_M = 3;
/** A node stays this far below the next floor. */
const CEILING_GAP_M = 0.01;
/** A height this near a floor's level is on that floor: 9.6 ÷ 3.2 is just below 3. */
const ROUNDING_M = 1e-6;
/** Heights that rise by less from floor to floor are measured from each floor. Our choice: no storey is lower. */
const LOWEST_STOREY_M = 2;

/** The floor at a position; 0 starts at a height of 0. */
export function floorOf({ z = 0 }: Position, floorHeightM: number): number {
  return Math.floor((z + ROUNDING_M) / floorHeightM);
}

/**
 * Gives each position a height that lies on its floor. Given heights may count from one datum or from each floor.
 * @param places each has a floor
 * @param floorHeightM default: the rise of the given heights per floor, or else {@link DEFAULT_FLOOR_HEIGHT_M}
 */
export function heightsOnFloors(
  places: readonly MeshPosition[],
  floorHeightM?: number,
): { readonly heightsM: readonly number[]; readonly floorHeightM: number } {
  const riseM = risePerFloorM(places);
  const storeyM = floorHeightM ?? (riseM || DEFAULT_FLOOR_HEIGHT_M);
  const aboveFloorM = places.map(({ heightM, floor }) =>
    heightM === undefined ? undefined : heightM - floor! * riseM,
  );
  const known = aboveFloorM.filter((heightM) => heightM !== undefined);
  const usualM = known.length === 0 ? 0 : highMedianOf(known);
  const isFromFloor = known.every((heightM) => heightM > -ROUNDING_M && heightM < storeyM);
  const datumM = isFromFloor ? 0 : usualM - storeyM / 2;
  const heightsM = places.map(({ floor }, i) => {
    const withinM = Math.max(0, Math.min(storeyM - CEILING_GAP_M, (aboveFloorM[i] ?? usualM) - datumM));
    return floor! * storeyM + withinM;
  });
  return { heightsM, floorHeightM: storeyM };
}

/** From the lowest to the highest floor, to the centimetre; 0 if heights are missing or count from each floor. */
function risePerFloorM(places: readonly MeshPosition[]): number {
  const byFloor = Map.groupBy(
    places.filter(({ heightM }) => heightM !== undefined),
    ({ floor }) => floor!,
  );
  const floors = [...byFloor.keys()].sort((a, b) => a - b);
  if (floors.length < 2) return 0;
  const low = floors[0];
  const high = floors.at(-1)!;
  const heightOf = (floor: number) => highMedianOf(byFloor.get(floor)!.map(({ heightM }) => heightM!));
  const riseM = Math.round((100 * (heightOf(high) - heightOf(low))) / (high - low)) / 100;
  return riseM < LOWEST_STOREY_M ? 0 : riseM;
}
