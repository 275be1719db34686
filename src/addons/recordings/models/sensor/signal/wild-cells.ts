/** Finds cells far outside the rest of their channel, such as a logger's 999999. */
import { type Diagnostic, diagnose } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { sumBy } from "../../../../../../models/base/sums.ts";
import { quoted } from "../../../../../../models/data/table/name-text.ts";
import { locateRows, type SignalRows } from "../../recording/signal-rows.ts";
import type { Stretch } from "../../recording/signal-stretches.ts";

/**
 * Our choice: cells are wild if they are few, and three empty octaves of distance from the median part them from the rest. A multiple of the
 * spread would also flag speech and impacts, whose tails are long but unbroken.
 */
const EMPTY_OCTAVES = 3;
const MAX_WILD_SHARE = 0.02;
const VARYING_SHARE = 0.8;
const MEDIAN_ROWS = 4096;
/** The exponents of float32. */
const OCTAVES = 256;

const distance = new Float32Array(1);
const distanceBits = new Uint32Array(distance.buffer);

/** One warning for each channel with wild cells. They stay in the data, since they may be true. */
export function wildCellWarnings(
  rows: SignalRows,
  order: Uint32Array,
  stretches: readonly Stretch[],
  channels: readonly string[],
  fileName: string,
): Diagnostic[] {
  const cells = new Float32Array(channels.length);
  const scan = (stride: number, visit: (channel: number, value: number, row: number) => void) => {
    for (const { first, count } of stretches)
      for (let at = Math.ceil(first / stride) * stride; at < first + count; at += stride) {
        rows.copyRow(order[at], cells, 0);
        for (let channel = 0; channel < cells.length; channel++) visit(channel, cells[channel], order[at]);
      }
  };
  const total = sumBy(stretches, ({ count }) => count);
  const sampled = channels.map((): number[] => []);
  scan(Math.ceil(total / MEDIAN_ROWS), (channel, value) => sampled[channel].push(value));
  const medians = sampled.map((values) => Float32Array.from(values).sort()[values.length >> 1] ?? 0);
  const octaveOf = (channel: number, value: number) => {
    distance[0] = Math.abs(value - medians[channel]);
    return distanceBits[0] >>> 23;
  };
  const histograms = channels.map(() => new Uint32Array(OCTAVES));
  scan(1, (channel, value) => histograms[channel][octaveOf(channel, value)]++);
  const limits = histograms.map((histogram) => firstWildOctave(histogram, Math.ceil(MAX_WILD_SHARE * total)));
  if (limits.every((limit) => limit === OCTAVES)) return [];

  const found = channels.map(() => ({
    count: 0,
    changes: 0,
    row: 0,
    value: 0,
    previous: Number.NaN,
    low: Infinity,
    high: -Infinity,
  }));
  scan(1, (channel, value, row) => {
    const cells = found[channel];
    const isWild = octaveOf(channel, value) >= limits[channel];
    if (!isWild) {
      cells.low = Math.min(cells.low, value);
      cells.high = Math.max(cells.high, value);
    } else if (cells.count++ === 0) Object.assign(cells, { row, value });
    else if (Math.abs(value - cells.previous) > 0) cells.changes++;
    cells.previous = isWild ? value : Number.NaN;
  });
  const shown = (value: number) => Number(value.toPrecision(7));
  return found.flatMap(({ count, changes, row, value, low, high }, at) => {
    // Long runs of varying values are a rare state, such as a machine that seldom runs.
    if (count === 0 || changes > VARYING_SHARE * count) return [];
    const channel = channels[at];
    const text = `The channel ${quoted(channel)} of ${fileName} lies between ${shown(low)} and ${shown(high)}, except for ${shown(value)} on ${locateRows(rows, [row])}${count > 1 ? ` and ${count - 1} more` : ""}. If such cells are errors, empty them, so that no window includes them.`;
    const recording = rows.recordingNames[rows.recordings[row]].name;
    const values = { file: fileName, channel, count, recording, line: rows.lines[row], value: shown(value) };
    return [diagnose("wild-cells", text, { path: "sensor.file", values })];
  });
}

/** Octave 0 holds the median itself, and is no evidence of a scale: a switch that is seldom on has no wild cells. */
function firstWildOctave(histogram: Uint32Array, maxCount: number): number {
  let limit = OCTAVES;
  let above = OCTAVES;
  let count = 0;
  for (let octave = OCTAVES - 1; octave > 0 && count <= maxCount; octave--) {
    if (histogram[octave] === 0) continue;
    if (above - octave > EMPTY_OCTAVES) limit = above;
    above = octave;
    count += histogram[octave];
  }
  return limit;
}
