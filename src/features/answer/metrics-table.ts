/** The table of all metrics of a run: a column for each protocol, and its ratio to a reference. */

import { count, number, ratio } from "../../../models/base/number-format.ts";
import type { Column, Row, Table } from "../../../reports/answer/answer.ts";
import { columnTitle } from "../../../reports/answer/cell-text.ts";
import { absenceOf } from "../../run/metrics/metric-columns.ts";
import { ALARM_DELAY } from "../../run/metrics/registry.ts";
import type { RunResult } from "../../run/result/result.ts";
import { sendsBy } from "../../scenario/protocol-profile.ts";
import { messageMetric } from "../../study/estimate.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { titleOrKey } from "../../views/protocols/arm-names.ts";
import { columnFor, NEVER, NOT_REACHED } from "../../views/protocols/metric-column.ts";
import { metricGroups } from "../../views/run/comparison.ts";
import type { NumberRow } from "../../views/run/row-builder.ts";

/** The reference for ratios sends every sample over one of these, in order of preference; otherwise it is the first protocol. */
const REFERENCE_TRANSPORTS = ["tcp", "relayed"] as const;
/** A smaller Poisson count has a relative standard deviation above 10 %. */
const MIN_EVENTS_FOR_RATIO = 100;

/** Labels and units are those of the other tables, but counts are exact and other numbers have four digits. */
export function metricsTable(result: RunResult): Table {
  const names = Object.keys(result.protocols);
  const candidates = REFERENCE_TRANSPORTS.map((transport) =>
    names.findIndex((name) => sendsBy(result.protocols[name].kind, transport, "none")),
  );
  const reference = candidates.find((index) => index >= 0) ?? 0;
  const messages = messageMetric(runAsStudy(result).arms);
  const withRatios = <T>(values: readonly T[], ratioAt: (index: number) => T) =>
    values.flatMap((value, i) => (i === reference ? [value] : [value, ratioAt(i)]));
  const numberRow = ({ path, label, as, values }: NumberRow): Row => {
    const isCount = as === "count" || as === "size" || as === "events";
    const known = values.filter((value) => value !== null);
    const { unit, perBase } = as === "percent" ? { unit: "%", perBase: 100 } : columnFor(path, known);
    const base = values[reference];
    const divisor = as === "events" && (base ?? 0) < MIN_EVENTS_FOR_RATIO ? null : base;
    const format = (value: number): string => {
      if (value === Number.POSITIVE_INFINITY && path === ALARM_DELAY) return NEVER;
      if (value === Number.POSITIVE_INFINITY && absenceOf(path) === "never") return `∞ (${NOT_REACHED})`;
      return isCount ? count(value) : number(value * perBase);
    };
    const hasRatio = as !== "size" && as !== "percent" && (path !== "transmissions" || path === messages);
    return {
      label: isCount ? label : columnTitle({ title: label, unit }),
      cells: withRatios(
        values.map((value) => (value === null ? null : format(value))),
        (i) => (hasRatio ? ratio(values[i], divisor) : ""),
      ),
    };
  };
  return {
    id: "metrics",
    caption: "All metrics",
    columns: withRatios<Column>(
      names.map((name) => ({ title: titleOrKey(result, name), unit: "" })),
      () => ({ title: `÷ ${titleOrKey(result, names[reference])}`, unit: "", staysWithPrevious: true }),
    ),
    groups: metricGroups(result).map(({ heading, rows }) => ({
      heading,
      rows: rows.map((row) => ("values" in row ? numberRow(row) : { ...row, cells: withRatios(row.cells, () => "") })),
    })),
    notes: [],
    isDetail: true,
  };
}
