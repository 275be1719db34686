/**
 * Makes `scenarios/data/town-links.csv`: who hears whom in a town of 92 LoRa nodes, and how well. Nobody measured these links;
 * their number and the spread of their signal-to-noise ratios are those of a real town (meshtastic/Meshtasticator,
 * docs/batumi_radio_calibration.md, commit cc27875: 296 directed links in 30 days).
 */

import { log10, normalFromUniforms } from "../../models/base/maths.ts";
import { deriveKey, streamKey, uniform } from "../../models/base/random.ts";

const NODES = 92;
const PAIRS = 148;
const WIDTH_KM = 6;
const HEIGHT_KM = 4;
/** Roofs and cellars, which help or harm all links of a node; and whatever stands between two of them. Own choice. */
const VANTAGE_DB = 5;
const SHADOWING_DB = 8;
/** What two directions differ by: antennas share a path, receivers no noise. Own choice. */
const DIRECTION_DB = 2;
const LOSS_PER_DECADE_DB = 35;
/** By the share of links that are no better: the median ratio of a link, dB. */
const MEASURED_DB: readonly (readonly [share: number, ratioDb: number])[] = [
  [0, -20.75],
  [0.05, -19.06],
  [0.25, -17.5],
  [0.5, -10.88],
  [0.75, -3.75],
  [0.95, 5.81],
  [1, 6.75],
];
/** Radios report quarters of a decibel. */
const STEPS_PER_DB = 4;

interface Pair {
  readonly a: number;
  readonly b: number;
  readonly gainDb: number;
}

interface Heard {
  readonly receiver: number;
  readonly heard: number;
  readonly gainDb: number;
}

/** The text of the file. */
export function townLinks(): string {
  const key = deriveKey(streamKey("town-links", "field"), "gain");
  let drawn = 0;
  const normal = () => normalFromUniforms(uniform(key, drawn++), uniform(key, drawn++));
  const nodes = Array.from({ length: NODES }, () => ({
    x: WIDTH_KM * uniform(key, drawn++),
    y: HEIGHT_KM * uniform(key, drawn++),
    vantageDb: VANTAGE_DB * normal(),
  }));
  const pairs: Pair[] = [];
  for (let a = 0; a < NODES; a++) {
    for (let b = a + 1; b < NODES; b++) {
      const km = Math.sqrt((nodes[a].x - nodes[b].x) ** 2 + (nodes[a].y - nodes[b].y) ** 2);
      const gainDb = nodes[a].vantageDb + nodes[b].vantageDb + SHADOWING_DB * normal() - LOSS_PER_DECADE_DB * log10(km);
      pairs.push({ a, b, gainDb });
    }
  }
  const linked = linkedPairs(pairs.sort((one, other) => other.gainDb - one.gainDb));
  const directions: Heard[] = linked.flatMap(({ a, b, gainDb }) => [
    { receiver: a, heard: b, gainDb: gainDb + DIRECTION_DB * normal() },
    { receiver: b, heard: a, gainDb: gainDb + DIRECTION_DB * normal() },
  ]);
  const nameOf = namesByLinks(linked);
  const rows = directions
    .sort((one, other) => one.gainDb - other.gainDb)
    .map(({ receiver, heard }, rank) => ({
      text: `${nameOf(receiver)},${nameOf(heard)}`,
      ratioDb: ratioAt(rank / (directions.length - 1)),
    }))
    .sort((one, other) => (one.text < other.text ? -1 : 1));
  return ["node,neighbour,snr", ...rows.map(({ text, ratioDb }) => `${text},${ratioDb.toFixed(2)}`), ""].join("\n");
}

/** The best pairs that join all nodes, and then the best of the others. @param pairs best first */
function linkedPairs(pairs: readonly Pair[]): readonly Pair[] {
  const piece = Array.from({ length: NODES }, (_, node) => node);
  const joining = new Set<Pair>();
  for (const pair of pairs) {
    const [kept, joined] = [piece[pair.a], piece[pair.b]];
    if (kept === joined) continue;
    joining.add(pair);
    piece.forEach((label, node) => {
      if (label === joined) piece[node] = kept;
    });
  }
  const others = pairs.filter((pair) => !joining.has(pair));
  return [...joining, ...others.slice(0, PAIRS - joining.size)];
}

/** The gateway is the node with the most links, and the others are numbered from the most to the fewest. */
function namesByLinks(linked: readonly Pair[]): (node: number) => string {
  const links = new Array<number>(NODES).fill(0);
  for (const { a, b } of linked) {
    links[a]++;
    links[b]++;
  }
  const order = [...links.keys()].sort((a, b) => links[b] - links[a]);
  const names = new Map(
    order.map((node, place) => [node, place === 0 ? "gateway" : `node-${String(place).padStart(2, "0")}`]),
  );
  return (node) => names.get(node)!;
}

function ratioAt(share: number): number {
  const next = Math.max(
    1,
    MEASURED_DB.findIndex(([other]) => other >= share),
  );
  const [[fromShare, fromDb], [toShare, toDb]] = [MEASURED_DB[next - 1], MEASURED_DB[next]];
  const ratioDb = fromDb + ((share - fromShare) / (toShare - fromShare)) * (toDb - fromDb);
  return Math.round(STEPS_PER_DB * ratioDb) / STEPS_PER_DB;
}
