/** The headings of a list of nodes, which tables, JSON and map files share. */
import { NODE_HEADINGS } from "../table/node-names.ts";
import type { ColumnAliases } from "./named-columns.ts";

export type PositionColumn = "name" | "latitude" | "longitude" | "height" | "floor" | "role" | "x" | "y";

/** Metres per unit. */
export const LENGTH_UNITS: { readonly [unit: string]: number } = {
  m: 1,
  km: 1000,
  cm: 0.01,
  mm: 0.001,
  ft: 0.3048,
  feet: 0.3048,
};
/** "x (km)", "alt_ft", "X [°]". */
const UNIT_IN_HEADING = /(?:[([]\s*|[_ ])(m|km|cm|mm|ft|feet|deg|°)(?:rees?)?\s*(?:[)\]]|$)/iu;

const withUnits = (...names: readonly string[]) =>
  ["", "deg", ...Object.keys(LENGTH_UNITS)].flatMap((unit) => names.map((name) => name + unit));

/** "x", "posX", "x_coordinate". */
const axisHeadings = (axis: string) => [
  axis,
  ...["pos", "position", "coord", "coordinate", "loc", "location"].flatMap((word) => [word + axis, axis + word]),
];

/** Headings used by mesh maps, Meshtastic tools and spreadsheets. Our collection. */
export const POSITION_ALIASES: ColumnAliases<PositionColumn> = {
  name: [
    ...["name", "node", "nodeid", "id", "user", "userid", "nodename", "shortname", "longname", "callsign", "label"],
    ...["knoten", "bezeichnung", "nom", "nombre", "naam", "title", "featureid"],
    ...NODE_HEADINGS,
  ],
  latitude: ["latitude", "lat", "breite", "breitengrad", "latitud"],
  longitude: ["longitude", "lon", "lng", "long", "länge", "längengrad", "longitud"],
  height: withUnits("altitude", "alt", "elevation", "height", ...axisHeadings("z"), "höhe"),
  floor: [
    /^(floor|storey|story)(id|no|nr|number|level)?$/u,
    "etage",
    "étage",
    "stockwerk",
    "geschoss",
    "piso",
    "planta",
  ],
  role: ["role", "noderole", "devicerole", "rolename", "rolle"],
  x: withUnits(...axisHeadings("x")),
  y: withUnits(...axisHeadings("y")),
};

/** Headings that may give floors or roles, but may also mean something else, such as a tank's level. */
export const LIKE_FLOOR = /^(building)?(level|lvl|deck|ebene|niveau)(id|no|nr|number)?$|(?<!noise.?)floor|storey/iu;
export const LIKE_ROLE = /roles?$|^(is)?(router|repeater|leaf)$|^isrelay$/iu;

/** Headings that may give the times of a log. */
export const LIKE_TIME = /^(t|ts|date)$|time|(ed|^)at$/u;

/** The unit that a heading states, in lower case. */
export function unitInHeading(heading = ""): string | undefined {
  return UNIT_IN_HEADING.exec(heading.trim())?.[1].toLowerCase();
}

const AXES = [
  ["longitude", "latitude"],
  ["x", "y"],
] as const;

/** The columns that give east and north; `undefined` if a table has no such pair. */
export function coordinateColumns(columns: {
  has(column: PositionColumn): boolean;
}): (typeof AXES)[number] | undefined {
  return AXES.find((pair) => pair.every((column) => columns.has(column)));
}
