/** The interface and helpers of mesh file readers. `MeshText` caches the parsed JSON or XML for all of them. */
import type { MeasuredLink, Mesh, MeshPosition } from "../../../../models/data/site/mesh.ts";
import { isObject, type JsonObject, tryParseJson } from "../../../../models/data/table/json-records.ts";
import { parseXml, type XmlElement } from "../xml.ts";

/** Every JSON mesh format has one of these keys near its start. Checking first avoids parsing long logs. */
const KEYS = /"(?:nodes|neighbors|adv_name|adv_lat|ieee|hwModel)"/u;
const PREFIX_LENGTH = 100_000;
/** JSON, optionally after the topic printed by `mosquitto_sub -v`. */
const JSON_START = /^\s*(?:[^\s{["]+\s+)?[[{]/u;

export class MeshText {
  readonly text: string;
  #json: { readonly value: unknown } | undefined;
  #xml: { readonly root: XmlElement | undefined } | undefined;

  constructor(text: string) {
    this.text = text.replace(/^\uFEFF/u, "");
  }

  /** The file as JSON: one value, or a list for JSON lines; `undefined` if it is not JSON. */
  get json(): unknown {
    this.#json ??= { value: this.#mayBeJson() ? (tryParseJson(this.text) ?? parseJsonLines(this.text)) : undefined };
    return this.#json.value;
  }

  #mayBeJson(): boolean {
    return JSON_START.test(this.text) && KEYS.test(this.text.slice(0, PREFIX_LENGTH));
  }

  /** The file's top-level JSON objects. */
  get objects(): readonly JsonObject[] {
    const { json } = this;
    return (Array.isArray(json) ? json : [json]).filter(isObject);
  }

  /** The root element; `undefined` if the file is not XML. */
  get xml(): XmlElement | undefined {
    this.#xml ??= { root: parseXml(this.text) };
    return this.#xml.root;
  }
}

export { isObject, type JsonObject };

/** Parses each line from its first bracket; `undefined` if any line fails. */
function parseJsonLines(text: string): unknown {
  const lines = text.split(/\r\n|\r|\n/u).filter((line) => line.trim() !== "");
  const values = lines.map((line) => tryParseJson(line.slice(Math.max(0, line.search(/[[{]/u)))));
  if (values.includes(undefined)) return undefined;
  return values.length === 1 ? values[0] : values;
}

/** Parses the first JSON object after a marker; `undefined` if there is none. */
export function objectAfter(text: string, marker: RegExp): JsonObject | undefined {
  const match = marker.exec(text);
  const start = match === null ? -1 : text.indexOf("{", match.index);
  if (start < 0) return undefined;
  let depth = 0;
  // Skip braces inside strings.
  for (const { 0: token, index } of text.slice(start).matchAll(/"(?:[^"\\]|\\.)*"|[{}]/gsu)) {
    depth += token === "{" ? 1 : token === "}" ? -1 : 0;
    if (depth > 0) continue;
    const value = tryParseJson(text.slice(start, start + index + 1));
    return isObject(value) ? value : undefined;
  }
  return undefined;
}

/** Builds a geographic position; `undefined` if the coordinates are not numbers. */
export function geoPosition(
  latitude: unknown,
  longitude: unknown,
  altitude?: unknown,
  unitsPerDegree = 1,
): MeshPosition | undefined {
  if (typeof latitude !== "number" || typeof longitude !== "number") return undefined;
  const heightM = typeof altitude === "number" ? altitude : undefined;
  return { x: longitude / unitsPerDegree, y: latitude / unitsPerDegree, isGeographic: true, heightM };
}

/** For formats that list every working link: a missing direction loses all frames. Pairs that are dead both ways have no link. */
export function directedLinks(links: readonly MeasuredLink[]): readonly MeasuredLink[] {
  const working = links.filter(({ quality }) => quality.value < 1);
  const pairs = new Set(working.map(({ receiver, heard }) => `${receiver}\n${heard}`));
  const oneWay = working.filter(({ receiver, heard }) => !pairs.has(`${heard}\n${receiver}`));
  const quality = { kind: "loss", value: 1 } as const;
  return [
    ...working,
    ...oneWay.map(({ where, receiver, heard }) => ({ where, receiver: heard, heard: receiver, quality })),
  ];
}

// A reader for one mesh file format.

export interface MeshFormat {
  /** Display name for messages: "Meshtastic's NeighborInfo". */
  readonly name: string;
  /** Detects the format by features unique to it. */
  matches(file: MeshText): boolean;
  /**
   * Parses the mesh. Links may refer to unlisted nodes.
   * @throws SettingError if the content is invalid
   */
  read(file: MeshText): Mesh;
}

// Cell borders in tables printed by command-line tools.

const BARS = /[|│┃║]/u;

/** Parses a table with cell borders into rows keyed by lower-case heading. */
export function framedRows(text: string): readonly { readonly [column: string]: string }[] {
  const lines = text.split(/\r\n|\r|\n/u).flatMap((line) => {
    const [, ...cells] = line.trim().split(BARS);
    return cells.length > 1 ? [cells.slice(0, -1).map((cell) => cell.trim())] : [];
  });
  const [names = [], ...rows] = lines;
  return rows.map((cells) => Object.fromEntries(names.map((name, i) => [name.toLowerCase(), cells[i] ?? ""])));
}
