/** NeighborInfo as published by an MQTT gateway: one JSON object per node, as lines or a list. */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import { parseQuality } from "../../site/quality.ts";
import type { MeshFormat } from "../mesh-kind.ts";
import { isObject, type JsonObject, type MeshText } from "../mesh-text.ts";
import { nodeId } from "./meshtastic.ts";

interface Report {
  readonly where: string;
  readonly hearer: string;
  readonly neighbours: readonly JsonObject[];
  /** The publishing gateway, if known. */
  readonly sender: unknown;
}

export const neighbourInfo: MeshFormat = {
  name: "Meshtastic's NeighborInfo",
  is: (file) => findReports(file).length > 0,
  read(file) {
    const reports = findReports(file);
    const links = reports.flatMap(({ where, hearer, neighbours }) =>
      neighbours.map((one): MeshLink => {
        const quality = parseQuality(String(one.snr), "snr");
        return { where, hearer, heard: nodeId(one.node_id ?? one.nodeId), quality };
      }),
    );
    const senders = new Set(reports.map(({ sender }) => sender));
    const isGateway = (name: string) => senders.size === 1 && senders.has(name);
    const nodes = reports.map(
      ({ hearer, where }): MeshNode => ({ name: hearer, where, ...(isGateway(hearer) && { role: "gateway" }) }),
    );
    return { nodes, links };
  },
};

function findReports({ objects }: MeshText): readonly Report[] {
  return objects.flatMap((object, i) => {
    const payload = isObject(object.payload) ? object.payload : object;
    const { neighbors } = payload;
    const hearer = payload.node_id ?? payload.nodeId ?? object.from;
    if (!Array.isArray(neighbors) || hearer === undefined) return [];
    return [
      {
        where: `report ${i + 1}`,
        hearer: nodeId(hearer),
        neighbours: neighbors.filter(isObject),
        sender: object.sender,
      },
    ];
  });
}
