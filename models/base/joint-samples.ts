/**
 * The reading of a node's sensor together with those of its `otherSensors`. A code is an index into a table of exact readings. Only
 * protocols see codes; all else sees one series for each sensor.
 */

import { exceedsDeadband } from "./encoder.ts";
import type { AlarmLimits } from "./limit-alarm.ts";
import { type MeasuredQuantity, Quantities } from "./quantities.ts";
import { TWO_POW_32 } from "./units.ts";

/** The first has neither a deadband nor an alarm here, since those belong to the protocol and the audience. */
export interface JointQuantity extends MeasuredQuantity {
  readonly deadband?: number;
  readonly alarm?: AlarmLimits | undefined;
}

/** The most samples that can have temporary codes at once. */
export const TEMPORARY_SLOTS = 2048;

/** A `Map` holds at most 2²⁴ entries. */
const MAP_COUNT = 64;
/** The start values and multipliers of two hashes, from MurmurHash3 (A. Appleby, 2011). */
const MIX_A = 0x85ebca6b;
const MIX_B = 0xc2b2ae35;

export class JointSamples extends Quantities<JointQuantity> {
  /** One row of readings for each code. Row 0 is that of code 0, and stays empty; the temporary slots follow. */
  #table: Float64Array<ArrayBuffer>;
  #rowCount = 1 + TEMPORARY_SLOTS;
  readonly #rowsByCode = Array.from({ length: MAP_COUNT }, () => new Map<number, number>());
  readonly #readings: Float64Array;
  readonly #words: Int32Array;

  constructor(all: readonly JointQuantity[]) {
    super(all);
    this.#table = new Float64Array(2 * this.#rowCount * all.length);
    this.#readings = new Float64Array(all.length);
    this.#words = new Int32Array(this.#readings.buffer);
  }

  /** A code follows from its readings alone, so it does not depend on which runs have used the table. */
  numberOf(readings: ArrayLike<number>): number {
    const own = this.#readings;
    for (let i = 0; i < own.length; i++) own[i] = readings[i] + 0;
    for (let code = this.#hash(); ; code++) {
      const row = this.#rowsByCode[code % MAP_COUNT].get(code);
      if (row === undefined) return this.#add(code);
      if (own.every((reading, i) => Object.is(reading, this.#table[row * own.length + i]))) return code;
    }
  }

  override temporaryNumberOf(readings: ArrayLike<number>, slot: number): number {
    const count = this.all.length;
    for (let i = 0; i < count; i++) this.#table[(1 + slot) * count + i] = readings[i];
    return 1 + slot;
  }

  /** A number that is no code has NaN for all its readings. */
  readingsOf(code: number, into: Float64Array = new Float64Array(this.all.length)): Float64Array {
    const start = this.#startOf(code);
    for (let i = 0; i < this.all.length; i++) into[i] = this.#table[start + i] ?? Number.NaN;
    return into;
  }

  /** One of a code's readings. */
  readingOf(code: number, quantity: number): number {
    return this.#table[this.#startOf(code) + quantity] ?? Number.NaN;
  }

  /** The first quantity's change, in its unit; infinite if another has left its own deadband. */
  largestChange(a: number, b: number): number {
    const table = this.#table;
    const startA = this.#startOf(a);
    const startB = this.#startOf(b);
    for (let i = 1; i < this.all.length; i++)
      if (exceedsDeadband(Math.abs(table[startA + i] - table[startB + i]), this.all[i].deadband!)) return Infinity;
    return Math.abs(table[startA] - table[startB]);
  }

  #startOf(code: number): number {
    const row =
      code <= TEMPORARY_SLOTS && Number.isInteger(code) ? code : this.#rowsByCode[code % MAP_COUNT]?.get(code);
    return (row ?? Number.NaN) * this.all.length;
  }

  /** 51 bits of the present readings, above the temporary codes. */
  #hash(): number {
    let a = MIX_A;
    let b = MIX_B;
    for (const word of this.#words) {
      a = Math.imul(a ^ word, MIX_B);
      a ^= a >>> 15;
      b = Math.imul(b ^ word, MIX_A);
      b ^= b >>> 13;
    }
    return (1 + (a >>> 13)) * TWO_POW_32 + (b >>> 0);
  }

  #add(code: number): number {
    const start = this.#rowCount * this.all.length;
    if (start === this.#table.length)
      this.#table = new Float64Array(this.#table.buffer.transfer(2 * this.#table.byteLength));
    this.#table.set(this.#readings, start);
    this.#rowsByCode[code % MAP_COUNT].set(code, this.#rowCount++);
    return code;
  }
}

/** The samples of nodes with `otherSensors`; `undefined` for all other samples. */
export function jointOf({ quantities }: { readonly quantities?: Quantities | undefined }): JointSamples | undefined {
  return quantities instanceof JointSamples ? quantities : undefined;
}
