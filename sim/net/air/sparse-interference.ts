/** Interference model for large fields: each node's total received power is updated incrementally by the transmitters in range. */
import type { EndedReceptions, WirelessChannelOptions } from "./channel-types.ts";
import { HOPELESS_LOG } from "./frame-error-model.ts";
import {
  CCA_FROM,
  CHUNK_START,
  chunkLogSuccess,
  ERROR_FREE_LIMIT,
  Interference,
  LOG_SUCCESS,
  NEVER,
  NO_LIMIT,
  PEAK,
  SIGNAL_POWER,
  STATE_SHIFT,
} from "./interference.ts";
import type { RadioRows } from "./power-rows.ts";

const ALWAYS = Number.NEGATIVE_INFINITY;
/** Keeps a time from increasing when it is rounded to float32. */
const FLOAT32_ROUND_DOWN = 1 - 1 / 8_388_608;

/** `received` holds the power at every node; `open` lists only receptions that are starting. */
export class SparseInterference extends Interference {
  /**
   * By node: the time from which a power change needs more than a new sum. That is always with an open reception, from just before a CCA,
   * and otherwise never. Most nodes are "never", so a separate array cuts the memory touched per pass to a sixth.
   */
  private readonly trackedFromUs: Float32Array;
  /** Links to the receivers that need more than a new sum. */
  private readonly trackedLinks: Int32Array;

  constructor(options: WirelessChannelOptions) {
    const maxCount = maxInterferedReceivers(options.rows);
    super(options, maxCount);
    this.trackedFromUs = new Float32Array(options.rows.nodes).fill(NEVER);
    this.trackedLinks = new Int32Array(maxCount);
  }

  powerAt(node: number): number {
    return this.received[node];
  }

  sumInterference(_: number, links: Int32Array, count: number, interferenceUnits: Float64Array): void {
    const { received } = this;
    const { receiver, power } = this.rows;
    for (let i = 0; i < count; i++) interferenceUnits[i] = received[receiver[links[i]]] - power[links[i]];
  }

  begin(transmitter: number): void {
    this.change(transmitter, 1);
  }

  end(transmitter: number, isCredited: boolean): void {
    if (isCredited) this.change(transmitter, -1);
    else this.subtractPower(transmitter);
  }

  beginCca(node: number, afterUs: number): void {
    const at = node << STATE_SHIFT;
    this.state[at | CCA_FROM] = this.clock.nowUs + afterUs;
    this.state[at | PEAK] = 0;
    this.updateTracking(node);
  }

  endCca(node: number): number {
    const { state } = this;
    const at = node << STATE_SHIFT;
    if (state[at | CCA_FROM] === NEVER) return 0;
    state[at | CCA_FROM] = NEVER;
    this.updateTracking(node);
    return Math.max(state[at | PEAK], this.received[node]);
  }

  opened(count: number): void {
    const { trackedFromUs, open } = this;
    for (let i = 0; i < count; i++) trackedFromUs[open[i]] = ALWAYS;
  }

  closed({ nodes }: EndedReceptions, from: number, to: number): void {
    const { state, trackedFromUs } = this;
    for (let i = from; i < to; i++)
      trackedFromUs[nodes[i]] = state[(nodes[i] << STATE_SHIFT) | CCA_FROM] * FLOAT32_ROUND_DOWN;
  }

  private updateTracking(node: number): void {
    const at = node << STATE_SHIFT;
    const isOpen = this.state[at | ERROR_FREE_LIMIT] !== NO_LIMIT;
    this.trackedFromUs[node] = isOpen ? ALWAYS : this.state[at | CCA_FROM] * FLOAT32_ROUND_DOWN;
  }

  private change(transmitter: number, sign: 1 | -1): void {
    const { state, received, trackedLinks, gains } = this;
    const { receiver, power, noise } = this.rows;
    const { nowUs } = this.clock;
    const trackedCount = this.add(transmitter, sign);
    for (let i = 0; i < trackedCount; i++) {
      const node = receiver[trackedLinks[i]];
      const at = node << STATE_SHIFT;
      const newUnits = received[node];
      const units = newUnits - sign * power[trackedLinks[i]];
      if (units > state[at | ERROR_FREE_LIMIT]) {
        const durationUs = nowUs - state[at | CHUNK_START];
        const log =
          state[at | LOG_SUCCESS] +
          chunkLogSuccess(this, gains[node], state[at | SIGNAL_POWER], noise[node], units, durationUs);
        state[at | LOG_SUCCESS] = log;
        if (log <= HOPELESS_LOG) this.markHopeless(node);
      }
      state[at | CHUNK_START] = nowUs;
      if (state[at | CCA_FROM] <= nowUs) state[at | PEAK] = Math.max(state[at | PEAK], units, newUnits);
    }
  }

  private subtractPower(transmitter: number): void {
    const { state, received, trackedLinks } = this;
    const { receiver, power } = this.rows;
    const { nowUs } = this.clock;
    const trackedCount = this.add(transmitter, -1);
    for (let i = 0; i < trackedCount; i++) {
      const node = receiver[trackedLinks[i]];
      const at = node << STATE_SHIFT;
      if (state[at | CCA_FROM] <= nowUs)
        state[at | PEAK] = Math.max(state[at | PEAK], received[node] + power[trackedLinks[i]]);
    }
  }

  /** Adds or subtracts a transmission's power. Lists the receivers that need further updates and returns their number. */
  private add(transmitter: number, sign: 1 | -1): number {
    const { received, trackedFromUs, trackedLinks } = this;
    const { receiver, power, start, end } = this.rows;
    const { nowUs } = this.clock;
    const to = end[transmitter];
    let count = 0;
    for (let link = start[transmitter]; link < to; link++) {
      const node = receiver[link];
      received[node] += sign * power[link];
      if (trackedFromUs[node] <= nowUs) trackedLinks[count++] = link;
    }
    return count;
  }

  private markHopeless(node: number): void {
    this.state[(node << STATE_SHIFT) | ERROR_FREE_LIMIT] = NO_LIMIT;
    this.updateTracking(node);
  }
}

/** The most receivers of one transmission, plus one for the transmitter itself. */
function maxInterferedReceivers({ nodes, start }: RadioRows): number {
  let maxCount = 0;
  for (let node = 0; node < nodes; node++) maxCount = Math.max(maxCount, start[node + 1] - start[node]);
  return maxCount + 1;
}
