/** Puts a further column of a log on the clock of the first, so that a node reads both at the same times. */

import { SettingError } from "../../../../../../models/base/setting-error.ts";
import { quoted } from "../../../../../../models/data/table/name-text.ts";
import { ABSENT_PERIODS } from "../../../../../../models/sensor/sensor.ts";
import type { Recording, Recordings } from "../../recording/recording.ts";
import type { SummarisedLog } from "./csv-log.ts";

/**
 * The first column's recordings, with the other's values. A row without one holds the latest, or else the earliest.
 * @param hasGaps whether the other's readings are missing in its long pauses
 * @throws SettingError if a node has no reading in that column
 */
export function onClockOf(first: SummarisedLog, own: SummarisedLog, column: string, hasGaps = false): Recordings {
  const { nodeNames } = first.rows;
  const shiftUs = own.recordings.originUs - first.recordings.originUs;
  const nodes = first.recordings.nodes.map((clock, node) => {
    const recording = recordingOf(own, nodeNames?.[node]);
    if (recording !== undefined) {
      const gaps = hasGaps && { isInGap: markGaps(clock, recording, shiftUs, own.recordings.periodUs) };
      return { ...clock, values: holdValues(clock, recording, shiftUs), ...gaps };
    }
    throw new SettingError({
      path: "value",
      found: `no reading of ${nodeNames ? `node ${quoted(nodeNames[node])}` : "the log's one node"} in ${quoted(column)}`,
      expected: "a column with readings of every node",
      hint: "Remove that node's rows, or this sensor.",
    });
  });
  return { ...first.recordings, nodes };
}

/** The first column's log, with the times of the others' rows too. A node still begins with its first column's first row. */
export function joinClocks([first, ...others]: readonly SummarisedLog[]): SummarisedLog {
  const nodes = first.recordings.nodes.map((clock, node): Recording => {
    const lineByTime = new Map(Array.from(clock.timesUs, (atUs, row) => [atUs, clock.lines[row]]));
    const taken = new Set(clock.lines);
    for (const own of others) {
      const { timesUs, lines } = recordingOf(own, first.rows.nodeNames?.[node])!;
      const shiftUs = own.recordings.originUs - first.recordings.originUs;
      for (const [row, line] of lines.entries()) {
        const atUs = timesUs[row] + shiftUs;
        if (!taken.has(line) && atUs > clock.timesUs[0]) lineByTime.getOrInsert(atUs, line);
        taken.add(line);
      }
    }
    const timesUs = Float64Array.from(lineByTime.keys()).sort();
    const joined = { ...clock, timesUs, lines: Uint32Array.from(timesUs, (atUs) => lineByTime.get(atUs)!) };
    return { ...joined, values: holdValues(joined, clock, 0) };
  });
  return { rows: first.rows, recordings: { ...first.recordings, nodes } };
}

function recordingOf({ rows, recordings }: SummarisedLog, node = ""): Recording | undefined {
  return recordings.nodes[rows.nodeNames?.indexOf(node) ?? 0];
}

/** Marks the rows of a clock at which a column's truth would be unknown if it were read alone. */
function markGaps(clock: Recording, { timesUs }: Recording, shiftUs: number, periodUs: number): Uint8Array {
  let next = 0;
  return Uint8Array.from(clock.timesUs, (atUs) => {
    while (timesUs[next] + shiftUs <= atUs) next++;
    const fromUs = next === 0 ? clock.timesUs[0] : timesUs[next - 1] + shiftUs;
    const toUs = next === timesUs.length ? clock.timesUs.at(-1)! : timesUs[next] + shiftUs;
    const isCovered = next > 0 && atUs < fromUs + periodUs;
    return Number(!isCovered && toUs - fromUs > ABSENT_PERIODS * periodUs);
  });
}

/** Times are repaired for each column alone, so a row that has both readings is found by its line. */
function holdValues(clock: Recording, own: Recording, shiftUs: number): Float64Array {
  const rowByLine = new Int32Array(1 + own.lines.reduce((last, line) => Math.max(last, line), 0)).fill(-1);
  for (const [row, line] of own.lines.entries()) rowByLine[line] = row;
  let latest = 0;
  return clock.timesUs.map((atUs, row) => {
    const inSameLine = rowByLine[clock.lines[row]] ?? -1;
    if (inSameLine >= 0) latest = inSameLine;
    else while (own.timesUs[latest + 1] + shiftUs <= atUs) latest++;
    return own.values[latest];
  });
}
