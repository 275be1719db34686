/** Interference model for large fields: each node's total received power is updated incrementally by the transmitters in range. */
import type { AirOptions } from "./air-contract.ts";
import type { Finished } from "./finished.ts";
import { HOPELESS_LOG } from "./frame-chance.ts";
import { chunkLog, Interference } from "./interference.ts";
import type { RadioRows } from "./radio-rows.ts";
import {
  LIMIT,
  LOG_SUCCESS,
  NEVER,
  NO_LIMIT,
  NUMBER_BITS,
  PEAK,
  SINCE,
  WANTED,
  WATCHES_FROM,
} from "./receiver-state.ts";

const ALWAYS = Number.NEGATIVE_INFINITY;
/** Keeps a time from increasing when it is rounded to float32. */
const SINGLE_BELOW = 1 - 1 / 8_388_608;

/** `received` holds the power at every node; `open` lists only receptions that are starting. */
export class RowInterference extends Interference {
  /**
   * By node: the time from which a power change needs more than a new sum. That is always with an open reception, from just before a CCA,
   * and otherwise never. Most nodes are "never", so a separate array cuts the memory touched per pass to a sixth.
   */
  private readonly heedsFromUs: Float32Array;
  /** Links to the receivers that need more than a new sum. */
  private readonly heeding: Int32Array;

  constructor(options: AirOptions) {
    const most = mostDisturbed(options.rows);
    super(options, most);
    this.heedsFromUs = new Float32Array(options.rows.nodes).fill(NEVER);
    this.heeding = new Int32Array(most);
  }

  powerAt(node: number): number {
    return this.received[node];
  }

  hearOthers(_: number, links: Int32Array, count: number, heard: Float64Array): void {
    const { received } = this;
    const { receiver, power } = this.rows;
    for (let i = 0; i < count; i++) heard[i] = received[receiver[links[i]]] - power[links[i]];
  }

  begin(transmitter: number): void {
    this.change(transmitter, 1);
  }

  end(transmitter: number, isCredited: boolean): void {
    if (isCredited) this.change(transmitter, -1);
    else this.take(transmitter);
  }

  watch(node: number, afterUs: number): void {
    const at = node << NUMBER_BITS;
    this.state[at | WATCHES_FROM] = this.clock.nowUs + afterUs;
    this.state[at | PEAK] = 0;
    this.heed(node);
  }

  unwatch(node: number): number {
    const { state } = this;
    const at = node << NUMBER_BITS;
    if (state[at | WATCHES_FROM] === NEVER) return 0;
    state[at | WATCHES_FROM] = NEVER;
    this.heed(node);
    return Math.max(state[at | PEAK], this.received[node]);
  }

  opened(count: number): void {
    const { heedsFromUs, open } = this;
    for (let i = 0; i < count; i++) heedsFromUs[open[i]] = ALWAYS;
  }

  closed({ nodes }: Finished, from: number, to: number): void {
    const { state, heedsFromUs } = this;
    for (let i = from; i < to; i++)
      heedsFromUs[nodes[i]] = state[(nodes[i] << NUMBER_BITS) | WATCHES_FROM] * SINGLE_BELOW;
  }

  private heed(node: number): void {
    const at = node << NUMBER_BITS;
    const isOpen = this.state[at | LIMIT] !== NO_LIMIT;
    this.heedsFromUs[node] = isOpen ? ALWAYS : this.state[at | WATCHES_FROM] * SINGLE_BELOW;
  }

  private change(transmitter: number, sign: 1 | -1): void {
    const { state, received, heeding, successes, steps } = this;
    const { receiver, power, noise } = this.rows;
    const { nowUs } = this.clock;
    const heeded = this.add(transmitter, sign);
    for (let i = 0; i < heeded; i++) {
      const node = receiver[heeding[i]];
      const at = node << NUMBER_BITS;
      const changed = received[node];
      const units = changed - sign * power[heeding[i]];
      if (units > state[at | LIMIT]) {
        const lastedUs = nowUs - state[at | SINCE];
        const log =
          state[at | LOG_SUCCESS] + chunkLog(successes, steps, state[at | WANTED], noise[node], units, lastedUs);
        state[at | LOG_SUCCESS] = log;
        if (log <= HOPELESS_LOG) this.giveUp(node);
      }
      state[at | SINCE] = nowUs;
      if (state[at | WATCHES_FROM] <= nowUs) state[at | PEAK] = Math.max(state[at | PEAK], units, changed);
    }
  }

  private take(transmitter: number): void {
    const { state, received, heeding } = this;
    const { receiver, power } = this.rows;
    const { nowUs } = this.clock;
    const heeded = this.add(transmitter, -1);
    for (let i = 0; i < heeded; i++) {
      const node = receiver[heeding[i]];
      const at = node << NUMBER_BITS;
      if (state[at | WATCHES_FROM] <= nowUs)
        state[at | PEAK] = Math.max(state[at | PEAK], received[node] + power[heeding[i]]);
    }
  }

  /** Adds or subtracts a transmission's power. Lists the receivers that need further updates and returns their number. */
  private add(transmitter: number, sign: 1 | -1): number {
    const { received, heedsFromUs, heeding } = this;
    const { receiver, power, start } = this.rows;
    const { nowUs } = this.clock;
    const to = start[transmitter + 1];
    let count = 0;
    for (let link = start[transmitter]; link < to; link++) {
      const node = receiver[link];
      received[node] += sign * power[link];
      if (heedsFromUs[node] <= nowUs) heeding[count++] = link;
    }
    return count;
  }

  private giveUp(node: number): void {
    this.state[(node << NUMBER_BITS) | LIMIT] = NO_LIMIT;
    this.heed(node);
  }
}

/** The most receivers of one transmission, plus one for the transmitter itself. */
function mostDisturbed({ nodes, start }: RadioRows): number {
  let most = 0;
  for (let node = 0; node < nodes; node++) most = Math.max(most, start[node + 1] - start[node]);
  return most + 1;
}
