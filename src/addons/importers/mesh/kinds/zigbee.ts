/** Readers for Zigbee networks exported by ZHA and Zigbee2MQTT. */

import { LQI_NOTE, rssiFromLqi } from "../../../../../models/data/site/link-quality.ts";
import type { MeshLink, MeshNode } from "../../../../../models/data/site/mesh.ts";
import { parseRoles } from "../../../../../models/data/site/role-labels.ts";
import { isObject, type JsonObject, type MeshFormat, type MeshText } from "../mesh-format.ts";

const deviceRole = (type: unknown) => parseRoles([String(type)])[0];

// Home Assistant ZHA devices and their neighbours, from its diagnostics or WebSocket API.

export const zha: MeshFormat = {
  name: "ZHA's devices",
  matches: (file) => findDevices(file).length > 0,
  read(file) {
    const devices = findDevices(file);
    return { nodes: devices.map(zhaNode), links: devices.flatMap(zhaLinks), linkNotes: [LQI_NOTE] };
  },
};

function findDevices({ json }: MeshText): readonly JsonObject[] {
  const data = isObject(json) && isObject(json.data) ? json.data : json;
  const list = [data, isObject(data) && data.devices, isObject(data) && data.result].find(Array.isArray) ?? [];
  const devices = list.filter(isObject);
  return devices.some((device) => "ieee" in device && Array.isArray(device.neighbors)) ? devices : [];
}

function zhaNode(device: JsonObject): MeshNode {
  const address = String(device.ieee);
  const power = device.power_source;
  return {
    name: String(device.user_given_name ?? device.name ?? address),
    ids: [address, String(device.nwk)],
    where: address,
    ...deviceRole(device.device_type),
    hardware: typeof device.model === "string" ? device.model : undefined,
    isOnMains: typeof power === "string" ? /mains/iu.test(power) : undefined,
  };
}

function zhaLinks({ ieee, neighbors }: JsonObject): readonly MeshLink[] {
  const receiver = String(ieee);
  return (Array.isArray(neighbors) ? neighbors.filter(isObject) : []).map((neighbour) => {
    return { where: receiver, receiver, heard: String(neighbour.ieee), quality: rssiFromLqi(Number(neighbour.lqi)) };
  });
}

// Zigbee2MQTT's "raw" network map, bare or inside its MQTT response.

export const zigbee2mqtt: MeshFormat = {
  name: "Zigbee2MQTT's network map",
  matches: (file) => findMap(file) !== undefined,
  read(file) {
    const { nodes, links } = findMap(file)!;
    return { nodes: nodes.map(mapNode), links: links.flatMap(mapLink), linkNotes: [LQI_NOTE] };
  },
};

function findMap({ json }: MeshText) {
  const data = isObject(json) && isObject(json.data) ? json.data : json;
  const map = isObject(data) && isObject(data.value) ? data.value : data;
  if (!isObject(map) || !Array.isArray(map.nodes) || !Array.isArray(map.links)) return undefined;
  const nodes = map.nodes.filter(isObject);
  return nodes.some((node) => "ieeeAddr" in node) ? { nodes, links: map.links.filter(isObject) } : undefined;
}

function mapNode(node: JsonObject): MeshNode {
  const address = String(node.ieeeAddr);
  const definition = isObject(node.definition) ? node.definition : {};
  const hardware = definition.model ?? node.modelID;
  return {
    name: String(node.friendlyName ?? address),
    ids: [address, String(node.networkAddress)],
    where: address,
    ...deviceRole(node.type),
    hardware: typeof hardware === "string" ? hardware : undefined,
  };
}

/** The source is in the target's neighbour table. Relationships above 3 are former ones (Zigbee specification, 2.4.4.3.2). */
function mapLink(link: JsonObject): readonly MeshLink[] {
  const addressOf = (end: unknown, plain: unknown) => String((isObject(end) ? end.ieeeAddr : undefined) ?? plain);
  const heard = addressOf(link.source, link.sourceIeeeAddr);
  const receiver = addressOf(link.target, link.targetIeeeAddr);
  if (typeof link.relationship === "number" && link.relationship > 3) return [];
  return [
    { where: `the link from ${heard}`, receiver, heard, quality: rssiFromLqi(Number(link.lqi ?? link.linkquality)) },
  ];
}
