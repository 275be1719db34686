/** Figures for papers: `report --chart`, and the figure formats of `--metric`. */

import { join } from "node:path";
import * as Effect from "effect/Effect";
import { shellCommand } from "../../models/base/shell-command.ts";
import { titleLine } from "../../reports/answer/answer.ts";
import { type Picture, writeCaption } from "../../reports/figure/picture.ts";
import type { FigureFormat } from "../features/plot/index.ts";
import { attempt, type Failure, toFailure, wrongInput } from "./failure.ts";
import { print, printToStderr } from "./terminal.ts";

/** Treats a table or figure that cannot be made as bad input. */
export const toPlotFailure = (error: unknown): Failure =>
  error instanceof Error && error.name === "PlotError" ? wrongInput(error.message) : toFailure(error);

interface PaperFigure {
  readonly picture: Picture;
  /** The results that it is of, for its caption. */
  readonly source: string;
  /** Those that concern only this figure. */
  readonly warnings?: readonly string[];
  /** Whether the results have further warnings, which are not repeated. */
  readonly hasOtherWarnings: boolean;
}

/** Writes a figure into a result folder. Its path goes to stdout, for scripts; caption, notes and warnings go to stderr. */
export const printFigure = Effect.fnUntraced(function* (folder: string, figure: PaperFigure, format: FigureFormat) {
  const { picture, source, hasOtherWarnings } = figure;
  const { isSweep, writeFigure } = yield* Effect.promise(() => import("../features/plot/index.ts"));
  const { path, warnings } = yield* attempt(
    () => writeFigure(folder, picture, format, isSweep(folder) ? "sweep" : "run"),
    toPlotFailure,
  );
  const { sentences, notes } = writeCaption(picture, source);
  yield* printToStderr(
    `Caption: ${sentences.join(" ")}`,
    ...notes.map((note) => `Note: ${note}`),
    ...[...(figure.warnings ?? []), ...warnings].map((warning) => `Warning: ${warning}`),
    ...(hasOtherWarnings
      ? [`The results have warnings: ${shellCommand("npx resonance report", folder, "--full")}`]
      : []),
  );
  yield* print(`${join(folder, path)}\n`);
});

/** Writes a chart of a folder's page as a figure. */
export const printChart = Effect.fnUntraced(function* (folder: string, name: string, format: FigureFormat) {
  const { isSweep } = yield* Effect.promise(() => import("../features/plot/index.ts"));
  const figure = yield* attempt(() => (isSweep(folder) ? findSweepChart : findRunChart)(folder, name), toPlotFailure);
  yield* printFigure(folder, figure, format);
});

async function findRunChart(folder: string, name: string): Promise<PaperFigure> {
  const { openResults } = await import("../run/store/open-results.ts");
  const { listRunPictures } = await import("../features/run/page-files.ts");
  const { runAnswer } = await import("../features/answer/index.ts");
  const { pickPicture } = await import("../features/plot/index.ts");
  const run = await openResults(folder);
  const answer = runAnswer(run.result);
  return {
    picture: pickPicture(await listRunPictures(run), name),
    source: titleLine(answer),
    hasOtherWarnings: answer.warnings.length > 0,
  };
}

async function findSweepChart(folder: string, name: string): Promise<PaperFigure> {
  const { loadStudy, pickPicture } = await import("../features/plot/index.ts");
  const { buildStudyReport } = await import("../features/sweep/study-report.ts");
  const { EXAMPLE_PREFIX, listStudyPictures } = await import("../views/study/pictures.ts");
  const { answer, view } = await buildStudyReport(folder, await loadStudy(folder));
  const picture = pickPicture(listStudyPictures(view), name);
  const { title, warnings } = answer;
  const example = picture.name.startsWith(EXAMPLE_PREFIX) ? view.example : undefined;
  // The last fact is the seeds. The example run has only one, and the note of a figure counts those that it uses.
  const countsSeeds = "spec" in picture && name !== "answer";
  const facts = example || countsSeeds ? answer.facts.slice(0, -1) : answer.facts;
  const ofExample = example ? [example.factors, example.settings, `seed ${example.seed}`].filter(Boolean) : [];
  return {
    picture: { ...picture, name },
    source: titleLine({ title, facts: [...facts, ...ofExample] }),
    hasOtherWarnings: warnings.length > 0,
  };
}
