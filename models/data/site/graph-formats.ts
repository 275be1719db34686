/** Refuses the graph files that are no plain lists of links, and says how to convert them. */

import { ModelError } from "../../base/setting-error.ts";
import { quoted } from "../table/name-text.ts";

/** A file holds a graph in a format that is not read. */
export class GraphFormatError extends ModelError {
  /**
   * @param reader a Python expression for the graph in FILE
   * @param advice the end of the remedy
   */
  constructor(path: string, format: string, reader: string, advice = "") {
    const imports = [...(/json|numpy|scipy/u.exec(reader) ?? []), "networkx as nx"].join(", ");
    const graph = reader.replace("FILE", () => JSON.stringify(path));
    const line = `import ${imports}; nx.write_edgelist(${graph}, "links.tsv", delimiter="\\t", data=False)`;
    super(`${path} is ${format}, not a list of links`, ["path"], `In Python, \`${line}\` converts it${advice}`);
  }
}

const NUMBERED = ", with numbers as names";

const FORMATS: readonly (readonly [start: RegExp, format: string, reader: string, advice?: string])[] = [
  [/<graphml\b/u, "a GraphML file", "nx.read_graphml(FILE)"],
  [/<gexf\b/u, "a GEXF file", "nx.read_gexf(FILE)"],
  [
    /^[ \t]*(?:strict\s+)?(?:di)?graph\b[^\n,;{]*\s*\{(?!['}])/imu,
    "a Graphviz drawing (DOT)",
    "nx.nx_agraph.read_dot(FILE)",
    ". That needs pygraphviz. From Zigbee2MQTT, request the network map with the type raw instead",
  ],
  // Published files repeat labels and links, which NetworkX refuses by default.
  [
    /^[ \t]*graph\s*\[/mu,
    "a GML file",
    'nx.parse_gml(open(FILE).read().replace("[", "[ multigraph 1", 1), label="id")',
    NUMBERED,
  ],
  [/^\*vertices\s/imu, "a Pajek file", "nx.read_pajek(FILE)"],
  [/^%%MatrixMarket/u, "a matrix (Matrix Market)", "nx.Graph(scipy.io.mmread(FILE))"],
];

/** Characters in which a format must show, after any licence. Our choice. */
const START_LENGTH = 4096;

/** @throws GraphFormatError if the text is in one of the usual formats for graphs */
export function rejectGraphFormat(text: string, path: string): void {
  const start = text.slice(0, START_LENGTH).trimStart();
  for (const [pattern, ...format] of FORMATS) if (pattern.test(start)) throw new GraphFormatError(path, ...format);
  const key = start.startsWith("{") && /("links"|"edges")\s*:\s*\[\s*\{[^{]*"source"/u.exec(text)?.[1];
  if (!key) return;
  const reader = `nx.Graph((e["source"], e["target"]) for e in json.load(open(FILE))[${key}])`;
  throw new GraphFormatError(path, "node-link JSON", reader);
}

/**
 * @param rows the cells of a text without known headings
 * @throws ModelError if they are a matrix, an adjacency list or tagged links
 */
export function rejectGraphLayout(rows: readonly (readonly string[])[], path: string): void {
  rejectTaggedLinks(rows, path);
  const isEntry = (cell: string) => !Number.isNaN(Number(cell)) || /^(?:True|False)$/u.test(cell);
  const spacedLine = 'l.replace(",", " ").replace(";", " ")';
  // A matrix may have a row of labels, and a column of them.
  for (const size of [rows.length, rows.length - 1]) {
    const body = rows.slice(-size);
    if (size < 3 || !body.every((row) => [size, size + 1].includes(row.length) && row.slice(-size).every(isEntry)))
      continue;
    // A few links with weights and times can form a square too, but hardly one that is symmetric or has an empty diagonal.
    const isAsymmetric = (row: readonly string[], i: number) =>
      body.some((other, j) => row.at(j - size) !== other.at(i - size));
    if (size < 6 && body.some(isAsymmetric) && body.some((row, i) => Number(row.at(i - size)) !== 0)) continue;
    const row = `[c == "True" or c != "False" and float(c) != 0 for c in ${spacedLine}.split()[-${size}:]]`;
    const lines = `[l for l in open(FILE, encoding="utf-8-sig") if l.strip() and l[0] not in "#%"][-${size}:]`;
    throw new GraphFormatError(
      path,
      "a matrix",
      `nx.from_numpy_array(numpy.array([${row} for l in ${lines}]))`,
      NUMBERED,
    );
  }
  const firsts = new Set(rows.map(([first]) => first));
  const isUnlikeLinks = rows.some(({ length }) => length > 1) && rows.some(({ length }) => length === 1 || length > 3);
  if (isUnlikeLinks && firsts.size === rows.length && rows.every((row) => row.every((name) => firsts.has(name))))
    throw new GraphFormatError(
      path,
      "an adjacency list",
      `nx.parse_adjlist(${spacedLine} for l in open(FILE) if l.strip())`,
    );
}

/**
 * @param rows the cells of a text without known headings
 * @throws ModelError if most rows begin with one word, and two columns of the same nodes follow, as in TOSSIM's `gain 0 1 -53.3`
 */
export function rejectTaggedLinks(rows: readonly (readonly string[])[], path: string): void {
  const wide = rows.filter((row) => row.length > 2 && /^\p{L}/u.test(row[0]));
  const tagged = [...Map.groupBy(wide, ([first]) => first).values()].find(({ length }) => 2 * length > rows.length);
  if (tagged === undefined) return;
  const [tag] = tagged[0];
  const [firsts, seconds] = [1, 2].map((column) => new Set(tagged.map((row) => row[column])));
  // The centre of a star begins each row too, but has each neighbour once, and weights that are no nodes.
  const isStar = firsts.has(tag) || firsts.size === tagged.length;
  const sharedCount = [...firsts].filter((name) => seconds.has(name)).length;
  if (isStar || 2 * sharedCount < Math.max(firsts.size, seconds.size)) return;
  throw new ModelError(
    `${path} has no headings, and most of its rows begin with ${quoted(tag)}, which seems to be a tag and not a node`,
    ["path"],
    "keep only those rows, and name their columns in a first line, such as: tag from to rssi. A gain in dB equals the RSSI at 0 dBm",
  );
}
