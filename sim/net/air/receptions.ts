/**
 * Tracks which receiver is locked on which frame. A frame's receivers are handled in one loop without calls, which V8 runs several times
 * faster than a call per receiver.
 */

import { fromDecibel } from "../../../models/base/maths.ts";
import { type EndedReceptions, RADIO_MODE, TO_ALL, type WirelessChannelOptions } from "./channel-types.ts";
import type { PowerThresholds } from "./frame-error-model.ts";
import {
  CHUNK_START,
  chunkLogSuccess,
  DEAF_UNTIL,
  ERROR_FREE_LIMIT,
  type Interference,
  LINK,
  LOCK_SHIFT,
  LOCKED_COUNT,
  LOCKED_FROM,
  LOG_SUCCESS,
  NO_LIMIT,
  NO_NODE,
  SIGNAL_POWER,
  STATE_SHIFT,
} from "./interference.ts";
import { longestRow, NOISE_UNITS, type RadioRows } from "./power-rows.ts";

const IMPOSSIBLE = Number.NEGATIVE_INFINITY;

export class Receptions {
  readonly mode: Uint8Array;
  /** Start of each node's transmission, which keys its fades. The copies of a train follow too closely to fade apart. */
  readonly startUs: Float64Array;
  private readonly interference: Interference;
  private readonly rows: RadioRows;
  private readonly clock: { readonly nowUs: number };
  private readonly thresholds: PowerThresholds;
  /** Excludes the current lock. */
  private readonly totalLockedUs: Float64Array;
  /** Linear SINR above which a receiver locks. */
  private readonly lockRatio: number;
  /** Inverse of the SINR above which there are no errors. */
  private readonly inverseCertainRatio: number;
  /**
   * By transmitter: the links whose receivers were listening when its frame began. With duty cycling they are few, so its end need not
   * search the row. `undefined` for a unicast train.
   */
  private readonly candidatesOf: (Int32Array | undefined)[];
  private readonly spareLists: Int32Array[] = [];
  private readonly singleLink = new Int32Array(1);
  /** The interference at each candidate of the starting frame. */
  private readonly interferenceUnits: Float64Array;
  /** Links whose SINR is below the lock threshold. */
  private readonly jammedLinks: Int32Array;
  /** Latest end of any radio's TX-to-RX turnaround. */
  private deafUntilUs = 0.5; // fractional, so that V8 stores the field as a double from the start
  /** When a receiver last tried to lock. */
  latestLockUs = -0.5;
  /** By transmitter: the receivers that can lock without interference; computed lazily. */
  private readonly audible: (Int32Array | undefined)[];
  private readonly airtimeUs: (frameBytes: number) => number;

  constructor(
    { rows, clock, layer, lockThresholdDb }: WirelessChannelOptions,
    interference: Interference,
    reach: PowerThresholds,
  ) {
    this.rows = rows;
    this.clock = clock;
    this.interference = interference;
    this.thresholds = reach;
    this.mode = new Uint8Array(rows.nodes);
    this.startUs = new Float64Array(rows.nodes);
    this.totalLockedUs = new Float64Array(rows.nodes);
    this.lockRatio = fromDecibel(lockThresholdDb);
    this.inverseCertainRatio = 1 / layer.success.certainRatio;
    this.candidatesOf = new Array(rows.nodes).fill(undefined);
    this.jammedLinks = new Int32Array(longestRow(rows));
    this.interferenceUnits = new Float64Array(this.jammedLinks.length);
    this.deafUntilUs = 0;
    this.audible = new Array(rows.nodes).fill(undefined);
    this.airtimeUs = layer.airtimeUs;
  }

  /** The transmitter that a receiver is locked on, or {@link NO_NODE}. */
  lockedOn(node: number): number {
    return this.interference.locks[node << LOCK_SHIFT];
  }

  /** The link of a node's last lock. */
  linkOf(node: number): number {
    return this.interference.locks[(node << LOCK_SHIFT) | LINK];
  }

  /** Whether a radio is still in TX-to-RX turnaround. */
  isDeaf(node: number): boolean {
    return this.interference.state[(node << STATE_SHIFT) | DEAF_UNTIL] > this.clock.nowUs;
  }

  /** Whether any radio is. */
  isAnyDeaf(): boolean {
    return this.deafUntilUs > this.clock.nowUs;
  }

  /** Starts a radio's turnaround. */
  startTurnaround(node: number, durationUs: number): void {
    const untilUs = this.clock.nowUs + durationUs;
    this.interference.state[(node << STATE_SHIFT) | DEAF_UNTIL] = untilUs;
    this.deafUntilUs = Math.max(this.deafUntilUs, untilUs);
  }

  /** Total time that a node was locked on frames, excluding the current lock. */
  lockedUs(node: number): number {
    return this.totalLockedUs[node];
  }

  /**
   * Locks all idle listeners with sufficient SINR on a starting frame. Writes the links of the intended receivers that miss it to
   * `missedLinks`, and returns their number.
   */
  lockAll(transmitter: number, frameBytes: number, destination: number, missedLinks: Int32Array): number {
    const { mode, jammedLinks } = this;
    const candidateLinks = this.spareLists.pop() ?? new Int32Array(jammedLinks.length);
    this.candidatesOf[transmitter] = candidateLinks;
    const { state } = this.interference;
    const { receiver, power, start, split } = this.rows;
    const { nowUs } = this.clock;
    const inRangeUnits = destination === TO_ALL ? this.thresholds.inRangeUnits(frameBytes) : Number.POSITIVE_INFINITY;
    // A bystander cannot lock over a link that is listed only for its fades.
    const bystanderUnits = destination === TO_ALL ? 0 : this.lockRatio * NOISE_UNITS;
    const isFading = this.rows.fading !== undefined;
    const to = split[transmitter];
    let count = 0;
    let missedCount = 0;
    for (let link = start[transmitter]; link < to; link++) {
      const node = receiver[link];
      if (mode[node] === RADIO_MODE.listening && state[(node << STATE_SHIFT) | DEAF_UNTIL] <= nowUs) {
        if (!isFading || power[link] > bystanderUnits || node === destination) candidateLinks[count++] = link;
      } else if (destination === TO_ALL ? power[link] >= inRangeUnits : node === destination)
        missedLinks[missedCount++] = link;
    }
    this.interference.sumInterference(transmitter, candidateLinks, count, this.interferenceUnits);
    const lockedCount = this.lock(transmitter, frameBytes, destination, candidateLinks, count);
    for (let i = 0; i < count - lockedCount; i++) {
      const link = jammedLinks[i];
      if (power[link] >= inRangeUnits || receiver[link] === destination) missedLinks[missedCount++] = link;
    }
    return missedCount;
  }

  /** Like `lockAll`, if the receivers of the first `count` links are the only idle listeners. Lists all that do not lock. */
  lockAmong(
    transmitter: number,
    frameBytes: number,
    to: number,
    links: Int32Array,
    count: number,
    missedLinks: Int32Array,
  ): number {
    // A train still has the list of its last copy if no receiver locked on that.
    const candidateLinks =
      this.candidatesOf[transmitter] ?? this.spareLists.pop() ?? new Int32Array(this.jammedLinks.length);
    this.candidatesOf[transmitter] = candidateLinks;
    for (let i = 0; i < count; i++) candidateLinks[i] = links[i];
    this.interference.sumInterference(transmitter, links, count, this.interferenceUnits);
    const missedCount = count - this.lock(transmitter, frameBytes, to, links, count);
    for (let i = 0; i < missedCount; i++) missedLinks[i] = this.jammedLinks[i];
    return missedCount;
  }

  /** Like `lockAll` for one receiver. Returns whether it locks. */
  lockOne(transmitter: number, frameBytes: number, link: number): boolean {
    const node = this.rows.receiver[link];
    if (this.mode[node] !== RADIO_MODE.listening || this.isDeaf(node)) return false;
    this.singleLink[0] = link;
    this.interferenceUnits[0] = this.interference.powerAt(node) - this.rows.power[link];
    return this.lock(transmitter, frameBytes, TO_ALL, this.singleLink, 1) === 1;
  }

  /**
   * Locks the receivers of the first `count` candidate links if the SINR suffices, lists the rest in {@link jammedLinks}, and returns the
   * number locked. A node that overhears a unicast frame is busy, but its reception and its fade are not evaluated.
   */
  private lock(
    transmitter: number,
    frameBytes: number,
    destination: number,
    candidateLinks: Int32Array,
    count: number,
  ): number {
    const { interference, mode, interferenceUnits, jammedLinks, lockRatio, inverseCertainRatio } = this;
    const { state, received, locks, open, gains } = interference;
    const { receiver, power, noise, fading } = this.rows;
    const { nowUs } = this.clock;
    this.latestLockUs = nowUs;
    for (let i = 0; fading !== undefined && i < count; i++) {
      const node = receiver[candidateLinks[i]];
      gains[node] = this.fadeAt(node, transmitter, destination, this.startUs[transmitter]);
    }
    const hopelessUnits = this.thresholds.hopelessUnits(frameBytes);
    const isBroadcast = destination === TO_ALL;
    let end = interference.openCount;
    let jammedCount = 0;
    for (let i = 0; i < count; i++) {
      const link = candidateLinks[i];
      const node = receiver[link];
      const signal = power[link];
      const faded = signal * gains[node];
      const othersUnits = interferenceUnits[i];
      const noiseUnits = noise[node];
      const at = node << STATE_SHIFT;
      const isAudible = faded > lockRatio * (noiseUnits + othersUnits);
      const canArrive = isAudible && faded >= hopelessUnits && (isBroadcast || node === destination);
      locks[node << LOCK_SHIFT] = isAudible ? transmitter : NO_NODE;
      locks[(node << LOCK_SHIFT) | LINK] = link;
      mode[node] = isAudible ? RADIO_MODE.receiving : RADIO_MODE.listening;
      state[at | LOCKED_FROM] = nowUs;
      state[at | CHUNK_START] = nowUs;
      state[at | SIGNAL_POWER] = signal;
      state[at | LOG_SUCCESS] = canArrive ? 0 : IMPOSSIBLE;
      // Solves faded / (noise + power − signal) = certainRatio; exact without fading, since powers have 24 significant bits.
      state[at | ERROR_FREE_LIMIT] = canArrive ? signal + faded * inverseCertainRatio - noiseUnits : NO_LIMIT;
      received[node] = othersUnits + signal;
      open[end] = node;
      jammedLinks[jammedCount] = link;
      if (canArrive) end++;
      if (!isAudible) jammedCount++;
    }
    locks[(transmitter << LOCK_SHIFT) | LOCKED_COUNT] += count - jammedCount;
    interference.opened(end);
    return count - jammedCount;
  }

  /** A frame's fade at a receiver. It is not evaluated at a node that only overhears the frame. */
  fadeAt(node: number, transmitter: number, destination: number, startUs: number): number {
    const isMeant = destination === TO_ALL || node === destination;
    return isMeant ? (this.rows.fading?.gain(transmitter, node, startUs) ?? 1) : 1;
  }

  /** The faded power of the frame on which a node has locked at this instant; `undefined` if it has not. */
  freshLockUnits(node: number): number | undefined {
    const { state, gains } = this.interference;
    const at = node << STATE_SHIFT;
    const isFresh = this.mode[node] === RADIO_MODE.receiving && state[at | LOCKED_FROM] === this.clock.nowUs;
    return isFresh ? state[at | SIGNAL_POWER] * gains[node] : undefined;
  }

  /** Log success probability of a frame that starts after `afterUs`, without interference. */
  noiseOnlyLogSuccess(transmitter: number, link: number, afterUs: number, frameBytes: number): number {
    const { power, receiver, fading } = this.rows;
    const signal = power[link];
    const gain = fading === undefined ? 1 : fading.gain(transmitter, receiver[link], this.clock.nowUs + afterUs);
    const faded = signal * gain;
    const noise = this.rows.noise[receiver[link]];
    // The fast path books locks by mean power, so a frame that needs its fade to lock must take the full path.
    if (Math.min(signal, faded) <= this.lockRatio * noise || faded < this.thresholds.hopelessUnits(frameBytes))
      return IMPOSSIBLE;
    if (faded * this.inverseCertainRatio >= noise) return 0;
    return chunkLogSuccess(this.interference, gain, signal, noise, signal, this.airtimeUs(frameBytes));
  }

  /** Adds an interference-free transmission's duration to all listeners in range. */
  addLockedTime(transmitter: number, durationUs: number): void {
    const { mode, totalLockedUs } = this;
    const { receiver, power, noise, start, split, refresh } = this.rows;
    if (refresh !== undefined) {
      for (let link = start[transmitter]; link < split[transmitter]; link++) {
        const node = receiver[link];
        if (mode[node] === RADIO_MODE.listening && power[link] > this.lockRatio * noise[node])
          totalLockedUs[node] += durationUs;
      }
      return;
    }
    const audible = this.audible[transmitter] ?? this.audibleFrom(transmitter);
    const count = audible.length;
    for (let i = 0; i < count; i++) {
      const node = audible[i];
      totalLockedUs[node] += mode[node] === RADIO_MODE.listening ? durationUs : 0;
    }
  }

  private audibleFrom(transmitter: number): Int32Array {
    const { receiver, power, noise, start, split } = this.rows;
    const nodes: number[] = [];
    for (let link = start[transmitter]; link < split[transmitter]; link++) {
      const node = receiver[link];
      if (power[link] > this.lockRatio * noise[node]) nodes.push(node);
    }
    const audible = Int32Array.from(nodes);
    this.audible[transmitter] = audible;
    return audible;
  }

  /** Lists the receivers locked on an ending transmission, with their links, from index `base`. Returns the end index. */
  findLocked(transmitter: number, { nodes, links }: EndedReceptions, base: number): number {
    const { locks } = this.interference;
    const { receiver, start, split } = this.rows;
    const candidateLinks = this.candidatesOf[transmitter];
    const from = start[transmitter];
    const count = split[transmitter] - from;
    const end = base + locks[(transmitter << LOCK_SHIFT) | LOCKED_COUNT];
    let top = base;
    for (let i = 0; i < count && top < end; i++) {
      const link = candidateLinks === undefined ? from + i : candidateLinks[i];
      const node = receiver[link];
      nodes[top] = node;
      links[top] = link;
      if (locks[node << LOCK_SHIFT] === transmitter) top++;
    }
    this.candidatesOf[transmitter] = undefined;
    if (candidateLinks !== undefined) this.spareLists.push(candidateLinks);
    return top;
  }

  /**
   * Ends the listed receivers' locks and current chunks, and returns them to listening. Writes each lock's start time and log success
   * probability to `finished`.
   */
  release(transmitter: number, finished: EndedReceptions, from: number, to: number): void {
    const { nodes, sinceUs, logSuccess } = finished;
    const { interference, totalLockedUs, mode } = this;
    const { state, received, locks, gains } = interference;
    const { noise } = this.rows;
    const { nowUs } = this.clock;
    for (let i = from; i < to; i++) {
      const node = nodes[i];
      const at = node << STATE_SHIFT;
      const units = received[node];
      const noiseUnits = noise[node];
      const isDisturbed = units > state[at | ERROR_FREE_LIMIT];
      const lockedFromUs = state[at | LOCKED_FROM];
      const log = state[at | LOG_SUCCESS];
      sinceUs[i] = lockedFromUs;
      totalLockedUs[node] += nowUs - lockedFromUs;
      locks[node << LOCK_SHIFT] = NO_NODE;
      mode[node] = RADIO_MODE.listening;
      logSuccess[i] = log;
      state[at | ERROR_FREE_LIMIT] = NO_LIMIT;
      if (isDisturbed)
        logSuccess[i] =
          log +
          chunkLogSuccess(
            interference,
            gains[node],
            state[at | SIGNAL_POWER],
            noiseUnits,
            units,
            nowUs - state[at | CHUNK_START],
          );
    }
    locks[(transmitter << LOCK_SHIFT) | LOCKED_COUNT] -= to - from;
    interference.closed(finished, from, to);
  }
}
