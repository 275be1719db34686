/** Peak power of pending CCAs. In a fully connected field, every transmission affects all of them. */
import type { PowerMatrix } from "./pair-powers.ts";

const NOT_WATCHING = -1;

export class DenseCcaTracker {
  private readonly powers: PowerMatrix;
  private readonly clock: { readonly nowUs: number };
  private count = 0;
  /** Nodes with a pending CCA, unordered; `place` is each node's index here. */
  private readonly nodes: Int32Array;
  private readonly place: Int32Array;
  private readonly fromUs: Float64Array;
  private readonly peakUnits: Float64Array;

  constructor(powers: PowerMatrix, nodes: number, clock: { readonly nowUs: number }) {
    this.powers = powers;
    this.clock = clock;
    this.nodes = new Int32Array(nodes);
    this.place = new Int32Array(nodes).fill(NOT_WATCHING);
    this.fromUs = new Float64Array(nodes);
    this.peakUnits = new Float64Array(nodes);
  }

  /** Starts tracking a node's peak power after `afterUs`. */
  begin(node: number, afterUs: number): void {
    this.fromUs[node] = this.clock.nowUs + afterUs;
    this.peakUnits[node] = 0;
    if (this.place[node] !== NOT_WATCHING) return;
    this.place[node] = this.count;
    this.nodes[this.count++] = node;
  }

  /** Stops tracking and returns the peak power in units; 0 if it was not tracked. */
  end(node: number): number {
    const place = this.place[node];
    if (place === NOT_WATCHING) return 0;
    const last = this.nodes[--this.count];
    this.nodes[place] = last;
    this.place[last] = place;
    this.place[node] = NOT_WATCHING;
    return Math.max(this.peakUnits[node], this.powers.at(node));
  }

  /** Call it after adding power and before removing it. */
  note(): void {
    const { nodes, fromUs, powers, peakUnits } = this;
    const { nowUs } = this.clock;
    for (let i = 0; i < this.count; i++) {
      const node = nodes[i];
      if (fromUs[node] <= nowUs) peakUnits[node] = Math.max(peakUnits[node], powers.at(node));
    }
  }
}
