/**
 * I8 and Q4 with a scale for each block of 32 values, so that an outlier coarsens only its own block. The last block may be shorter.
 * The scales follow as an F16 slice of shape [blocks, 1]. That shape tells them from a second tensor, and from the scales of equal groups.
 */
import { DTYPE, type Slice } from "./frame-format.ts";
import { elementCount, f16Slice, i8Slice, Q4_LARGEST, q4Slice, sliceValues } from "./tensor.ts";

/** Values that share a scale, as in ggml's Q8_0 and Q4_0 (ggml-org/ggml, QK8_0 and QK4_0). */
export const BLOCK_ELEMENTS = 32;
const I8_LARGEST = 127;
/** The spacing of subnormal float16 values, 2^−24 (IEEE 754). */
const FLOAT16_SPACING = 1 / 16_777_216;

const blockOf = (index: number): number => Math.floor(index / BLOCK_ELEMENTS);

/**
 * Quantises any number of values to an I8 slice and an F16 slice with a scale for every 32.
 * @throws FrameError `out-of-range` or `slice-length-mismatch`
 */
export function blockI8(
  values: ArrayLike<number>,
  shape: readonly number[] = [values.length],
): readonly [quantised: Slice, scales: Slice] {
  const { steps, scales } = quantiseBlocks(values, I8_LARGEST);
  return [i8Slice(steps, shape), scales];
}

/**
 * Quantises any number of values to a Q4 slice and an F16 slice with a scale for every 32.
 * @throws FrameError `out-of-range` or `slice-length-mismatch`
 */
export function blockQ4(
  values: ArrayLike<number>,
  shape: readonly number[] = [values.length],
): readonly [quantised: Slice, scales: Slice] {
  const { steps, scales } = quantiseBlocks(values, Q4_LARGEST);
  return [q4Slice(steps, shape), scales];
}

function quantiseBlocks(values: ArrayLike<number>, stepsMax: number): { steps: Int8Array; scales: Slice } {
  const largest = new Float64Array(Math.ceil(values.length / BLOCK_ELEMENTS));
  for (let i = 0; i < values.length; i++) largest[blockOf(i)] = Math.max(largest[blockOf(i)], Math.abs(values[i]));
  // A tiny scale has few digits in float16. It is rounded up, so that the block's largest value still fits.
  const wanted = largest.map((value) => Math.ceil(value / stepsMax / FLOAT16_SPACING) * FLOAT16_SPACING);
  const scales = f16Slice(wanted, [wanted.length, 1]);
  const sent = sliceValues(scales);
  const steps = new Int8Array(values.length);
  for (let i = 0; i < values.length; i++) if (values[i] !== 0) steps[i] = Math.round(values[i] / sent[blockOf(i)]);
  return { steps, scales };
}

/** Whether `scales` has the form of the block scales of `slice`. */
export function areBlockScales(slice: Slice, { dtype, shape }: Slice): boolean {
  const isQuantised = slice.dtype === DTYPE.i8 || slice.dtype === DTYPE.q4;
  const isColumn = dtype === DTYPE.f16 && shape.length === 2 && shape[1] === 1;
  return isQuantised && isColumn && shape[0] === Math.ceil(elementCount(slice.shape) / BLOCK_ELEMENTS);
}

/** Decodes a pair of slices for which {@link areBlockScales} holds. */
export function blockValues(slice: Slice, scales: Slice): Float32Array {
  const factors = sliceValues(scales);
  return sliceValues(slice).map((steps, i) => steps * factors[blockOf(i)]);
}
