/** How often the printed range of lifetimes contains the measured one, and how wide the ranges are. */

import { medianOf } from "../../../models/base/median.ts";
import { simpleTable, type Table, textColumn } from "../../../reports/answer/answer.ts";
import type { LifetimeRange, PublishedModel } from "./published.ts";
import { valueText } from "./words.ts";

export interface CheckedRange extends LifetimeRange {
  readonly row: string;
  /** Nominal ÷ worst case. */
  readonly width: number;
  readonly position: "below" | "inside" | "above";
  /** Whether it would still be inside if the measured current were drawn from the worst-case cell. */
  readonly isInsideOnWorstCell: boolean;
}

/** The ranges of the measured nodes that were not used to fit any constant of the nominal or the worst case. */
export function checkRanges(models: readonly PublishedModel[]): readonly CheckedRange[] {
  return models
    .flatMap(({ rows }) => rows)
    .flatMap(({ row, kind, outcome, range, setsRange }) => {
      if (kind !== "measured" || outcome === undefined || range === undefined || setsRange) return [];
      const days = range();
      const { worstDays, nominalDays, measuredDays, measuredOnWorstCellDays } = days;
      const position = measuredDays < worstDays ? "below" : measuredDays > nominalDays ? "above" : "inside";
      const isInsideOnWorstCell = position === "inside" && measuredOnWorstCellDays >= worstDays;
      return [{ row, ...days, width: nominalDays / worstDays, position, isInsideOnWorstCell }];
    });
}

/** The counts and widths of some ranges. */
export function coverageOf(ranges: readonly CheckedRange[]) {
  const count = (position: CheckedRange["position"]) => ranges.filter((range) => range.position === position).length;
  const widths = ranges.map(({ width }) => width);
  return {
    nodes: ranges.length,
    inside: count("inside"),
    below: count("below"),
    above: count("above"),
    insideOnWorstCell: ranges.filter((range) => range.isInsideOnWorstCell).length,
    medianWidth: medianOf(widths),
    leastWidth: Math.min(...widths),
    greatestWidth: Math.max(...widths),
  };
}

export function coverageText(ranges: readonly CheckedRange[]): string {
  const { nodes, inside, below, above, medianWidth, leastWidth, greatestWidth } = coverageOf(ranges);
  return `The range from worst-case to nominal lifetime contains ${inside} of ${nodes} unfitted whole-node measurements; ${below} lie below it and ${above} above. Its ends differ by a factor of ${medianWidth.toFixed(1)} (median; ${leastWidth.toFixed(1)} to ${greatestWidth.toFixed(1)}).`;
}

export function rangeTable(ranges: readonly CheckedRange[]): Table {
  const days = (title: string) => ({ title, unit: "d" });
  return simpleTable(
    "ranges",
    [
      "Node",
      days("Worst case"),
      days("Nominal"),
      days("Measured"),
      { title: "Width", unit: "×" },
      textColumn("Measured is"),
    ],
    ranges.map((range) => [
      range.row,
      ...[range.worstDays, range.nominalDays, range.measuredDays].map(valueText),
      range.width.toFixed(1),
      range.position,
    ]),
    {
      notes: [
        "Where the source gives a mean current, the measured lifetime is that of the scenario's battery at this current.",
        `That favours the range, whose lower end also assumes a poor cell. If the measured currents are converted on that cell too, it contains ${coverageOf(ranges).insideOnWorstCell} of ${ranges.length}.`,
        "Lifetimes end at the battery's shelf life.",
      ],
    },
  );
}
