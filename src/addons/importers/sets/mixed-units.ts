/** Finds recordings whose values have another magnitude than others of the same states, such as mg among m/s². */
import { type Diagnostic, diagnose } from "../../../../models/base/diagnostics/diagnostic.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { INCOMPLETE, type SignalRows } from "../../recordings/models/api.ts";

/** Our choice: below the 9.8 between g and m/s². It applies to neighbours in rank, since loudness varies widely, but without gaps. */
const MIN_RATIO = 6;
/** Our choices: a quantile that neither pauses nor wild cells decide, and enough rows to estimate it. */
const QUANTILE = 0.9;
const SAMPLED_ROWS = 256;
const MAX_NAMED = 5;

/** Names the smaller party in each state. The recordings stay in the data, since they may be true. */
export function mixedUnitWarnings(rows: SignalRows, fileName: string): Diagnostic[] {
  // Unlabelled recordings among labelled ones may have any state.
  const measured = measureRecordings(rows).filter(
    ({ size, states }) => size > 0 && (states !== "" || rows.stateNames.length === 0),
  );
  const odd = [...Map.groupBy(measured, ({ states }) => states).values()].flatMap((peers) => {
    peers.sort((a, b) => a.size - b.size);
    const middle = (peers.length - 1) >> 1;
    const gaps = [...peers.keys()].filter((at) => at > 0 && peers[at].size >= MIN_RATIO * peers[at - 1].size);
    const usual = peers[middle];
    return peers
      .filter((_, at) => gaps.some((gap) => Math.min(at, middle) < gap && gap <= Math.max(at, middle)))
      .map(({ name, size }) => ({ name, usual: usual.name, ratio: Number((size / usual.size).toPrecision(2)) }));
  });
  if (odd.length === 0) return [];
  const listed = odd.map(({ name, ratio, usual }) => `${name} has ${ratio} times the values of ${usual}`);
  const text = `In ${fileName}, ${shortList(listed, MAX_NAMED)}. If their units or gains differ, convert them or leave them out: all recordings share one scale, so a single one can ruin the accuracy.`;
  const values = { file: fileName, count: odd.length, recordings: odd.slice(0, MAX_NAMED).map(({ name }) => name) };
  return [diagnose("mixed-units", text, { path: "sensor.file", values })];
}

/** The size is a norm over all channels, so that a sensor's orientation does not matter. */
function measureRecordings({ recordings, recordingNames, states, width, copyRow }: SignalRows) {
  const tallies = recordingNames.map(({ name }) => ({
    name,
    rows: 0,
    seen: 0,
    norms: [] as number[],
    own: new Set<number>(),
  }));
  for (let row = 0; row < recordings.length; row++) tallies[recordings[row]].rows++;
  const cells = new Float32Array(width);
  for (let row = 0; row < recordings.length; row++) {
    const tally = tallies[recordings[row]];
    if (states[row] === INCOMPLETE || tally.seen++ * SAMPLED_ROWS < tally.norms.length * tally.rows) continue;
    copyRow(row, cells, 0);
    tally.norms.push(Math.sqrt(sumBy(cells, (value) => value * value)));
    if (states[row] >= 0) tally.own.add(states[row]);
  }
  return tallies.map(({ name, norms, own }) => ({
    name,
    states: [...own].sort().join(),
    size: Float64Array.from(norms).sort()[Math.floor(QUANTILE * norms.length)] ?? 0,
  }));
}
