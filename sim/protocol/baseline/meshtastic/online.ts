/** Count of recently heard nodes, by which Meshtastic lengthens its broadcast intervals. */
import type { PlainData } from "../../../host.ts";

/** Two hours: `NUM_ONLINE_SECS` in src/mesh/NodeDB.cpp (meshtastic/firmware v2.7.26). */
const ONLINE_US = 7_200_000_000;
/** Intervals grow above this many nodes (`congestionScalingCoefficient` in src/mesh/Default.h). */
const FEW = 40;
/** Each further node adds symbol time / 100 ms to the factor. */
const SYMBOLS_US = 100_000;

const ROOM = 16;

/** Nodes in least-recently-heard order. At this size, arrays are faster than an ordered map. */
export class OnlineNodes {
  readonly #limit: number;
  #size = 0;
  #nodes = new Uint32Array(ROOM);
  /** When each was last heard. */
  #heardUs = new Float64Array(ROOM);

  /** @param limit size of the node database */
  constructor(limit: number, state?: PlainData) {
    this.#limit = limit;
    for (const [node, heardUs] of (state ?? []) as readonly [number, number][]) this.heard(node, heardUs);
  }

  heard(node: number, nowUs: number): void {
    const known = this.#placeOf(node);
    const isFull = this.#size >= this.#limit;
    if (known < 0 && !isFull) this.#makeRoom();
    const nodes = this.#nodes;
    const heardUs = this.#heardUs;
    const last = this.#size - 1;
    const first = known < 0 ? (isFull ? 0 : last) : known;
    for (let place = first; place < last; place++) {
      nodes[place] = nodes[place + 1];
      heardUs[place] = heardUs[place + 1];
    }
    nodes[last] = node;
    heardUs[last] = nowUs;
  }

  /** Online nodes, including this one. */
  count(nowUs: number): number {
    let online = 1;
    for (let place = 0; place < this.#size; place++) if (nowUs - this.#heardUs[place] < ONLINE_US) online++;
    return online;
  }

  snapshot(): PlainData {
    return Array.from({ length: this.#size }, (_, place) => [this.#nodes[place], this.#heardUs[place]]);
  }

  /** −1 if absent. */
  #placeOf(node: number): number {
    const nodes = this.#nodes;
    let place = this.#size - 1;
    while (place >= 0 && nodes[place] !== node) place--;
    return place;
  }

  #makeRoom(): void {
    if (this.#size++ < this.#nodes.length) return;
    const [nodes, heardUs] = [this.#nodes, this.#heardUs];
    this.#nodes = new Uint32Array(2 * nodes.length);
    this.#heardUs = new Float64Array(2 * nodes.length);
    this.#nodes.set(nodes);
    this.#heardUs.set(heardUs);
  }
}

/** Interval multiplier for a number of online nodes. */
export function congestionFactor(nodes: number, symbolUs: number): number {
  return nodes <= FEW ? 1 : 1 + ((nodes - FEW) * symbolUs) / SYMBOLS_US;
}
