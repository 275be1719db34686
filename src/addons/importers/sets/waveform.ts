/** Evenly sampled recordings, and WAV files as one kind of them. */
import decodeWav from "@audio/decode-wav";
import { US_PER_S } from "../../../../models/base/units.ts";
import { INCOMPLETE, LineTally, UNLABELLED } from "../../recordings/models/api.ts";
import type { SampleTable } from "./sample-table.ts";

export interface Waveform {
  readonly channels: readonly string[];
  readonly rateHz: number;
  /** By channel; NaN where one is missing. */
  readonly samples: readonly Float32Array[];
}

/** Whether a file begins as WAV. */
export function isWav(head: Buffer): boolean {
  return /^RIFF.{4}WAVE/s.test(head.toString("latin1", 0, 12));
}

/**
 * Decodes a WAV file to values from −1 to 1. Its channels are `audio`, `audio 2` and so on.
 * @throws Error if it is truncated, or its coding is unknown
 */
export function readWav(bytes: Buffer): Waveform {
  // The decoder accepts a truncated file. Streaming writers declare about 2 or 4 GiB, and some count the first 8 bytes too.
  const declaredBytes = bytes.readUInt32LE(4);
  if (declaredBytes > bytes.length && declaredBytes < 0x7fff_0000)
    throw new Error(`it ends after ${bytes.length} of ${declaredBytes + 8} bytes`);
  const padded = includePadBytes(bytes);
  // The decoder aligns samples with `slice`, which does not copy a Buffer.
  const { channelData, sampleRate } = decodeWav(new Uint8Array(padded.buffer, padded.byteOffset, padded.length));
  if (channelData.length > 0 && sampleRate === 0) throw new Error("its rate is 0 Hz");
  const channels = channelData.map((_, at) => (at === 0 ? "audio" : `audio ${at + 1}`));
  return { channels, rateHz: sampleRate, samples: channelData };
}

/**
 * RIFF puts a pad byte after a chunk of odd size, which the decoder does not skip. This adds it to the sizes of the chunks before the
 * samples. A file whose writer omitted the pad bytes stays as it is.
 */
function includePadBytes(bytes: Buffer): Buffer {
  const oddSizes: number[] = [];
  for (let at = 12; at + 8 <= bytes.length;) {
    if (bytes.toString("latin1", at, at + 4) === "data") {
      const copy = oddSizes.length > 0 ? Buffer.from(bytes) : bytes;
      for (const field of oddSizes) copy.writeUInt32LE(bytes.readUInt32LE(field) + 1, field);
      return copy;
    }
    const size = bytes.readUInt32LE(at + 4);
    if (size % 2 === 1) oddSizes.push(at + 4);
    at += 8 + size + (size % 2);
  }
  return bytes;
}

/** A waveform as a table whose lines are its samples. */
export function waveformTable({ channels, rateHz, samples }: Waveform, name: string): SampleTable {
  return {
    columns: channels,
    read(settings) {
      const selected = settings.channels.map((channel) => samples[channels.indexOf(channel)]);
      const { length } = selected[0];
      const lines = new Uint32Array(length);
      const timesUs = new Float64Array(length);
      const states = new Int16Array(length).fill(UNLABELLED);
      for (let row = 0; row < length; row++) {
        lines[row] = row + 1;
        timesUs[row] = (row * US_PER_S) / rateHz;
        for (const values of selected) if (!Number.isFinite(values[row])) states[row] = INCOMPLETE;
      }
      const missing = states.indexOf(INCOMPLETE);
      return {
        lines,
        width: selected.length,
        states,
        stateNames: [],
        timesUs: settings.timestamp === "none" ? undefined : timesUs,
        recordings: new Uint32Array(length),
        recordingNames: [{ name, group: name, line: 1 }],
        incomplete: new LineTally(),
        firstIncomplete: missing < 0 ? undefined : `a missing value in sample ${missing + 1}`,
        copyRow(row, into, at) {
          for (let channel = 0; channel < selected.length; channel++) into[at + channel] = selected[channel][row];
        },
      };
    },
  };
}
