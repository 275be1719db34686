/**
 * Matrix of the received power between all pairs, for fields of up to a few thousand nodes. Sums over active transmitters are computed on
 * demand, since most are never needed.
 */
import type { RadioRows } from "./radio-rows.ts";

export class PowerMatrix {
  /** In units, one row per transmitter; the diagonal is zero. */
  readonly table: Float32Array;
  private readonly nodes: number;
  /** Active transmitters, unordered. */
  private readonly onAir: Int32Array;
  private onAirCount = 0;

  private constructor({ nodes, start, receiver, power }: RadioRows) {
    this.nodes = nodes;
    this.onAir = new Int32Array(nodes);
    this.table = new Float32Array(nodes * nodes);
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
    for (let i = 0; i < count; i++) interferenceUnits[i] = 0;
    for (let place = 0; place < onAirCount; place++) {
      if (onAir[place] !== transmitter) addRow(table, onAir[place] * nodes, receiver, links, count, interferenceUnits);
    }
  }

  add(transmitter: number): void {
    this.onAir[this.onAirCount++] = transmitter;
  }

  remove(transmitter: number): void {
    let place = 0;
    while (this.onAir[place] !== transmitter) place++;
    this.onAir[place] = this.onAir[--this.onAirCount];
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
