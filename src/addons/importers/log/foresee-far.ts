/** Finds the far readings of each column and quantity that a log's open questions offer, so that one round of answers settles all. */

import { shellCommand } from "../../../../models/base/shell-command.ts";
import { numberReader } from "../../../../models/data/table/number.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import type { Column } from "../../../input/log/column.ts";
import type { ColumnQuestion } from "../../../input/log/column-question.ts";
import { NONE } from "../../../input/log/log-hints.ts";
import { findFarRows, GrowingArray, isGoodQuality } from "../../recordings/models/api.ts";
import { holdsReadings } from "./column-content.ts";
import { type ColumnRoles, filterRows, isOfMetric, type Metric } from "./column-roles.ts";
import { toFarQuestion } from "./far-question.ts";
import { forEachRow, type LogTable } from "./log-table.ts";
import { findMissingMarkers } from "./missing-markers.ts";
import { detectNumberFormat, hasDecimalComma } from "./number-format.ts";
import { qualityColumn } from "./read-readings.ts";

interface UnsettledLog {
  readonly text: LogText;
  readonly fileName: string;
  readonly logTable: LogTable;
  readonly roles: ColumnRoles;
}

/** All columns' readings are held at once, which for a longer log would take gigabytes. Our choice. */
const MAX_LENGTH = 250_000_000;

/** Neither the times nor the nodes decide which readings are far, so only the column and the quantity are tried. */
export function foreseeFarQuestions(log: UnsettledLog, open: readonly ColumnQuestion[]): readonly ColumnQuestion[] {
  const { text, fileName, logTable, roles } = log;
  if (text.length > MAX_LENGTH) return [];
  const selections = listSelections(log, open).map(({ columns, metric, onlyWith }) => ({
    metric,
    onlyWith,
    subject: `${columns.map(({ name }) => name).join(" + ")} in ${fileName}`,
    readings: columns.map((column) => new ColumnReadings(column, metric, log)),
  }));
  const quality = qualityColumn(roles.unread);
  forEachRow(text, logTable, fileName, (cells, line) => {
    if (quality !== undefined && isGoodQuality((cells[quality.index] ?? "").trim()) === false) return;
    for (const { metric, readings } of selections)
      if (isOfMetric(cells, metric)) for (const column of readings) column.addRow(cells, line);
  });
  return selections.flatMap(({ readings, subject, onlyWith }) => {
    const far = findFarRows(
      readings.map((column) => column.withoutMarkers()),
      subject,
    );
    if (far === undefined) return [];
    const flags = Object.entries(onlyWith).map(([flag, answer]) => shellCommand(`--${flag}`, answer));
    if (flags.length === 0) return toFarQuestion(far);
    return { ...toFarQuestion(far), text: `Only with ${flags.join(" ")}: ${far.question}`, onlyWith };
  });
}

/** The cells that one combination of answers to `--value` and `--metric` would read. */
interface Selection {
  readonly columns: readonly Column[];
  readonly metric: Metric | undefined;
  readonly onlyWith: NonNullable<ColumnQuestion["onlyWith"]>;
}

function listSelections(
  { logTable: { table }, roles }: UnsettledLog,
  open: readonly ColumnQuestion[],
): readonly Selection[] {
  const choicesOf = (flag: ColumnQuestion["flag"]) => open.find((question) => question.flag === flag)?.choices;
  const metrics = choicesOf("metric")?.flatMap<Omit<Selection, "columns">>(({ name, values }) => {
    if (values === undefined) return { metric: roles.metric, onlyWith: { metric: NONE } };
    const column = table.columns.find((column) => column.name === name)!;
    return values.map((metric) => ({ metric: { column, name: metric }, onlyWith: { metric } }));
  }) ?? [{ metric: roles.metric, onlyWith: {} }];
  const ofEachMetric = (columns: readonly Column[], value?: string) =>
    metrics.map(({ metric, onlyWith }) => ({ columns, metric, onlyWith: { ...(value && { value }), ...onlyWith } }));
  const readings = roles.candidates.filter(holdsReadings);
  return (
    choicesOf("value")?.flatMap<Selection>(({ name, holds }) => {
      if (holds === "nodes") return { columns: readings, metric: roles.metric, onlyWith: { value: name } };
      return readings.filter((column) => column.name === name).flatMap((column) => ofEachMetric([column], name));
    }) ?? ofEachMetric(readings)
  );
}

/** Collects the numbers of one column, with their lines. */
class ColumnReadings {
  readonly #index: number;
  readonly #read: (cell: string) => number;
  readonly #values = new GrowingArray((length) => new Float64Array(length));
  readonly #lines = new GrowingArray((length) => new Uint32Array(length));

  constructor({ index }: Column, metric: Metric | undefined, { logTable: { table }, fileName }: UnsettledLog) {
    const [column] = filterRows([table.columns[index]], metric);
    const commas = { hasCommas: table.separator === "comma", hasDecimalCommas: hasDecimalComma(column) };
    this.#index = index;
    this.#read = numberReader(detectNumberFormat(column, { ...commas, decimal: undefined, fileName }));
  }

  addRow(cells: readonly string[], line: number): void {
    const value = this.#read((cells[this.#index] ?? "").trim());
    if (Number.isNaN(value)) return;
    this.#values.push(value);
    this.#lines.push(line);
  }

  withoutMarkers() {
    const values = this.#values.values();
    const markers = findMissingMarkers(values);
    const isReading = (_: number, at: number): boolean => !markers.includes(values[at]);
    return { values: values.filter(isReading), lines: this.#lines.values().filter(isReading) };
  }
}
