/** Public node maps: meshmap.net (keyed by node number) and Liam Cottle's map (a list). */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import { qualityOf } from "../../site/quality.ts";
import type { MeshKind } from "../mesh-kind.ts";
import { isObject, type JsonObject, type MeshText, placeAt } from "../mesh-text.ts";
import { isPowered, nodeId, roleOf } from "./meshtastic.ts";

const PARTS = 1e7;

export const meshtasticMap: MeshKind = {
  name: "the data of a map of Meshtastic's nodes",
  is: (file) => nodesIn(file).length > 0,
  read(file) {
    const nodes = nodesIn(file);
    return { nodes: nodes.map(([id, one]) => nodeOf(id, one)), links: nodes.flatMap(([id, one]) => linksOf(id, one)) };
  },
};

function nodesIn({ json }: MeshText): readonly (readonly [id: string, node: JsonObject])[] {
  if (!isObject(json)) return [];
  const listed = Array.isArray(json.nodes) ? json.nodes.filter(isObject) : undefined;
  const nodes = listed
    ? listed.map((one) => [nodeId(one.node_id), one] as const)
    : Object.entries(json).flatMap(([number, one]) => (isObject(one) ? [[nodeId(number), one] as const] : []));
  const isOne = ([, one]: (typeof nodes)[number]) => "hwModel" in one || "hardware_model" in one;
  return nodes.length > 0 && nodes.every(isOne) ? nodes : [];
}

function nodeOf(id: string, one: JsonObject): MeshNode {
  const name = one.longName ?? one.long_name ?? id;
  const hardware = one.hardware_model_name ?? one.hwModel;
  return {
    name: String(name),
    ids: [id, String(Number.parseInt(id.slice(1), 16)), String(one.shortName ?? one.short_name ?? id)],
    where: id,
    place: placeAt(one.latitude, one.longitude, one.altitude, PARTS),
    role: roleOf(one.role_name ?? one.role),
    hardware: hardware === undefined ? undefined : String(hardware),
    isOnMains: isPowered(one.batteryLevel ?? one.battery_level),
  };
}

function linksOf(hearer: string, { neighbors, neighbours }: JsonObject): readonly MeshLink[] {
  const listed = Array.isArray(neighbours)
    ? neighbours.filter(isObject).map((one) => [one.node_id, one] as const)
    : Object.entries(isObject(neighbors) ? neighbors : {}).flatMap(([id, one]) => (isObject(one) ? [[id, one]] : []));
  return listed.map(([heard, one]) => {
    const quality = qualityOf(String((one as JsonObject).snr), "snr");
    return { where: hearer, hearer, heard: nodeId(heard), quality };
  });
}
