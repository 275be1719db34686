/** The provisional table that a terminal shows below the status of a run. */

import type { Table } from "../../reports/answer/answer.ts";
import { tableLines } from "../../reports/answer/terminal-table.ts";
import { PLAIN } from "../../reports/terminal-text.ts";
import { provisionalTable } from "../features/answer/index.ts";
import type { RunResult } from "../run/result/result.ts";
import { runAsStudy } from "../study/single-run-study.ts";

/** The display is drawn more often than it gets a result. */
const tables = new WeakMap<RunResult, Table | undefined>();

/** The table of a run's protocols that have ended. */
export function endedProtocolLines(result: RunResult, width: number): readonly string[] {
  if (!tables.has(result)) tables.set(result, provisionalTable(runAsStudy(result)));
  const table = tables.get(result);
  return table === undefined
    ? []
    : ["Provisional results of the protocols that have ended:", ...tableLines(table, width, PLAIN, false)];
}
