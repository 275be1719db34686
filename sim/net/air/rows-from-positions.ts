/**
 * Builds the received-power rows from node positions: for all pairs or, in large fields, only for nearby ones.
 * Ignoring weak interferers would overestimate reception, more so in dense networks. `cut-off` therefore adds their mean power, weighted by
 * channel activity, to each receiver's noise.
 */

import { fromDecibel } from "../../../models/base/maths.ts";
import { SettingError } from "../../../models/base/setting-error.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { memoiseByDistance } from "../../../models/channel/distance-cache.ts";
import type { PathLoss } from "../../../models/channel/path-loss.ts";
import { distanceM, type Position } from "../../../models/placement/placement.ts";
import { buildRows, type RadioRows, type RowSource } from "./power-rows.ts";

/** Square cells whose side is the cut-off distance, so that all nodes within it are in the same or an adjacent cell. */
export class SpatialGrid {
  readonly sideM: number;
  private readonly columns: number;
  private readonly rows: number;
  private readonly members: number[][];
  /** Each cell's total transmit power, as a multiple of the usual power. */
  private readonly weights: Float64Array;
  private readonly cellOf: Int32Array;
  private readonly nearbyCache: Int32Array[] = [];
  private readonly farFieldCache = new Map<number, number>();
  /** Mean power between two cell centres, by their offset in rows and columns. */
  private mwByOffset: Float64Array | undefined;

  constructor(positions: readonly Position[], weights: Float64Array, sideM: number) {
    const left = positions.reduce((least, { x }) => Math.min(least, x), Number.POSITIVE_INFINITY);
    const bottom = positions.reduce((least, { y }) => Math.min(least, y), Number.POSITIVE_INFINITY);
    const right = positions.reduce((most, { x }) => Math.max(most, x), Number.NEGATIVE_INFINITY);
    const top = positions.reduce((most, { y }) => Math.max(most, y), Number.NEGATIVE_INFINITY);
    this.sideM = sideM;
    this.columns = Math.floor((right - left) / sideM) + 1;
    this.rows = Math.floor((top - bottom) / sideM) + 1;
    this.members = Array.from({ length: this.columns * this.rows }, () => []);
    this.cellOf = Int32Array.from(positions, ({ x, y }) => {
      return Math.floor((y - bottom) / sideM) * this.columns + Math.floor((x - left) / sideM);
    });
    for (let node = 0; node < positions.length; node++) this.members[this.cellOf[node]].push(node);
    this.weights = Float64Array.from(this.members, (nodes) => sumBy(nodes, (node) => weights[node]));
  }

  /** Nodes in the same and adjacent cells, ascending and including `node`. */
  nearbyNodes(node: number): Int32Array {
    const cell = this.cellOf[node];
    const cached = this.nearbyCache[cell];
    if (cached !== undefined) return cached;
    const column = cell % this.columns;
    const row = (cell - column) / this.columns;
    const nodes: number[] = [];
    for (let y = Math.max(0, row - 1); y <= Math.min(this.rows - 1, row + 1); y++)
      for (let x = Math.max(0, column - 1); x <= Math.min(this.columns - 1, column + 1); x++)
        nodes.push(...this.members[y * this.columns + x]);
    const sorted = Int32Array.from(nodes).sort();
    this.nearbyCache[cell] = sorted;
    return sorted;
  }

  /** Total power from all non-adjacent cells, using the distance between cell centres. */
  farFieldMw(node: number, meanMw: (distanceM: number) => number): number {
    const cell = this.cellOf[node];
    const cached = this.farFieldCache.get(cell);
    if (cached !== undefined) return cached;
    const column = cell % this.columns;
    const row = (cell - column) / this.columns;
    const farMw = this.farMw(meanMw);
    let sumMw = 0;
    for (let other = 0; other < this.members.length; other++) {
      const dx = Math.abs((other % this.columns) - column);
      const dy = Math.abs(Math.floor(other / this.columns) - row);
      if (dx > 1 || dy > 1) sumMw += this.weights[other] * farMw[dy * this.columns + dx];
    }
    this.farFieldCache.set(cell, sumMw);
    return sumMw;
  }

  private farMw(meanMw: (distanceM: number) => number): Float64Array {
    this.mwByOffset ??= Float64Array.from({ length: this.columns * this.rows }, (_, index) => {
      const dx = index % this.columns;
      const dy = Math.floor(index / this.columns);
      return meanMw(this.sideM * Math.sqrt(dx * dx + dy * dy));
    });
    return this.mwByOffset;
  }
}

/** Policy for omitting weak links. */
export type Culling =
  | { readonly kind: "none" }
  | {
      readonly kind: "cut-off";
      /** Links at least this far below the receiver's noise are omitted. */
      readonly belowNoiseDb: number;
      /** Mean fraction of time that a node transmits; omitted power counts as noise with this weight. */
      readonly activity: number;
    };

export interface PositionedField extends Pick<RadioRows, "fading" | "ownPowersDbm"> {
  readonly positions: readonly Position[];
  readonly pathLoss: PathLoss;
  readonly transmitPowerDbm: number;
  /** Each receiver's noise floor. */
  readonly noiseDbm: readonly number[];
  /** SINR above which a receiver locks. */
  readonly lockThresholdDb: number;
  readonly culling: Culling;
}

/**
 * Links that would need shadowing beyond this many standard deviations (1 in 740) to exceed the cut-off are not examined; their mean power
 * counts as noise.
 */
const FADE_DEVIATIONS = 3;
const MAX_DISTANCE_M = 1e6;
const NO_LINK = Number.NEGATIVE_INFINITY;

/** Builds the rows of a field. */
export function buildRowsFromPositions(field: PositionedField): RadioRows {
  const { positions, noiseDbm, lockThresholdDb, culling, fading } = field;
  const common = { nodes: positions.length, noiseDbm: (node: number) => noiseDbm[node], lockThresholdDb, fading };
  const { pathLoss, transmitPowerDbm, ownPowersDbm } = field;
  const powersDbm = Float64Array.from(positions, (_, node) => ownPowersDbm?.get(node) ?? transmitPowerDbm);
  if (culling.kind === "none") return buildRows({ ...common, pairsOf: everyPair(field, powersDbm) });
  const weights = powersDbm.map((dbm) => (dbm === transmitPowerDbm ? 1 : fromDecibel(dbm - transmitPowerDbm)));
  const { belowNoiseDb, rangeM } = cutOffOf(field);
  const cells = new SpatialGrid(positions, weights, rangeM);
  checkLinkCount(field, cells, belowNoiseDb);
  const farMw = new Float64Array(positions.length);
  const meanMw = memoiseByDistance((distance) => fromDecibel(transmitPowerDbm - pathLoss.meanLossDb(distance)));
  return buildRows({
    ...common,
    pairsOf: pairsNearby({ ...field, powersDbm, weights }, belowNoiseDb, cells, meanMw, farMw),
    farFieldMw: (node) => culling.activity * (farMw[node] + cells.farFieldMw(node, meanMw)),
  });
}

/** Building this many links takes about 2 GB. Our choice: 10,000 nodes that all hear each other. */
const LINKS_MAX = 100e6;
export const FEWER_LINKS = "use fewer nodes, place them further apart, or lower radio.txPower";
/** The links of this many nodes stand for those of all. */
const SAMPLED_NODES = 64;

/** @throws SettingError if the field would have too many links */
function checkLinkCount(field: PositionedField, cells: SpatialGrid, belowNoiseDb: number): void {
  const { positions, pathLoss, transmitPowerDbm, noiseDbm } = field;
  if (positions.length * positions.length <= LINKS_MAX) return;
  let sampledLinks = 0;
  for (let sample = 0; sample < SAMPLED_NODES; sample++) {
    const node = Math.floor((sample * positions.length) / SAMPLED_NODES);
    for (const other of cells.nearbyNodes(node)) {
      const powerDbm = transmitPowerDbm - pathLoss.meanLossDb(distanceM(positions[node], positions[other]));
      if (powerDbm > noiseDbm[other] - belowNoiseDb) sampledLinks++;
    }
  }
  const links = (sampledLinks / SAMPLED_NODES) * positions.length;
  if (links > LINKS_MAX)
    throw new SettingError({
      path: ["nodes", "placement"],
      found: `a site with about ${Math.round(links / 1e6)} million links`,
      expected: `at most ${LINKS_MAX / 1e6} million`,
      hint: FEWER_LINKS,
    });
}

/** The level below which links are omitted, and the distance beyond which none is examined; infinite without culling. */
export function cutOffOf(field: PositionedField): { readonly belowNoiseDb: number; readonly rangeM: number } {
  const { culling, fading, noiseDbm, lockThresholdDb, pathLoss, ownPowersDbm, transmitPowerDbm } = field;
  if (culling.kind === "none") return { belowNoiseDb: Infinity, rangeM: Infinity };
  const maxPowerDbm = noiseDbm.reduce(
    (most, _, node) => Math.max(most, ownPowersDbm?.get(node) ?? transmitPowerDbm),
    -Infinity,
  );
  const minNoiseDbm = noiseDbm.reduce((least, value) => Math.min(least, value), Number.POSITIVE_INFINITY);
  const belowNoiseDb = Math.max(culling.belowNoiseDb, fading ? fading.marginDb - lockThresholdDb : -Infinity);
  const budgetDb = maxPowerDbm - (minNoiseDbm - belowNoiseDb) + FADE_DEVIATIONS * pathLoss.fadeDb;
  return { belowNoiseDb, rangeM: distanceAtLoss(pathLoss, budgetDb) };
}

function everyPair({ positions, pathLoss }: PositionedField, powersDbm: Float64Array): RowSource["pairsOf"] {
  return (node, add) => {
    for (let other = node + 1; other < positions.length; other++) {
      const distance = distanceM(positions[node], positions[other]);
      const loss = pathLoss.lossDb(node, other, distance);
      const reverseLoss = pathLoss.isSymmetric ? loss : pathLoss.lossDb(other, node, distance);
      add(other, powersDbm[node] - loss, powersDbm[other] - reverseLoss);
    }
  };
}

/** Enumerates pairs in adjacent cells. Omitted power is added to each node's `farMw` in ascending order of the other node. */
function pairsNearby(
  field: PositionedField & { readonly powersDbm: Float64Array; readonly weights: Float64Array },
  belowNoiseDb: number,
  cells: SpatialGrid,
  meanMw: (distanceM: number) => number,
  farMw: Float64Array,
): RowSource["pairsOf"] {
  const { positions, pathLoss, powersDbm, weights, noiseDbm } = field;
  return (node, add) => {
    const nearby = cells.nearbyNodes(node);
    for (let i = nearby.indexOf(node) + 1; i < nearby.length; i++) {
      const other = nearby[i];
      const distance = distanceM(positions[node], positions[other]);
      if (distance > cells.sideM) {
        const mean = meanMw(distance);
        farMw[node] += mean * weights[other];
        farMw[other] += mean * weights[node];
        continue;
      }
      const loss = pathLoss.lossDb(node, other, distance);
      const reverseLoss = pathLoss.isSymmetric ? loss : pathLoss.lossDb(other, node, distance);
      const forwardDbm = powersDbm[node] - loss;
      const reverseDbm = powersDbm[other] - reverseLoss;
      const hasForward = forwardDbm > noiseDbm[other] - belowNoiseDb;
      const hasReverse = reverseDbm > noiseDbm[node] - belowNoiseDb;
      if (hasForward || hasReverse) add(other, hasForward ? forwardDbm : NO_LINK, hasReverse ? reverseDbm : NO_LINK);
      if (hasForward && hasReverse) continue;
      const forwardMw = fromDecibel(forwardDbm);
      if (!hasForward) farMw[other] += forwardMw;
      if (!hasReverse) farMw[node] += reverseDbm === forwardDbm ? forwardMw : fromDecibel(reverseDbm);
    }
  };
}

/** The distance at which the mean loss reaches `lossDb`, by bisection. */
function distanceAtLoss(pathLoss: PathLoss, lossDb: number): number {
  let near = 1;
  let far = MAX_DISTANCE_M;
  for (let i = 0; i < 60; i++) {
    const middle = (near + far) / 2;
    if (pathLoss.meanLossDb(middle) < lossDb) near = middle;
    else far = middle;
  }
  return far;
}
