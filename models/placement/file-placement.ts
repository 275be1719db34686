/** Node placement from a file of latitudes and longitudes, or of planar coordinates in metres. */

import { cos, PI } from "../base/maths.ts";
import { highMedianOf } from "../base/median.ts";
import { defineModel, describe } from "../base/parameters.ts";
import { SettingError } from "../base/setting-error.ts";
import type { MeshPosition } from "../data/site/mesh.ts";
import { type NamedPosition, parsePositions } from "../data/site/position-table.ts";
import { quoted } from "../data/table/name-text.ts";
import { heightsOnFloors } from "./floors.ts";
import { centredGateways, distanceM, type Placement, type PlacementContext, type Position } from "./placement.ts";

/** The catalogue entry `file`. */
export const file = defineModel({
  summary: "positions from a file: latitude and longitude, or metres, from CSV, JSON or GeoJSON",
  source: "own definition; GeoJSON as in RFC 7946",
  parameters: describe({
    path: {
      type: "file",
      doc: "A CSV table whose first line names its columns: name, latitude, longitude and (if known) altitude in m, or name, x and y in m, unless a heading has another unit, as in x (km); a JSON list with the same keys; or GeoJSON with a point for each node. Rows without a name are numbered. A column or property floor puts the nodes on floors (channel.pathLoss.floorLoss), and one named role gives their roles: gateway, router, relay, leaf or sensor. If nodes.count is omitted, the nodes are those of the file.",
    },
    gatewayNodes: {
      type: "list",
      of: { type: "text", names: "node", doc: "A name in the file." },
      doc: "Gateway nodes. Default: those that the file marks as such or names gateway, or else one at the centre, with a warning.",
      optional: true,
    },
  }),
  build({ path }, context: PlacementContext): Placement {
    const { names = [], gatewayNames = [], gateways } = context;
    const { positions, floorHeightM } = readPlacedSite(context.text?.(path) ?? "", path, context.floorHeightM);
    const positionOf = (name: string) => {
      const position = positions.get(name);
      if (position !== undefined) return position;
      throw new SettingError({
        path: "path",
        found: `no position for ${quoted(name)} in ${path}`,
        expected: "a position for each node",
        hint: "omit nodes.count to use the nodes in the file",
      });
    };
    const nodes = names.map(positionOf);
    const isPlaced = gateways > 0 && gatewayNames.every((name) => positions.has(name));
    return {
      nodes,
      gateways: isPlaced ? gatewayNames.map(positionOf) : centredGateways(nodes, gateways),
      floorHeightM,
    };
  },
});

/**
 * Returns the node names in file order.
 * @throws SettingError if the file is invalid
 */
export function readPlacedNodeNames(text: string, path: string): readonly string[] {
  return parseValidPositions(text, path).map(({ name }) => name);
}

/**
 * Returns the positions by node name.
 * @throws SettingError if the file is invalid
 */
export function readNodePositions(text: string, path: string): ReadonlyMap<string, Position> {
  return readPlacedSite(text, path).positions;
}

/**
 * Returns the positions by node name, and the height of a storey if the file has floors.
 * @param floorHeightM the one that the user states
 * @throws SettingError if the file is invalid
 */
export function readPlacedSite(
  text: string,
  path: string,
  floorHeightM?: number,
): { readonly positions: ReadonlyMap<string, Position>; readonly floorHeightM: number | undefined } {
  const places = parseValidPositions(text, path);
  const floors = places[0].floor === undefined ? undefined : heightsOnFloors(places, floorHeightM);
  const positions = toPositions(
    floors ? places.map((place, i) => ({ ...place, heightM: floors.heightsM[i] })) : places,
  );
  return {
    positions: new Map(positions.map((position, i) => [places[i].name, position])),
    floorHeightM: floors?.floorHeightM,
  };
}

function parseValidPositions(text: string, path: string): readonly NamedPosition[] {
  const positions = parsePositions(text, path);
  const lines = new Map<string, string>();
  for (const { name, where } of positions) {
    const first = lines.get(name);
    if (first !== undefined) {
      throw new SettingError({
        path: "path",
        found: `${quoted(name)} twice in ${path} (${first} and ${where})`,
        expected: "each node once, with a unique name",
        hint: "remove the older one, or use a column with unique values as the name",
      });
    }
    lines.set(name, where);
  }
  checkCoordinates(positions, path);
  return positions;
}

/** Converts to metres. Missing altitudes default to the median of the given ones. */
function toPositions(positions: readonly NamedPosition[]): readonly Position[] {
  const heights = positions.flatMap(({ heightM }) => heightM ?? []);
  const projected = projectToPlane(positions);
  if (heights.length === 0) return projected;
  const medianHeightM = highMedianOf(heights);
  return projected.map((position, i) => ({ ...position, z: positions[i].heightM ?? medianHeightM }));
}

/** The earth's mean radius, m (H. Moritz, Geodetic Reference System 1980). */
const EARTH_RADIUS_M = 6_371_008.8;
const RADIANS = PI / 180;
/** A node is rejected as an outlier if its distance from the centre exceeds both this and a multiple of the 90th percentile. Our choice. */
const OUTLIER_DISTANCE_M = 100_000;
const OUTLIER_FACTOR = 10;

/** Equirectangular projection around the median position, with x pointing east. The distance error over 100 km is below 1 %. */
export function projectToPlane(positions: readonly MeshPosition[]): readonly Position[] {
  if (positions.some(({ isGeographic }) => !isGeographic)) return positions.map(({ x, y }) => ({ x, y }));
  return positions.map(projectAround(medianPosition(positions)));
}

/** The median of each coordinate. */
export function medianPosition(positions: readonly Position[]): Position {
  return { x: highMedianOf(positions.map(({ x }) => x)), y: highMedianOf(positions.map(({ y }) => y)) };
}

/** Creates the projection from degrees to metres east and north of an origin. */
export function projectAround({ x: x0, y: y0 }: Position): (degrees: Position) => Position {
  const eastM = EARTH_RADIUS_M * RADIANS * cos(y0 * RADIANS);
  return ({ x, y }) => ({ x: wrapLongitude(x - x0) * eastM, y: (y - y0) * EARTH_RADIUS_M * RADIANS });
}

/** @throws SettingError if a coordinate is out of range or an outlier */
function checkCoordinates(positions: readonly NamedPosition[], path: string): void {
  for (const { name, where, x, y, isGeographic } of positions) {
    if (!isGeographic || (Math.abs(y) <= 90 && Math.abs(x) <= 180)) continue;
    throw new SettingError({
      path: "path",
      found: `latitude ${y} and longitude ${x} of ${quoted(name)} (${path}, ${where})`,
      expected: "a latitude from -90 to 90 and a longitude from -180 to 180",
      ...(Math.abs(x) <= 90 && Math.abs(y) <= 180 && { hint: "they seem to be swapped" }),
    });
  }
  checkOutliers(positions, path);
}

function checkOutliers(positions: readonly NamedPosition[], path: string): void {
  const origin = { x: 0, y: 0 };
  const distances = projectToPlane(positions).map((position) => distanceM(position, origin));
  if (!positions[0].isGeographic || positions.length < 3) return;
  const p90DistanceM = distances.toSorted((a, b) => a - b)[Math.floor(0.9 * (positions.length - 1))];
  const outlierIndex = distances.findIndex(
    (distance) => distance > OUTLIER_DISTANCE_M && distance > OUTLIER_FACTOR * p90DistanceM,
  );
  if (outlierIndex < 0) return;
  const { name, where, x, y } = positions[outlierIndex];
  throw new SettingError({
    path: "path",
    found: `${quoted(name)} ${Math.round(distances[outlierIndex] / 1000)} km from the others (${path}, ${where})`,
    expected: "nodes of one network",
    hint:
      x === 0 && y === 0
        ? "0, 0 stands for a node without a fix: remove it"
        : "remove it, or check whether its latitude and longitude are swapped",
  });
}

/** Wraps a longitude difference across the date line. */
function wrapLongitude(degrees: number): number {
  return degrees > 180 ? degrees - 360 : degrees < -180 ? degrees + 360 : degrees;
}
