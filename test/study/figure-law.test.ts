// Every output of a figure has the same value on the same seeds, and names its seeds, its statistic and its cap.

import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { medianOf } from "../../models/base/median.ts";
import { meanOf, sumOf } from "../../models/base/sums.ts";
import { toShortForm } from "../../reports/answer/short-form.ts";
import { answerText } from "../../reports/answer/terminal.ts";
import { formatCsv } from "../../reports/csv.ts";
import { layOutSummary } from "../../src/features/answer/summary.ts";
import { summaryCsv } from "../../src/features/answer/summary-csv.ts";
import { buildExplorer } from "../../src/features/explorer/index.ts";
import { chooseAnswerFigure } from "../../src/features/plot/answer-figure.ts";
import { buildOutput } from "../../src/features/plot/output.ts";
import { sweepCurves } from "../../src/features/plot/sweep-curves.ts";
import { sweep } from "../../src/index.ts";
import { countRunMisses } from "../../src/run/metrics/miss-count.ts";
import { compareStudy } from "../../src/study/comparison.ts";
import { concludeStudy, withPooledSeeds } from "../../src/study/conclusion/index.ts";
import { estimateMetric, valuesBySeed } from "../../src/study/estimate.ts";
import { missStatistics } from "../../src/study/missed-alarms.ts";
import { compareSides } from "../../src/study/versus/versus.ts";
import { mqttMetrics } from "../reports/sample.ts";
import { axisOf, madeStudy } from "../support/studies.ts";
import { sweepHere } from "../support/threads-here.ts";
import { resultOf } from "./conclusion/made-sweep.ts";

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

const STATISTICS = { mean: meanOf, median: medianOf, max: (all: number[]) => Math.max(...all) };

/** A figure from its seeds alone, by the name of its statistic. */
function recompute(arm, metric: string, statistic: string): number {
  if (statistic === "pooled") {
    const counts = arm.worlds.flatMap((run) => (run && countRunMisses(run)) ?? []);
    return sumOf(counts.map(({ missed }) => missed)) / sumOf(counts.map(({ total }) => total));
  }
  const values = valuesBySeed(arm, metric).filter((value) => value !== undefined);
  return STATISTICS[statistic](values);
}

/** The outputs of the grid: the CSV, the explorer and its notes. @param alter changes each row of the CSV, for the law's broken twin */
function* gridBreaches({ study }, reached: Set<string>, alter = (row) => row) {
  const { arms } = withPooledSeeds(study);
  const explorer = buildExplorer(study, { folder: "", cells: new Map() })!;
  for (const metric of METRICS) {
    const shown = explorer.metrics.find(({ path }) => path === metric);
    if (shown === undefined) continue;
    const output = buildOutput(study, { metric, facets: [] });
    const rows = csvRows(formatCsv(output.csv())).map(alter);
    if (/fresh/.test(output.answer.method) !== (study.added !== undefined)) yield `text: the seeds of ${metric}`;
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

/** The outputs of the answer: its tables and charts, the comparison, the JSON and the first screen. */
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
  const capped = figures.filter(({ cell }) => cell.mark?.includes("*"));
  if (capped.some(({ cell }) => cell.low === cell.high && cell.low !== undefined)) yield "table: the interval of a cap";
  for (const { groups } of report.versus?.tables ?? [])
    for (const { id, cells } of groups[0].rows.filter(({ id }) => id === METRICS[0] && table.groups.length === 1))
      if (cells.some((cell) => cell?.includes("*")) !== capped.length > 0) yield `head to head: the cap of ${id}`;
  if (study.seeds.length > 1 && !report.footer.toLowerCase().includes(usual)) yield "footer: the statistic";
  const curves = sweepCurves(withPooledSeeds(study));
  const ofGrid = [
    ...report.tables.filter(({ id }) => ["comparison", "more"].includes(id)).map(({ notes }) => notes.join()),
    curves?.note ?? [],
  ].flat();
  if (ofGrid.some((note) => /fresh/.test(note) !== (study.added !== undefined))) yield "grid: the seeds";
  const chart = chooseAnswerFigure(decision);
  const isMixed = new Set(chart?.marks.map(({ seedSet }) => seedSet)).size > 1;
  if (isMixed) reached.add("mixed chart");
  if (isMixed !== /fresh/.test(chart?.note)) yield "main chart: the seeds";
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

/** The CSV that a page offers. @param alter changes each of its rows, for the law's broken twin */
function* summaryBreaches({ study, report, conclusion }, reached: Set<string>, alter = (row) => row) {
  const decision = concludeStudy(study);
  const rows = csvRows(summaryCsv(decision, report)!).map(alter);
  const words = rows.flatMap(({ metric, note }) => (metric === "conclusion" ? note : [])).join(" ");
  if ([...report.headline, ...report.reason].some((line) => !words.includes(line))) yield "summary: the conclusion";
  if (!words.includes(toShortForm(report).footnote)) yield "summary: the footnote";
  for (const { factors, rows: shown } of layOutSummary(decision, compareStudy(study)).groups) {
    const isHere = (row) => Object.entries(factors).every(([path, value]) => row[path] === value);
    const concluded = conclusion.groups.find((group) => JSON.stringify(group.factors) === JSON.stringify(factors));
    for (const { arm } of shown) {
      const own = rows.filter((row) => row.protocol === arm.protocol && isHere(row));
      for (const row of own.filter(({ metric, mean }) => METRICS.includes(metric) && mean !== "")) {
        const { metric, statistic, baseline } = row;
        const values = valuesBySeed(arm, metric);
        if (row.seeds !== (study.added ? "fresh" : "all")) yield `summary: the seeds of ${metric}`;
        if (baseline !== "") {
          reached.add("ratio");
          const others = valuesBySeed(shown.find((other) => other.arm.protocol === baseline)!.arm, metric);
          const logs = values.map((value, seed) => Math.log(value / others[seed])).filter(Number.isFinite);
          if (!isClose(Number(row.mean), Math.exp(STATISTICS[statistic](logs)))) yield `summary: a ratio of ${metric}`;
          continue;
        }
        if (!isClose(Number(row.mean), recompute(arm, metric, statistic))) yield `summary: the statistic of ${metric}`;
        if (Number(row.n) !== values.filter((value) => value !== undefined).length) yield `summary: n of ${metric}`;
        const isCapped = metric.startsWith("lifeDays") && arm.worlds.some((run) => run?.lifeDays?.atShelfLife);
        if (row.capped > 0 !== isCapped) yield `summary: the cap of ${metric}`;
        const fresh = study.added?.confirmed.find(({ protocol }) => protocol === arm.protocol);
        if (fresh && Number(row.cell) !== fresh.cell) yield "summary: the cell";
        if (!decision.isAsked || decision.rule.asksOnlyLimits) continue;
        reached.add(row.outcome);
        const isFirst = concluded.protocols[0].protocol === arm.protocol;
        const isLeading = ["winner", "tie"].includes(concluded.outcome);
        if (isFirst && isLeading ? row.outcome !== concluded.outcome : row.outcome === "winner")
          yield "summary: the outcome";
      }
    }
  }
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
            const breaches = [gridBreaches, answerBreaches, summaryBreaches].flatMap((law) => [
              ...law(result, reached),
            ]);
            expect([...new Set(breaches)], kind).toEqual([]);
          },
        ),
        { numRuns: 3, endOnFailure: true, examples: [[1, "ls14500", 4]] },
      );
    const cases = ["mean", "median", "max", "pooled", "all", "choosing", "fresh", "capped", "missed"];
    cases.push("ratio", "tie", "mixed chart");
    expect(cases.filter((name) => !reached.has(name))).toEqual([]);
  }, 600_000);

  it("break the law if a CSV names another statistic, cap or seeds", async () => {
    const result = await studyOf("fixed seeds", ["battery=ls14500"]);
    const common = [{ statistic: "max" }, { capped: "0" }, { seeds: "fresh" }, { n: "2" }];
    const twins = [
      [gridBreaches, [...common, { statistic: "mean" }]],
      [summaryBreaches, [...common, { note: "" }]],
    ] as const;
    for (const [law, wrongs] of twins)
      for (const wrong of wrongs)
        expect([...law(result, new Set(), (row) => ({ ...row, ...wrong }))], JSON.stringify(wrong)).not.toEqual([]);
  });

  it("have no interval above the shelf life", () => {
    const worlds = [3000, 3650, 3650].map((firstDead) => ({
      lifeDays: { firstDead, median: 3650, atShelfLife: true },
    }));
    const { interval, capped } = estimateMetric({ worlds }, METRICS[0], "student")!;
    expect([interval!.high, capped]).toEqual([3650, 2]);
  });

  it("name the same winner along a number, also where it is near a limit", () => {
    const seeds = ["1", "2", "3", "4", "5"];
    // With two nodes, Resonance meets the limit only on average. With four, it misses it.
    const armOf = (protocol: string, count: number) => ({
      ...{ id: `${protocol} ${count}`, protocol, kind: protocol, readsTruth: false, choices: {} },
      circumstances: { "nodes.count": count },
      worlds: seeds.map((_, seed) => ({
        ...{ ...mqttMetrics, missedEvents: 0, energyJ: (protocol === "mqtt" ? 2 : 1) + seed / 1000 },
        nrmse: protocol === "mqtt" ? 0.01 : 0.0175 * count + seed / 500,
      })),
    });
    const study = madeStudy({
      seeds,
      axes: [axisOf("nodes.count", [2, 4], false)],
      arms: [2, 4].flatMap((count) => [armOf("mqtt", count), armOf("resonance", count)]),
      verdict: { by: "energy", require: ["nrmse <= 0.04"] },
    });
    const result = resultOf(study);
    const [near, far] = result.conclusion.groups;
    expect([near.winner, near.protocols[0].limits[0].status, far.winner]).toEqual(["resonance", "borderline", "mqtt"]);
    expect(result.report.headline[0]).toMatch(/^Resonance wins .* MQTT from/);
    const rows = csvRows(summaryCsv(concludeStudy(study), result.report)!);
    const winners = rows.filter(({ limit, outcome }) => limit !== "" && outcome === "winner");
    expect(winners.map(({ name, status }) => `${name}, ${status}`)).toEqual(["Resonance, met on average", "MQTT, met"]);
  });
});
