/** What other add-ons use to parse and replay recordings. Simulated code may import it. */
export { ALARM_RULES, type AlarmRule, eventWindows, isNoEvent } from "./recording/event-column.ts";
export { type FarRows, findFarRows } from "./recording/far-rows.ts";
export { type Recording, type Recordings, toRecordings } from "./recording/recording.ts";
export { type CellReader, isGoodQuality, MAX_COLUMNS, MAX_ROWS, type Rows, readRows } from "./recording/rows.ts";
export { type MeasuredRate, measureRates } from "./recording/signal-rates.ts";
export {
  INCOMPLETE,
  MAX_CHANNELS,
  MAX_SIGNAL_ROWS,
  MAX_STATES,
  readSignalRows,
  type SignalColumns,
  type SignalRows,
  tooManyRowsError,
  UNLABELLED,
} from "./recording/signal-rows.ts";
export type { StateColumn } from "./recording/state-column.ts";
export { TextCollector } from "./recording/text-log.ts";
export { findValueRange, type ValueRange } from "./recording/value-range.ts";
export { handOverLog, readCsvLog, type SummarisedLog } from "./sensor/csv/csv-log.ts";
export type { CsvSensor } from "./sensor/csv/csv-sensor.ts";
export { csvParameters } from "./sensor/csv/csv-sensor.ts";
export { traceWarnings } from "./sensor/csv/csv-warnings.ts";
export { findGaps, wordBetweenRowsQuestion } from "./sensor/csv/gaps.ts";
export { logSensor } from "./sensor/csv/log-sensor.ts";
export { firstNotBefore } from "./sensor/csv/trace.ts";
export type { SignalSource } from "./sensor/signal/windows-sensor.ts";
export { type CsvSettings, hasKind } from "./sensor-settings.ts";
export {
  type ColumnNames,
  columnIndex,
  columnNames,
  distinctNames,
  markReceiverFields,
  TIME_HEADING,
} from "./table/columns.ts";
export { defaultFormat, readTextPrefix } from "./table/default-format.ts";
export { isLineFormat, SEPARATORS, type SeparatorName, type TableFormat } from "./table/format.ts";
export { GrowingArray } from "./table/growing-array.ts";
export { LineTally } from "./table/line-tally.ts";
