/** Reads the log of a `csv` sensor. */

import type { TextChunks } from "../../../../../../models/data/table/records.ts";
import type { FarLimits, FarReadingAnswer } from "../../../../../../models/sensor/far-readings.ts";
import { type FarRows, findFarRows } from "../../recording/far-rows.ts";
import { type Recordings, toRecordings } from "../../recording/recording.ts";
import { type Rows, readRows } from "../../recording/rows.ts";
import type { ColumnNames } from "../../table/columns.ts";
import { defaultFormat } from "../../table/default-format.ts";
import type { TableFormat } from "../../table/format.ts";

export interface CsvLog {
  readonly rows: Rows;
  readonly recordings: Recordings;
  /** The far readings of the file. They are among the rows, unless they are faults. */
  readonly far: FarRows | undefined;
}

/** @param pieces is iterated once more if there are faults */
export function readCsvLog(
  pieces: TextChunks,
  fileName: string,
  columns: ColumnNames,
  format: TableFormat | undefined,
  answer: FarReadingAnswer | undefined,
): CsvLog {
  const read = (faultLimits?: FarLimits) => {
    const rowFormat = faultLimits ? { ...(format ?? defaultFormat(pieces, fileName, columns)), faultLimits } : format;
    const rows = readRows(pieces, fileName, columns, rowFormat);
    return { rows, recordings: toRecordings(rows, fileName, format) };
  };
  const whole = read();
  const far = findFarRows(whole.recordings.nodes, fileName);
  return { ...(far !== undefined && answer === "faults" ? read(far.limits) : whole), far };
}
