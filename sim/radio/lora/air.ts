/**
 * The shared LoRa channel: preamble locking and frame reception.
 * Receivers lock on at the last moment that leaves them enough preamble, if they are listening, free and in range, and stay locked to the
 * end of the frame. Noise and interference from overlapping frames are evaluated at the end. A transmission therefore takes three events,
 * however many nodes receive it. With fading, each frame has its own power at each receiver, as a signal and as interference.
 */

import { fromDecibel, toDecibel } from "../../../models/base/maths.ts";
import { deriveKeyFrom, type RngKeyArray, uniform } from "../../../models/base/random.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import { findLink, findLinkInRange, longestRow, type RadioRows } from "../../net/air/power-rows.ts";
import { frameOutcomeIndex, RECEIVED } from "../../net/frame-outcome.ts";
import { type CaptureRule, captureRatioDb, LOCKING_SYMBOLS } from "./capture.ts";
import { DEMODULATION_WIDTH_DB, demodulationThresholdDb, successProbability } from "./demodulation.ts";
import { SPREADING_FACTORS, symbolUs } from "./modulation.ts";
import { LoraReceivers, MODE, type Mode } from "./receivers.ts";
import type { LoraSpec } from "./spec.ts";
import { type LoraTransmission, LoraTransmissionPool, type LoraTxParameters, spectralShare } from "./transmission.ts";

// Received power by node pair, for the random access that interference calculation needs.

/** Above this, a table of all pairs would exceed 64 MB, so the rows are searched instead. Our choice. */
const TABULATED_NODES = 4096;

class LinkPowers {
  private readonly rows: RadioRows;
  private readonly table: Float32Array | undefined;

  constructor(rows: RadioRows) {
    this.rows = rows;
    if (rows.nodes > TABULATED_NODES) return;
    this.table = new Float32Array(rows.nodes * rows.nodes);
    for (let node = 0; node < rows.nodes; node++) this.tabulate(node, 1);
  }

  /** Follows moving nodes. The new powers also apply to the node's previous frame, where that overlaps one that is still on the air. */
  refresh(transmitter: number): void {
    if (this.rows.refresh === undefined) return;
    this.tabulate(transmitter, 0);
    this.rows.refresh(transmitter);
    this.tabulate(transmitter, 1);
  }

  /** @param factor 0 to erase the row */
  private tabulate(node: number, factor: 0 | 1): void {
    const { table } = this;
    if (table === undefined) return;
    const { nodes, start, end, receiver, power } = this.rows;
    for (let link = start[node], to = end[node]; link < to; link++)
      table[node * nodes + receiver[link]] = factor * power[link];
  }

  /** A frame's power at a receiver, at full transmit power, in linear units; 0 if there is no link. */
  at({ transmitter, startUs }: LoraTransmission, receiver: number): number {
    const { fading } = this.rows;
    const mean = this.meanAt(transmitter, receiver);
    return fading === undefined || mean === 0 ? mean : mean * fading.gain(transmitter, receiver, startUs);
  }

  private meanAt(transmitter: number, receiver: number): number {
    const { table, rows } = this;
    if (table !== undefined) return table[transmitter * rows.nodes + receiver];
    const { split, end, power } = rows;
    const link = findLink(rows, transmitter, receiver);
    const other = link < 0 ? findLinkInRange(rows, receiver, split[transmitter], end[transmitter]) : link;
    return other < 0 ? 0 : power[other];
  }

  /** Accumulates a frame's weighted power at the receivers of the first `count` links: the sum, or the maximum if `isLargest`. */
  addTo(
    sums: Float64Array,
    tx: LoraTransmission,
    weight: number,
    isLargest: boolean,
    links: Int32Array,
    count: number,
  ): void {
    const { table, rows } = this;
    const { receiver } = rows;
    if (table === undefined || isLargest || rows.fading !== undefined) {
      for (let i = 0; i < count; i++) {
        const units = weight * this.at(tx, receiver[links[i]]);
        sums[i] = isLargest ? Math.max(sums[i], units) : sums[i] + units;
      }
      return;
    }
    const row = tx.transmitter * rows.nodes;
    for (let i = 0; i < count; i++) sums[i] += weight * table[row + receiver[links[i]]];
  }
}

// LoRa interference: applies the capture model at the end of a frame to find which receivers lose it.

const { least: FIRST, most: LAST } = SPREADING_FACTORS;
const FACTORS = LAST - FIRST + 1;

class Interference {
  private readonly powers: LinkPowers;
  private readonly usesPeakPower: boolean;
  private readonly sparesPreamble: boolean;
  /** Minimum linear SIR, by wanted and then interfering spreading factor. */
  private readonly ratios: Float64Array;
  /** Per receiver of the current frame: interference power of one spreading factor. */
  private readonly sums: Float64Array;
  /** Overlapping frames and their power weights. */
  private readonly others: LoraTransmission[] = [];
  private readonly weights: number[] = [];
  /** 1 where the frame is lost. */
  readonly isLost: Uint8Array;

  constructor(powers: LinkPowers, rule: CaptureRule, longestRow: number) {
    this.powers = powers;
    this.usesPeakPower = rule.weighs !== "energy";
    this.sparesPreamble = rule.weighs === "overlap";
    this.ratios = Float64Array.from({ length: FACTORS * FACTORS }, (_, i) =>
      fromDecibel(captureRatioDb(rule, FIRST + Math.floor(i / FACTORS), FIRST + (i % FACTORS))),
    );
    this.sums = new Float64Array(longestRow);
    this.isLost = new Uint8Array(longestRow);
  }

  /** Fills {@link isLost} for all locked receivers, in the order of the frame's links. */
  evaluate(tx: LoraTransmission, active: readonly LoraTransmission[]): void {
    const { isLost, others, weights } = this;
    isLost.fill(0, 0, tx.lockedCount);
    let count = 0;
    let factors = 0;
    for (let i = 0; i < active.length; i++) {
      const weight = this.weight(tx, active[i]);
      if (weight === 0) continue;
      others[count] = active[i];
      weights[count++] = weight;
      factors |= 1 << active[i].spreadingFactor;
    }
    for (let factor = FIRST; factor <= LAST; factor++)
      if ((factors & (1 << factor)) !== 0) this.evaluateFactor(tx, factor, count);
  }

  /** Interference of one spreading factor, from the first `count` of {@link others}. */
  private evaluateFactor(tx: LoraTransmission, factor: number, count: number): void {
    const { sums, isLost, others, weights, powers, usesPeakPower } = this;
    const { links, powers: signals, lockedCount: locked } = tx;
    const ratio = this.ratios[(tx.spreadingFactor - FIRST) * FACTORS + factor - FIRST] / tx.strength;
    if (ratio === 0) return;
    sums.fill(0, 0, locked);
    for (let i = 0; i < count; i++) {
      const other = others[i];
      if (other.spreadingFactor === factor)
        powers.addTo(sums, other, weights[i] * other.strength, usesPeakPower, links, locked);
    }
    for (let i = 0; i < locked; i++) if (signals[i] < ratio * sums[i]) isLost[i] = 1;
  }

  /** The fraction of another frame's power that counts as interference. */
  private weight(tx: LoraTransmission, other: LoraTransmission): number {
    if (other === tx || (other.channel !== tx.channel && tx.frequencyKhz === 0)) return 0;
    const fromUs = Math.max(tx.startUs, other.startUs);
    const toUs = Math.min(tx.endUs, other.endUs);
    if (toUs <= fromUs) return 0;
    const share = other.channel === tx.channel ? 1 : spectralShare(other, tx.frequencyKhz, tx.bandwidthHz);
    if (!this.usesPeakPower) return (share * (toUs - fromUs)) / (tx.endUs - tx.startUs);
    // As in LoRaSim, neither frame is lost if the later one keeps enough preamble.
    const neededUs = other.startUs > tx.startUs ? other.lockUs : tx.lockUs;
    return this.sparesPreamble && toUs <= neededUs ? 0 : share;
  }
}

const LINK_LOSS = frameOutcomeIndex("link-loss");
const SENDER_DIED = frameOutcomeIndex("sender-died");
const BELOW_SENSITIVITY = frameOutcomeIndex("below-sensitivity");
const COLLISION = frameOutcomeIndex("collision");

/** A receiver is in range if its success probability at the link's mean power exceeds this. */
const IN_RANGE_PROBABILITY = 0.5;

export interface LoraAirOptions
  extends Pick<LoraSpec, "rows" | "modulation" | "capture" | "demodulators" | "isDevice"> {
  readonly kernel: Kernel;
  /** Each node's "frame-error" key. */
  readonly frameErrorKeys: RngKeyArray;
  /** Pure predicate for frame loss in addition to noise and interference. Default: none. */
  readonly isTaken?: ((transmitter: number, receiver: number, startUs: number) => boolean) | undefined;
}

export interface LoraAirListener {
  /** Outcomes at the first `count` receivers. The arrays are reused and must not be kept. */
  outcomes(receivers: Int32Array, transmitter: number, outcomes: Int32Array, count: number): void;
  arrived(receiver: number, tx: LoraTransmission): void;
  /** Whether a unicast frame also arrives at the other nodes that decode it. Default: false. */
  isAnycast?(tx: LoraTransmission): boolean;
  /** A receiver's lock has ended. */
  released(receiver: number): void;
  /**
   * A transmission has ended and its outcomes are reported.
   * @param isWhole false if the sender went down mid-frame
   */
  ended(tx: LoraTransmission, isWhole: boolean): void;
}

export class LoraAir {
  readonly rows: RadioRows;
  readonly receivers: LoraReceivers;
  private readonly options: LoraAirOptions;
  private readonly listener: LoraAirListener;
  private readonly pool = new LoraTransmissionPool();
  private readonly powers: LinkPowers;
  private readonly interference: Interference;
  private readonly maxLinks: number;
  /** Per node: the current transmission. */
  readonly transmitting: (LoraTransmission | undefined)[];
  /** Linear SNR by spreading factor for 0 %, 50 % and 100 % success. */
  private readonly minSnr: Float64Array;
  private readonly halfSuccessSnr: Float64Array;
  private readonly certainSnr: Float64Array;
  private readonly reportNodes: Int32Array;
  private readonly reportOutcomes: Int32Array;
  private readonly deliveredNodes: Int32Array;
  /** Nesting depth of `decode`. */
  private decodeDepth = 0;
  private frameErrorKeys: RngKeyArray;
  private readonly lockKind: number;
  private readonly endKind: number;

  constructor(options: LoraAirOptions, listener: LoraAirListener) {
    const { rows, kernel } = options;
    const { nodes } = rows;
    this.options = options;
    this.listener = listener;
    this.rows = rows;
    this.frameErrorKeys = options.frameErrorKeys;
    this.receivers = new LoraReceivers(nodes, kernel, options.modulation.spreadingFactor);
    const downlinks = (node: number) => (options.isDevice?.[node] === 0 ? rows.end[node] - rows.start[node] : 0);
    this.maxLinks = rows.split.reduce((most, _, node) => Math.max(most, downlinks(node)), longestRow(rows));
    this.powers = new LinkPowers(rows);
    this.interference = new Interference(this.powers, options.capture, this.maxLinks);
    this.transmitting = new Array<LoraTransmission | undefined>(nodes).fill(undefined);
    this.minSnr = snrThresholds(-DEMODULATION_WIDTH_DB);
    this.halfSuccessSnr = snrThresholds(-DEMODULATION_WIDTH_DB * (1 - IN_RANGE_PROBABILITY));
    this.certainSnr = snrThresholds(0);
    this.reportNodes = new Int32Array(this.maxLinks);
    this.reportOutcomes = new Int32Array(this.maxLinks);
    this.deliveredNodes = new Int32Array(this.maxLinks);
    this.lockKind = kernel.register("receivers lock", (node, epoch) => {
      const tx = this.transmitting[node];
      if (tx !== undefined && this.receivers.epoch[node] === epoch) this.lock(tx);
    });
    this.endKind = kernel.register("transmission ends", (node, epoch) => {
      if (this.transmitting[node] !== undefined && this.receivers.epoch[node] === epoch) this.end(node, true);
    });
  }

  /** Replaces the RNG keys for frame errors. */
  rekey(frameErrorKeys: RngKeyArray): void {
    this.frameErrorKeys = frameErrorKeys;
  }

  /**
   * Starts a transmission, aborting any reception.
   * @param frame frame index, passed to the listener
   */
  begin(transmitter: number, to: number, frame: number, airtimeUs: number, params: LoraTxParameters): void {
    const { kernel, modulation } = this.options;
    const { receivers } = this;
    receivers.setMode(transmitter, MODE.transmitting);
    this.powers.refresh(transmitter);
    const { spreadingFactor, bandwidthHz, preambleSymbols = modulation.preambleSymbols } = params;
    const tx = this.pool.allocate(this.maxLinks);
    const spareSymbols = Math.max(0, preambleSymbols - LOCKING_SYMBOLS);
    const lockAfterUs = spareSymbols * symbolUs({ ...modulation, spreadingFactor, bandwidthHz });
    tx.transmitter = transmitter;
    tx.to = to;
    tx.frame = frame;
    tx.spreadingFactor = spreadingFactor;
    tx.bandwidthHz = bandwidthHz;
    tx.channel = params.channel;
    tx.isDownlink = params.isDownlink;
    tx.strength = params.strength ?? 1;
    tx.frequencyKhz = params.frequencyKhz ?? 0;
    tx.startUs = kernel.nowUs;
    tx.lockUs = kernel.nowUs + lockAfterUs;
    tx.endUs = kernel.nowUs + airtimeUs;
    this.transmitting[transmitter] = tx;
    kernel.after(lockAfterUs, transmitter, this.lockKind, receivers.epoch[transmitter]);
    kernel.after(airtimeUs, transmitter, this.endKind, receivers.epoch[transmitter]);
  }

  /** Sets a node's mode, aborting any reception or transmission. */
  setMode(node: number, mode: Mode): void {
    if (this.transmitting[node] !== undefined) this.end(node, false);
    this.receivers.setMode(node, mode);
  }

  /**
   * Whether a CAD of this duration detects a frame at the node.
   * @param isPreambleOnly detect frames only up to their lock time
   */
  detects(node: number, detectionUs: number, isPreambleOnly = false): boolean {
    const { active } = this.pool;
    const { nowUs } = this.options.kernel;
    const factor = this.receivers.spreadingFactor[node];
    const channel = this.receivers.channel[node];
    const minPower = this.minSnr[factor] * this.rows.noise[node];
    for (let i = active.length - 1; i >= 0; i--) {
      const tx = active[i];
      if (tx.isOver || tx.spreadingFactor !== factor || tx.channel !== channel) continue;
      if (isPreambleOnly && tx.lockUs < nowUs) continue;
      const power = this.powers.at(tx, node) * tx.strength;
      if (tx.startUs + detectionUs <= nowUs && power >= minPower) return true;
    }
    return false;
  }

  /** The frames on the air, and those that have ended but overlap one. */
  get active(): readonly LoraTransmission[] {
    return this.pool.active;
  }

  /** A frame's power at a node, in the units of the rows. */
  powerAt(tx: LoraTransmission, node: number): number {
    return this.powers.at(tx, node) * tx.strength;
  }

  noiseAt(node: number, bandwidthHz: number): number {
    return (this.rows.noise[node] * bandwidthHz) / this.options.modulation.bandwidthHz;
  }

  /** Whether a frame is strong enough for a node to lock on to. */
  isAudible(tx: LoraTransmission, node: number): boolean {
    return this.powerAt(tx, node) >= this.minSnr[tx.spreadingFactor] * this.noiseAt(node, tx.bandwidthHz);
  }

  /** Locks all free listeners in range on to the frame, and reports a reason to other intended receivers. */
  private lock(tx: LoraTransmission): void {
    const { receivers, reportNodes, reportOutcomes } = this;
    const { mode, lockCount, epoch } = receivers;
    const { receiver, power, start, split, end, noise, fading } = this.rows;
    const { demodulators } = this.options;
    const { transmitter, to, spreadingFactor, links, epochs, powers, startUs } = tx;
    const noiseRatio = this.noiseFactor(tx);
    const minSnr = this.minSnr[spreadingFactor] * noiseRatio;
    const rangeSnr = this.halfSuccessSnr[spreadingFactor] * noiseRatio;
    let locked = 0;
    let reportCount = 0;
    // A downlink can be stronger than its row assumes, and reach devices at which the row has only interference.
    const last = tx.isDownlink ? end[transmitter] : split[transmitter];
    for (let link = start[transmitter]; link < last; link++) {
      const node = receiver[link];
      if (!this.canHear(node, tx)) continue;
      const isFree = mode[node] === MODE.listening && lockCount[node] < demodulators[node] && this.isTuned(node, tx);
      const isIntended = to < 0 ? power[link] >= rangeSnr * noise[node] : node === to;
      // A downlink passes hundreds of sleeping devices, which need no draw.
      if (!isFree && !isIntended) continue;
      const signal = fading === undefined ? power[link] : power[link] * fading.gain(transmitter, node, startUs);
      const isAudible = signal >= minSnr * noise[node];
      if (isAudible && isFree) {
        receivers.lock(node);
        links[locked] = link;
        powers[locked] = signal;
        epochs[locked++] = epoch[node];
      } else if (isIntended) {
        reportNodes[reportCount] = node;
        reportOutcomes[reportCount++] = isAudible ? receivers.missReason(node) : BELOW_SENSITIVITY;
      }
    }
    tx.lockedCount = locked;
    if (reportCount > 0) this.listener.outcomes(reportNodes, transmitter, reportOutcomes, reportCount);
  }

  /** Noise scaling for a frame with a wider bandwidth or reduced power. */
  private noiseFactor({ bandwidthHz, strength }: LoraTransmission): number {
    return bandwidthHz / (this.options.modulation.bandwidthHz * strength);
  }

  /** In LoRaWAN, devices receive only gateways and vice versa. */
  private canHear(node: number, tx: LoraTransmission): boolean {
    const { isDevice } = this.options;
    return isDevice === undefined || (isDevice[node] === 1) === tx.isDownlink;
  }

  private isTuned(node: number, { spreadingFactor, channel }: LoraTransmission): boolean {
    if (this.options.demodulators[node] > 1) return true;
    const { receivers } = this;
    return receivers.spreadingFactor[node] === spreadingFactor && receivers.channel[node] === channel;
  }

  private end(transmitter: number, isWhole: boolean): void {
    const { nowUs } = this.options.kernel;
    const tx = this.transmitting[transmitter]!;
    this.transmitting[transmitter] = undefined;
    tx.endUs = nowUs;
    this.receivers.mode[transmitter] = MODE.listening;
    this.receivers.utilisation.add(transmitter, nowUs - tx.startUs, nowUs);
    if (tx.lockedCount > 0) this.decode(tx, isWhole);
    tx.isOver = true;
    this.pool.prune();
    this.listener.ended(tx, isWhole);
  }

  /** Determines and reports the outcome at each locked receiver, and delivers the frame. */
  private decode(tx: LoraTransmission, isWhole: boolean): void {
    const { receivers, reportNodes, reportOutcomes, listener } = this;
    const { receiver, power, noise } = this.rows;
    const { transmitter, to, links, epochs, lockedCount: locked } = tx;
    // Re-entrant: handling a frame may empty a battery and so end another transmission.
    const delivered = this.decodeDepth++ === 0 ? this.deliveredNodes : new Int32Array(locked);
    const rangeSnr = this.halfSuccessSnr[tx.spreadingFactor] * this.noiseFactor(tx);
    if (isWhole) this.interference.evaluate(tx, this.pool.active);
    let reportCount = 0;
    let deliveredCount = 0;
    const isAnycast = listener.isAnycast?.(tx) === true;
    for (let i = 0; i < locked; i++) {
      const node = receiver[links[i]];
      const isCurrent = receivers.epoch[node] === epochs[i];
      if (isCurrent) receivers.release(node);
      const outcome = isCurrent ? this.outcomeAt(tx, i, isWhole) : receivers.abortReason[node];
      const isAddressed = to < 0 || node === to;
      if (outcome === RECEIVED && (isAddressed || isAnycast)) delivered[deliveredCount++] = node;
      else if (to < 0 ? power[links[i]] < rangeSnr * noise[node] : !isAddressed) continue;
      reportNodes[reportCount] = node;
      reportOutcomes[reportCount++] = outcome;
    }
    listener.outcomes(reportNodes, transmitter, reportOutcomes, reportCount);
    for (let i = 0; i < deliveredCount; i++) listener.arrived(delivered[i], tx);
    for (let i = 0; i < locked; i++) listener.released(receiver[links[i]]);
    this.decodeDepth--;
  }

  private outcomeAt(tx: LoraTransmission, index: number, isWhole: boolean): number {
    if (!isWhole) return SENDER_DIED;
    const { transmitter, spreadingFactor, links, powers, startUs } = tx;
    const { receiver, noise } = this.rows;
    const node = receiver[links[index]];
    const ratio = powers[index] / (noise[node] * this.noiseFactor(tx));
    if (ratio < this.certainSnr[spreadingFactor]) {
      const key = deriveKeyFrom(this.frameErrorKeys.at(transmitter), this.frameErrorKeys.at(node));
      if (uniform(key, startUs) >= successProbability(toDecibel(ratio), spreadingFactor)) return BELOW_SENSITIVITY;
    }
    if (this.interference.isLost[index] === 1) return COLLISION;
    return this.options.isTaken?.(transmitter, node, startUs) === true ? LINK_LOSS : RECEIVED;
  }
}

/** Linear SNR at an offset from the demodulation threshold, by spreading factor. */
function snrThresholds(aboveThresholdDb: number): Float64Array {
  return Float64Array.from({ length: SPREADING_FACTORS.most + 1 }, (_, factor) =>
    factor < SPREADING_FACTORS.least ? 0 : fromDecibel(demodulationThresholdDb(factor) + aboveThresholdDb),
  );
}
