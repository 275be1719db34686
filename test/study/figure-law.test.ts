// Every output of a figure has the same value on the same seeds, and names its seeds, its statistic and its cap.

import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { medianOf } from "../../models/base/median.ts";
import { meanOf, sumOf } from "../../models/base/sums.ts";
import { tableCsv } from "../../reports/answer/csv.ts";
import { answerText } from "../../reports/answer/terminal.ts";
import { formatCsv } from "../../reports/csv.ts";
import { layOutSummary } from "../../src/features/answer/summary.ts";
import { buildExplorer } from "../../src/features/explorer/index.ts";
import { buildOutput } from "../../src/features/plot/output.ts";
import { sweep } from "../../src/index.ts";
import { countRunMisses } from "../../src/run/metrics/miss-count.ts";
import { compareStudy } from "../../src/study/comparison.ts";
import { concludeStudy, withPooledSeeds } from "../../src/study/conclusion/index.ts";
import { valuesBySeed } from "../../src/study/estimate.ts";
import { missStatistics } from "../../src/study/missed-alarms.ts";
import { compareSides } from "../../src/study/versus/versus.ts";
import { sweepHere } from "../support/threads-here.ts";

sweepHere();

const SITE = `
title: Figures
duration: 50 min
warmup: 10 min
nodes: { count: 2, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 2 min } }
sensor: { kind: episodes, every: 30 s, baseline: 4 °C, noise: 0.2 °C, episode: { every: 10 min, lasts: 4 min, magnitude: [2 °C, 6 °C] } }
audience: { alarm: { above: 6 °C } }
reporting: { crossings: filtered }
protocols: { mqtt: {}, mqtt-sn: { delta: 1 °C }, resonance: { threshold: 1 °C, route: tree } }
`;
const KINDS = {
  "fixed seeds": {},
  "one seed": { seeds: 1 },
  "sequential stopping": { until: "certain", seeds: 9 },
  "a factor": { set: ["sweep={ sensor.every: [30 s, 1 min] }"] },
  "fresh seeds": { set: ["sweep={ protocols.mqtt-sn.delta: [1 °C, 2 °C] }", "verdict.require=[error <= 1 °C]"] },
  "a limit under sequential stopping": { until: "certain", seeds: 9, set: ["verdict.require=[updates <= 500]"] },
} as const;
const METRICS = ["lifeDays.firstDead", "updates", "rmse", "alarmDelayS", "missedAlarms"];

const isClose = (a: number, b: number) => a === b || Math.abs(a - b) <= 2e-4 * Math.max(Math.abs(a), Math.abs(b));
const csvRows = (text: string) =>
  parse<Record<string, string>>(text.replaceAll(",inf,", ",Infinity,"), { columns: true, bom: true });

/** A figure from its seeds alone, by the name of its statistic. */
function recompute(arm, metric: string, statistic: string): number {
  if (statistic === "pooled") {
    const counts = arm.worlds.flatMap((run) => (run && countRunMisses(run)) ?? []);
    return sumOf(counts.map(({ missed }) => missed)) / sumOf(counts.map(({ total }) => total));
  }
  const values = valuesBySeed(arm, metric).filter((value) => value !== undefined);
  return { mean: meanOf, median: medianOf, max: (all) => Math.max(...all) }[statistic]!(values);
}

/** The outputs of the grid: the CSV, the explorer and its notes. @param alter changes each row of the CSV, for the law's broken twin */
function* gridBreaches({ study }, reached: Set<string>, alter = (row) => row) {
  const { arms } = withPooledSeeds(study);
  const explorer = buildExplorer(study, { folder: "", cells: new Map() })!;
  for (const metric of METRICS) {
    const shown = explorer.metrics.find(({ path }) => path === metric);
    if (shown === undefined) continue;
    const rows = csvRows(formatCsv(buildOutput(study, { metric, facets: [] }).csv())).map(alter);
    for (const [i, arm] of arms.entries()) {
      const settings = Object.entries({ ...arm.circumstances, ...arm.choices });
      const row = rows.find(
        (own) => own.protocol === arm.protocol && settings.every(([path, value]) => own[path] === value),
      );
      if (row.mean === "") continue;
      for (const kind of [row.statistic, row.seeds, row.capped > 0 && "capped"]) reached.add(kind);
      if (!isClose(Number(row.mean), recompute(arm, metric, row.statistic))) yield `CSV: the statistic of ${metric}`;
      if (Number(row.n) !== valuesBySeed(arm, metric).filter((value) => value !== undefined).length)
        yield `CSV: n of ${metric}`;
      if (row.seeds !== (study.added ? "choosing" : "all")) yield `CSV: the seeds of ${metric}`;
      const isCapped = metric.startsWith("lifeDays") && arm.worlds.some((run) => run?.lifeDays?.atShelfLife);
      if (row.capped > 0 !== isCapped) yield `CSV: the cap of ${metric}`;

      const [value = Infinity] = shown.estimates[i];
      if (!isClose(value / shown.perBase, Number(row.mean))) yield `explorer: the value of ${metric}`;
      const qualifiers = ["n", "method", "statistic", "unit", "seeds", "capped", "unreached"].map((name) => row[name]);
      if (shown.qualifiers[shown.qualifierOf?.[i] ?? 0] !== qualifiers.join()) yield `explorer: the CSV of ${metric}`;
      if (isCapped && !shown.note?.includes("shelf life")) yield `explorer: the cap of ${metric}`;
      const word = { mean: /mean/i, median: /median/i, max: /longest/, pooled: /pooled/ }[row.statistic]!;
      for (const { notes, kind } of study.seeds.length > 1 ? explorer.views : []) {
        const note = notes[shown.method].join(" ");
        if (!word.test(note) || /fresh/.test(note) !== (row.seeds === "choosing"))
          yield `explorer: the note of ${kind}`;
      }
    }
  }
}

/** The outputs of the answer: its table, that table's CSV, the comparison, the JSON and the first screen. */
function* answerBreaches({ study, report, conclusion }, reached: Set<string>) {
  const decision = concludeStudy(study);
  const comparison = compareStudy(study);
  const { groups, columns } = layOutSummary(decision, comparison);
  const table = report.tables.find(({ isSummary }) => isSummary);
  const cells = groups.flatMap(({ rows }, at) =>
    rows.flatMap(({ arm }, i) =>
      columns.map((column, c) => ({ arm, column, cell: table.groups[at].rows[i].cells[c] })),
    ),
  );
  const figures = cells.filter(({ cell, column }) => cell?.value !== undefined && METRICS.includes(column.metric));
  const usual = decision.rule.method === "anytime-valid" ? "median" : "mean";
  for (const { arm, column, cell } of figures) {
    const statistic = { alarmDelayS: "max", missedAlarms: "pooled" }[column.metric] ?? usual;
    if (!isClose(cell.value / column.perBase, recompute(arm, column.metric, statistic)))
      yield `table: ${column.metric}`;
  }
  const isCapped = figures.some(({ cell }) => cell.mark?.includes("*"));
  if (isCapped !== tableCsv(table).includes("shelf life")) yield "table's CSV: the cap";
  for (const { protocol, value } of conclusion.groups.flatMap(({ protocols }) => protocols)) {
    if (value === null) continue;
    reached.add(value.seedSet);
    if ((value.seedSet === "fresh") !== (study.added !== undefined) || value.statistic !== usual)
      yield `JSON: ${protocol}`;
  }
  for (const { ratios, arm, baseline } of comparison.groups.flatMap(({ pairs }) => pairs)) {
    const estimates = comparison.groups.flatMap(({ arms }) => arms).filter((own) => [arm, baseline].includes(own.arm));
    const metric = METRICS[0];
    if (estimates.some((own) => own.estimates[metric]?.capped) && ratios[metric]) yield "a ratio of capped lifetimes";
  }
  for (const { sides, contrasts, limited = [] } of groups.length === 1 ? compareSides(decision, comparison)!.pairs : [])
    for (const { metric, values } of [...contrasts, ...limited])
      for (const [side, { protocol }] of sides.entries()) {
        const own = figures.filter(({ arm, column }) => arm.protocol === protocol && column.metric === metric);
        if (own.length === 1 && !isClose(own[0].cell.value, values[side]! * own[0].column.perBase))
          yield `comparison: ${metric}`;
      }
  const isMissed = cells.some(({ arm }) => missStatistics(arm)?.missed);
  if (isMissed) reached.add("missed");
  if (isMissed && !/miss(es)? \d/.test(answerText(report).replace(/\s+/g, " "))) yield "first screen: a missed alarm";
}

const studyOf = (kind: keyof typeof KINDS, more: readonly string[]) => {
  const { set = [], ...options } = KINDS[kind] as { set?: readonly string[] };
  return sweep({ text: SITE }, { workers: 1, seeds: 3, ...options, set: [...set, ...more] });
};

describe("the outputs of a figure", () => {
  it("agree, and name its seeds, statistic and cap, in every kind of study", async () => {
    const reached = new Set<string>();
    for (const kind of Object.keys(KINDS) as (keyof typeof KINDS)[])
      await fc.assert(
        fc.asyncProperty(
          fc.nat(1000),
          fc.constantFrom("cr2032", "ls14500"),
          fc.constantFrom(1, 4),
          async (seed, battery, deadband) => {
            const filters = [`protocols.resonance.threshold=${deadband} °C`];
            const result = await studyOf(kind, [`seed=${seed}`, `battery=${battery}`, ...filters]);
            expect([...new Set([...gridBreaches(result, reached), ...answerBreaches(result, reached)])], kind).toEqual(
              [],
            );
          },
        ),
        { numRuns: 3, endOnFailure: true, examples: [[1, "ls14500", 4]] },
      );
    const cases = ["mean", "median", "max", "pooled", "all", "choosing", "fresh", "capped", "missed"];
    expect(cases.filter((name) => !reached.has(name))).toEqual([]);
  }, 600_000);

  it("break the law if a CSV names another statistic, cap or seeds", async () => {
    const result = await studyOf("fixed seeds", ["battery=ls14500"]);
    for (const wrong of [{ statistic: "mean" }, { capped: "0" }, { seeds: "fresh" }, { n: "2" }])
      expect([...gridBreaches(result, new Set(), (row) => ({ ...row, ...wrong }))], JSON.stringify(wrong)).not.toEqual(
        [],
      );
  });
});
