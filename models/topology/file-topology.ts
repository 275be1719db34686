/** The topology of an edge list or a neighbour table. Links are bidirectional, but each direction may have its own quality. */

import { medianOf } from "../base/median.ts";
import { defineModel, describe, quantity } from "../base/parameters.ts";
import type { QualityKind } from "../data/site/link-quality.ts";
import type { MeshLink } from "../data/site/mesh.ts";
import { parseMeshHeader, usableLinks } from "../data/site/mesh-table.ts";
import { neighbourMesh } from "../data/site/neighbour-table.ts";
import { shortList } from "../data/table/name-text.ts";
import { EdgeCollection } from "./graph.ts";
import { type MeasuredGraph, type TopologyContext, TopologyError } from "./topology.ts";

/** Maximum number of names listed in an error message. */
const NAMES_SHOWN = 8;

/** The catalogue entry `file`. */
export const file = defineModel({
  summary: "Links from a text file: two node names a line, or a neighbour table with link qualities.",
  source: "own definition; columns of a neighbour table as in Meshtastic's NeighborInfo",
  parameters: describe({
    path: {
      type: "file",
      doc: "An edge list, as NetworkX writes it: two node names a line, and a quality if known (12 %, -7.5 dB or -101 dBm), with the receiver first; # or % begins a comment. Weights are not used. Or a CSV table whose first line names its columns: node, neighbour (the node it hears), and snr, rssi, loss or pathLoss; a column deviation (dB) gives a link its own log-normal fading, and a column channel (11 to 26) values per IEEE 802.15.4 channel. If nodes.count is omitted, the nodes are those of the file.",
    },
    snrBandwidth: quantity("frequency", {
      doc: "the bandwidth at which LoRa radios measured the file's signal-to-noise ratios, which are converted to the channel in use; default: radio.bandwidth if set, else 250 kHz with Meshtastic's presets, and the preset's own with those of MeshCore and LoRaWAN",
      optional: true,
      exclusiveMinimum: 0,
    }),
    gatewayNodes: {
      type: "list",
      of: { type: "text", names: "node", doc: "A name in the file." },
      doc: "Gateway nodes. Default: those that the file marks as such or names gateway, or as chosen by the setting gateway; the centre gets a warning.",
      optional: true,
    },
  }),
  build({ path }, context: TopologyContext): MeasuredGraph {
    const text = context.text(path);
    const vertices = new Map(context.names.map((name, vertex) => [name, vertex]));
    const vertexOf = (name: string, where: string) =>
      vertices.get(name) ??
      fail(
        path,
        where,
        `there is no node "${name}"`,
        `the nodes are ${shortList(context.names, NAMES_SHOWN)}; omit nodes.count to use those in the file`,
      );
    return graphFromTable(readLinks(text, path), context.order, vertexOf, parseMeshHeader(text)?.frameBytes);
  },
});

/**
 * Returns the node names in order of appearance.
 * @throws TopologyError if the file has no link
 */
export function readTopologyNodeNames(text: string, path: string): readonly string[] {
  const names = readLinks(text, path).flatMap(({ receiver, heard }) => [receiver, heard]);
  if (names.length > 0) return [...new Set(names)];
  throw new TopologyError(
    `${path} has no usable link`,
    ["path"],
    'export it again, or write a link as "a b", one per line',
  );
}

function readLinks(text: string, path: string): readonly MeshLink[] {
  return usableLinks(neighbourMesh(text, path).links);
}

type VertexLookup = (name: string, where: string) => number;

function fail(path: string, line: string, message: string, hint: string): never {
  throw new TopologyError(`${path}, ${line}: ${message}`, ["path"], hint);
}

/** Collects the quality of each directed link while a file is read. */
class LinkQualities {
  private readonly order: number;
  /** All values in the file, by receiver and transmitter. */
  private readonly values = new Map<number, number[]>();
  private readonly deviationsDb = new Map<number, number[]>();
  /** The values of rows that name a channel, by channel, and of those that name none. */
  private readonly byChannel = new Map<number | undefined, Map<number, number[]>>();
  private readonly levelsDbm = new Map<number | undefined, Map<number, number>>();
  kind: QualityKind | undefined;

  constructor(order: number) {
    this.order = order;
  }

  add(
    receiver: number,
    sender: number,
    value: number,
    { deviationDb, channel, levelDbm }: Partial<MeshLink> = {},
  ): void {
    const key = receiver * this.order + sender;
    this.values.getOrInsert(key, []).push(value);
    const own = this.byChannel.getOrInsert(channel, new Map());
    own.getOrInsert(key, []).push(value);
    if (deviationDb !== undefined) this.deviationsDb.getOrInsert(key, []).push(deviationDb);
    if (levelDbm === undefined) return;
    const levels = this.levelsDbm.getOrInsert(channel, new Map());
    levels.set(sender * this.order + receiver, levelDbm);
  }

  /**
   * Uses each link's median quality. A missing direction takes the quality of the reverse one, and a missing channel that of the
   * rows without a channel, or else of all rows.
   */
  toGraph(frameBytes?: number): MeasuredGraph {
    const edges = new EdgeCollection(this.order);
    for (const key of this.values.keys()) edges.add(Math.floor(key / this.order), key % this.order);
    const graph = edges.toGraph();
    const deviationsDb = new Map<number, number>();
    const keys = graph.neighbours.map((neighbours, from) =>
      neighbours.map((to) => {
        const key = this.values.has(to * this.order + from) ? to * this.order + from : from * this.order + to;
        if (this.deviationsDb.has(key)) deviationsDb.set(from * this.order + to, medianOf(this.deviationsDb.get(key)!));
        return key;
      }),
    );
    const general = this.byChannel.get(undefined);
    const qualities = keys.map((row) => row.map((key) => medianOf(general?.get(key) ?? this.values.get(key)!)));
    const byChannel = new Map<number, number[][]>();
    for (const [channel, own] of this.byChannel) {
      if (channel === undefined) continue;
      const ownOr = (key: number, other: number) => (own.has(key) ? medianOf(own.get(key)!) : other);
      byChannel.set(
        channel,
        keys.map((row, from) => row.map((key, i) => ownOr(key, qualities[from][i]))),
      );
    }
    const stated = {
      ...(frameBytes !== undefined && { frameBytes }),
      ...(deviationsDb.size > 0 && { deviationsDb }),
      ...(this.levelsDbm.size > 0 && { levelsDbm: this.levelsDbm }),
    };
    return { ...graph, measured: { kind: this.kind!, qualities, ...stated, ...(byChannel.size > 0 && { byChannel }) } };
  }
}

/**
 * Builds the graph of a table's links.
 * @param vertexOf throws for an unknown node
 */
export function graphFromTable(
  links: readonly MeshLink[],
  order: number,
  vertexOf: VertexLookup,
  frameBytes?: number,
): MeasuredGraph {
  const edges = new EdgeCollection(order);
  const qualities = new LinkQualities(order);
  for (const { where, receiver: receiverName, heard, quality, ...details } of links) {
    const receiver = vertexOf(receiverName, where);
    const sender = vertexOf(heard, where);
    qualities.kind = quality?.kind;
    if (quality === undefined) edges.add(receiver, sender);
    else qualities.add(receiver, sender, quality.value, details);
  }
  return qualities.kind === undefined ? edges.toGraph() : qualities.toGraph(frameBytes);
}
