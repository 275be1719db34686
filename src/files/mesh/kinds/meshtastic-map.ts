/** Public node maps: meshmap.net (keyed by node number) and Liam Cottle's map (a list). */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import { parseQuality } from "../../site/quality.ts";
import type { MeshFormat } from "../mesh-kind.ts";
import { isObject, type JsonObject, type MeshText, geoPosition } from "../mesh-text.ts";
import { isPowered, nodeId, parseRole } from "./meshtastic.ts";

const UNITS_PER_DEGREE = 1e7;

export const meshtasticMap: MeshFormat = {
  name: "the data of a map of Meshtastic's nodes",
  is: (file) => findMapNodes(file).length > 0,
  read(file) {
    const nodes = findMapNodes(file);
    return { nodes: nodes.map(([id, one]) => mapNode(id, one)), links: nodes.flatMap(([id, one]) => mapLinks(id, one)) };
  },
};

function findMapNodes({ json }: MeshText): readonly (readonly [id: string, node: JsonObject])[] {
  if (!isObject(json)) return [];
  const listed = Array.isArray(json.nodes) ? json.nodes.filter(isObject) : undefined;
  const nodes = listed
    ? listed.map((one) => [nodeId(one.node_id), one] as const)
    : Object.entries(json).flatMap(([number, one]) => (isObject(one) ? [[nodeId(number), one] as const] : []));
  const isOne = ([, one]: (typeof nodes)[number]) => "hwModel" in one || "hardware_model" in one;
  return nodes.length > 0 && nodes.every(isOne) ? nodes : [];
}

function mapNode(id: string, one: JsonObject): MeshNode {
  const name = one.longName ?? one.long_name ?? id;
  const hardware = one.hardware_model_name ?? one.hwModel;
  return {
    name: String(name),
    ids: [id, String(Number.parseInt(id.slice(1), 16)), String(one.shortName ?? one.short_name ?? id)],
    where: id,
    place: geoPosition(one.latitude, one.longitude, one.altitude, UNITS_PER_DEGREE),
    role: parseRole(one.role_name ?? one.role),
    hardware: hardware === undefined ? undefined : String(hardware),
    isOnMains: isPowered(one.batteryLevel ?? one.battery_level),
  };
}

function mapLinks(hearer: string, { neighbors, neighbours }: JsonObject): readonly MeshLink[] {
  const listed = Array.isArray(neighbours)
    ? neighbours.filter(isObject).map((one) => [one.node_id, one] as const)
    : Object.entries(isObject(neighbors) ? neighbors : {}).flatMap(([id, one]) => (isObject(one) ? [[id, one]] : []));
  return listed.map(([heard, one]) => {
    const quality = parseQuality(String((one as JsonObject).snr), "snr");
    return { where: hearer, hearer, heard: nodeId(heard), quality };
  });
}
