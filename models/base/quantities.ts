/** Several simultaneous readings of a node, which protocols handle as one sample value. That value is only a code. */

/** Something that a node measures. */
export interface MeasuredQuantity {
  readonly name: string;
  /** "" if unknown. */
  readonly unit: string;
  /** Operating range. */
  readonly range: readonly [low: number, high: number];
}

export abstract class Quantities<Member extends MeasuredQuantity = MeasuredQuantity> {
  readonly all: readonly Member[];

  constructor(all: readonly Member[]) {
    this.all = all;
  }

  /** The code of these readings. */
  abstract numberOf(readings: ArrayLike<number>): number;

  /** The readings of a code, in `into` if given. */
  abstract readingsOf(code: number, into?: Float64Array): Float64Array;

  /** How much two samples differ, for a deadband. */
  abstract largestChange(a: number, b: number): number;

  /** A code that may be valid only until its slot is used again. It suits a sample that is judged, and then forgotten. */
  temporaryNumberOf(readings: ArrayLike<number>, _slot: number): number {
    return this.numberOf(readings);
  }

  /** "temperature 61.2 °C, humidity 40 %". */
  format(code: number): string {
    const readings = this.readingsOf(code);
    return this.all
      .map(({ name, unit }, i) => `${name} ${Number(readings[i].toPrecision(4))}${unit === "" ? "" : ` ${unit}`}`)
      .join(", ");
  }
}
