/** What the user says about a log: the roles of its columns, and what its format leaves open. */
import type { DateOrder } from "../../../models/data/table/calendar.ts";

export interface LogHints {
  /** Time column: "Date + Time" for two columns; "count (ms)" gives the unit of `count`. */
  readonly timestamp?: string | undefined;
  readonly value?: string | undefined;
  /** Node name column; `null`: all rows belong to one node. */
  readonly node?: string | null | undefined;
  /** Column that marks important texts: "incident", or "priority=high,urgent" to select values; `null`: no column does. */
  readonly event?: string | null | undefined;
  /** For messages: the column whose time, where a row has one, replaces the row's own. */
  readonly endTime?: string | undefined;
  /** The quantity to read, where one column holds several; `null`: all rows are read. */
  readonly metric?: string | null | undefined;
  readonly dateOrder?: DateOrder | undefined;
  /** "Europe/Berlin" or "+01:00", for times without a zone. */
  readonly timezone?: string | undefined;
  readonly decimal?: "point" | "comma" | undefined;
  /** What the readings are that lie far from the rest. */
  readonly farReadings?: "faults" | "events" | undefined;
  /** Whether each value holds until the next row, or readings are missing in the pauses. */
  readonly betweenRows?: "held" | "missing" | undefined;
}

/** The value of `--node`, `--event` or `--metric` that names no column. */
export const NONE = "none";

/** Replaces {@link NONE} by `null`, unless the log has a column of that name. */
export function resolveDeclined(hints: LogHints, columns: readonly { readonly name: string }[]): LogHints {
  if (columns.some(({ name }) => name === NONE)) return hints;
  const resolve = (hint: string | null | undefined) => (hint === NONE ? null : hint);
  return { ...hints, node: resolve(hints.node), event: resolve(hints.event), metric: resolve(hints.metric) };
}

/** Date orders by abbreviation. */
export const DATE_ORDERS = { dmy: "day-month-year", mdy: "month-day-year", ymd: "year-month-day" } as const;
