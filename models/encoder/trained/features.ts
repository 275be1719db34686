/** The hand-made features of a window: statistics, band energies and the envelope spectrum, with their cost on a node. */
import { ln } from "../../base/maths.ts";
import { sumBy } from "../../base/sums.ts";
import { isWaveform, type WindowFormat } from "./inputs.ts";
import { createSpectrum, fftSize, spectrumOperations } from "./spectrum.ts";

/** The first and the last bin of a spectrum, from 1. */
export type Band = readonly [number, number];

/** Which features each channel has. A model file holds it, so that no later default changes the model. */
export interface FeatureLayout {
  readonly statistics: boolean;
  /** Equal parts of a window, each with its own spectra. They end with its last sample. */
  readonly segments: number;
  readonly bands: readonly Band[];
  readonly envelope: readonly Band[];
}

/** Our limits. */
export const MAX_BANDS = 128;
export const MIN_SEGMENT_LENGTH = 4;

/** Hand-made features of a window. */
export interface FeatureSet {
  readonly count: number;
  /** A node's operations and memory traffic for each window. */
  readonly operations: number;
  readonly bytes: number;
  /** Computes the features of a window's scaled samples. */
  compute(samples: Int8Array, into: Float64Array): void;
}

/** The statistics, then the band energies, then the envelope's bands; each channel by channel, and within it segment by segment. */
export function featureSet(format: WindowFormat, layout: FeatureLayout): FeatureSet {
  const parts = layout.statistics ? [statistics(format)] : [];
  for (const kind of ["bands", "envelope"] as const)
    if (layout[kind].length > 0) parts.push(spectralFeatures(format, layout, kind));
  const total = (name: "count" | "operations" | "bytes") => sumBy(parts, (part) => part[name]);
  const compute = (samples: Int8Array, into: Float64Array): void => {
    let at = 0;
    for (const part of parts) {
      part.compute(samples, into.subarray(at, at + part.count));
      at += part.count;
    }
  };
  return { count: total("count"), operations: total("operations"), bytes: total("bytes"), compute };
}

/** Added to a deviation that divides, so that the shape of a flat signal is not that of its rounding noise. In steps of a sample. */
const NOISE_STEPS = 1;

/**
 * For slow channels, the mean of the last quarter and the standard deviation. For waveforms, the usual time-domain features of activity
 * recognition and condition monitoring: mean, standard deviation, mean absolute difference, skewness, kurtosis, peak, and the correlation
 * with the previous channel if there is one.
 */
function statistics(format: WindowFormat): FeatureSet {
  const { length } = format;
  const channels = format.channels.length;
  const isFast = isWaveform(format);
  const perChannel = isFast ? (channels > 1 ? 7 : 6) : 2;
  const recent = Math.max(1, length >> 2);
  const meanOf = (samples: Int8Array, channel: number, last: number): number => {
    let sum = 0;
    for (let t = length - last; t < length; t++) sum += samples[t * channels + channel];
    return sum / last;
  };
  const compute = (samples: Int8Array, into: Float64Array): void => {
    for (let channel = 0; channel < channels; channel++) {
      const other = (channel + channels - 1) % channels;
      const mean = meanOf(samples, channel, length);
      let squares = 0;
      let cubes = 0;
      let fourths = 0;
      let steps = 0;
      let peak = 0;
      let products = 0;
      for (let t = 0, at = channel; t < length; t++, at += channels) {
        const x = samples[at] - mean;
        squares += x * x;
        cubes += x * x * x;
        fourths += x * x * x * x;
        if (t > 0) steps += Math.abs(samples[at] - samples[at - channels]);
        peak = Math.max(peak, x);
        products += x * samples[at - channel + other];
      }
      const deviation = Math.sqrt(squares / length);
      const s = deviation + NOISE_STEPS;
      const moments = [cubes / (s * s * s), fourths / (s * s * s * s)].map((sum) => sum / length);
      const features = isFast
        ? [mean, deviation, steps / length, ...moments, peak, products / length / s]
        : [meanOf(samples, channel, recent), deviation];
      into.set(features.slice(0, perChannel), channel * perChannel);
    }
    // The correlation lacks the other channel's deviation so far.
    if (perChannel === 7)
      for (let at = 0; at < into.length; at += 7) into[at + 6] /= into.at(at - 7 + 1)! + NOISE_STEPS;
  };
  // Slow: sum, centre, square and sum. Fast: also two moments (4), the difference (3), the peak (1) and the product (2).
  const values = length * channels;
  return { count: channels * perChannel, operations: (isFast ? 14 : 4) * values, bytes: 2 * values, compute };
}

/** The variance of rounding to whole steps. Added to a power, so that a flat signal has finite features that do not flicker. */
const ROUNDING_POWER = 1 / 12;
/** A logarithm, or a division and a root. Our estimate, as for an exponential. */
const COMPRESSION_OPERATIONS = 15;
/** A float is written and read on each side of the FFT, whose own traffic is not counted, like that within a layer. */
const BYTES_PER_POINT = 16;

/**
 * `bands`: the logarithm of each band's power. `envelope`: the RMS of the envelope in each band over its mean, which no gain changes.
 * The envelope is the rectified first difference: a high-pass filter that needs no knowledge of the resonance that impacts excite.
 */
function spectralFeatures(format: WindowFormat, layout: FeatureLayout, kind: "bands" | "envelope"): FeatureSet {
  const { segments, [kind]: bands } = layout;
  const isEnvelope = kind === "envelope";
  const channels = format.channels.length;
  const length = Math.floor(format.length / segments);
  // Allocated on first use, since most callers need only the count or the cost.
  let values: Float64Array | undefined;
  let spectrum: ReturnType<typeof createSpectrum> | undefined;
  const compute = (samples: Int8Array, into: Float64Array): void => {
    values ??= new Float64Array(length);
    spectrum ??= createSpectrum(length);
    let at = 0;
    for (let channel = 0; channel < channels; channel++)
      for (let start = format.length % segments; start < format.length; start += length) {
        for (let t = 0; t < length; t++) values[t] = samples[(start + t) * channels + channel];
        if (isEnvelope) demodulate(values);
        const power = spectrum(values);
        for (const [first, last] of bands) {
          let sum = 0;
          for (let bin = first; bin <= last; bin++) sum += power[bin];
          into[at++] = isEnvelope ? Math.sqrt(sum / (power[0] + ROUNDING_POWER)) : ln(sum + ROUNDING_POWER);
        }
      }
  };
  const spectra = channels * segments;
  const bandOperations = bands.reduce((sum, [first, last]) => sum + last - first + 1 + COMPRESSION_OPERATIONS, 0);
  return {
    count: spectra * bands.length,
    operations: spectra * ((isEnvelope ? 2 * length : 0) + spectrumOperations(length) + bandOperations),
    bytes: spectra * (length + BYTES_PER_POINT * fftSize(length)),
    compute,
  };
}

function demodulate(values: Float64Array): void {
  for (let t = values.length - 1; t > 0; t--) values[t] = Math.abs(values[t] - values[t - 1]);
  values[0] = values[1];
}
