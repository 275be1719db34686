/** Finds columns of numbers that measure nothing, and from which a model might read the state or the recording. */
import { INCOMPLETE, type SignalRows } from "../../recordings/models/api.ts";

/** Our choice: a counter may wrap, and skip lost rows. */
const COUNTING_SHARE = 0.9;

/** For each channel, why it is no signal; `undefined` if it may be one. */
export function findFalseChannels(rows: SignalRows): readonly (string | undefined)[] {
  const cells = new Float32Array(rows.width);
  const tallies = Array.from(cells, () => ({
    byState: [] as number[],
    byRecording: [] as number[],
    variesInState: false,
    changes: 0,
    increments: 0,
    decrements: 0,
  }));
  let count = 0;
  rows.states.forEach((state, row) => {
    if (state === INCOMPLETE) return;
    count++;
    rows.copyRow(row, cells, 0);
    const recording = rows.recordings[row];
    for (let channel = 0; channel < cells.length; channel++) {
      const tally = tallies[channel];
      const value = cells[channel];
      const step = value - (tally.byRecording[recording] ?? value);
      tally.byRecording[recording] = value;
      if (step !== 0) tally.changes++;
      if (step === 1) tally.increments++;
      if (step === -1) tally.decrements++;
      if (state < 0) continue;
      tally.byState[state] ??= value;
      tally.variesInState ||= value !== tally.byState[state];
    }
  });
  return tallies.map(({ byState, variesInState, changes, increments, decrements }) => {
    if (!variesInState && new Set(Object.values(byState)).size > 1)
      return "fixed by the state, like a copy of the label";
    if (changes === 0) return "constant within each recording";
    return Math.max(increments, decrements) >= COUNTING_SHARE * (count - rows.recordingNames.length)
      ? "a counter"
      : undefined;
  });
}
