/** Interference model for fully connected fields, where power sums are computed on demand. */

import type { WirelessChannelOptions } from "./channel-types.ts";
import { HOPELESS_LOG } from "./frame-error-model.ts";
import {
  CHUNK_START,
  chunkLogSuccess,
  ERROR_FREE_LIMIT,
  Interference,
  LOG_SUCCESS,
  NO_LIMIT,
  SIGNAL_POWER,
  STATE_SHIFT,
} from "./interference.ts";
import type { RadioRows } from "./power-rows.ts";

// Matrix of the received power between all pairs, for fields of up to a few thousand nodes. Sums over active transmitters are computed on
// demand, since most are never needed.

/** Channels over the same links share one table, which then stays in the processor's cache. */
const tables = new WeakMap<RadioRows["power"], Float32Array>();

/** Replaces the powers of a transmitter's links. It must not be transmitting, and no other world may use these rows. */
export function writeRow(rows: RadioRows, transmitter: number, units: Float32Array): void {
  const first = rows.start[transmitter];
  const table = tables.get(rows.power);
  rows.power.set(units, first);
  for (let i = 0; table !== undefined && i < units.length; i++)
    table[transmitter * rows.nodes + rows.receiver[first + i]] = units[i];
}

export class PowerMatrix {
  /** In units, one row per transmitter; the diagonal is zero. */
  readonly table: Float32Array;
  private readonly nodes: number;
  /** Active transmitters, unordered. */
  private readonly onAir: Int32Array;
  private onAirCount = 0;

  private constructor(rows: RadioRows) {
    const { nodes, start, receiver, power } = rows;
    const shared = tables.get(power);
    this.nodes = nodes;
    this.onAir = new Int32Array(nodes);
    this.table = shared ?? new Float32Array(nodes * nodes);
    if (shared !== undefined) return;
    tables.set(power, this.table);
    for (let node = 0; node < nodes; node++)
      for (let edge = start[node]; edge < start[node + 1]; edge++)
        this.table[node * nodes + receiver[edge]] = power[edge];
  }

  /** Returns `undefined` unless the rows contain all pairs. */
  static of(rows: RadioRows): PowerMatrix | undefined {
    return rows.receiver.length === rows.nodes * (rows.nodes - 1) ? new PowerMatrix(rows) : undefined;
  }

  /** Total received power at a node, in units. */
  at(node: number): number {
    const { table, nodes, onAir, onAirCount } = this;
    let sum = 0;
    for (let i = 0; i < onAirCount; i++) sum += table[onAir[i] * nodes + node];
    return sum;
  }

  /** Writes the power of all other transmitters at the receivers of the first `count` links. */
  sumInterference(
    transmitter: number,
    receiver: RadioRows["receiver"],
    links: Int32Array,
    count: number,
    interferenceUnits: Float64Array,
  ): void {
    const { table, nodes, onAir, onAirCount } = this;
    // With few receivers, the longer loop goes inside.
    if (count <= 2 * onAirCount) {
      for (let i = 0; i < count; i++) {
        const node = receiver[links[i]];
        interferenceUnits[i] = this.at(node) - table[transmitter * nodes + node];
      }
      return;
    }
    for (let i = 0; i < count; i++) interferenceUnits[i] = 0;
    for (let index = 0; index < onAirCount; index++) {
      if (onAir[index] !== transmitter) addRow(table, onAir[index] * nodes, receiver, links, count, interferenceUnits);
    }
  }

  add(transmitter: number): void {
    this.onAir[this.onAirCount++] = transmitter;
  }

  remove(transmitter: number): void {
    let index = 0;
    while (this.onAir[index] !== transmitter) index++;
    this.onAir[index] = this.onAir[--this.onAirCount];
  }
}

function addRow(
  table: Float32Array,
  row: number,
  receiver: RadioRows["receiver"],
  links: Int32Array,
  count: number,
  interferenceUnits: Float64Array,
): void {
  for (let i = 0; i < count; i++) interferenceUnits[i] += table[row + receiver[links[i]]];
}

// Peak power of pending CCAs. In a fully connected field, every transmission affects all of them.

const NOT_TRACKED = -1;

class DenseCcaTracker {
  private readonly powers: PowerMatrix;
  private readonly clock: { readonly nowUs: number };
  private count = 0;
  /** Nodes with a pending CCA, unordered; `indices` holds each node's index here. */
  private readonly nodes: Int32Array;
  private readonly indices: Int32Array;
  private readonly fromUs: Float64Array;
  private readonly peakUnits: Float64Array;

  constructor(powers: PowerMatrix, nodes: number, clock: { readonly nowUs: number }) {
    this.powers = powers;
    this.clock = clock;
    this.nodes = new Int32Array(nodes);
    this.indices = new Int32Array(nodes).fill(NOT_TRACKED);
    this.fromUs = new Float64Array(nodes);
    this.peakUnits = new Float64Array(nodes);
  }

  /** Starts tracking a node's peak power after `afterUs`. */
  begin(node: number, afterUs: number): void {
    this.fromUs[node] = this.clock.nowUs + afterUs;
    this.peakUnits[node] = 0;
    if (this.indices[node] !== NOT_TRACKED) return;
    this.indices[node] = this.count;
    this.nodes[this.count++] = node;
  }

  /** Stops tracking and returns the peak power in units; 0 if it was not tracked. */
  end(node: number): number {
    const index = this.indices[node];
    if (index === NOT_TRACKED) return 0;
    const last = this.nodes[--this.count];
    this.nodes[index] = last;
    this.indices[last] = index;
    this.indices[node] = NOT_TRACKED;
    return Math.max(this.peakUnits[node], this.powers.at(node));
  }

  /** Call it after adding power. */
  noteRise(): void {
    const { nodes, fromUs, powers, peakUnits } = this;
    const { nowUs } = this.clock;
    for (let i = 0; i < this.count; i++) {
      const node = nodes[i];
      if (fromUs[node] <= nowUs) peakUnits[node] = Math.max(peakUnits[node], powers.at(node));
    }
  }

  /** Call it before removing power. A node that has a peak has seen the last rise, so only the others need the sum. */
  noteFall(): void {
    const { nodes, fromUs, powers, peakUnits } = this;
    const { nowUs } = this.clock;
    for (let i = 0; i < this.count; i++) {
      const node = nodes[i];
      if (fromUs[node] <= nowUs && peakUnits[node] === 0) peakUnits[node] = powers.at(node);
    }
  }
}

/** Keeps an unordered list of open receptions, which may include some that have become hopeless since a lock last ended. */
export class DenseInterference extends Interference {
  private readonly matrix: PowerMatrix;
  private readonly ccaTracker: DenseCcaTracker;
  /** One transmitter's power at each open reception. */
  private readonly changeUnits: Float32Array;

  constructor(options: WirelessChannelOptions, matrix: PowerMatrix) {
    const { nodes } = options.rows;
    super(options, nodes);
    this.matrix = matrix;
    this.changeUnits = new Float32Array(nodes);
    this.ccaTracker = new DenseCcaTracker(matrix, nodes, options.clock);
  }

  powerAt(node: number): number {
    return this.matrix.at(node);
  }

  sumInterference(transmitter: number, links: Int32Array, count: number, interferenceUnits: Float64Array): void {
    this.matrix.sumInterference(transmitter, this.rows.receiver, links, count, interferenceUnits);
  }

  begin(transmitter: number): void {
    this.change(transmitter, 1);
    this.matrix.add(transmitter);
    this.ccaTracker.noteRise();
  }

  end(transmitter: number, isCredited: boolean): void {
    this.ccaTracker.noteFall();
    if (isCredited) this.change(transmitter, -1);
    else this.subtractPower(transmitter);
    this.matrix.remove(transmitter);
  }

  beginCca(node: number, afterUs: number): void {
    this.ccaTracker.begin(node, afterUs);
  }

  endCca(node: number): number {
    return this.ccaTracker.end(node);
  }

  opened(count: number): void {
    this.openCount = count;
  }

  /** Removes the receptions that are no longer open. */
  closed(): void {
    const { state, open, openCount } = this;
    let keptCount = 0;
    for (let i = 0; i < openCount; i++) {
      const node = open[i];
      open[keptCount] = node;
      if (state[(node << STATE_SHIFT) | ERROR_FREE_LIMIT] !== NO_LIMIT) keptCount++;
    }
    this.openCount = keptCount;
  }

  private change(transmitter: number, sign: 1 | -1): void {
    const { state, received, open, openCount, gains, changeUnits } = this;
    const { table } = this.matrix;
    const { noise } = this.rows;
    const { nowUs } = this.clock;
    const row = transmitter * open.length;
    // A short loop of its own lets the cache misses overlap.
    for (let i = 0; i < openCount; i++) changeUnits[i] = table[row + open[i]];
    for (let i = 0; i < openCount; i++) {
      const node = open[i];
      const at = node << STATE_SHIFT;
      const units = received[node];
      const newUnits = units + sign * changeUnits[i];
      const noiseUnits = noise[node];
      const isDisturbed = units > state[at | ERROR_FREE_LIMIT];
      if (node === transmitter) continue;
      if (isDisturbed) {
        const durationUs = nowUs - state[at | CHUNK_START];
        const log =
          state[at | LOG_SUCCESS] +
          chunkLogSuccess(this, gains[node], state[at | SIGNAL_POWER], noiseUnits, units, durationUs);
        state[at | LOG_SUCCESS] = log;
        if (log <= HOPELESS_LOG) state[at | ERROR_FREE_LIMIT] = NO_LIMIT;
      }
      received[node] = newUnits;
      state[at | CHUNK_START] = nowUs;
    }
  }

  private subtractPower(transmitter: number): void {
    const { received, open, openCount } = this;
    const { table } = this.matrix;
    const row = transmitter * open.length;
    for (let i = 0; i < openCount; i++) received[open[i]] -= table[row + open[i]];
  }
}
