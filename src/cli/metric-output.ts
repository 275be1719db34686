/** `--metric`, `--by`, `--facet` and `--format`: tables and figures for `report` and `sweep`. */
import { join } from "node:path";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import type { PlotRequest } from "../features/plot/index.ts";
import type { StudyRequest } from "../features/sweep/study-plan.ts";
import { attempt, type Failure, toFailure, wrongInput } from "./failure.ts";
import { type FlagValues, listFlag, optional, textFlag } from "./flags.ts";
import { jsonText, print, printToStderr, terminalStyle } from "./terminal.ts";

const TABLE_FORMATS = ["table", "markdown", "latex"] as const;
const FIGURE_FORMATS = ["svg", "png", "pdf", "vega-lite"] as const;
const FORMATS = [...TABLE_FORMATS, "csv", ...FIGURE_FORMATS] as const;
type Format = (typeof FORMATS)[number];

export const outputFlags = {
  metric: textFlag(
    "metric",
    "metric",
    "Show one metric, by its heading or path: pdr, lifetime, latencyS.p99, missedAlarms",
  ),
  by: textFlag("by", "path", "The swept parameter on the x axis (default: the first numeric one)"),
  facet: listFlag("facet", "path", "A swept parameter with a panel for each value (default: all but the x axis)"),
  format: optional(
    Flag.Literals("format", FORMATS),
    "Tables and CSV go to stdout, figures into the folder's figures/; without --metric, the comparison table",
  ),
};

/** One metric in any format, or the comparison table. */
export type MetricOutput =
  | { readonly plot: PlotRequest; readonly format: Format }
  | { readonly plot: undefined; readonly format: (typeof TABLE_FORMATS)[number] | "csv" };

/** Whether a format is written to a file. */
export function isFigure(format: Format): format is (typeof FIGURE_FORMATS)[number] {
  return FIGURE_FORMATS.some((one) => one === format);
}

/** The requested output; `undefined` if no flag is given. */
export function parseOutputFlags(
  flags: FlagValues<typeof outputFlags>,
): Effect.Effect<MetricOutput | undefined, Failure> {
  const { metric, by, facet, format } = flags;
  if (metric !== undefined) return Effect.succeed({ plot: { metric, by, facets: facet }, format: format ?? "table" });
  const needsMetric = (flag: string) =>
    Effect.fail(wrongInput(`${flag} needs a metric: add --metric deliveryRatio, for example.`));
  if (by !== undefined || facet.length > 0) return needsMetric(by === undefined ? "--facet" : "--by");
  if (format !== undefined && isFigure(format)) return needsMetric(`--format ${format}`);
  return Effect.succeed(format && { plot: undefined, format });
}

const toPlotFailure = (error: unknown): Failure =>
  error instanceof Error && error.name === "PlotError" ? wrongInput(error.message) : toFailure(error);

/** Checks the metric and the parameters against a sweep's plan, before anything is simulated. */
export function checkOutput(request: StudyRequest, { plot }: MetricOutput): Effect.Effect<void, Failure> {
  if (plot === undefined) return Effect.void;
  return attempt(async () => {
    const { planStudy } = await import("../features/sweep/study-plan.ts");
    const { chooseLayout } = await import("../features/plot/index.ts");
    chooseLayout(planStudy(request).varied.axes, plot);
  }, toPlotFailure);
}

/** Prints a table of the results in a folder, or writes a figure there and prints its path. Outliers go to stderr. */
export const printOutput = Effect.fnUntraced(function* (
  folder: string,
  { plot: request, format }: MetricOutput,
  isJson = false,
) {
  const plots = yield* Effect.promise(() => import("../features/plot/index.ts"));
  const { comparisonAnswer, outlierCommands } = yield* Effect.promise(() => import("../features/compare/index.ts"));
  const metric = yield* attempt(async () => request && plots.resolveMetric(request.metric), toPlotFailure);
  const study = yield* attempt(() => plots.loadStudy(folder, metric));
  const terminal = yield* terminalStyle;
  const { text, warnings } = yield* attempt(async () => {
    const plot = request && plots.buildPlot(study, request);
    const answer = plot === undefined ? comparisonAnswer(study) : plots.plotAnswer(plot);
    if (format === "csv") {
      const { formatCsv } = await import("../../reports/csv.ts");
      const { compareStudy } = await import("../study/comparison.ts");
      const metrics = metric === undefined ? compareStudy(study).metrics : [metric];
      return { text: formatCsv(plots.metricsCsv(study, metrics)), warnings: answer.warnings };
    }
    if (isFigure(format))
      return { text: `${join(folder, await plots.writeFigure(folder, plot!, format))}\n`, warnings: answer.warnings };
    const { answerLatex } = await import("../../reports/answer/latex.ts");
    const { answerMarkdown } = await import("../../reports/answer/markdown.ts");
    const { answerText } = await import("../../reports/answer/terminal.ts");
    if (isJson) return { text: jsonText(answer), warnings: [] };
    const render = format === "latex" ? answerLatex : format === "markdown" ? answerMarkdown : undefined;
    return { text: render?.(answer) ?? answerText(answer, { ...terminal, isFull: true }), warnings: [] };
  }, toPlotFailure);
  yield* printToStderr(...warnings.map((warning) => `Warning: ${warning}`));
  yield* print(text);
  if (metric === undefined) return;
  const outliers = yield* attempt(async () => {
    const { runCommandsIn } = await import("../features/sweep/study-report.ts");
    return outlierCommands(study, [metric], runCommandsIn(folder));
  });
  yield* printToStderr(...outliers.map(({ purpose, command }) => `Outlier ${purpose}: ${command}`));
});
