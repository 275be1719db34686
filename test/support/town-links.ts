/**
 * Generates `scenarios/data/town-links.csv`: the links and their SNR in a town of 92 LoRa nodes. The links are synthetic;
 * their number and the spread of their signal-to-noise ratios are those of a real town (meshtastic/Meshtasticator,
 * docs/batumi_radio_calibration.md, commit cc27875: 296 directed links in 30 days).
 */

import { log10, normalFromUniforms } from "../../models/base/maths.ts";
import { deriveKey, streamKey, uniform } from "../../models/base/random.ts";

const NODES = 92;
const PAIRS = 148;
const WIDTH_KM = 6;
const HEIGHT_KM = 4;
/** Standard deviations of a per-node gain (roof or cellar) and of per-link shadowing. Own choice. */
const VANTAGE_DB = 5;
const SHADOWING_DB = 8;
/** Link asymmetry: both directions share the path, but not the receiver's noise. Own choice. */
const DIRECTION_DB = 2;
const LOSS_PER_DECADE_DB = 35;
/** Quantiles of the links' median SNR, dB. */
const MEASURED_DB: readonly (readonly [share: number, ratioDb: number])[] = [
  [0, -20.75],
  [0.05, -19.06],
  [0.25, -17.5],
  [0.5, -10.88],
  [0.75, -3.75],
  [0.95, 5.81],
  [1, 6.75],
];
/** Radios report SNR in steps of 0.25 dB. */
const STEPS_PER_DB = 4;

interface Pair {
  readonly a: number;
  readonly b: number;
  readonly gainDb: number;
}

interface DirectedLink {
  readonly receiver: number;
  readonly transmitter: number;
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
  const directions: DirectedLink[] = linked.flatMap(({ a, b, gainDb }) => [
    { receiver: a, transmitter: b, gainDb: gainDb + DIRECTION_DB * normal() },
    { receiver: b, transmitter: a, gainDb: gainDb + DIRECTION_DB * normal() },
  ]);
  const nameOf = namesByLinks(linked);
  const rows = directions
    .sort((one, other) => one.gainDb - other.gainDb)
    .map(({ receiver, transmitter }, rank) => ({
      text: `${nameOf(receiver)},${nameOf(transmitter)}`,
      ratioDb: ratioAt(rank / (directions.length - 1)),
    }))
    .sort((one, other) => (one.text < other.text ? -1 : 1));
  return ["node,neighbour,snr", ...rows.map(({ text, ratioDb }) => `${text},${ratioDb.toFixed(2)}`), ""].join("\n");
}

/** The maximum spanning tree by gain, followed by the strongest remaining pairs. @param pairs strongest first */
function linkedPairs(pairs: readonly Pair[]): readonly Pair[] {
  const component = Array.from({ length: NODES }, (_, node) => node);
  const joining = new Set<Pair>();
  for (const pair of pairs) {
    const [kept, joined] = [component[pair.a], component[pair.b]];
    if (kept === joined) continue;
    joining.add(pair);
    component.forEach((label, node) => {
      if (label === joined) component[node] = kept;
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
