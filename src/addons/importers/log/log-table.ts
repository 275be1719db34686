/** Decides whether a log is a table or lines of messages, and finds its times. */

import { SettingError } from "../../../../models/base/setting-error.ts";
import { findCoojaForm } from "../../../../models/data/table/cooja-lines.ts";
import { ASSUMED_YEAR } from "../../../../models/data/table/log-time.ts";
import { forEachRecord, isLoggerRecord } from "../../../../models/data/table/records.ts";
import { type LogText, sampleLog } from "../../../../models/data/table/sample.ts";
import type { LogHints } from "../../../input/log/log-hints.ts";
import { SEPARATORS, type TableFormat } from "../../recordings/models/api.ts";
import { holdsReadings, isTimeOrRowNumber } from "./column-content.ts";
import { detectLines } from "./detect-lines.ts";
import { findTimedTable, TEXT_SEPARATORS, type TimedTable } from "./find-table.ts";

export interface LogTable extends TimedTable {
  /** Whether its rows could as well be lines of messages. */
  readonly mayBeLines: boolean;
}

const WITHOUT_YEAR = `the timestamps have no year: ${ASSUMED_YEAR} is assumed`;
const SCRIPT_TIME = `the times are read as Cooja's microseconds; if the script wrote another unit, give it, as in --timestamp "time (ms)"`;
const HOST_GUESSED =
  "the word after each time is read as a host, as in syslog; if it belongs to the text, save the log as CSV with the columns time and text";

/** @throws SettingError if the log is unreadable, or its times are ambiguous */
export function findLogTable(text: LogText, fileName: string, hints: LogHints): LogTable {
  const attempt = (separators: typeof TEXT_SEPARATORS) => {
    try {
      return findTimedTable(text, fileName, hints, separators);
    } catch (error) {
      if (error instanceof SettingError) return undefined;
      throw error;
    }
  };
  // Spaces would split a table's texts, so they are tried last.
  const asTable = (mayBeLines: boolean): LogTable => ({
    ...(attempt(TEXT_SEPARATORS) ?? findTimedTable(text, fileName, hints)),
    mayBeLines,
  });
  if ((hints.value ?? "text") !== "text") return asTable(false);
  const { head } = sampleLog(text);
  const coojaForm = findCoojaForm(head);
  if (coojaForm === "script") {
    const { table, time } = findTimedTable(text, fileName, { ...hints, timestamp: hints.timestamp ?? "time (us)" }, [
      "cooja",
    ]);
    return { table, time: { ...time, notes: hints.timestamp === undefined ? [SCRIPT_TIME] : [] }, mayBeLines: false };
  }
  if (coojaForm === "output") {
    const { table, time } = findTimedTable(text, fileName, hints, ["cooja"]);
    return { table, time: { ...time, form: "elapsed-min-s", notes: [] }, mayBeLines: false };
  }
  const lines = detectLines(head);
  if (lines === undefined) return asTable(false);
  if (lines.mayBeTable && hints.value === undefined) {
    const found = attempt(lines.hasCells ? TEXT_SEPARATORS : ["spaces"]);
    if (found !== undefined && !(lines.hasLevels && isTimeAndText(found, hints))) {
      if (found.table.separator !== "spaces") return { ...found, mayBeLines: false };
      if (hasReadings(found)) return asTable(true);
    }
  }
  const { table, time } = findTimedTable(text, fileName, hints, ["lines"]);
  const notes = [time.notes, lines.isWithoutYear ? WITHOUT_YEAR : [], lines.isHostGuessed ? HOST_GUESSED : []].flat();
  const isElapsed = lines.isSinceBoot && time.form === "clock";
  return {
    table,
    time: isElapsed ? { ...time, form: "elapsed-clock", notes: [] } : { ...time, notes },
    mayBeLines: false,
  };
}

/** Whether a table only splits the time from the rest, which hides the levels, and no flag relies on its columns. */
function isTimeAndText({ table }: TimedTable, { timestamp, event, node }: LogHints): boolean {
  const isNamed = table.columns.some(({ name }) => [timestamp, event, node].some((hint) => hint?.startsWith(name)));
  return table.columns.length === 2 && !isNamed;
}

function hasReadings({ table, time }: TimedTable): boolean {
  return table.columns.some(
    (column) => !time.columns.includes(column) && holdsReadings(column) && !isTimeOrRowNumber(column),
  );
}

/** The format of a table's layout and times, with defaults for all else. */
export function layoutFormat({ table: { separator, names, data }, time }: TimedTable): TableFormat {
  return {
    ...{ separator, names, data, time: time.form, fraction: time.fraction },
    ...{ decimal: "point", grouped: false, unit: undefined, order: "oldest-first", zone: undefined, gaps: undefined },
    ...{ states: undefined, metricColumn: undefined, metric: undefined, quality: undefined },
  };
}

/** Calls `onRow` with each row of the whole file that has a time. */
export function forEachRow(
  text: LogText,
  { table, time }: TimedTable,
  fileName: string,
  onRow: (cells: readonly string[], line: number) => void,
): void {
  forEachRecord(text.pieces(), SEPARATORS[table.separator], fileName, (cells, line) => {
    const hasTime = time.columns.some(({ index }) => /\d/.test(cells[index] ?? ""));
    if (line >= table.data && line !== table.names && hasTime && !isLoggerRecord(cells)) onRow(cells, line);
  });
}
