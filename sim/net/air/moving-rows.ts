/**
 * Received power among moving nodes. A transmitter's row is recomputed when it starts a frame in a new time step, from the nodes around it.
 * So a frame keeps its powers to its end, and between frames a row holds what the receivers last measured.
 */
import { fromDecibel, toDecibel } from "../../../models/base/maths.ts";
import type { RngKey } from "../../../models/base/random.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { PathLoss } from "../../../models/channel/path-loss.ts";
import {
  asymmetryIndex,
  logNormalGains,
  ShadowingCells,
  shadowingIndex,
} from "../../../models/channel/spatial-shadowing.ts";
import { createCursors, type Movement, type TrackCursor } from "../../../models/mobility/track.ts";
import { boundingBox, type Position } from "../../../models/placement/placement.ts";
import { MAX_LINK_UNITS, NOISE_UNITS, type RadioRows } from "./power-rows.ts";
import { buildRowsFromPositions, cutOffOf, type PositionedField, SpatialGrid } from "./rows-from-positions.ts";

/** Each row reserves address space for all nodes, of which only the part in use takes memory: 2.4 GB at this number. */
export const MOVING_NODES_MAX = 20_000;

/** The channel of links with a moving end. */
export interface MovingChannel {
  readonly movement: Movement;
  readonly names: readonly string[];
  readonly gainsDb: readonly number[];
  /** Of the "shadowing" RNG stream. */
  readonly key: RngKey;
  readonly shadowingDb: number;
  readonly asymmetryDb: number;
  readonly correlationM: number;
  /** Each node's floor, which tracks never leave, and the loss for each floor between two nodes. */
  readonly floors?: { readonly ofNode: readonly number[]; readonly lossDb: number } | undefined;
}

/** Builds the rows at time 0, with {@link RadioRows.follow}. Links between standing nodes have the field's path loss. */
export function buildMovingRows(field: PositionedField, channel: MovingChannel): RadioRows {
  const initial = buildRowsFromPositions({ ...field, pathLoss: initialPathLoss(field, channel) });
  return {
    ...initial,
    follow: (clock, isReceiver) => new MovingRows(initial, field, channel, clock, isReceiver).links,
  };
}

function placeInCells(positions: readonly Position[], { key, names, correlationM }: MovingChannel): ShadowingCells {
  const cells = new ShadowingCells(key, names, correlationM);
  for (const [node, position] of positions.entries()) cells.place(node, position);
  return cells;
}

function initialPathLoss({ pathLoss, positions }: PositionedField, channel: MovingChannel): PathLoss {
  const { movement, gainsDb, shadowingDb, asymmetryDb, floors } = channel;
  const { words } = placeInCells(positions, channel);
  const [commonDb, ownDb] = [shadowingDb, asymmetryDb / 2].map((db) => logNormalGains(db).map(toDecibel));
  const lossDb = (from: number, to: number, distanceM: number) => {
    if ((movement.tracks[from] ?? movement.tracks[to]) === undefined) return pathLoss.lossDb(from, to, distanceM);
    const fadeDb = commonDb[shadowingIndex(words[from], words[to])] + ownDb[asymmetryIndex(words[from], words[to])];
    const floorsDb = floors === undefined ? 0 : floors.lossDb * Math.abs(floors.ofNode[from] - floors.ofNode[to]);
    return pathLoss.meanLossDb(distanceM) + floorsDb - fadeDb - (gainsDb[from] + gainsDb[to]);
  };
  return { ...pathLoss, lossDb };
}

function tabulateFloors({ ofNode, lossDb }: NonNullable<MovingChannel["floors"]>) {
  const sorted = Int32Array.from(ofNode).sort();
  const gains = Float64Array.from({ length: sorted.at(-1)! - sorted[0] + 1 }, (_, i) => fromDecibel(-lossDb * i));
  return { ofNode: Int32Array.from(ofNode), gains };
}

/** Path gains are tabulated by the exponent and first 8 fraction bits of the squared distance: within 0.1 % of the distance. */
const TABLE_SHIFT = 15;
const square = new Float32Array(1);
const squareBits = new Int32Array(square.buffer);
/** The table is constant below the first distance and zero above the second. Own choices: beyond any reference distance or range. */
const TABLE_RANGE_M = [0.01, 1e6];

function tabulatePathGains(pathLoss: PathLoss, rangeM: number): Float32Array {
  const gains = new Float32Array(1 << (31 - TABLE_SHIFT));
  const [first, end] = TABLE_RANGE_M.map((m) => {
    square[0] = Math.min(m, rangeM) * Math.min(m, rangeM);
    return squareBits[0] >> TABLE_SHIFT;
  });
  for (let index = first; index < end; index++) {
    squareBits[0] = (index << TABLE_SHIFT) | (1 << (TABLE_SHIFT - 1));
    gains[index] = fromDecibel(-pathLoss.meanLossDb(Math.sqrt(square[0])));
  }
  return gains.fill(gains[first], 0, first);
}

/** Grid cells exceed the range by this share, so that a grid stays valid until two nodes can have closed that gap. */
const GRID_MARGIN = 0.1;

class MovingRows {
  readonly links: ReturnType<NonNullable<RadioRows["follow"]>>;
  private readonly initial: RadioRows;
  private readonly movement: Movement;
  private readonly clock: { readonly nowUs: number };
  private readonly cursors: readonly (TrackCursor | undefined)[];
  private readonly cells: ShadowingCells;
  private readonly shadowing: Float32Array;
  private readonly asymmetry: Float32Array | undefined;
  private readonly pathGains: Float32Array;
  /** Four values per node: x, y, z, and its units per mW received, which is 0 if it is no receiver. */
  private readonly places: Float64Array;
  /** Each node's floor, and the gain by the number of floors between two nodes. */
  private readonly floors: { readonly ofNode: Int32Array; readonly gains: Float64Array } | undefined;
  private readonly transmitMw: Float64Array;
  /** By node: the time steps of its position (`Infinity` if it stands) and of its row. */
  private readonly placeSteps: Float64Array;
  private readonly rowSteps: Float64Array;
  private readonly rangeM: number;
  private readonly leastUnits: number;
  private readonly lockUnits: number;
  private grid: SpatialGrid | undefined = undefined;
  private gridUntilUs = Number.NEGATIVE_INFINITY;
  /** Scratch: a standing transmitter's initial row by receiver, and the links of a new row. */
  private readonly fixedUnits: Float32Array;
  private readonly foundNodes: Uint16Array;
  private readonly foundUnits: Float32Array;

  constructor(
    initial: RadioRows,
    field: PositionedField,
    channel: MovingChannel,
    clock: { readonly nowUs: number },
    isReceiver?: Uint8Array,
  ) {
    const { nodes } = initial;
    const { movement, gainsDb } = channel;
    const { rangeM, belowNoiseDb } = cutOffOf(field);
    this.initial = initial;
    this.movement = movement;
    this.pathGains = tabulatePathGains(field.pathLoss, rangeM);
    this.clock = clock;
    this.cursors = createCursors(movement);
    this.cells = placeInCells(field.positions, channel);
    this.shadowing = logNormalGains(channel.shadowingDb);
    this.asymmetry = channel.asymmetryDb === 0 ? undefined : logNormalGains(channel.asymmetryDb / 2);
    const unitsPerMw = (node: number) =>
      (isReceiver?.[node] ?? 1) * NOISE_UNITS * fromDecibel(gainsDb[node] - field.noiseDbm[node]);
    this.floors = channel.floors && tabulateFloors(channel.floors);
    this.places = Float64Array.from(field.positions.flatMap(({ x, y, z = 0 }, node) => [x, y, z, unitsPerMw(node)]));
    this.transmitMw = Float64Array.from(gainsDb, (db, node) =>
      fromDecibel(db + (field.ownPowersDbm?.get(node) ?? field.transmitPowerDbm)),
    );
    this.placeSteps = Float64Array.from(movement.tracks, (track) => (track === undefined ? Infinity : 0));
    this.rowSteps = new Float64Array(nodes).fill(-1);
    this.rangeM = rangeM;
    this.leastUnits = Number.isFinite(belowNoiseDb) ? NOISE_UNITS * fromDecibel(-belowNoiseDb) : 0.5;
    this.lockUnits = NOISE_UNITS * fromDecibel(field.lockThresholdDb - (field.fading?.marginDb ?? 0));
    this.fixedUnits = new Float32Array(nodes);
    this.foundNodes = new Uint16Array(nodes);
    this.foundUnits = new Float32Array(nodes);
    const start = Int32Array.from({ length: nodes + 1 }, (_, node) => node * nodes);
    this.links = {
      start,
      split: start.slice(0, nodes),
      end: start.slice(0, nodes),
      receiver: new Uint16Array(nodes * nodes),
      power: new Float32Array(nodes * nodes),
      refresh: (transmitter) => this.refresh(transmitter),
    };
    for (let node = 0; node < nodes; node++) this.refresh(node);
  }

  private refresh(transmitter: number): void {
    const step = Math.round(this.clock.nowUs / this.movement.stepUs);
    if (this.rowSteps[transmitter] === step) return;
    this.rowSteps[transmitter] = step;
    if (step * this.movement.stepUs > this.gridUntilUs) this.rebuildGrid(step);
    const { placeSteps, fixedUnits, places } = this;
    const nearby = this.grid!.nearbyNodes(transmitter);
    for (let i = 0; i < nearby.length; i++) if (placeSteps[nearby[i]] < step) this.move(nearby[i], step);
    const { start, end, receiver, power } = this.initial;
    const from = start[transmitter];
    const to = placeSteps[transmitter] === Infinity ? end[transmitter] : from;
    for (let link = from; link < to; link++)
      fixedUnits[receiver[link]] = places[4 * receiver[link] + 3] > 0 ? power[link] : 0;
    this.writeRow(transmitter, this.findLinks(transmitter, nearby));
    for (let link = from; link < to; link++) fixedUnits[receiver[link]] = 0;
  }

  private move(node: number, step: number): void {
    const cursor = this.cursors[node]!.seek(step * this.movement.stepUs);
    this.placeSteps[node] = step;
    this.places[4 * node] = cursor.x;
    this.places[4 * node + 1] = cursor.y;
    this.cells.place(node, cursor);
  }

  private rebuildGrid(step: number): void {
    const { places, rangeM, movement } = this;
    const positions = this.cursors.map((cursor, node) => {
      if (cursor !== undefined) this.move(node, step);
      return { x: places[4 * node], y: places[4 * node + 1] };
    });
    const { left, right, bottom, top } = boundingBox(positions);
    // A node that travels far must not fill the memory with empty cells.
    const leastSideM = Math.sqrt(((right - left) * (top - bottom)) / positions.length);
    this.grid = new SpatialGrid(positions, this.transmitMw, Math.max(leastSideM, rangeM * (1 + GRID_MARGIN)));
    this.gridUntilUs = step * movement.stepUs + (US_PER_S * rangeM * GRID_MARGIN) / (2 * movement.speedMaxMps);
  }

  /** Lists the links above the cut-off, and returns their number. Neither this loop nor the next has a branch that depends on a level. */
  private findLinks(transmitter: number, nearby: Int32Array): number {
    const { places, placeSteps, pathGains, shadowing, asymmetry, fixedUnits, foundNodes, foundUnits, leastUnits } =
      this;
    const { words } = this.cells;
    const { floors } = this;
    const x = places[4 * transmitter];
    const y = places[4 * transmitter + 1];
    const z = places[4 * transmitter + 2];
    const word = words[transmitter];
    const transmitMw = this.transmitMw[transmitter];
    const isStanding = placeSteps[transmitter] === Infinity;
    let count = 0;
    for (let i = 0; i < nearby.length; i++) {
      const node = nearby[i];
      if (node === transmitter) continue;
      let units = 0;
      if (isStanding && placeSteps[node] === Infinity) units = fixedUnits[node];
      else {
        const dx = places[4 * node] - x;
        const dy = places[4 * node + 1] - y;
        const dz = places[4 * node + 2] - z;
        square[0] = dx * dx + dy * dy + dz * dz;
        const pathGain = pathGains[squareBits[0] >> TABLE_SHIFT];
        units = transmitMw * pathGain * places[4 * node + 3] * shadowing[shadowingIndex(word, words[node])];
        if (asymmetry !== undefined) units *= asymmetry[asymmetryIndex(word, words[node])];
        if (floors !== undefined) units *= floors.gains[Math.abs(floors.ofNode[node] - floors.ofNode[transmitter])];
      }
      foundNodes[count] = node;
      foundUnits[count] = units;
      count += +(units >= leastUnits);
    }
    return count;
  }

  private writeRow(transmitter: number, count: number): void {
    const { foundNodes, foundUnits, lockUnits } = this;
    const { start, split, end, receiver, power } = this.links;
    let link = start[transmitter];
    let weakCount = 0;
    for (let i = 0; i < count; i++) {
      const units = foundUnits[i] < MAX_LINK_UNITS ? Math.floor(foundUnits[i] + 0.5) : MAX_LINK_UNITS;
      const canLock = +(units > lockUnits);
      receiver[link] = foundNodes[weakCount] = foundNodes[i];
      power[link] = foundUnits[weakCount] = units;
      link += canLock;
      weakCount += 1 - canLock;
    }
    split[transmitter] = link;
    end[transmitter] = link + weakCount;
    for (let i = 0; i < weakCount; i++) {
      receiver[link + i] = foundNodes[i];
      power[link + i] = foundUnits[i];
    }
  }
}
