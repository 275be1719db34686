/** Interference model for fully connected fields, where power sums are computed on demand. */
import type { AirOptions } from "./air-contract.ts";
import { HOPELESS_LOG } from "./frame-chance.ts";
import { chunkLog, Interference } from "./interference.ts";
import type { PairPowers } from "./pair-powers.ts";
import { PairWatch } from "./pair-watch.ts";
import { LIMIT, LOG_SUCCESS, NO_LIMIT, NUMBER_BITS, SINCE, WANTED } from "./receiver-state.ts";

/** Keeps an unordered list of open receptions, which may include some that have become hopeless since a lock last ended. */
export class PairInterference extends Interference {
  private readonly pairs: PairPowers;
  private readonly pairWatch: PairWatch;

  constructor(options: AirOptions, pairs: PairPowers) {
    const { nodes } = options.rows;
    super(options, nodes);
    this.pairs = pairs;
    this.pairWatch = new PairWatch(pairs, nodes, options.clock);
  }

  powerAt(node: number): number {
    return this.pairs.at(node);
  }

  hearOthers(transmitter: number, links: Int32Array, count: number, heard: Float64Array): void {
    this.pairs.hearOthers(transmitter, this.rows.receiver, links, count, heard);
  }

  begin(transmitter: number): void {
    this.change(transmitter, 1);
    this.pairs.add(transmitter);
    this.pairWatch.note();
  }

  end(transmitter: number, isCredited: boolean): void {
    this.pairWatch.note();
    if (isCredited) this.change(transmitter, -1);
    else this.take(transmitter);
    this.pairs.take(transmitter);
  }

  watch(node: number, afterUs: number): void {
    this.pairWatch.begin(node, afterUs);
  }

  unwatch(node: number): number {
    return this.pairWatch.end(node);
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
      if (state[(node << NUMBER_BITS) | LIMIT] !== NO_LIMIT) kept++;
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
      const isDisturbed = units > state[at | LIMIT];
      if (node === transmitter) continue;
      if (isDisturbed) {
        const lastedUs = nowUs - state[at | SINCE];
        const log =
          state[at | LOG_SUCCESS] + chunkLog(successes, steps, state[at | WANTED], noiseUnits, units, lastedUs);
        state[at | LOG_SUCCESS] = log;
        if (log <= HOPELESS_LOG) state[at | LIMIT] = NO_LIMIT;
      }
      received[node] = changed;
      state[at | SINCE] = nowUs;
    }
  }

  private take(transmitter: number): void {
    const { received, open, openCount } = this;
    const { table } = this.pairs;
    const row = transmitter * open.length;
    for (let i = 0; i < openCount; i++) received[open[i]] -= table[row + open[i]];
  }
}
