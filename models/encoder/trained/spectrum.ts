/** The power spectrum of a stretch of any length, by a radix-2 FFT with bit-exact twiddle factors, and its cost on a node. */
import { cos, PI, sin, TWO_PI } from "../../base/maths.ts";
import { sumBy } from "../../base/sums.ts";

/** Each end of a stretch fades over this share of it (a Tukey window). Our choice: a Hann window would waste half of the samples. */
const TAPER_SHARE = 1 / 4;

/**
 * The points of the FFT, a power of two. A shorter stretch is padded with zeros. One that is longer, by at most a taper, wraps around,
 * which samples its spectrum exactly; so 520 samples do not pay for 1,024.
 */
export function fftSize(length: number): number {
  let size = 2;
  while (size < (1 - TAPER_SHARE) * length) size *= 2;
  return size;
}

/**
 * A node's operations for one spectrum: three for each sample (sum, centre, taper), three for each bin's power, and 2.5 N log₂ N for a
 * real FFT of N points, as FFTW counts it (fftw3 at 102f2fd0, libbench2/mflops.c).
 */
export function spectrumOperations(length: number): number {
  const size = fftSize(length);
  return 3 * length + (3 * size) / 2 + 2.5 * size * (31 - Math.clz32(size));
}

/**
 * Allocates the spectrum of `length` values, and returns its function, whose result the next call overwrites.
 * Bin k is at k ÷ {@link fftSize} of the sampling rate. Bin 0 holds the squared mean, and the others add up to about the variance.
 */
export function createSpectrum(length: number): (values: Float64Array) => Float64Array {
  const size = fftSize(length);
  const [real, imaginary, power] = [size, size, size / 2 + 1].map((count) => new Float64Array(count));
  const [cosines, sines] = [cos, sin].map((wave) => power.map((_, k) => wave((-TWO_PI * k) / size)));
  const taper = Float64Array.from({ length }, (_, t) => {
    const fromEnd = Math.min(t + 0.5, length - t - 0.5) / length;
    return (1 - cos(PI * Math.min(1, fromEnd / TAPER_SHARE))) / 2;
  });
  const scale = 2 / size / sumBy(taper, (weight) => weight * weight);
  const bitReversed = new Int32Array(size);
  for (let i = 1; i < size; i++) bitReversed[i] = (bitReversed[i >> 1] + (i & 1) * size) >> 1;
  return (values) => {
    let sum = 0;
    for (let t = 0; t < length; t++) sum += values[t];
    const mean = sum / length;
    real.fill(0);
    imaginary.fill(0);
    for (let t = 0; t < length; t++) real[bitReversed[t & (size - 1)]] += (values[t] - mean) * taper[t];
    transform(real, imaginary, cosines, sines);
    power[0] = mean * mean;
    for (let k = 1; k < power.length; k++) power[k] = scale * (real[k] * real[k] + imaginary[k] * imaginary[k]);
    // The last bin has no mirror image.
    power[size / 2] /= 2;
    return power;
  };
}

/** The butterflies, in place, on values in bit-reversed order. */
function transform(real: Float64Array, imaginary: Float64Array, cosines: Float64Array, sines: Float64Array): void {
  const size = real.length;
  for (let span = 1, stride = size >> 1; span < size; span <<= 1, stride >>= 1)
    for (let offset = 0; offset < span; offset++) {
      const cosine = cosines[offset * stride];
      const sine = sines[offset * stride];
      for (let even = offset; even < size; even += 2 * span) {
        const odd = even + span;
        const rotatedReal = real[odd] * cosine - imaginary[odd] * sine;
        const rotatedImaginary = real[odd] * sine + imaginary[odd] * cosine;
        real[odd] = real[even] - rotatedReal;
        imaginary[odd] = imaginary[even] - rotatedImaginary;
        real[even] += rotatedReal;
        imaginary[even] += rotatedImaginary;
      }
    }
}
