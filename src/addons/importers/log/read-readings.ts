/** Reads a log of readings whose columns have their roles, and detects the notation of its numbers. */

import { unitInName } from "../../../../models/data/table/number.ts";
import type { BetweenRowsAnswer } from "../../../../models/sensor/between-rows.ts";
import type { FarReadingAnswer } from "../../../../models/sensor/far-readings.ts";
import type { Column } from "../../../input/log/column.ts";
import { LogError, quotedCells } from "../../../input/log/log-error.ts";
import { type ColumnNames, isGoodQuality, type TableFormat } from "../../recordings/models/api.ts";
import { findBinaryStates, isTimeOrRowNumber } from "./column-content.ts";
import { type DetectedNumberFormat, detectNumberFormat, hasDecimalComma } from "./number-format.ts";
import { type OpenedLog, type ParsedLog, readFullLog } from "./read-full-log.ts";

export interface DetectedLog extends ParsedLog {
  readonly fileName: string;
  readonly columns: ColumnNames;
  readonly unit: string | undefined;
  /** The other columns of numbers. */
  readonly otherValues: readonly string[];
  /** Present if the file has far readings. */
  readonly farReadings?: FarReadingAnswer;
  /** Present if the user has said what lies between the rows. */
  readonly betweenRows?: BetweenRowsAnswer;
}

/** @throws SettingError if the log is unreadable, or a hint is for messages */
export function readReadings(log: OpenedLog): DetectedLog {
  const { fileName, hints, time, roles } = log;
  const { values, node, metric, unread } = roles;
  const [first] = values;
  if (roles.event !== undefined || hints.endTime !== undefined)
    throw new LogError({
      path: "value",
      cause: `--${roles.event ? "event" : "end-time"} is for a log of messages, but ${quotedCells([first.name])} of ${fileName} holds readings`,
      cure: "Omit it, or name a column of texts with --value. For readings, --alarm gives the limit",
    });
  const cells = values.length === 1 ? first.cells : values.flatMap((column) => column.cells);
  const states = findBinaryStates(first);
  const stateNotes =
    states === undefined ? [] : [`${quotedCells([first.name])} is read as 0 for ${states[0]} and 1 for ${states[1]}`];
  const number = detectNumberFormat(
    { ...first, cells },
    {
      hasCommas: log.format.separator === "comma",
      hasDecimalCommas: [...time.columns, ...values, ...unread].some(hasDecimalComma),
      ...{ decimal: hints.decimal, fileName },
    },
  );
  const columns = { timestamp: time.name, value: values.map(({ name }) => name).join(" + "), node: node?.name };
  const format: TableFormat = {
    ...log.format,
    ...{ decimal: number.decimal, grouped: number.isGrouped, unit: number.unit },
    ...{ states, quality: qualityColumn(unread)?.name },
  };
  const others = unread.filter((column) => column.kind === "number" && !isTimeOrRowNumber(column));
  const named = metric === undefined ? unread : [...unread, { ...metric.column, cells: [metric.name] }];
  return {
    fileName,
    columns,
    unit: detectUnit(first, number, named),
    otherValues: others.map(({ name }) => name),
    ...readFullLog({ ...log, format }, columns, [...number.notes, ...stateNotes]),
  };
}

/** Finds a quality column that marks some readings as bad. */
export function qualityColumn(unread: readonly Column[]): Column | undefined {
  return unread.find(({ name, cells }) => {
    if (!/qualit|valid|^good$|status|güte/i.test(name)) return false;
    const flags = cells.filter((cell) => cell !== "").map(isGoodQuality);
    // Numbers are OPC quality codes only if 192 (good) occurs.
    const areCodes = cells.some((cell) => /^\d+$/.test(cell));
    return flags.includes(false) && !flags.includes(undefined) && (!areCodes || cells.includes("192"));
  });
}

function detectUnit(value: Column, { unit }: DetectedNumberFormat, columns: readonly Column[]): string | undefined {
  const unitColumn = columns.find(
    ({ name, cells }) =>
      /^_?(?:units?|einheit|unit_of_measurement)$/i.test(name) && cells.every((cell) => cell === cells[0]),
  );
  const declared = /^(?:-|none|unitless)$/i.test(value.unit ?? "") ? undefined : value.unit;
  return unit ?? declared ?? unitInName(value.name) ?? (unitColumn?.cells[0] || undefined);
}
