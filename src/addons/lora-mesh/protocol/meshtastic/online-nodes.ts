/** Count of recently heard nodes, by which Meshtastic lengthens its broadcast intervals. */
import type { PlainData } from "../../../../../sim/host.ts";

/** Two hours: `NUM_ONLINE_SECS` in src/mesh/NodeDB.cpp (meshtastic/firmware v2.7.26). */
const ONLINE_US = 7_200_000_000;
/** Intervals grow above this many nodes (`congestionScalingCoefficient` in src/mesh/Default.h). */
const SCALING_THRESHOLD = 40;
/** Each further node adds symbol time / 100 ms to the factor. */
const SCALING_SYMBOL_US = 100_000;

const INITIAL_CAPACITY = 16;

/** Nodes in least-recently-heard order. At this size, arrays are faster than an ordered map. */
export class OnlineNodes {
  readonly #limit: number;
  #size = 0;
  #nodes = new Uint32Array(INITIAL_CAPACITY);
  /** When each was last heard. */
  #heardUs = new Float64Array(INITIAL_CAPACITY);

  /** @param limit size of the node database */
  constructor(limit: number, state?: PlainData) {
    this.#limit = limit;
    for (const [node, heardUs] of (state ?? []) as readonly [number, number][]) this.markHeard(node, heardUs);
  }

  markHeard(node: number, nowUs: number): void {
    const oldIndex = this.#indexOf(node);
    const isFull = this.#size >= this.#limit;
    if (oldIndex < 0 && !isFull) this.#grow();
    const nodes = this.#nodes;
    const heardUs = this.#heardUs;
    const last = this.#size - 1;
    const first = oldIndex < 0 ? (isFull ? 0 : last) : oldIndex;
    for (let index = first; index < last; index++) {
      nodes[index] = nodes[index + 1];
      heardUs[index] = heardUs[index + 1];
    }
    nodes[last] = node;
    heardUs[last] = nowUs;
  }

  /** Online nodes, including this one. */
  count(nowUs: number): number {
    let online = 1;
    for (let index = 0; index < this.#size; index++) if (nowUs - this.#heardUs[index] < ONLINE_US) online++;
    return online;
  }

  snapshot(): PlainData {
    return Array.from({ length: this.#size }, (_, index) => [this.#nodes[index], this.#heardUs[index]]);
  }

  /** −1 if absent. */
  #indexOf(node: number): number {
    const nodes = this.#nodes;
    let index = this.#size - 1;
    while (index >= 0 && nodes[index] !== node) index--;
    return index;
  }

  #grow(): void {
    if (this.#size++ < this.#nodes.length) return;
    const nodes = this.#nodes;
    const heardUs = this.#heardUs;
    this.#nodes = new Uint32Array(2 * nodes.length);
    this.#heardUs = new Float64Array(2 * nodes.length);
    this.#nodes.set(nodes);
    this.#heardUs.set(heardUs);
  }
}

/** Interval multiplier for a number of online nodes. */
export function congestionFactor(nodes: number, symbolUs: number): number {
  return nodes <= SCALING_THRESHOLD ? 1 : 1 + ((nodes - SCALING_THRESHOLD) * symbolUs) / SCALING_SYMBOL_US;
}
