/** Zigbee2MQTT's "raw" network map, bare or inside its MQTT response. */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import { rssiFromLqi } from "../../site/quality.ts";
import type { MeshFormat } from "../mesh-kind.ts";
import { isObject, type JsonObject, type MeshText } from "../mesh-text.ts";
import { deviceRole } from "./zigbee.ts";

interface NetworkMap {
  readonly nodes: readonly JsonObject[];
  readonly links: readonly JsonObject[];
}

export const zigbee2mqtt: MeshFormat = {
  name: "Zigbee2MQTT's network map",
  is: (file) => findMap(file) !== undefined,
  read(file) {
    const { nodes, links } = findMap(file)!;
    return { nodes: nodes.map(mapNode), links: links.flatMap(mapLink) };
  },
};

function findMap({ json }: MeshText): NetworkMap | undefined {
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
    role: deviceRole(node.type),
    hardware: typeof hardware === "string" ? hardware : undefined,
  };
}

/** The source is in the target's neighbour table. Relationships above 3 are former ones (Zigbee specification, 2.4.4.3.2). */
function mapLink(link: JsonObject): readonly MeshLink[] {
  const addressOf = (end: unknown, plain: unknown) => String((isObject(end) ? end.ieeeAddr : undefined) ?? plain);
  const heard = addressOf(link.source, link.sourceIeeeAddr);
  const hearer = addressOf(link.target, link.targetIeeeAddr);
  if (typeof link.relationship === "number" && link.relationship > 3) return [];
  return [{ where: `the link from ${heard}`, hearer, heard, quality: rssiFromLqi(Number(link.lqi ?? link.linkquality)) }];
}
