/** Interference model for fully connected fields, where power sums are computed on demand. */
import type { WirelessChannelOptions } from "./air-contract.ts";
import { HOPELESS_LOG } from "./frame-chance.ts";
import { chunkLogSuccess, Interference } from "./interference.ts";
import type { PowerMatrix } from "./pair-powers.ts";
import { DenseCcaTracker } from "./pair-watch.ts";
import { ERROR_FREE_LIMIT, LOG_SUCCESS, NO_LIMIT, NUMBER_BITS, CHUNK_START, SIGNAL_POWER } from "./receiver-state.ts";

/** Keeps an unordered list of open receptions, which may include some that have become hopeless since a lock last ended. */
export class DenseInterference extends Interference {
  private readonly pairs: PowerMatrix;
  private readonly ccaTracker: DenseCcaTracker;

  constructor(options: WirelessChannelOptions, pairs: PowerMatrix) {
    const { nodes } = options.rows;
    super(options, nodes);
    this.pairs = pairs;
    this.ccaTracker = new DenseCcaTracker(pairs, nodes, options.clock);
  }

  powerAt(node: number): number {
    return this.pairs.at(node);
  }

  sumInterference(transmitter: number, links: Int32Array, count: number, heard: Float64Array): void {
    this.pairs.sumInterference(transmitter, this.rows.receiver, links, count, heard);
  }

  begin(transmitter: number): void {
    this.change(transmitter, 1);
    this.pairs.add(transmitter);
    this.ccaTracker.note();
  }

  end(transmitter: number, isCredited: boolean): void {
    this.ccaTracker.note();
    if (isCredited) this.change(transmitter, -1);
    else this.subtractPower(transmitter);
    this.pairs.remove(transmitter);
  }

  watch(node: number, afterUs: number): void {
    this.ccaTracker.begin(node, afterUs);
  }

  unwatch(node: number): number {
    return this.ccaTracker.end(node);
  }

  opened(count: number): void {
    this.openCount = count;
  }

  /** Removes the receptions that are no longer open. */
  closed(): void {
    const { state, open, openCount } = this;
    let kept = 0;
    for (let i = 0; i < openCount; i++) {
      const node = open[i];
      open[kept] = node;
      if (state[(node << NUMBER_BITS) | ERROR_FREE_LIMIT] !== NO_LIMIT) kept++;
    }
    this.openCount = kept;
  }

  private change(transmitter: number, sign: 1 | -1): void {
    const { state, received, open, openCount, successes, steps } = this;
    const { table } = this.pairs;
    const { noise } = this.rows;
    const { nowUs } = this.clock;
    const row = transmitter * open.length;
    for (let i = 0; i < openCount; i++) {
      const node = open[i];
      const at = node << NUMBER_BITS;
      const units = received[node];
      const changed = units + sign * table[row + node];
      const noiseUnits = noise[node];
      const isDisturbed = units > state[at | ERROR_FREE_LIMIT];
      if (node === transmitter) continue;
      if (isDisturbed) {
        const lastedUs = nowUs - state[at | CHUNK_START];
        const log =
          state[at | LOG_SUCCESS] + chunkLogSuccess(successes, steps, state[at | SIGNAL_POWER], noiseUnits, units, lastedUs);
        state[at | LOG_SUCCESS] = log;
        if (log <= HOPELESS_LOG) state[at | ERROR_FREE_LIMIT] = NO_LIMIT;
      }
      received[node] = changed;
      state[at | CHUNK_START] = nowUs;
    }
  }

  private subtractPower(transmitter: number): void {
    const { received, open, openCount } = this;
    const { table } = this.pairs;
    const row = transmitter * open.length;
    for (let i = 0; i < openCount; i++) received[open[i]] -= table[row + open[i]];
  }
}
