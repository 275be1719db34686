/** Small tables that explain the key figures, each shown only where it matters. */
import type { Measures } from "../../src/experiment/sweep/study.ts";
import { simulatedOf, typicalOf } from "../../src/verdict/spread.ts";
import { fewDigits, fittingScale, NOT_AVAILABLE, type Scale } from "../number.ts";
import { ENERGY, TIME } from "../row-maker.ts";
import { columnOf, type TableColumn } from "./columns.ts";
import { bytesWords } from "./gauge.ts";
import type { Summary } from "./summary.ts";
import { shareWords } from "./words.ts";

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

const LATENCY = [
  columnOf("median latency", ({ latencyS }) => latencyS?.p50, scaled(TIME), NOT_AVAILABLE),
  columnOf("wake-up", ({ encodingWakeUpS }) => encodingWakeUpS, scaled(TIME), NOT_AVAILABLE),
  columnOf("compute", ({ encodingComputeS }) => encodingComputeS, scaled(TIME), NOT_AVAILABLE),
  columnOf("queueing", ({ encodingQueueingS }) => encodingQueueingS, scaled(TIME), NOT_AVAILABLE),
  columnOf("network", ({ networkLatencyS }) => networkLatencyS?.mean, scaled(TIME), NOT_AVAILABLE),
  columnOf("accelerator energy", ({ acceleratorShare }) => acceleratorShare, shareWords, NOT_AVAILABLE),
];

/** Encoding matters from this share of the energy or of the latency on, and from this time on. Own choices. */
const LARGE_SHARE = 0.1;
const LONG_S = 0.001;

function isEncodingCostly({ acceleratorShare, encodingWakeUpS, encodingComputeS, latencyS }: Measures): boolean {
  const workS = (encodingWakeUpS ?? 0) + (encodingComputeS ?? 0);
  return (acceleratorShare ?? 0) >= LARGE_SHARE || workS >= Math.max(LONG_S, LARGE_SHARE * (latencyS?.mean ?? 0));
}

/**
 * The tables that matter for these protocols; of several seeds they show the median.
 * @param all the rows of all combinations of factors, which get the same tables so that they can be compared
 */
export function detailTables(rows: readonly Summary[], all = rows): readonly DetailTable[] {
  const starting = rows.filter(({ arm }) => typicalOf(arm, ({ startupS }) => startupS) !== undefined);
  const isCostly = all.some(({ arm }) => simulatedOf(arm).some(isEncodingCostly));
  const tables = [
    {
      caption: "Latency, its mean by stage, and the accelerator's share of the energy",
      rows: isCostly ? rows : [],
      columns: LATENCY,
    },
    { caption: "Start-up, until 95 % of the nodes are aligned and locked", rows: starting, columns: STARTUP },
  ];
  return tables.filter((table) => table.rows.length > 0);
}
