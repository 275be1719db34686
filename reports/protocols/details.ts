/** Small tables that explain the key figures, each shown only where it matters. */
import { typicalOf } from "../../src/verdict/spread.ts";
import { fewDigits, fittingScale, NOT_AVAILABLE, type Scale } from "../number.ts";
import { ENERGY, TIME } from "../row-maker.ts";
import { columnLines, type Style } from "../text.ts";
import { columnOf, type TableColumn } from "./columns.ts";
import { bytesWords } from "./gauge.ts";
import type { Summary } from "./summary.ts";

/** A table with a row for each protocol that it concerns. */
export interface DetailTable {
  readonly caption: string;
  readonly rows: readonly Summary[];
  readonly columns: readonly TableColumn[];
}

function scaled(scales: readonly Scale[]): (value: number) => string {
  return (value) => {
    const { unit, perBase } = fittingScale([value], scales);
    return value === 0 ? "0" : `${fewDigits(value * perBase)} ${unit}`;
  };
}

const STARTUP = [
  columnOf("time", ({ startupS }) => startupS, scaled(TIME), NOT_AVAILABLE),
  columnOf("bytes on air", ({ startupBytes }) => startupBytes, bytesWords, NOT_AVAILABLE),
  columnOf("energy", ({ startupEnergyJ }) => startupEnergyJ, scaled(ENERGY), NOT_AVAILABLE),
];

/** The tables that matter for these protocols; of several seeds they show the median. */
export function detailTables(rows: readonly Summary[]): readonly DetailTable[] {
  const starting = rows.filter(({ arm }) => typicalOf(arm, ({ startupS }) => startupS) !== undefined);
  const tables = [
    { caption: "Start-up, until 95 % of the nodes are aligned and locked", rows: starting, columns: STARTUP },
  ];
  return tables.filter((table) => table.rows.length > 0);
}

/** The same for terminals, each after an empty line. */
export function detailLines(rows: readonly Summary[], style: Style): readonly string[] {
  const names: TableColumn = { title: "", isText: true, cell: ({ label }) => label };
  return detailTables(rows).flatMap((table) => [
    "",
    `${table.caption}:`,
    ...columnLines([names, ...table.columns], table.rows, style.dim),
  ]);
}
