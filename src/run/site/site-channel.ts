/** Applies the `channel` section to a site's nodes: fading, gains, and measured links between placed nodes. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import { deriveKey, RngKeyArray, streamKey } from "../../../models/base/random.ts";
import { createFading, type Fading, fadings, selectiveFading, slowFading } from "../../../models/channel/fading.ts";
import type { PathLoss } from "../../../models/channel/path-loss.ts";
import { parseMeshTable } from "../../../models/data/site/mesh-table.ts";
import { fileDiagnostics, leftOutWarnings } from "../../../models/data/site/site-notes.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { distanceM, type Position } from "../../../models/placement/placement.ts";
import { graphFromTable } from "../../../models/topology/file-topology.ts";
import type { MeasuredGraph } from "../../../models/topology/topology.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import type { Vertex } from "./nodes.ts";

export interface ChannelOptions {
  readonly seed: string;
  readonly channel: Settings["channel"];
}

/**
 * Builds the fades, keyed by node names; `undefined` if nothing fades.
 * @param links those with a deviation of their own keep it
 */
export function buildFading(
  { seed, channel, radio }: ChannelOptions & { readonly radio: { readonly kind: string } },
  vertices: readonly Vertex[],
  links: MeasuredGraph | undefined,
): Fading | undefined {
  const frame = channel?.fading;
  const slow = channel?.slowFading;
  const linkDeviationsDb = links?.measured?.deviationsDb;
  const selective = findRadio(radio.kind)?.hasChannels ? channel?.selectiveFading : undefined;
  if ((frame ?? slow ?? selective ?? linkDeviationsDb) === undefined) return undefined;
  const key = streamKey(seed, "fading");
  return createFading({
    nodeKeys: new RngKeyArray(vertices.length, (vertex) => deriveKey(key, vertices[vertex].name)),
    frame: fadings[frame?.kind ?? "none"].build(frame as never, undefined),
    slow: slow && slowFading.build(slow, undefined),
    selective: selective && { ...selectiveFading.build(selective, undefined), measuredLinks: linksByChannel(links) },
    linkDeviationsDb,
  });
}

function linksByChannel(links: MeasuredGraph | undefined): ReadonlySet<number> | undefined {
  if (links?.measured?.byChannel === undefined) return undefined;
  return new Set(links.neighbours.flatMap((row, from) => row.map((to) => from * links.order + to)));
}

/** Each vertex's gain. */
export function nodeGainsDb({ channel }: ChannelOptions, vertices: readonly Vertex[]): readonly number[] {
  const gains = new Map(Object.entries(channel?.gains ?? {}));
  return vertices.map(({ name }) => gains.get(name) ?? 0);
}

/**
 * Reads `channel.links`. Links of other nodes only get a warning, so that one table serves any part of a site.
 * @throws SetupError if the table is invalid, or has no link between these nodes
 */
export function readChannelLinks(
  path: string,
  text: (path: string) => string,
  vertices: readonly Vertex[],
): { readonly graph: MeasuredGraph; readonly diagnostics: readonly Diagnostic[] } {
  const setting = ["channel", "links", "file"];
  const mesh = withSetupErrors(setting, () => parseMeshTable(text(path), path, { links: true }), { isLeaf: true });
  const indices = new Map(vertices.map(({ name }, vertex) => [name, vertex]));
  const links = mesh.links.filter(
    ({ receiver, heard, quality }) => quality && indices.has(receiver) && indices.has(heard),
  );
  if (links.length === 0)
    throw new SetupError(
      setting,
      `no measured link between the scenario's nodes in ${path}`,
      "a table with the columns from, to, and pathLoss, rssi, snr, loss or pdr",
      `the nodes are ${shortList([...indices.keys()])}`,
    );
  const others = mesh.nodes.flatMap(({ name }) => (indices.has(name) ? [] : name));
  const notes = [...(mesh.linkNotes ?? []), ...leftOutWarnings("nodes-unused", others)];
  return {
    graph: graphFromTable(links, vertices.length, (name) => indices.get(name)!, mesh.frameBytes),
    diagnostics: fileDiagnostics(path, "channel.links.file", notes),
  };
}

/** Pruning looks this many deviations of shadowing beyond the mean range (`rows-from-positions.ts`). */
const PRUNING_DEVIATIONS = 3;

/**
 * Replaces a model's loss on measured links, and subtracts the gains of both ends.
 * @param measuredDb by `from * nodes + to`
 */
export function adjustPathLoss(
  model: PathLoss,
  positions: readonly Position[],
  gainsDb: readonly number[],
  measuredDb: ReadonlyMap<number, number>,
): PathLoss {
  if (measuredDb.size === 0 && gainsDb.every((gainDb) => gainDb === 0)) return model;
  const nodes = positions.length;
  // Pruning must also find the links that are much stronger than their distance suggests.
  let excessDb = PRUNING_DEVIATIONS * model.fadeDb;
  for (const [link, lossDb] of measuredDb) {
    const distance = distanceM(positions[Math.floor(link / nodes)], positions[link % nodes]);
    excessDb = Math.max(excessDb, model.meanLossDb(distance) - lossDb);
  }
  const [best = 0, second = 0] = gainsDb.filter((gainDb) => gainDb > 0).sort((a, b) => b - a);
  return {
    meanLossDb: model.meanLossDb,
    fadeDb: (excessDb + best + second) / PRUNING_DEVIATIONS,
    isSymmetric: model.isSymmetric && measuredDb.size === 0,
    lossDb: (from, to, distance) =>
      (measuredDb.get(from * nodes + to) ?? model.lossDb(from, to, distance)) - (gainsDb[from] + gainsDb[to]),
  };
}
