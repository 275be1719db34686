/** `--metric`, `--by`, `--facet`, `--at` and `--format`: tables and figures for `report` and `sweep`. */

import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { diagnosticLines } from "../../models/base/diagnostics/diagnostic.ts";
import { titleLine } from "../../reports/answer/answer.ts";
import type { NodeSource, OutputRequest, StudyOutput } from "../features/plot/index.ts";
import type { StudyRequest } from "../features/sweep/study-plan.ts";
import { attempt, type Failure, wrongInput } from "./failure.ts";
import { printFigure, toPlotFailure } from "./figure-output.ts";
import { type FlagValues, listFlag, optional, textFlag } from "./flags.ts";
import { analyseStudy } from "./study-output.ts";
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
  by: textFlag(
    "by",
    "path",
    "The x axis: a swept parameter (default: the first numeric one), a metric such as rmse, node or hops for the nodes of one run, or time with --metric alive",
  ),
  facet: listFlag(
    "facet",
    "path",
    "A swept parameter with a panel for each value (default: all but the x axis); none: one panel",
  ),
  at: textFlag(
    "at",
    "metric=value",
    "Compare the protocols at one value of a metric, e.g. rmse=0.5, by interpolating each seed's curve",
  ),
  format: optional(
    Flag.Literals("format", FORMATS),
    "Tables and CSV go to stdout, figures into the folder's figures/, with the caption on stderr; without --metric, the comparison table",
  ),
};

/** A table or figure, and its format. */
export interface MetricOutput {
  readonly request: OutputRequest;
  readonly format: Format;
  /** Whether a table has its details. `--at` alone ends on its answer instead. */
  readonly isFull: boolean;
}

/** Whether a format is written to a file. */
export function isFigure(format: Format): format is (typeof FIGURE_FORMATS)[number] {
  return FIGURE_FORMATS.some((known) => known === format);
}

/** The requested output; `undefined` if no flag is given. */
export function parseOutputFlags(
  flags: FlagValues<typeof outputFlags>,
): Effect.Effect<MetricOutput | undefined, Failure> {
  const { metric, by, facet, at, format } = flags;
  const plotFlag =
    by !== undefined ? "--by" : facet.length > 0 ? "--facet" : format && isFigure(format) && `--format ${format}`;
  if (plotFlag && at !== undefined)
    return Effect.fail(
      wrongInput(`--at gives a table, so ${plotFlag} does not apply. For curves, use --metric lifetime --by rmse.`),
    );
  const isNodeTable = (by === "node" || by === "hops") && !(format && isFigure(format));
  if (plotFlag && metric === undefined && !isNodeTable)
    return Effect.fail(wrongInput(`${plotFlag} needs a metric for the y axis: add --metric lifetime, for example.`));
  if ((metric ?? by ?? at ?? format) === undefined) return Effect.succeed(undefined);
  return Effect.succeed({
    request: { metric, by, facets: facet, at },
    format: format ?? "table",
    isFull: at === undefined || (format ?? metric) !== undefined,
  });
}

/** Checks the metric and the parameters against a sweep's plan, before anything is simulated. */
export function checkOutput(study: StudyRequest, { request }: MetricOutput): Effect.Effect<void, Failure> {
  return attempt(async () => {
    const { planStudy } = await import("../features/sweep/study-plan.ts");
    const { checkOutputRequest } = await import("../features/plot/index.ts");
    checkOutputRequest(planStudy({ ...study, flip: false }).varied.axes, request);
  }, toPlotFailure);
}

/** Loads the results in a folder, and builds the requested output. */
export const loadOutput = Effect.fnUntraced(function* (folder: string, request: OutputRequest) {
  const plots = yield* Effect.promise(() => import("../features/plot/index.ts"));
  const metrics = yield* attempt(async () => plots.requestedMetrics(request), toPlotFailure);
  const by = plots.nodeGrouping(request);
  if (by !== undefined) {
    const build = async () => plots.buildNodeOutput(await loadNodeSource(folder), by, request.metric);
    return { study: undefined, metrics, output: yield* attempt(build, toPlotFailure) };
  }
  if (request.by === "hops")
    yield* printToStderr(
      `The table of nodes has no ${request.facets.length > 0 ? "panels" : request.metric}, so this shows each whole network against its median hop count, as --by hops.p50 does.`,
    );
  const { withAdvisedStatistic } = yield* Effect.promise(() => import("../features/sweep/advice-file.ts"));
  const study = yield* attempt(async () => withAdvisedStatistic(folder, await plots.loadStudy(folder, metrics)));
  const output: StudyOutput = yield* attempt(async () => plots.buildOutput(study, request), toPlotFailure);
  return { study, metrics, output };
});

/** Loads a folder's run, or its sweep's example run. */
async function loadNodeSource(folder: string): Promise<NodeSource> {
  const { isSweep, loadStudy, OTHER_RUN_REMEDY, PlotError } = await import("../features/plot/index.ts");
  if (!isSweep(folder)) return await (await import("../run/store/open-results.ts")).openResults(folder);
  const { concludeStudy } = await import("../study/conclusion/index.ts");
  const { readExampleRun } = await import("../features/sweep/example-run.ts");
  const study = await loadStudy(folder);
  const decision = concludeStudy(study, { isSpent: true });
  let example: ReturnType<typeof readExampleRun>;
  try {
    example = readExampleRun(folder, decision);
  } catch (error) {
    throw new PlotError((await import("../features/sweep/example-file.ts")).unreadExampleWarning(error).text);
  }
  if (example === undefined)
    throw new PlotError(
      `A sweep has results by node only for its example run, which ${folder} lacks: repeat the sweep, without --at or --shard. ${OTHER_RUN_REMEDY}`,
    );
  const { plan, stored } = example;
  const facts = [`example run with ${plan.settings}`, plan.factors].filter(Boolean);
  return { ...stored, sweep: { study, facts } };
}

/**
 * Prints a table of the results in a folder, or writes a figure there. Outliers go to stderr.
 * @param printed the warnings that the command has printed already
 */
export const printOutput = Effect.fnUntraced(function* (
  folder: string,
  { request, format, isFull }: MetricOutput,
  isJson = false,
  printed: readonly string[] = [],
) {
  const { study, metrics, output } = yield* loadOutput(folder, request);
  const { answer } = output;
  if (isFigure(format)) {
    const figure = yield* attempt(async () => output.figure!(), toPlotFailure);
    // The last fact is the seeds, which the figure's note counts.
    const source = titleLine({ ...answer, facts: answer.facts.slice(0, -1) });
    const ofResults = new Set(study?.diagnostics.map(({ code }) => code));
    const own = diagnosticLines(
      (answer.diagnostics ?? []).filter(({ code }) => !ofResults.has(code)),
      "warning",
    );
    const warnings = own.filter((warning) => !printed.includes(warning));
    const hasOtherWarnings = printed.length === 0 && answer.warnings.length > own.length;
    const picture = { ...figure, title: answer.tables[0].caption };
    yield* printFigure(folder, { picture, source, warnings, hasOtherWarnings }, format);
  } else if (format === "markdown" && study?.code && (request.metric ?? request.at) === undefined) {
    // Only a sweep has a code. Its reason, expectations and reference curves need the rest of its folder.
    yield* printTable({ ...output, answer: (yield* analyseStudy(folder, study)).answer }, format, isJson, isFull);
  } else yield* printTable(output, format, isJson, isFull);
  if (request.metric === undefined || study === undefined) return;
  const outliers = yield* attempt(async () => {
    const { outlierCommands } = await import("../features/answer/index.ts");
    const { runCommandsIn } = await import("../features/sweep/study-report.ts");
    return outlierCommands(study, metrics.slice(0, 1), runCommandsIn(folder));
  });
  yield* printToStderr(...outliers.map(({ purpose, command }) => `Outlier ${purpose}: ${command}`));
});

const printTable = Effect.fnUntraced(function* (output: StudyOutput, format: Format, isJson: boolean, isFull: boolean) {
  const { answer, at, conclusion } = output;
  const terminal = yield* terminalStyle;
  const { text, warnings } = yield* attempt(async () => {
    if (format === "csv") {
      const { formatCsv } = await import("../../reports/csv.ts");
      return { text: formatCsv(output.csv()), warnings: answer.warnings };
    }
    const { answerLatex } = await import("../../reports/answer/latex.ts");
    const { answerMarkdown } = await import("../../reports/answer/markdown.ts");
    const { answerText } = await import("../../reports/answer/terminal.ts");
    if (isJson) return { text: jsonText({ ...answer, ...(at && { at, conclusion }) }), warnings: [] };
    // In LaTeX, warnings are only comments.
    if (format === "latex") return { text: answerLatex(answer), warnings: answer.warnings };
    const text =
      format === "markdown"
        ? answerMarkdown(answer)
        : answerText(answer, { ...terminal, isFull: isFull || answer.footer === undefined });
    return { text, warnings: [] };
  }, toPlotFailure);
  yield* printToStderr(...warnings.map((warning) => `Warning: ${warning}`));
  yield* print(text);
});
