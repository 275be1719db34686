/** Reads a JSON list of named positions. */
import type { MeshNode } from "../../../../../models/data/site/mesh.ts";
import { tryParseJson } from "../../../../../models/data/table/json-records.ts";
import { geoPosition, isObject, type MeshFormat, type MeshText } from "../mesh-format.ts";

/** A longer bare list is taken for a log without parsing it. Our choice. */
const MAX_LIST_LENGTH = 1_000_000;

export const nodeList: MeshFormat = {
  name: "a list of positions",
  matches(file) {
    const nodes = findNodes(file);
    const places = nodes.flatMap(({ place }) => place ?? []);
    // A log names its nodes again and again, or has several named readings at one position.
    const isEachOnce = new Set(nodes.map(({ name }) => name).filter(Boolean)).size === nodes.length;
    const isSpread = places.some(({ x, y }) => x !== places[0]!.x || y !== places[0]!.y);
    return isEachOnce && isSpread && places.every(({ x, y }) => Math.abs(x) <= 180 && Math.abs(y) <= 90);
  },
  read: (file) => ({ nodes: findNodes(file), links: [] }),
};

function findNodes({ text, json }: MeshText): readonly MeshNode[] {
  const list = isObject(json) ? json.nodes : text.length <= MAX_LIST_LENGTH && tryParseJson(text);
  return (Array.isArray(list) ? list : []).filter(isObject).map((one, at) => ({
    // In a bare list, `id` may number the rows of a log.
    name: String(one.name ?? one.long_name ?? one.node ?? one.node_id ?? (isObject(json) ? (one.id ?? "") : "")),
    where: `entry ${at + 1}`,
    place: geoPosition(one.latitude ?? one.lat, one.longitude ?? one.lon ?? one.lng, one.altitude ?? one.alt),
  }));
}
