/**
 * Energy ledger: each node's residency in each power state, and the resulting charge.
 * Currents are whole-chip figures. The sleep current is a floor that flows while a node is up; every other state adds its current minus
 * that floor, so nothing is counted twice when CPU and radio are both on. Residencies are integer µs, exact in a double. Charge is never
 * accumulated but computed as Σ residency × current, plus a fixed charge per radio wake-up.
 */
import type { Processor } from "../../models/accelerator/processor.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { type Board, type BoardRadio, type RadioFigures, radioFiguresForMedium } from "../../models/board/board.ts";
import { allocateCacheLines, LINE_BITS } from "../cache-lines.ts";

/**
 * A node's CPU time and charge at an instant. It is a reused out-parameter, because it is read at every load change and doubles passed
 * between functions would be boxed.
 */
export class ChargeReading {
  // Initial values are fractional, so that V8 stores the fields as doubles.
  /** Set by the caller. */
  atUs = 0.5;
  /** CPU time not booked in the ledger. */
  busyUs = 0.5;
  /** The part of `busyUs` that draws another current than the board's processor, and its charge. */
  ownUs = 0.5;
  ownC = 0.5;
  /** Total charge drawn. */
  chargeC = 0.5;
}

/**
 * Power states. The radio is in exactly one of off, listen, sample and transmit; sleep and cpu run in parallel. `sample` is a duty-cycled
 * radio's sleep, at the mean current of its periodic channel checks.
 */
export const POWER_STATE = { sleep: 0, cpu: 1, listen: 2, sample: 3, transmit: 4, off: 5 } as const;
export type PowerState = (typeof POWER_STATE)[keyof typeof POWER_STATE];
/** Number of states that have a residency; `off` adds nothing to the floor. */
export const POWER_STATE_COUNT = 5;
/** Index, in a row of increments, of the charge per radio wake-up (C). */
const WAKE_UP = POWER_STATE_COUNT;

/** Whole-board currents with the radio in use. */
export interface NodeCurrents extends RadioFigures {
  readonly sleepA: number;
}

export function nodeCurrents(board: Board, medium: BoardRadio | "links"): NodeCurrents {
  const { receiveA, transmitA } = radioFiguresForMedium(board, medium);
  return { sleepA: board.sleepA, receiveA, transmitA };
}

/** Offset in a node's line: start of the current radio state, µs. */
const RADIO_SINCE = POWER_STATE_COUNT;
/** Offset in a node's line: time of power-up in µs, or NaN while down. */
const UP_SINCE = POWER_STATE_COUNT + 1;
/** A line's last double holds two 32-bit integers. `RADIO` packs the node's row offset above the radio state. */
const WORDS_BITS = LINE_BITS + 1;
const RADIO = 14;
const STATE_BITS = 3;
const STATE_MASK = (1 << STATE_BITS) - 1;
/** The other integer counts radio wake-ups. */
const WAKE_UPS = 15;
/** Offsets in a node's record of transmitter start-ups: its wake-ups, its total ramp-up time, and the end of the last ramp-up. */
const TX_WAKE_UPS = 0;
const RAMP_US = 1;
const RAMP_END_US = 2;
const TX_START_FIELDS = 3;

export class EnergyLedger {
  /** One cache line per node: completed time in each state (µs), then the fields above. */
  private readonly lines: Float64Array;
  /** Integer view of `lines`. */
  private readonly words: Int32Array;
  /** Read for every frame, so it is stored apart from the colder data. */
  private readonly up: Uint8Array;
  /** The total charge does not depend on these records, so they stay out of `lines`. */
  private readonly txStarts: Float64Array;
  /** One row per distinct hardware configuration: each state's current above the floor, then {@link WAKE_UP}. */
  private readonly incrementA: Float64Array;
  /** Each node's transmit current by output power. */
  private readonly transmitA: readonly RadioFigures["transmitA"][];
  private readonly fullPowerDbm: (node: number) => number;
  /** Each node's reduction in transmit current, and the charge saved by it; allocated on first use. */
  private txReductionA: Float64Array | undefined;
  private savedC = new Float64Array(0);

  /**
   * @param transmitPowerDbm a node's output power, which selects the transmit current
   * @param checksA mean current of a node's channel checks in state `sample`, above the floor
   * @param wakeC charge to wake a node's radio for a frame, above the floor
   */
  constructor(
    nodes: readonly NodeCurrents[],
    processors: readonly Processor[],
    transmitPowerDbm: (node: number) => number,
    checksA: (node: number) => number,
    wakeC: (node: number) => number = () => 0,
  ) {
    this.fullPowerDbm = transmitPowerDbm;
    this.transmitA = nodes.map(({ transmitA }) => transmitA);
    this.lines = allocateCacheLines(nodes.length);
    this.up = new Uint8Array(nodes.length);
    this.txStarts = new Float64Array(nodes.length * TX_START_FIELDS);
    this.words = new Int32Array(this.lines.buffer, this.lines.byteOffset);
    const rows: number[] = [];
    const rowOfKind = new Map<string, number>();
    nodes.forEach((currents, node) => {
      const increments = [
        ...stateIncrementsA(currents, processors[node], transmitPowerDbm(node), checksA(node)),
        wakeC(node),
      ];
      const kind = increments.join();
      const row = rowOfKind.get(kind) ?? rows.push(...increments) - increments.length;
      rowOfKind.set(kind, row);
      this.lines[(node << LINE_BITS) + UP_SINCE] = Number.NaN;
      this.words[(node << WORDS_BITS) + RADIO] = (row << STATE_BITS) | POWER_STATE.off;
    });
    this.incrementA = Float64Array.from(rows);
  }

  /** Starts the node's floor current. */
  powerUp(node: number, atUs: number): void {
    this.up[node] = 1;
    this.lines[(node << LINE_BITS) + UP_SINCE] = atUs;
    this.words[(node << WORDS_BITS) + RADIO] = (this.rowOf(node) << STATE_BITS) | POWER_STATE.off;
    this.lines[(node << LINE_BITS) + RADIO_SINCE] = atUs;
  }

  /** Stops all of the node's currents. */
  powerDown(node: number, atUs: number): void {
    this.up[node] = 0;
    this.attributeRampUp(node, atUs, 0);
    this.setRadio(node, POWER_STATE.off, atUs);
    this.lines[(node << LINE_BITS) + POWER_STATE.sleep] += atUs - this.lines[(node << LINE_BITS) + UP_SINCE];
    this.lines[(node << LINE_BITS) + UP_SINCE] = Number.NaN;
  }

  isUp(node: number): boolean {
    return this.up[node] === 1;
  }

  radio(node: number): PowerState {
    return (this.words[(node << WORDS_BITS) + RADIO] & STATE_MASK) as PowerState;
  }

  /** Start time of the current radio state, µs. */
  radioSince(node: number): number {
    return this.lines[(node << LINE_BITS) + RADIO_SINCE];
  }

  setRadio(node: number, state: PowerState, atUs: number): void {
    const word = this.words[(node << WORDS_BITS) + RADIO];
    const previous = word & STATE_MASK;
    if (previous === POWER_STATE.transmit && this.txReductionA !== undefined)
      this.savedC[node] = this.savedUpToC(node, atUs);
    if (previous !== POWER_STATE.off)
      this.lines[(node << LINE_BITS) + previous] += atUs - this.lines[(node << LINE_BITS) + RADIO_SINCE];
    this.words[(node << WORDS_BITS) + RADIO] = (word & ~STATE_MASK) | state;
    this.lines[(node << LINE_BITS) + RADIO_SINCE] = atUs;
  }

  /** Sets a node's output power to `reductionDb` below full power. The node must not be transmitting. */
  setPowerBelowFull(node: number, reductionDb: number): void {
    const board = { transmitA: this.transmitA[node] };
    const fullDbm = this.fullPowerDbm(node);
    const reductionA = transmitCurrentA(board, fullDbm) - transmitCurrentA(board, fullDbm - reductionDb);
    if (this.txReductionA === undefined) {
      if (reductionA === 0) return;
      this.txReductionA = new Float64Array(this.up.length);
      this.savedC = new Float64Array(this.up.length);
    }
    this.txReductionA[node] = reductionA;
  }

  lessToSendA(node: number): number {
    return this.txReductionA === undefined ? 0 : this.txReductionA[node];
  }

  /** Books time in a state that runs in parallel to the radio's (cpu) or is accounted analytically. */
  book(node: number, state: PowerState, durationUs: number): void {
    this.lines[(node << LINE_BITS) + state] += durationUs;
  }

  /** Counts a radio wake-up; its charge is part of `listen`. */
  bookWakeUp(node: number): void {
    this.words[(node << WORDS_BITS) + WAKE_UPS]++;
  }

  /** Attributes a booked wake-up to the transmission that the radio woke for. */
  attributeWakeUp(node: number): void {
    this.txStarts[node * TX_START_FIELDS + TX_WAKE_UPS]++;
  }

  /** Attributes past or coming time in `listen` to the transmitter's ramp-up. An unfinished ramp-up ends at `fromUs`. */
  attributeRampUp(node: number, fromUs: number, durationUs: number): void {
    this.txStarts[node * TX_START_FIELDS + RAMP_US] = this.rampUpUs(node, fromUs) + durationUs;
    this.txStarts[node * TX_START_FIELDS + RAMP_END_US] = fromUs + durationUs;
  }

  /** The part of the charge of `listen` that started the transmitter: the attributed wake-ups and ramp-ups. Pure. */
  transmitterStartC(node: number, atUs: number): number {
    const wakeUps = this.txStarts[node * TX_START_FIELDS + TX_WAKE_UPS];
    return this.chargeOfC(node, POWER_STATE.listen, this.rampUpUs(node, atUs)) + wakeUps * this.wakeUpC(node);
  }

  /** Charge of one radio wake-up. */
  wakeUpC(node: number): number {
    return this.incrementA[this.rowOf(node) + WAKE_UP];
  }

  /** Time in a state up to `atUs`, including the current period. Pure. */
  residency(node: number, state: PowerState, atUs: number): number {
    let total = this.lines[(node << LINE_BITS) + state];
    const upSinceUs = this.lines[(node << LINE_BITS) + UP_SINCE];
    if (Number.isNaN(upSinceUs)) return total;
    if (state === POWER_STATE.sleep) total += atUs - upSinceUs;
    else if (this.radio(node) === state) total += atUs - this.lines[(node << LINE_BITS) + RADIO_SINCE];
    return total;
  }

  /** Charge of a state up to `atUs`: the floor for sleep, the increment for others. Pure. */
  stateChargeC(node: number, state: PowerState, atUs: number): number {
    const chargeC = this.chargeOfC(node, state, this.residency(node, state, atUs));
    if (state === POWER_STATE.transmit && this.txReductionA !== undefined) return chargeC - this.savedUpToC(node, atUs);
    if (state !== POWER_STATE.listen) return chargeC;
    return chargeC + this.words[(node << WORDS_BITS) + WAKE_UPS] * this.wakeUpC(node);
  }

  /** Writes the sum of {@link stateChargeC} to `reading`, whose CPU time must already be set. */
  readCharge(node: number, reading: ChargeReading): void {
    const { atUs, busyUs, ownUs, ownC } = reading;
    const upSinceUs = this.lines[(node << LINE_BITS) + UP_SINCE];
    const isUp = !Number.isNaN(upSinceUs);
    const radio = this.radio(node);
    const row = this.rowOf(node);
    let chargeC = 0;
    for (let state = 0; state < POWER_STATE_COUNT; state++) {
      const incrementA = this.incrementA[row + state];
      let durationUs = this.lines[(node << LINE_BITS) + state];
      if (isUp && state === POWER_STATE.sleep) durationUs += atUs - upSinceUs;
      else if (isUp && radio === state) durationUs += atUs - this.lines[(node << LINE_BITS) + RADIO_SINCE];
      let stateC = (durationUs * incrementA) / US_PER_S;
      if (state === POWER_STATE.cpu) stateC += ((busyUs - ownUs) * incrementA) / US_PER_S + ownC;
      else if (state === POWER_STATE.listen)
        stateC += this.words[(node << WORDS_BITS) + WAKE_UPS] * this.incrementA[row + WAKE_UP];
      if (state === POWER_STATE.transmit && this.txReductionA !== undefined) stateC -= this.savedUpToC(node, atUs);
      chargeC += stateC;
    }
    reading.chargeC = chargeC;
  }

  /** Charge drawn by a given duration in a state. */
  chargeOfC(node: number, state: PowerState, durationUs: number): number {
    return (durationUs * this.incrementA[this.rowOf(node) + state]) / US_PER_S;
  }

  /** The present current, without computation. */
  currentA(node: number): number {
    const row = this.rowOf(node);
    const state = this.radio(node);
    let radioA = state === POWER_STATE.off ? 0 : this.incrementA[row + state];
    if (state === POWER_STATE.transmit) radioA -= this.lessToSendA(node);
    return this.incrementA[row + POWER_STATE.sleep] + radioA;
  }

  /** The maximum possible current of the board. */
  largestCurrentA(node: number): number {
    const row = this.rowOf(node);
    const radioA = Math.max(
      this.incrementA[row + POWER_STATE.listen],
      this.incrementA[row + POWER_STATE.sample],
      this.incrementA[row + POWER_STATE.transmit],
    );
    return this.incrementA[row + POWER_STATE.sleep] + this.incrementA[row + POWER_STATE.cpu] + radioA;
  }

  private rampUpUs(node: number, atUs: number): number {
    const record = node * TX_START_FIELDS;
    return this.txStarts[record + RAMP_US] - Math.max(0, this.txStarts[record + RAMP_END_US] - atUs);
  }

  /** Charge saved by reduced power, including the current transmission. */
  private savedUpToC(node: number, atUs: number): number {
    const sinceUs = this.radio(node) === POWER_STATE.transmit ? this.radioSince(node) : atUs;
    return this.savedC[node] + ((atUs - sinceUs) * this.txReductionA![node]) / US_PER_S;
  }

  /** Offset of a node's row in {@link incrementA}. */
  private rowOf(node: number): number {
    return this.words[(node << WORDS_BITS) + RADIO] >> STATE_BITS;
  }
}

/** Returns the floor current, then each state's increment above it, indexed by {@link POWER_STATE}. */
export function stateIncrementsA(
  currents: NodeCurrents,
  processor: Processor,
  transmitPowerDbm: number,
  checksA: number,
): readonly number[] {
  return [
    currents.sleepA + processor.sleepA,
    processor.activeA,
    currents.receiveA - currents.sleepA,
    checksA,
    transmitCurrentA(currents, transmitPowerDbm) - currents.sleepA,
  ];
}

/** Returns the current of the lowest listed power at or above `powerDbm`, or else of the highest. */
export function transmitCurrentA({ transmitA }: Pick<RadioFigures, "transmitA">, powerDbm: number): number {
  for (const [listedDbm, currentA] of transmitA) if (listedDbm >= powerDbm) return currentA;
  return transmitA[transmitA.length - 1][1];
}
