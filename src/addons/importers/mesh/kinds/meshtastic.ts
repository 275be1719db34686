/** Readers for Meshtastic data: `--info` and `--nodes` output, public maps, and NeighborInfo reports. */

import { parseQuality } from "../../../../../models/data/site/link-quality.ts";
import type { MeshLink, MeshNode, MeshPosition } from "../../../../../models/data/site/mesh.ts";
import { parseRoles } from "../../../../../models/data/site/role-labels.ts";
import { tryParseJson } from "../../../../../models/data/table/json-records.ts";
import {
  framedRows,
  geoPosition,
  isObject,
  type JsonObject,
  type MeshFormat,
  type MeshText,
  objectAfter,
} from "../mesh-format.ts";

/** Formats a node number as the usual Meshtastic ID: "!" and eight hex digits. */
function nodeId(number: unknown): string {
  const value = typeof number === "string" && /^\d{6,}$/u.test(number) ? Number(number) : number;
  return typeof value === "number" ? `!${value.toString(16).padStart(8, "0")}` : String(value);
}

/** Roles that never forward messages: https://meshtastic.org/docs/configuration/radio/device/#roles. */
const LEAF_ROLES = /^(?:CLIENT_MUTE|CLIENT_HIDDEN|SENSOR|TRACKER|TAK_TRACKER|LOST_AND_FOUND)$/u;
const RELAY_ROLES = /^(?:ROUTER|ROUTER_LATE|ROUTER_CLIENT|REPEATER)$/u;

/** Maps a Meshtastic role. The usual client has none here, since it forwards only if no other node does. */
function parseRole(role: unknown): ReturnType<typeof parseRoles>[number] {
  const label = String(role || "");
  return RELAY_ROLES.test(label)
    ? { role: "relay" }
    : LEAF_ROLES.test(label)
      ? { role: "leaf" }
      : parseRoles([label])[0];
}

/** Whether a node is externally powered, reported as a battery level above 100 %. */
function isPowered(battery: unknown): boolean | undefined {
  if (battery === "Powered") return true;
  const percent = typeof battery === "string" ? Number.parseFloat(battery) : battery;
  return typeof percent === "number" && !Number.isNaN(percent) ? percent > 100 : undefined;
}

// Output of `meshtastic --info`: the radio's node database, as JSON among other lines.

const NODES = /^Nodes in mesh:/mu;

export const meshtasticInfo: MeshFormat = {
  name: "the output of meshtastic --info",
  matches: ({ text }) => NODES.test(text),
  read({ text }) {
    const entries = Object.values(objectAfter(text, NODES) ?? parsePythonDicts(text)).filter(isObject);
    const ownNumber = objectAfter(text, /^My info:/mu)?.myNodeNum;
    const self = ownNumber === undefined ? undefined : nodeId(ownNumber);
    const links = self === undefined ? [] : entries.flatMap((entry) => directLink(self, entry));
    return { nodes: entries.map(infoNode), links, linksOf: self };
  },
};

function infoNode(entry: JsonObject): MeshNode {
  const user = isObject(entry.user) ? entry.user : {};
  const id = String(user.id ?? nodeId(entry.num));
  const { latitude, longitude, altitude } = isObject(entry.position) ? entry.position : {};
  const metrics = isObject(entry.deviceMetrics) ? entry.deviceMetrics : {};
  return {
    name: String(user.longName ?? id),
    ids: [id, String(entry.num), String(user.shortName ?? id)],
    where: id,
    place: geoPosition(latitude, longitude, altitude),
    ...parseRole(user.role),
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
    : [{ where: heard, receiver: self, heard, quality }];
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

// Public node maps: meshmap.net (keyed by node number) and Liam Cottle's map (a list).

const UNITS_PER_DEGREE = 1e7;

export const meshtasticMap: MeshFormat = {
  name: "data from a Meshtastic node map",
  matches: (file) => findMapNodes(file).length > 0,
  read(file) {
    const nodes = findMapNodes(file);
    return {
      nodes: nodes.map(([id, entry]) => mapNode(id, entry)),
      links: nodes.flatMap(([id, entry]) => mapLinks(id, entry)),
    };
  },
};

function findMapNodes({ json }: MeshText): readonly (readonly [id: string, node: JsonObject])[] {
  if (!isObject(json)) return [];
  const listed = Array.isArray(json.nodes) ? json.nodes.filter(isObject) : undefined;
  const nodes = listed
    ? listed.map((neighbour) => [nodeId(neighbour.node_id), neighbour] as const)
    : Object.entries(json).flatMap(([number, entry]) => (isObject(entry) ? [[nodeId(number), entry] as const] : []));
  const isMapNode = ([, entry]: (typeof nodes)[number]) => "hwModel" in entry || "hardware_model" in entry;
  // An excerpt without the hardware still has each node once, and coordinates that are too large for degrees.
  const isExcerpt =
    new Set(listed?.map((neighbour) => neighbour.node_id).filter(Boolean)).size === nodes.length &&
    nodes.some(([, entry]) => Math.abs(Number(entry.latitude)) > 90);
  return isExcerpt || nodes.every(isMapNode) ? nodes : [];
}

function mapNode(id: string, entry: JsonObject): MeshNode {
  const name = entry.longName ?? entry.long_name ?? id;
  const hardware = entry.hardware_model_name ?? entry.hwModel;
  return {
    name: String(name),
    ids: [id, String(Number.parseInt(id.slice(1), 16)), String(entry.shortName ?? entry.short_name ?? id)],
    where: id,
    place: geoPosition(entry.latitude, entry.longitude, entry.altitude, UNITS_PER_DEGREE),
    ...parseRole(entry.role_name ?? entry.role),
    hardware: hardware === undefined ? undefined : String(hardware),
    isOnMains: isPowered(entry.batteryLevel ?? entry.battery_level),
  };
}

function mapLinks(receiver: string, { neighbors, neighbours }: JsonObject): readonly MeshLink[] {
  const listed = Array.isArray(neighbours)
    ? neighbours.filter(isObject).map((neighbour) => [neighbour.node_id, neighbour] as const)
    : Object.entries(isObject(neighbors) ? neighbors : {}).flatMap(([id, neighbour]) =>
        isObject(neighbour) ? [[id, neighbour]] : [],
      );
  return listed.map(([heard, neighbour]) => {
    const quality = parseQuality(String((neighbour as JsonObject).snr), "snr");
    return { where: receiver, receiver, heard: nodeId(heard), quality };
  });
}

// The table printed by `meshtastic --nodes`.

type Row = { readonly [column: string]: string };

export const meshtasticNodes: MeshFormat = {
  name: "the output of meshtastic --nodes",
  matches: (file) => findRows(file).length > 0,
  read: (file) => ({ nodes: findRows(file).map(rowNode), links: [] }),
};

function findRows({ text }: MeshText): readonly Row[] {
  if (!/[|│]\s*(?:User|ID)\s*[|│]/u.test(text)) return [];
  return framedRows(text).filter((row) => /^![\da-f]{8}$/u.test(row.id ?? ""));
}

function rowNode(row: Row): MeshNode {
  const id = row.id;
  return {
    name: row.user || id,
    ids: [id, row.aka || id],
    where: id,
    place: rowPosition(row),
    ...parseRole(row.role),
    hardware: row.hardware,
    isOnMains: isPowered(row.battery),
  };
}

/** "48.3012°", "230m", "N/A". */
function rowPosition({ latitude = "", longitude = "", altitude = "" }: Row): MeshPosition | undefined {
  const [x, y, heightM] = [longitude, latitude, altitude].map(Number.parseFloat) as [number, number, number];
  if (Number.isNaN(x) || Number.isNaN(y)) return undefined;
  return { x, y, isGeographic: true, heightM: Number.isNaN(heightM) ? undefined : heightM };
}

// NeighborInfo as published by an MQTT gateway: one JSON object per node, as lines or a list.

export const neighbourInfo: MeshFormat = {
  name: "Meshtastic's NeighborInfo",
  matches: (file) => findReports(file).length > 0,
  read(file) {
    const reports = findReports(file);
    const links = reports.flatMap(({ where, receiver, neighbours }) =>
      neighbours.map((neighbour): MeshLink => {
        const quality = parseQuality(String(neighbour.snr), "snr");
        return { where, receiver, heard: nodeId(neighbour.node_id ?? neighbour.nodeId), quality };
      }),
    );
    const senders = new Set(reports.map(({ sender }) => sender));
    const isGateway = (name: string) => senders.size === 1 && senders.has(name);
    const nodes = reports.map(
      ({ receiver, where }): MeshNode => ({ name: receiver, where, ...(isGateway(receiver) && { role: "gateway" }) }),
    );
    // A gateway's output also has the messages of nodes that no report lists.
    const known = new Set([...nodes.map(({ name }) => name), ...links.map(({ heard }) => heard)]);
    for (const [i, { from }] of file.objects.entries()) {
      const name = nodeId(from);
      if (from !== undefined && !known.has(name) && known.add(name)) nodes.push({ name, where: `report ${i + 1}` });
    }
    return { nodes, links };
  },
};

/** `sender` is the publishing gateway, if known. */
function findReports({ objects }: MeshText) {
  return objects.flatMap((object, i) => {
    const payload = isObject(object.payload) ? object.payload : object;
    const { neighbors } = payload;
    const receiver = payload.node_id ?? payload.nodeId ?? object.from;
    if (!Array.isArray(neighbors) || receiver === undefined) return [];
    const neighbours = neighbors.filter(isObject);
    return { where: `report ${i + 1}`, receiver: nodeId(receiver), neighbours, sender: object.sender };
  });
}
