/** Warnings and errors about the gaps and labels of a recorded signal. */

import { type Diagnostic, diagnose } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import type { Recording } from "../../../../../../models/base/signal-windows.ts";
import { quoted, shortList } from "../../../../../../models/data/table/name-text.ts";
import { locateRows, type NameAtLine, type SignalRows } from "../../recording/signal-rows.ts";

/**
 * Describes incomplete rows, jumps in time and, last, the stretches that are shorter than a window.
 * @param shortStarts the first row of each such stretch
 */
export function gapWarnings(
  rows: SignalRows,
  jumpRows: readonly number[],
  shortStarts: readonly number[],
  fileName: string,
): Diagnostic[] {
  const { incomplete, firstIncomplete } = rows;
  const jumps = locateRows(rows, jumpRows);
  const short = locateRows(rows, shortStarts);
  return [
    incomplete.count > 0 &&
      diagnose(
        "incomplete-rows",
        `${fileName} has missing or unreadable cells${rows.isSet ? "" : ` on ${incomplete}`}, first ${firstIncomplete}. No window includes such a row (${incomplete.count} in all); fill the cells to keep those windows.`,
        { values: { file: fileName, count: incomplete.count, lines: String(incomplete) } },
      ),
    jumpRows.length > 0 &&
      diagnose(
        "time-jumps",
        `The time in ${fileName} jumps ahead or back on ${jumps}. No window spans such a gap (${jumpRows.length} in all); if no samples are missing, set sensor.timestamp: none. sensor.resample: true bridges up to three lost samples.`,
        { path: "sensor.timestamp", values: { file: fileName, count: jumpRows.length, lines: jumps } },
      ),
    shortStarts.length > 0 &&
      diagnose(
        "short-recordings",
        `Recordings in "${fileName}", or parts between gaps, that are shorter than a window are left out (${shortStarts.length} in all, beginning on ${short}); a shorter sensor.window would keep more of them.`,
        { path: "sensor.window", values: { file: fileName, count: shortStarts.length, lines: short } },
      ),
  ].filter((warning) => warning !== false);
}

/** Warns of names that differ only in case, spacing or the way that a number is written. */
export function spellingWarnings(
  what: "states" | "groups",
  names: readonly NameAtLine[],
  fileName: string,
): Diagnostic[] {
  const firsts = new Map<string | number, NameAtLine>();
  const pairs = new Map<string, string>();
  for (const entry of names) {
    const key = Number.isNaN(Number(entry.name))
      ? entry.name.toLowerCase().replace(/[\s_-]+/g, " ")
      : Number(entry.name);
    const first = firsts.get(key);
    if (first === undefined) firsts.set(key, entry);
    else if (first.name !== entry.name && !pairs.has(entry.name))
      pairs.set(entry.name, `${located(first)} and ${located(entry)}`);
  }
  if (pairs.size === 0) return [];
  const text = `In ${fileName}, ${shortList([...pairs.values()], 3)} count as different ${what}; if they are the same, spell them alike.`;
  return [diagnose("similar-names", text, { values: { file: fileName, what, names: [...pairs.keys()] } })];
}

/**
 * Warns of states that occur on one side of the split only.
 * @throws SettingError if there is nothing to learn or to score
 */
export function checkStates(
  recordings: readonly Recording[],
  labels: Int16Array,
  states: readonly NameAtLine[],
  fileName: string,
): Diagnostic[] {
  const trained = new Set<number>();
  const replayed = new Set<number>();
  for (const { isHeldOut, first, count } of recordings)
    for (const state of labels.subarray(first, first + count))
      if (state >= 0) (isHeldOut ? replayed : trained).add(state);
  const list = (keep: (state: number) => boolean) => shortList(states.filter((_, at) => keep(at)).map(located), 5);
  if (states.length < 2)
    throw new SettingError({
      path: "state",
      found: `${states.length === 0 ? "no state" : `only the state ${located(states[0])}`} in the windows of ${fileName}`,
      expected: "a column with at least two states",
      hint: "Name the column with the ground truth; a window has the state of its last row.",
    });
  if (trained.size < 2 || replayed.size === 0)
    throw new SettingError({
      path: "heldOut",
      found: `${trained.size < 2 ? "fewer than two states in the training" : "no labelled window in the held-out"} groups of ${fileName}`,
      expected: `a split with labelled windows on both sides; the states are ${list(() => true)}`,
      hint: "List other groups under heldOut.",
    });
  const missingFrom = (side: Set<number>) => states.flatMap(({ name }, at) => (side.has(at) ? [] : [name]));
  const untrained = list((state) => !trained.has(state));
  const untested = list((state) => !replayed.has(state));
  return [
    untrained !== "" &&
      diagnose(
        "untrained-states",
        `Only held-out groups of ${fileName} have the states ${untrained}, so no model can recognise them and their time counts as wrong; check their spelling, or choose other groups under sensor.heldOut.`,
        { path: "sensor.heldOut", values: { file: fileName, states: missingFrom(trained) } },
      ),
    untested !== "" &&
      diagnose(
        "untested-states",
        `No held-out group of ${fileName} has the states ${untested}, so the accuracy does not cover them; choose other groups under sensor.heldOut to test them.`,
        { path: "sensor.heldOut", values: { file: fileName, states: missingFrom(replayed) } },
      ),
  ].filter((warning) => warning !== false);
}

function located({ name, line }: NameAtLine): string {
  return line === undefined ? quoted(name) : `${quoted(name)} (line ${line})`;
}
