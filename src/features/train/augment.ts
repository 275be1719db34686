/** Variations of a window, from which a network learns what it should ignore. */
import { INT8_MAX } from "../../../models/encoder/trained/network.ts";

/** All networks learn from waveforms whose amplitude changes by up to this share, and whose offset by up to so many standard deviations. */
const MAX_GAIN_CHANGE = 0.3;
const MAX_OFFSET = 0.3;

/** A waveform as another mounting might give it: each channel's amplitude and offset change a little. */
export function remount(samples: Int8Array, channels: number, unit: number, random: () => number): Int8Array {
  const varied = new Int8Array(samples.length);
  for (let channel = 0; channel < channels; channel++) {
    let sum = 0;
    for (let i = channel; i < samples.length; i += channels) sum += samples[i];
    const gain = 1 + MAX_GAIN_CHANGE * (2 * random() - 1);
    const offset = ((1 - gain) * sum * channels) / samples.length + MAX_OFFSET * unit * (2 * random() - 1);
    // `Math.round` branches on the fraction, which the processor cannot predict.
    for (let i = channel; i < samples.length; i += channels)
      varied[i] = Math.max(-INT8_MAX, Math.min(INT8_MAX, Math.floor(gain * samples[i] + offset + 0.5) | 0));
  }
  return varied;
}

/** What a receiver holds if a channel is sent only when it has moved by more than `delta`. */
export function holdWithin(samples: Int8Array, channels: number, delta: number): Int8Array {
  const held = samples.slice();
  for (let i = channels; i < held.length; i++)
    if (Math.abs(held[i] - held[i - channels]) <= delta) held[i] = held[i - channels];
  return held;
}
