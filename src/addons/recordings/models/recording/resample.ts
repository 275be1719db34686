/** Resamples a stretch: cubic interpolation evens out its times, and a windowed sinc changes the rate without aliasing. */
import { cos, PI, sin } from "../../../../../models/base/maths.ts";
import type { SignalRows } from "./signal-rows.ts";
import { type Stretch, sampleCount } from "./signal-stretches.ts";

/** Our choice: with a Hann window over ten lobes a side, the gain is within 1 % of the ideal outside 0.4 to 0.6 of the lower rate. */
const LOBES = 10;
const ENTRIES_PER_LOBE = 2048;
/** Our choice: uneven rows go onto a grid as fine as their shortest step, within this multiple of their number. */
const MAX_OVERSAMPLING = 4;

let kernelTable: Float64Array | undefined;

/** Returns the samples of a stretch with `positions`, channels interleaved. */
export function resampleStretch(
  { copyRow, width }: Pick<SignalRows, "copyRow" | "width">,
  order: Uint32Array,
  stretch: Stretch,
): Float32Array {
  const { first, count } = stretch;
  const positions = stretch.positions!;
  const values = new Float32Array(count * width);
  for (let row = 0; row < count; row++) copyRow(order[first + row], values, row * width);
  if (count < 2) return changeRate(values, width, 1, sampleCount(stretch));
  const span = positions[count - 1] - positions[0];
  let shortest = span;
  for (let row = 1; row < count; row++) shortest = Math.min(shortest, positions[row] - positions[row - 1]);
  const steps = Math.min(Math.round(span / shortest), MAX_OVERSAMPLING * count);
  const even = interpolate(values, width, positions, steps);
  return changeRate(even, width, steps / span, sampleCount(stretch));
}

/** Evaluates a cubic Hermite spline, with central differences as slopes, at `steps + 1` equidistant times. */
function interpolate(values: Float32Array, width: number, positions: Float64Array, steps: number): Float32Array {
  const last = positions.length - 1;
  const even = new Float32Array((steps + 1) * width);
  for (let step = 0, row = 0; step <= steps; step++) {
    const position = positions[0] + ((positions[last] - positions[0]) * step) / steps;
    while (row + 1 < last && positions[row + 1] <= position) row++;
    const before = Math.max(row - 1, 0);
    const after = Math.min(row + 2, last);
    const gap = positions[row + 1] - positions[row];
    const t = (position - positions[row]) / gap;
    const leaving = (t * (1 - t) * (1 - t) * gap) / (positions[row + 1] - positions[before]);
    const arriving = (t * t * (t - 1) * gap) / (positions[after] - positions[row]);
    for (let channel = 0; channel < width; channel++) {
      const from = values[row * width + channel];
      const to = values[(row + 1) * width + channel];
      const bend =
        leaving * (to - values[before * width + channel]) + arriving * (values[after * width + channel] - from);
      even[step * width + channel] = from + t * t * (3 - 2 * t) * (to - from) + bend;
    }
  }
  return even;
}

/** Low-pass filters at half the lower rate. The first and last rows are continued beyond the ends. */
function changeRate(values: Float32Array, width: number, rowsPerSample: number, count: number): Float32Array {
  kernelTable ??= new Float64Array(LOBES * ENTRIES_PER_LOBE + 1).map((_, at) => {
    const angle = (PI * at) / ENTRIES_PER_LOBE;
    return at === 0 ? 1 : ((sin(angle) / angle) * (1 + cos(angle / LOBES))) / 2;
  });
  const kernel = kernelTable;
  const reach = LOBES * Math.max(1, rowsPerSample);
  const entriesPerRow = (LOBES * ENTRIES_PER_LOBE) / reach;
  const last = values.length / width - 1;
  const samples = new Float32Array(count * width);
  const sums = new Float64Array(width);
  for (let sample = 0; sample < count; sample++) {
    const centre = sample * rowsPerSample;
    let total = 0;
    sums.fill(0);
    for (let row = Math.ceil(centre - reach); row <= centre + reach; row++) {
      const weight = kernel[(Math.abs(row - centre) * entriesPerRow + 0.5) | 0];
      const at = Math.min(Math.max(row, 0), last) * width;
      total += weight;
      for (let channel = 0; channel < width; channel++) sums[channel] += weight * values[at + channel];
    }
    for (let channel = 0; channel < width; channel++) samples[sample * width + channel] = sums[channel] / total;
  }
  return samples;
}
