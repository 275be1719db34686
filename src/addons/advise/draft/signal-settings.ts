/** Suggests how labelled recordings are cut into windows and replayed. All constants are our choices. */

import { sumBy } from "../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { MTU_BYTES } from "../../../../sim/net/sixlowpan/fragmentation.ts";
import type { RecordingsDescription } from "../../importers/api.ts";

/** A few steps of a walk, or many turns of a shaft. */
const USUAL_WINDOW_S = 2;
/** A slow signal needs a longer window, and a fast one must fit a microcontroller's memory. */
const MIN_SAMPLES = 16;
const MAX_SAMPLES = 2048;
/** This share of the recordings may be too short for a window. */
const SHORT_SHARE = 0.05;
/** A window shrinks down to this share if it then fits them too. */
const MIN_SHRUNK_SHARE = 0.75;
/** With fewer windows, they overlap by half, which doubles the examples. */
const FEW_WINDOWS = 2000;
/** A node that sends all its samples, a byte each, then leaves the channel nearly idle. */
const MAX_VALUES_PER_S = 200;

/** The sensor's times, each a whole number of microseconds. */
export interface WindowSettings {
  readonly samples: number;
  readonly windowS: number;
  readonly everyS: number;
  readonly periodS: number;
  /** Whether short recordings limit the window. */
  readonly isShortened: boolean;
}

/** Chooses a window that suits the rate and fits nearly all recordings. */
export function suggestWindow({ sensor, recordings }: RecordingsDescription): WindowSettings {
  const { rateHz, channels } = sensor;
  // Resampling may lose the last sample.
  const lengths = recordings
    .map((recording) =>
      recording.rateHz === rateHz ? recording.samples : Math.floor(recording.durationS * rateHz) - 1,
    )
    .sort((a, b) => a - b);
  const wanted = Math.max(MIN_SAMPLES, Math.min(MAX_SAMPLES, Math.round(USUAL_WINDOW_S * rateHz)));
  const fitsMost = Math.min(wanted, lengths[Math.floor(SHORT_SHARE * lengths.length)]);
  const samples = Math.max(1, lengths[0] >= MIN_SHRUNK_SHARE * fitsMost ? Math.min(wanted, lengths[0]) : fitsMost);
  const windows = sumBy(lengths, (length) => Math.floor(length / samples));
  const toSeconds = (count: number) => Math.round((count * US_PER_S) / rateHz) / US_PER_S;
  const everyS = toSeconds(windows < FEW_WINDOWS ? Math.ceil(samples / 2) : samples);
  const periodS = Math.max(everyS, Math.ceil((samples * channels.length) / MAX_VALUES_PER_S));
  return { samples, windowS: toSeconds(samples), everyS, periodS, isShortened: samples < wanted };
}

/** IPv6 and UDP take 48 bytes; the rest is for the message's own header. */
const HEADER_BYTES = 80;
/** What an IEEE 802.15.4 frame carries of a fragmented packet, with room for link security. */
const FRAGMENT_BYTES = 80;

/** The `radio.queue` that holds a message with a window's samples, a byte each; `undefined` if it fits no IPv6 packet. */
export function sampleMessageFrames({ samples }: WindowSettings, channelCount: number): number | undefined {
  const packetBytes = HEADER_BYTES + samples * channelCount;
  return packetBytes > MTU_BYTES ? undefined : Math.ceil(packetBytes / FRAGMENT_BYTES);
}

/** The windows that each node replays: enough for steady means, and few enough for a sweep of minutes. */
const MIN_REPLAYED = 400;
const MAX_REPLAYED = 4000;
const MIN_WARMUP_S = 60;
const WARMUP_WINDOWS = 10;

export interface RunLength {
  readonly warmupS: number;
  readonly durationS: number;
  /** How often each node replays the held-out windows after the warm-up. */
  readonly loops: number;
}

/** Prefers an even number of loops: every seed, and each half of a run, then sees the same windows. */
export function suggestRunLength(heldOutWindows: number, periodS: number): RunLength {
  const replayed = Math.min(MAX_REPLAYED, 2 * Math.ceil(MIN_REPLAYED / heldOutWindows / 2) * heldOutWindows);
  const warmupS = Math.max(MIN_WARMUP_S, Math.ceil(WARMUP_WINDOWS * periodS));
  return { warmupS, durationS: warmupS + Math.round(replayed * periodS), loops: replayed / heldOutWindows };
}
