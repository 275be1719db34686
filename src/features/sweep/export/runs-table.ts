/** A sweep's runs as a table for a terminal: what identifies each run, and the metrics of the summary. */

import { count } from "../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { type Answer, createAnswer, type Row, textColumn } from "../../../../reports/answer/answer.ts";
import { compareStudy } from "../../../study/comparison.ts";
import { concludeStudy } from "../../../study/conclusion/index.ts";
import { valuesBySeed } from "../../../study/estimate.ts";
import { createMeasuresReader } from "../../../study/store/arms.ts";
import type { ListedResult, ResultList } from "../../../study/store/result-list.ts";
import { ownerOf, type Study } from "../../../study/study.ts";
import { ArmNames } from "../../../views/protocols/arm-names.ts";
import { SettingNames } from "../../../views/study/setting-names.ts";
import { chooseColumns, type SummaryColumn, toHead } from "../../../views/summary/columns.ts";
import { listEntries } from "../../../views/summary/rows.ts";
import { loadStoredStudy } from "../../stored-sweep/index.ts";

/** A table is laid out in memory, and few terminals keep more lines. Our choice. */
const ROWS_MAX = 10_000;

/**
 * Lists the runs of the sweep in a folder.
 * @param storedColumns the paths of the metrics that its store has
 */
export async function runsAnswer(folder: string, list: ResultList, storedColumns: readonly string[]): Promise<Answer> {
  const study = await loadStoredStudy(folder);
  const names = new ArmNames(study);
  const settings = new SettingNames(study);
  const columns = summaryColumns(study);
  // A field that the store lacks must be absent, and not null, for its predecessor to be read.
  const fields = new Set(storedColumns.map((path) => path.split(".")[0]));
  const paths = list.metrics.map(({ path }) => (fields.has(path.split(".")[0]) ? path : ""));
  const measuresOf = createMeasuresReader(paths, study);
  // As in the summary, protocols share the column of a setting that has the same name in each.
  const swept = Map.groupBy(list.parameters, ({ path }) => settings.name(path));

  const toRow = ({ cell, seed, protocol, parameters, failure, numbers }: ListedResult): Row => {
    const values = Array.from(swept.values(), (alike) => {
      const own = alike.findLast(
        ({ path }) => (parameters[path] ?? null) !== null && (ownerOf(path) ?? protocol) === protocol,
      );
      return own === undefined ? "" : settings.value(own.path, parameters[own.path]);
    });
    const worlds = failure === null ? [measuresOf(numbers)] : [];
    const cells = columns.map(({ quantity, perBase }) => {
      const [value] = valuesBySeed({ worlds }, quantity);
      return value === undefined ? null : { value: value * perBase };
    });
    const label = names.protocol(protocol) + (failure === null ? "" : " (failed)");
    return { label, keys: [String(cell), seed, label], cells: [...values, ...cells] };
  };
  const rows: Row[] = [];
  for (const result of list.results()) if (rows.push(toRow(result)) > ROWS_MAX) break;
  const rest = rows.length > ROWS_MAX ? `, and the rows after these ${count(ROWS_MAX)}` : "";
  return createAnswer({
    tables: [
      {
        id: "runs",
        caption: "",
        keyTitles: ["cell", "seed", "protocol"],
        repeatsKeys: true,
        columns: [
          ...Array.from(swept.keys(), textColumn),
          ...columns.map(({ hasBars, showsIntervals, ...column }) => toHead(column)),
        ],
        groups: [{ heading: "", rows: rows.slice(0, ROWS_MAX) }],
        notes: [`--format csv, --out or a pipe gives all columns${rest}.`],
      },
    ],
    next: [
      { purpose: "Repeat a run", command: `${shellCommand("npx resonance run", folder)} --cell CELL --seed SEED` },
    ],
  });
}

/** The summary's columns, without those of conditions, whose runs are in another folder. */
function summaryColumns(study: Study): SummaryColumn[] {
  const decision = concludeStudy(study);
  const { groups, columns } = compareStudy(study);
  if (groups.length === 0) return [];
  const arms = decision.isAsked ? listEntries(decision).flatMap(({ rows }) => rows.map(({ arm }) => arm)) : study.arms;
  return chooseColumns(decision, columns, arms).filter(
    ({ isDetail, condition }) => !isDetail && condition === undefined,
  );
}
