/** Excerpts of a log (the `parts` setting), replayed back to back instead of the whole log. */
import { formatInUnit } from "../../../../../../models/base/durations.ts";
import { setting } from "../../../../../../models/base/parameters.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import type { TimeWindow } from "../../../../../../models/base/time-window.ts";
import type { Recording, Recordings } from "../../recording/recording.ts";
import { firstNotBefore, type RecordingAnnotations } from "./trace.ts";

/** Sorted, disjoint intervals [from, to) in µs since the log's first row. */
export type LogExcerpts = readonly TimeWindow[];

/** The excerpts of a replay. */
export interface ReplayedParts {
  readonly parts: LogExcerpts;
  /** If set, each begins with the value that holds at its start. */
  readonly holdsValues?: boolean | undefined;
}

export const partsParameter = setting({
  type: "list",
  minimumLength: 1,
  of: {
    type: "interval",
    strict: true,
    of: { type: "quantity", dimension: "time", minimum: 0, doc: "Time since the log's first row." },
    doc: "Start and end (exclusive).",
  },
  optional: true,
  doc: "Log excerpts to replay back to back instead of the whole log: [[0 d, 2 d], [5 d, 7 d]], in the log's own time since its first row.",
});

/**
 * Validates the excerpts.
 * @throws SettingError if they overlap, extend beyond the log or contain no rows
 */
export function checkParts(replayed: ReplayedParts, { nodes, periodUs }: Recordings, fileName: string): void {
  const { parts } = replayed;
  const ranges = nodes.map(({ timesUs }) => rowRanges(timesUs, replayed));
  const lengthUs = nodes.reduce((longest, { timesUs }) => Math.max(longest, timesUs.at(-1)!), 0) + periodUs;
  parts.forEach(([from, to], i) => {
    const part = `the part from ${formatInUnit(from, 6, ["d", "h", "min", "s"])} to ${formatInUnit(to, 6, ["d", "h", "min", "s"])}`;
    if (from < (parts[i - 1]?.[1] ?? 0))
      throw partsError(
        `${part} after one that ends at ${formatInUnit(parts[i - 1][1], 6, ["d", "h", "min", "s"])}`,
        "non-overlapping parts in chronological order",
      );
    if (to > lengthUs)
      throw partsError(
        part,
        `parts within the ${formatInUnit(lengthUs, 6, ["d", "h", "min", "s"])} covered by ${fileName}`,
      );
    if (ranges.every((rows) => rows[i][0] === rows[i][1]))
      throw partsError(`${part}, in which ${fileName} has no row`, "parts with at least one row each");
  });
}

function partsError(found: string, expected: string): SettingError {
  return new SettingError({ path: "parts", found, expected });
}

/** Returns the total duration of the excerpts. */
export function totalExcerptUs(parts: LogExcerpts): number {
  return parts.reduce((sum, [from, to]) => sum + to - from, 0);
}

/** Cuts the excerpts from a recording and concatenates them in time. */
export function excerptRecording({ timesUs, values, lines }: Recording, replayed: ReplayedParts): Recording {
  const rows = rowRanges(timesUs, replayed);
  const times = sliceColumn(timesUs, rows);
  let filled = 0;
  let offsetUs = 0;
  rows.forEach(([first, end], part) => {
    const [from, to] = replayed.parts[part];
    for (const until = filled + end - first; filled < until; filled++)
      times[filled] = offsetUs + Math.max(0, times[filled] - from);
    offsetUs += to - from;
  });
  return { timesUs: times, values: sliceColumn(values, rows), lines: sliceColumn(lines, rows) };
}

/** Cuts the excerpts from a recording's annotations. */
export function excerptAnnotations(
  { timesUs }: Recording,
  { windows, messages }: RecordingAnnotations,
  replayed: ReplayedParts,
): RecordingAnnotations {
  const [subjects, allClears] = [messages?.subjects, messages?.allClears].map(
    (column) => column && sliceColumn(column, rowRanges(timesUs, replayed)),
  );
  return {
    windows: windows && excerptWindows(windows, replayed.parts),
    messages: messages && { ...messages, subjects, allClears },
  };
}

/** Returns a mapping from row indices in the excerpts to those in the recording. */
export function createRowMapper(timesUs: Float64Array, replayed: ReplayedParts): (row: number) => number {
  const rows = rowRanges(timesUs, replayed);
  return (row) => {
    let left = row;
    for (const [first, end] of rows) {
      if (left < end - first) return first + left;
      left -= end - first;
    }
    return timesUs.length;
  };
}

/** The excerpts' rows before which a part of the recording is left out. */
export function findJoins(timesUs: Float64Array, replayed: ReplayedParts): readonly number[] {
  const { parts } = replayed;
  const joins = new Set<number>();
  let filled = 0;
  for (const [part, [first, end]] of rowRanges(timesUs, replayed).entries()) {
    if (filled > 0 && parts[part][0] > parts[part - 1][1]) joins.add(filled);
    filled += end - first;
  }
  return [...joins].filter((row) => row < filled);
}

/** Each excerpt's rows as [first, end). */
function rowRanges(timesUs: Float64Array, { parts, holdsValues }: ReplayedParts): readonly TimeWindow[] {
  return parts.map(([from, to]) => [
    holdsValues ? Math.max(0, firstNotBefore(timesUs, from + 1) - 1) : firstNotBefore(timesUs, from),
    firstNotBefore(timesUs, to),
  ]);
}

function sliceColumn<Column extends Float64Array | Uint32Array>(column: Column, rows: readonly TimeWindow[]): Column {
  const count = rows.reduce((sum, [first, end]) => sum + end - first, 0);
  const cells = column.slice(0, count) as Column;
  let filled = 0;
  for (const [first, end] of rows) {
    cells.set(column.subarray(first, end), filled);
    filled += end - first;
  }
  return cells;
}

function excerptWindows(windows: readonly TimeWindow[], parts: LogExcerpts): TimeWindow[] {
  let offsetUs = 0;
  return parts.flatMap(([from, to]) => {
    const shiftUs = offsetUs - from;
    offsetUs += to - from;
    const within = windows.filter(([start, end]) => start < to && end > from);
    return within.map(([start, end]): TimeWindow => [shiftUs + Math.max(start, from), shiftUs + Math.min(end, to)]);
  });
}
