/** Pairs of nodes on their way into rows: both directions of a pair are known at once, and stand in two rows. */
import type { RadioRows } from "./radio-rows.ts";

/**
 * Collects node pairs, sorted by lower and then higher node, and distributes their two directions into rows. A direction with zero power is
 * no link.
 */
export class RowAssembler {
  private length = 0;
  private later = new Int32Array(1024);
  private forward = new Float32Array(1024);
  private reverse = new Float32Array(1024);
  /** The pairs of node i end at end[i]. */
  private readonly end: Int32Array;
  /** Per transmitter: number of links that can lock, and of all links. */
  private readonly locking: Int32Array;
  private readonly links: Int32Array;
  private readonly lockUnits: number;

  /** @param lockUnits the power above which a receiver can lock */
  constructor(nodes: number, lockUnits: number) {
    this.end = new Int32Array(nodes);
    this.locking = new Int32Array(nodes);
    this.links = new Int32Array(nodes);
    this.lockUnits = lockUnits;
  }

  /** Adds a pair with the power received at the later and at the earlier node, in units. */
  push(earlier: number, later: number, there: number, back: number): void {
    if (this.length === this.later.length) this.grow();
    const at = this.length++;
    this.later[at] = later;
    this.forward[at] = there;
    this.reverse[at] = back;
    this.count(earlier, there);
    this.count(later, back);
  }

  /** Marks the end of a node's pairs. */
  endNode(node: number): void {
    this.end[node] = this.length;
  }

  /** Builds the rows. The order of the pairs makes receivers ascending without sorting. */
  rows(): Pick<RadioRows, "start" | "split" | "receiver" | "power"> {
    const nodes = this.end.length;
    const start = new Int32Array(nodes + 1);
    for (let node = 0; node < nodes; node++) start[node + 1] = start[node] + this.links[node];
    const split = this.locking.map((count, node) => start[node] + count);
    const links = start[nodes];
    const receiver = nodes <= 65536 ? new Uint16Array(links) : new Int32Array(links);
    const power = new Float32Array(links);
    const nextLocking = start.slice(0, nodes);
    const nextDisturbed = split.slice();
    const put = (from: number, to: number, units: number) => {
      if (units === 0) return;
      const edge = units > this.lockUnits ? nextLocking[from]++ : nextDisturbed[from]++;
      receiver[edge] = to;
      power[edge] = units;
    };
    let pair = 0;
    for (let earlier = 0; earlier < nodes; earlier++) {
      for (; pair < this.end[earlier]; pair++) {
        put(earlier, this.later[pair], this.forward[pair]);
        put(this.later[pair], earlier, this.reverse[pair]);
      }
    }
    return { start, split, receiver, power };
  }

  private count(transmitter: number, units: number): void {
    if (units > 0) this.links[transmitter]++;
    if (units > this.lockUnits) this.locking[transmitter]++;
  }

  private grow(): void {
    const size = this.length * 2;
    this.later = copyInto(this.later, new Int32Array(size));
    this.forward = copyInto(this.forward, new Float32Array(size));
    this.reverse = copyInto(this.reverse, new Float32Array(size));
  }
}

function copyInto<T extends Int32Array | Float32Array>(from: T, to: T): T {
  to.set(from);
  return to;
}
