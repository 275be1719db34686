/** Output of `meshtastic --info`: the radio's node database, as JSON among other lines. */
import type { MeshLink, MeshNode } from "../../site/mesh.ts";
import { parseQuality } from "../../site/quality.ts";
import { tryParseJson } from "../../table/json-records.ts";
import type { MeshFormat } from "../mesh-kind.ts";
import { isObject, type JsonObject, objectAfter, geoPosition } from "../mesh-text.ts";
import { isPowered, nodeId, parseRole } from "./meshtastic.ts";

const NODES = /^Nodes in mesh:/mu;

export const meshtasticInfo: MeshFormat = {
  name: "the output of meshtastic --info",
  is: ({ text }) => NODES.test(text),
  read({ text }) {
    const known = Object.values(objectAfter(text, NODES) ?? parsePythonDicts(text)).filter(isObject);
    const own = objectAfter(text, /^My info:/mu)?.myNodeNum;
    const self = own === undefined ? undefined : nodeId(own);
    const links = self === undefined ? [] : known.flatMap((one) => directLink(self, one));
    return { nodes: known.map(infoNode), links, linksOf: self };
  },
};

function infoNode(one: JsonObject): MeshNode {
  const user = isObject(one.user) ? one.user : {};
  const id = String(user.id ?? nodeId(one.num));
  const { latitude, longitude, altitude } = isObject(one.position) ? one.position : {};
  const metrics = isObject(one.deviceMetrics) ? one.deviceMetrics : {};
  return {
    name: String(user.longName ?? id),
    ids: [id, String(one.num), String(user.shortName ?? id)],
    where: id,
    place: geoPosition(latitude, longitude, altitude),
    role: parseRole(user.role),
    hardware: user.hwModel === undefined ? undefined : String(user.hwModel),
    isOnMains: isPowered(metrics.batteryLevel),
  };
}

/** The link to a direct neighbour. For other nodes, the SNR is that of an unidentified last hop. */
function directLink(self: string, { num, snr, hopsAway }: JsonObject): readonly MeshLink[] {
  const quality = parseQuality(String(snr), "snr");
  const heard = nodeId(num);
  return hopsAway !== 0 || quality === undefined || heard === self
    ? []
    : [{ where: heard, hearer: self, heard, quality }];
}

/** Before version 2, the CLI printed nodes as consecutive Python dictionaries. */
function parsePythonDicts(text: string): readonly unknown[] {
  const [, line = ""] = /^Nodes in mesh:\s*(\{.*\})\s*$/mu.exec(text) ?? [];
  const json = line
    .replace(/"(?:[^"\\]|\\.)*"|'((?:[^'\\]|\\.)*)'/gu, (text, inner?: string) =>
      inner === undefined ? text : JSON.stringify(inner.replaceAll("\\'", "'")),
    )
    .replace(/\b(?:True|False|None)\b/gu, (word) => (word === "None" ? "null" : word.toLowerCase()))
    .replace(/\}\s+\{/gu, "},{");
  return (tryParseJson(`[${json}]`) ?? []) as readonly unknown[];
}
