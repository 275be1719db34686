/** A report page of a synthetic run, with charts. */

import type { PageChart } from "../../../reports/charts/chart.ts";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { summaryCsv } from "../../../src/features/answer/summary-csv.ts";
import type { RunResult } from "../../../src/run/result/result.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { buildRunCharts, whyCharts } from "../../../src/views/charts/run-charts.ts";
import { type PageInput, renderPage } from "../../../src/views/run/run-page.ts";
import { madeResult, madeTables } from "../charts/synthetic.ts";

const PROTOCOLS = ["mqtt", "deadband", "resonance"];
const made = { protocols: PROTOCOLS, nodes: 12, hasPositions: true, shown: 3, changes: 40 };

export const pageResult: RunResult = { ...madeResult(made), verdict: { by: "lifetime" } };

/** The charts of the synthetic run, with a placeholder SVG. */
export const pageCharts: readonly PageChart[] = buildRunCharts(pageResult, madeTables(made)).map((chart) => ({
  chart,
  svg: '<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg" style="x: y"><text>picture</text></svg>',
}));

export const whyIds = whyCharts(pageResult, madeTables(made)).map(({ id }) => id);

export const provenance: PageInput["provenance"] = {
  description: "Made up.",
  resolved: "title: Made up\nseed: hall-1\n",
  command: "resonance run resolved.yaml",
  scenarioSha256: "ab".repeat(32),
  node: "v24.0.0",
  files: [{ setting: "sensor.file", path: "data/readings.csv", sha256: "cd".repeat(32) }],
};

/** Renders the page of the synthetic run, with overrides. */
export function samplePage(changes: Partial<PageInput> = {}): string {
  const result = changes.result ?? pageResult;
  const answer = runAnswer(result);
  return renderPage({
    result,
    answer,
    summaryCsv: summaryCsv(concludeStudy(runAsStudy(result)), answer),
    charts: pageCharts,
    whyIds,
    provenance,
    ...changes,
  });
}
