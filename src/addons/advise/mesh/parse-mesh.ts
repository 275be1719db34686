/** Parses a mesh from a tool's export, a neighbour table or a list of positions. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { GraphFormatError } from "../../../../models/data/site/graph-formats.ts";
import { isJson } from "../../../../models/data/site/json-nodes.ts";
import { ALIASES } from "../../../../models/data/site/link-table.ts";
import type { MeshNode } from "../../../../models/data/site/mesh.ts";
import { parseMeshTable } from "../../../../models/data/site/mesh-table.ts";
import { namedColumns, readNamedTable } from "../../../../models/data/site/named-columns.ts";
import { isNeighbourTable } from "../../../../models/data/site/neighbour-table.ts";
import { POSITION_ALIASES } from "../../../../models/data/site/position-headings.ts";
import { hasOnlyPositions, hasPositions } from "../../../../models/data/site/position-table.ts";
import { encodingWarnings, withEncodingRemedy } from "../../../../models/data/table/invalid-bytes.ts";
import { readPlacedNodeNames } from "../../../../models/placement/file-placement.ts";
import { applyNodeNames, detectLines, type ParsedMesh, parseMesh } from "../../importers/api.ts";
import { isJsonSite } from "./json-site.ts";

/** Parses a user's file, and adds to the mesh's notes if the file is not UTF-8. */
export function readMeshText(text: string, fileName: string, parse = parseMeshFile): ParsedMesh | undefined {
  const warnings = encodingWarnings(text, fileName);
  const mesh = withEncodingRemedy(warnings, () => parse(text, fileName));
  if (mesh === undefined || warnings.length === 0) return mesh;
  const notes = mesh.links.length > 0 && mesh.linksOf === undefined ? "linkNotes" : "positionNotes";
  return { ...mesh, [notes]: [...warnings, ...(mesh[notes] ?? [])] };
}

/**
 * Parses a mesh; `undefined` if the text is not one.
 * @param fileName for error messages
 * @throws SettingError if the mesh is invalid
 */
export function parseMeshFile(text: string, fileName: string): ParsedMesh | undefined {
  const parsed = parseMesh(text);
  if (parsed !== undefined) return parsed;
  if (hasStationHeader(text)) return undefined;
  const isGeoJson = /^\uFEFF?\s*\{[^{}]*"type"\s*:\s*"Feature/u.test(text);
  const isTable = !isJson(text);
  if (!isTable && !isGeoJson && !isJsonSite(text)) return undefined;
  const parts = { positions: !isTable || hasPositions(text), links: isNeighbourTable(text) };
  if (!parts.positions && !parts.links) return isListOfNames(text) ? parseEdgeList(text, fileName) : undefined;
  if (isTable && !parts.links && isLogOfAxes(text, fileName)) return undefined;
  const mesh = parseMeshTable(text, fileName, parts);
  const nodes = [...new Map(mesh.nodes.map((node) => [node.name, node])).values()];
  const hasRepeats = nodes.length < mesh.nodes.length && !parts.links;
  // A few repeats in a plain list of positions are a mistake, which the placement's reader reports.
  if (hasRepeats && isTable && 2 * nodes.length > mesh.nodes.length && hasOnlyPositions(text, fileName))
    readPlacedNodeNames(text, fileName);
  // Otherwise they indicate a sensor log with position columns.
  if (nodes.length === 0 || hasRepeats) return undefined;
  return { ...mesh, kind: isGeoJson ? "GeoJSON" : parts.links ? "a neighbour table" : "a list of positions", nodes };
}

/** Whether each line starts with two names, and has at most a quality besides. No log looks like that. */
function isListOfNames(text: string): boolean {
  return !/^(?![ \t\uFEFF]*(?:[\p{L}_!][^\s,]*[ \t,]+[\p{L}_!][^\s,]*(?:[ \t,][^\r\n#]*(?:%|dBm?))?[ \t]*)?(?:#|$))/imu.test(
    text,
  );
}

/**
 * Reads a text as a run reads its topology; `undefined` if its lines share no name, or it seems to be a log.
 * @throws GraphFormatError for a graph in another format
 */
export function parseEdgeList(text: string, fileName: string): ParsedMesh | undefined {
  try {
    const mesh = parseMeshTable(text, fileName, { links: true });
    const names = mesh.nodes.map(({ name }) => name);
    // Times and readings are seldom whole numbers of a few digits.
    const hasReadings = names.some((name) =>
      /^-\d|^\d+[.,]\d*[1-9]\d*$|^\d{10}|^\d{4}-\d\d-|^\d+:\d\d(:\d\d)?$/u.test(name),
    );
    const [firsts, seconds] = (["receiver", "heard"] as const).map(
      (end) => new Set(mesh.links.map((link) => link[end])),
    );
    const { length } = mesh.links;
    // Each time occurs once in a log, and its readings repeat.
    const isSeries = firsts.size === length && seconds.size > 1 && 4 * seconds.size < length;
    const isStar = length > 1 && Math.min(firsts.size, seconds.size) === 1;
    const isGraph = isListOfNames(text)
      ? names.length < 2 * length
      : isStar || (!isSeries && [...firsts].some((name) => seconds.has(name)));
    const columns = namedColumns(text, ALIASES);
    const hasEnds = columns.has("receiver") && columns.has("heard");
    if ((!hasEnds || columns.has("time")) && holdsMessages(text)) return undefined;
    const isDeclared = length > 0 && (hasEnds || / \{(?:'.*)?\}\s*$/u.test(/^[^#\s].*/mu.exec(text)?.[0] ?? ""));
    return isDeclared || (isGraph && !hasReadings) ? { ...mesh, kind: "a list of links" } : undefined;
  } catch (error) {
    if (error instanceof SettingError && !(error instanceof GraphFormatError)) return undefined;
    throw error;
  }
}

/** Whether a text has log lines, or a sentence in most lines: four words in one cell, apart from attributes and comments. */
function holdsMessages(text: string): boolean {
  const lines = text.split(/[\r\n]+/, 200).flatMap((line) => line.replace(/(?:^%|#| \{).*/u, "").trim() || []);
  const isSentence = (cell: string) => cell.split(" ").filter((word) => /^\p{L}{2,}[.:]?$/u.test(word)).length >= 4;
  const sentences = lines.filter((line) => line.split(/[,;\t"]/).some(isSentence));
  return sentences.length * 2 > lines.length || detectLines(text)?.mayBeTable === false;
}

/** With times, x and y are a sensor's axes if no row has a name, or if a space splits each time in two. */
function isLogOfAxes(text: string, fileName: string): boolean {
  const aliases = { ...POSITION_ALIASES, time: ["t", /^time/u] };
  if (!namedColumns(text, aliases).has("time")) return false;
  const { rows, separator, width } = readNamedTable(text, fileName, aliases)!;
  return rows.every((row) => row.cells.name === "" || (separator === " " && row.width > width));
}

/** Combines a mesh with a file of positions. Links come from `mesh` and names from `positions`; on other conflicts `mesh` wins. */
export function mergeMeshPositions(mesh: ParsedMesh, positions: ParsedMesh): ParsedMesh {
  const { nodes, links } = applyNodeNames(positions, mesh);
  const byName = new Map<string, MeshNode>(positions.nodes.map((node) => [node.name, node]));
  for (const node of nodes) {
    const defined = Object.fromEntries(Object.entries(node).filter(([, value]) => value !== undefined));
    const other = byName.get(node.name);
    byName.set(node.name, other === undefined ? node : { ...other, ...defined });
  }
  const exporterIndex = mesh.nodes.findIndex(({ name }) => name === mesh.linksOf);
  const { positionNotes } = positions;
  return { ...mesh, nodes: [...byName.values()], links, linksOf: nodes[exporterIndex]?.name, positionNotes };
}

const HEADER_LINES = 10;
const TIME = /^"?(?:timestamp|time|date|datum|zeit|uhrzeit|fecha|horodatage)\b/i;

/** Whether the header row, starting with a time column, follows another table. */
function hasStationHeader(text: string): boolean {
  const lines = text.slice(0, 10_000).split(/\r\n?|\n/, HEADER_LINES);
  return lines.some((line, at) => at > 1 && TIME.test(line) && /^"?\d{4}/.test(lines[at + 1] ?? ""));
}
