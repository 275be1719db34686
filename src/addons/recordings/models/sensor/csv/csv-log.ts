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

/** A log without the columns of its rows, which its recordings have in another order. */
export interface SummarisedLog {
  readonly rows: Pick<Rows, "nodeNames" | "skipped" | "emptyCount"> & { readonly values: { readonly length: number } };
  readonly recordings: Recordings;
}

export function tallyRows({ nodeNames, skipped, emptyCount, values }: Rows): SummarisedLog["rows"] {
  return { nodeNames, skipped, emptyCount, values: { length: values.length } };
}

type ReadLog = Pick<CsvLog, "rows" | "recordings">;

/** By the format that was detected for it, a log that the detection has read, until a sensor takes it over. */
const detectedLogs = new WeakMap<TableFormat, ReadLog>();

/** Spares the sensor that is built with this very format object from parsing its log again. */
export function handOverLog(format: TableFormat, { rows, recordings }: ReadLog): void {
  detectedLogs.set(format, { rows, recordings });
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
  const whole = (format && detectedLogs.get(format)) ?? read();
  if (format !== undefined) detectedLogs.delete(format);
  const far = findFarRows(whole.recordings.nodes, `${columns.value} in ${fileName}`);
  return { ...(far !== undefined && answer === "faults" ? read(far.limits) : whole), far };
}
