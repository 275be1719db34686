/**
 * The steps between a transformer's products, which work in place. They are plain loops, because TensorFlow.js needs several passes for each,
 * and the bits of its softmax depend on whether the machine has SIMD.
 */
import { erfc, exp } from "../../base/maths.ts";

/** Linear interpolation errs by at most step² / 8 times the second derivative: here by 2⁻²⁵, which is below the rounding of a float32 near 1. */
const STEPS_PER_UNIT = 2048;
/** Beyond it, the normal distribution function is within 10⁻⁹ of 0 or 1. */
const NORMAL_LIMIT = 6;
const NORMAL_CDF = tabulate(2 * NORMAL_LIMIT, (x) => erfc((NORMAL_LIMIT - x) / Math.sqrt(2)) / 2);
/** Beyond it, e⁻ˣ is below 10⁻¹⁰. */
const DECAY_LIMIT = 24;
const DECAY = tabulate(DECAY_LIMIT, (x) => exp(-x));

function tabulate(end: number, valueAt: (x: number) => number): Float64Array {
  return Float64Array.from({ length: end * STEPS_PER_UNIT + 1 }, (_, step) => valueAt(step / STEPS_PER_UNIT));
}

function interpolate(table: Float64Array, x: number): number {
  const steps = x * STEPS_PER_UNIT;
  const below = steps | 0;
  return table[below] + (steps - below) * (table[below + 1] - table[below]);
}

/** The Gaussian error linear unit, x · Φ(x). */
export function gelu(values: Float32Array): Float32Array {
  for (let at = 0; at < values.length; at++) {
    const x = values[at];
    if (x <= -NORMAL_LIMIT) values[at] = 0;
    else if (x < NORMAL_LIMIT) values[at] = x * interpolate(NORMAL_CDF, x + NORMAL_LIMIT);
  }
  return values;
}

/** Turns each row into shares that sum to 1. */
export function softmax(rows: Float32Array, width: number): Float32Array {
  for (let start = 0; start < rows.length; start += width) {
    const end = start + width;
    let largest = rows[start];
    for (let at = start; at < end; at++) if (rows[at] > largest) largest = rows[at];
    let sum = 0;
    for (let at = start; at < end; at++) {
      const gap = largest - rows[at];
      rows[at] = gap >= DECAY_LIMIT ? 0 : interpolate(DECAY, gap);
      sum += rows[at];
    }
    const factor = 1 / sum;
    for (let at = start; at < end; at++) rows[at] *= factor;
  }
  return rows;
}

/** Adds `terms` to `values`. */
export function add(values: Float32Array, terms: Float32Array): Float32Array {
  for (let at = 0; at < values.length; at++) values[at] += terms[at];
  return values;
}

/** Standardises each row, and then scales and shifts each column. */
export function layerNorm(
  rows: Float32Array,
  scales: Float32Array,
  shifts: Float32Array,
  epsilon: number,
): Float32Array {
  const width = scales.length;
  for (let start = 0; start < rows.length; start += width) {
    let sum = 0;
    for (let at = 0; at < width; at++) sum += rows[start + at];
    const mean = sum / width;
    let squares = 0;
    for (let at = 0; at < width; at++) squares += (rows[start + at] - mean) * (rows[start + at] - mean);
    const factor = 1 / Math.sqrt(squares / width + epsilon);
    for (let at = 0; at < width; at++) rows[start + at] = (rows[start + at] - mean) * factor * scales[at] + shifts[at];
  }
  return rows;
}
