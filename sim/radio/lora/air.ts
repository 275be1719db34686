/**
 * The shared LoRa channel: preamble locking and frame reception.
 * Receivers lock on at the last moment that leaves them enough preamble, if they are listening, free and in range, and stay locked to the
 * end of the frame. Noise and interference from overlapping frames are evaluated at the end. A transmission therefore takes three events,
 * however many nodes receive it.
 */

import { deriveKeyFrom, uniform } from "../../base/chance.ts";
import type { RngKeyArray } from "../../base/keys.ts";
import { fromDecibel, toDecibel } from "../../base/maths.ts";
import type { Kernel } from "../../kernel/kernel.ts";
import type { RadioRows } from "../../net/air/radio-rows.ts";
import { longestRow } from "../../net/air/rows.ts";
import { frameOutcomeIndex } from "../../net/outcome.ts";
import { LOCKING_SYMBOLS } from "./capture.ts";
import { chanceInNoise, DEMODULATION_WIDTH_DB, demodulationThresholdDb } from "./demodulation.ts";
import { type LoraTransmission, LoraTransmissionPool, type LoraTxParameters } from "./flight.ts";
import { Interference } from "./interference.ts";
import { LinkPowers } from "./link-powers.ts";
import { SPREADING_FACTORS, symbolUs } from "./modulation.ts";
import { MODE, type Mode, LoraReceivers } from "./receivers.ts";
import type { LoraSpec } from "./spec.ts";

const RECEIVED = frameOutcomeIndex("received");
const LINK_LOSS = frameOutcomeIndex("link-loss");
const SENDER_DIED = frameOutcomeIndex("sender-died");
const BELOW_SENSITIVITY = frameOutcomeIndex("below-sensitivity");
const COLLISION = frameOutcomeIndex("collision");

/** A receiver is in range if its success probability exceeds this. */
const WITHIN_REACH = 0.5;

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
  arrived(receiver: number, flight: LoraTransmission): void;
  /** A receiver's lock has ended. */
  released(receiver: number): void;
  /**
   * A transmission has ended and its outcomes are reported.
   * @param isWhole false if the sender went down mid-frame
   */
  ended(flight: LoraTransmission, isWhole: boolean): void;
}

export class LoraAir {
  readonly rows: RadioRows;
  readonly receivers: LoraReceivers;
  private readonly options: LoraAirOptions;
  private readonly listener: LoraAirListener;
  private readonly flights = new LoraTransmissionPool();
  private readonly powers: LinkPowers;
  private readonly interference: Interference;
  private readonly longest: number;
  /** Per node: the current transmission. */
  private readonly transmitting: (LoraTransmission | undefined)[];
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
    this.longest = longestRow(rows);
    this.powers = new LinkPowers(rows);
    this.interference = new Interference(rows, this.powers, options.capture, this.longest);
    this.transmitting = new Array<LoraTransmission | undefined>(nodes).fill(undefined);
    this.minSnr = snrThresholds(-DEMODULATION_WIDTH_DB);
    this.halfSuccessSnr = snrThresholds(-DEMODULATION_WIDTH_DB * (1 - WITHIN_REACH));
    this.certainSnr = snrThresholds(0);
    this.reportNodes = new Int32Array(this.longest);
    this.reportOutcomes = new Int32Array(this.longest);
    this.deliveredNodes = new Int32Array(this.longest);
    this.lockKind = kernel.register("receivers lock", (node, life) => {
      const flight = this.transmitting[node];
      if (flight !== undefined && this.receivers.epoch[node] === life) this.lock(flight);
    });
    this.endKind = kernel.register("transmission ends", (node, life) => {
      if (this.transmitting[node] !== undefined && this.receivers.epoch[node] === life) this.end(node, true);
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
  begin(transmitter: number, to: number, frame: number, airtimeUs: number, sending: LoraTxParameters): void {
    const { kernel, modulation } = this.options;
    const { receivers } = this;
    receivers.setMode(transmitter, MODE.transmitting);
    const { spreadingFactor, bandwidthHz } = sending;
    const flight = this.flights.take(this.longest);
    const spareSymbols = Math.max(0, modulation.preambleSymbols - LOCKING_SYMBOLS);
    const lockAfterUs = spareSymbols * symbolUs({ ...modulation, spreadingFactor, bandwidthHz });
    flight.transmitter = transmitter;
    flight.to = to;
    flight.frame = frame;
    flight.spreadingFactor = spreadingFactor;
    flight.bandwidthHz = bandwidthHz;
    flight.channel = sending.channel;
    flight.isDownlink = sending.isDownlink;
    flight.strength = sending.strength ?? 1;
    flight.startUs = kernel.nowUs;
    flight.lockUs = kernel.nowUs + lockAfterUs;
    flight.endUs = kernel.nowUs + airtimeUs;
    this.transmitting[transmitter] = flight;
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
    const { active: known } = this.flights;
    const { nowUs } = this.options.kernel;
    const factor = this.receivers.spreadingFactor[node];
    const channel = this.receivers.channel[node];
    const least = this.minSnr[factor] * this.rows.noise[node];
    for (let i = known.length - 1; i >= 0; i--) {
      const flight = known[i];
      if (flight.isOver || flight.spreadingFactor !== factor || flight.channel !== channel) continue;
      if (isPreambleOnly && flight.lockUs < nowUs) continue;
      const power = this.powers.at(flight.transmitter, node) * flight.strength;
      if (flight.startUs + detectionUs <= nowUs && power >= least) return true;
    }
    return false;
  }

  /** Locks all free listeners in range on to the frame, and reports a reason to other intended receivers. */
  private lock(flight: LoraTransmission): void {
    const { receivers, reportNodes: told, reportOutcomes: toldOutcomes } = this;
    const { mode, lockCount: taken, epoch: life } = receivers;
    const { receiver, power, start, split, noise } = this.rows;
    const { demodulators } = this.options;
    const { transmitter, to, spreadingFactor, links, epochs: lives } = flight;
    const noiseRatio = this.noiseFactor(flight);
    const hopeless = this.minSnr[spreadingFactor] * noiseRatio;
    const reach = this.halfSuccessSnr[spreadingFactor] * noiseRatio;
    let locked = 0;
    let missing = 0;
    for (let link = start[transmitter]; link < split[transmitter]; link++) {
      const node = receiver[link];
      const isAudible = power[link] >= hopeless * noise[node];
      if ((!isAudible && node !== to) || !this.canHear(node, flight)) continue;
      if (
        isAudible &&
        mode[node] === MODE.listening &&
        taken[node] < demodulators[node] &&
        this.isTuned(node, flight)
      ) {
        receivers.lock(node);
        links[locked] = link;
        lives[locked++] = life[node];
      } else if (to < 0 ? power[link] >= reach * noise[node] : node === to) {
        told[missing] = node;
        toldOutcomes[missing++] = isAudible ? receivers.missReason(node) : BELOW_SENSITIVITY;
      }
    }
    flight.locked = locked;
    if (missing > 0) this.listener.outcomes(told, transmitter, toldOutcomes, missing);
  }

  /** Noise scaling for a frame with a wider bandwidth or reduced power. */
  private noiseFactor({ bandwidthHz, strength }: LoraTransmission): number {
    return bandwidthHz / (this.options.modulation.bandwidthHz * strength);
  }

  /** In LoRaWAN, devices receive only gateways and vice versa. */
  private canHear(node: number, flight: LoraTransmission): boolean {
    const { isDevice } = this.options;
    return isDevice === undefined || (isDevice[node] === 1) === flight.isDownlink;
  }

  private isTuned(node: number, { spreadingFactor, channel }: LoraTransmission): boolean {
    if (this.options.demodulators[node] > 1) return true;
    const { receivers } = this;
    return receivers.spreadingFactor[node] === spreadingFactor && receivers.channel[node] === channel;
  }

  private end(transmitter: number, isWhole: boolean): void {
    const { nowUs } = this.options.kernel;
    const flight = this.transmitting[transmitter]!;
    this.transmitting[transmitter] = undefined;
    flight.endUs = nowUs;
    this.receivers.mode[transmitter] = MODE.listening;
    this.receivers.use.add(transmitter, nowUs - flight.startUs, nowUs);
    if (flight.locked > 0) this.decode(flight, isWhole);
    flight.isOver = true;
    this.flights.prune();
    this.listener.ended(flight, isWhole);
  }

  /** Determines and reports the outcome at each locked receiver, and delivers the frame. */
  private decode(flight: LoraTransmission, isWhole: boolean): void {
    const { receivers, reportNodes: told, reportOutcomes: toldOutcomes, listener } = this;
    const { receiver, power, noise } = this.rows;
    const { transmitter, to, links, epochs: lives, locked } = flight;
    // Re-entrant: handling a frame may empty a battery and so end another transmission.
    const got = this.decodeDepth++ === 0 ? this.deliveredNodes : new Int32Array(locked);
    const reach = this.halfSuccessSnr[flight.spreadingFactor] * this.noiseFactor(flight);
    if (isWhole) this.interference.evaluate(flight, this.flights.active);
    let missing = 0;
    let arrived = 0;
    for (let i = 0; i < locked; i++) {
      const node = receiver[links[i]];
      const isCurrent = receivers.epoch[node] === lives[i];
      if (isCurrent) receivers.release(node);
      const outcome = isCurrent ? this.outcomeAt(flight, i, isWhole) : receivers.abortReason[node];
      const isFor = to < 0 || node === to;
      if (outcome === RECEIVED && isFor) got[arrived++] = node;
      else if (to < 0 ? power[links[i]] < reach * noise[node] : !isFor) continue;
      told[missing] = node;
      toldOutcomes[missing++] = outcome;
    }
    listener.outcomes(told, transmitter, toldOutcomes, missing);
    for (let i = 0; i < arrived; i++) listener.arrived(got[i], flight);
    for (let i = 0; i < locked; i++) listener.released(receiver[links[i]]);
    this.decodeDepth--;
  }

  private outcomeAt(flight: LoraTransmission, place: number, isWhole: boolean): number {
    if (!isWhole) return SENDER_DIED;
    const { transmitter, spreadingFactor, links, startUs } = flight;
    const { receiver, power, noise } = this.rows;
    const node = receiver[links[place]];
    const ratio = power[links[place]] / (noise[node] * this.noiseFactor(flight));
    if (ratio < this.certainSnr[spreadingFactor]) {
      const key = deriveKeyFrom(this.frameErrorKeys.at(transmitter), this.frameErrorKeys.at(node));
      if (uniform(key, startUs) >= chanceInNoise(toDecibel(ratio), spreadingFactor)) return BELOW_SENSITIVITY;
    }
    if (this.interference.isLost[place] === 1) return COLLISION;
    return this.options.isTaken?.(transmitter, node, startUs) === true ? LINK_LOSS : RECEIVED;
  }
}

/** Linear SNR at an offset from the demodulation threshold, by spreading factor. */
function snrThresholds(aboveThresholdDb: number): Float64Array {
  return Float64Array.from({ length: SPREADING_FACTORS.most + 1 }, (_, factor) =>
    factor < SPREADING_FACTORS.least ? 0 : fromDecibel(demodulationThresholdDb(factor) + aboveThresholdDb),
  );
}
