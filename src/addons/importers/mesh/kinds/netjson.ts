/** Reads NetJSON NetworkGraph files from routing daemons and community network maps. */

import { lossFromEtx, parseQuality } from "../../../../../models/data/site/link-quality.ts";
import type { MeshLink, MeshNode, SiteNote } from "../../../../../models/data/site/mesh.ts";
import { readRecords } from "../../../../../models/data/site/position-table.ts";
import { isObject, type JsonObject, type MeshFormat } from "../mesh-format.ts";

export const netjson: MeshFormat = {
  name: "NetJSON's NetworkGraph",
  matches: ({ json }) => isObject(json) && json.type === "NetworkGraph" && Array.isArray(json.nodes),
  read({ json }) {
    const { nodes, links, metric } = json as { readonly [key: string]: unknown };
    const isEtx = /etx/iu.test(String(metric));
    const positionNotes: SiteNote[] = [];
    return {
      nodes: toNodes((nodes as readonly unknown[]).filter(isObject), positionNotes),
      positionNotes,
      links: (Array.isArray(links) ? links : []).filter(isObject).flatMap((link) => toLinks(link, isEtx)),
    };
  },
};

function toNodes(objects: readonly JsonObject[], notes: SiteNote[]): readonly MeshNode[] {
  const records = objects.map(({ id, label, properties, ...others }) => ({
    where: String(id),
    fields: { ...others, ...(isObject(properties) && properties), name: String(label || id) },
  }));
  return readRecords(records, "NetJSON", notes).map((node, i) => {
    const { id, local_addresses: addresses } = objects[i];
    return {
      ...node,
      name: records[i].fields.name,
      ids: [id, ...(Array.isArray(addresses) ? addresses : [])].map(String),
    };
  });
}

/** OLSR reports the delivery ratio from (lq) and to (nlq) the neighbour; others report only a combined cost. */
function toLinks({ source, target, cost, properties }: JsonObject, isEtx: boolean): readonly MeshLink[] {
  const from = String(source);
  const to = String(target);
  const { lq, nlq } = isObject(properties) ? properties : {};
  const where = `the link from ${from} to ${to}`;
  if (typeof lq === "number" && typeof nlq === "number") {
    return [
      { where, receiver: from, heard: to, quality: parseQuality(String(1 - lq), "loss") },
      { where, receiver: to, heard: from, quality: parseQuality(String(1 - nlq), "loss") },
    ];
  }
  const quality = isEtx && typeof cost === "number" ? lossFromEtx(cost) : undefined;
  return [{ where, receiver: from, heard: to, quality }];
}
