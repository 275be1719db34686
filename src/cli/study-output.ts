/** Prints a study's conclusion and writes its page, for `sweep`, `merge` and `report`. */

import * as Effect from "effect/Effect";
import { type Answer, withImplied } from "../../reports/answer/answer.ts";
import type { StudyOutput } from "../features/plot/index.ts";
import type { StudyReport } from "../features/sweep/study-report.ts";
import type { StudyPageOptions } from "../features/sweep/write-page.ts";
import type { Study } from "../study/study.ts";
import { attempt, EXIT, Failure, toFailure } from "./failure.ts";
import { jsonText, print, printNote, printToStderr, terminalStyle } from "./terminal.ts";

/** Analyses a study's results. */
export function analyseStudy(folder: string, study: Study): Effect.Effect<StudyReport, Failure> {
  return attempt(async () => (await import("../features/sweep/study-report.ts")).buildStudyReport(folder, study));
}

/** Writes the page of a study into its folder. */
export function writeReportPage(
  folder: string,
  report: StudyReport,
  options?: StudyPageOptions,
): Effect.Effect<void, Failure> {
  return Effect.tryPromise({
    try: async () =>
      (await import("../features/sweep/write-page.ts")).writeStudyPage(folder, report, {
        ...options,
        onNote: printNote,
      }),
    catch: (error) =>
      error instanceof Error && error.name === "FolderError"
        ? new Failure({ sentences: [error.message], exitCode: EXIT.notWritten })
        : toFailure(error),
  });
}

/** Prints the comparison table and its conclusion. The table of faults is a detail, unless it was asked for. */
export const printConclusion = (
  { answer, view, trialCommand }: StudyReport,
  { isFull = false, withFaults = false } = {},
): Effect.Effect<void, Failure> =>
  Effect.gen(function* () {
    const { answerText } = yield* Effect.promise(() => import("../../reports/answer/terminal.ts"));
    const { renderFaultTable } = yield* Effect.promise(() => import("../views/faults/fault-table.ts"));
    const style = yield* terminalStyle;
    const appendix = isFull || withFaults ? renderFaultTable(view.broken, { isFull }) : "";
    yield* print(answerText(answer, { ...style, isFull, appendix }));
    if (trialCommand !== undefined) yield* printToStderr(`Changes: ${trialCommand}`);
  });

/** Prints a study's result as JSON. @param output of `--at`, which replaces the report and the comparison at equal error */
export const printStudyJson = Effect.fnUntraced(function* (report: StudyReport, study: Study, output?: StudyOutput) {
  const { toStudyResult } = yield* Effect.promise(() => import("../features/sweep/study-report.ts"));
  yield* print(
    jsonText({ ...toStudyResult(report, study), ...(output && { at: output.at, report: withImplied(output.answer) }) }),
  );
});

/** Prints the short form to stderr, where stdout has a path that scripts read. */
export const printSummaryAside = Effect.fnUntraced(function* (answer: Answer) {
  const { answerText } = yield* Effect.promise(() => import("../../reports/answer/terminal.ts"));
  const { width } = yield* terminalStyle;
  yield* printToStderr(...answerText(answer, { width }).trimEnd().split("\n"));
});

/** Prints all tables and details of a sweep's or run's folder. */
export const printStoredResults = Effect.fnUntraced(function* (folder: string) {
  const { isSweep, loadStudy } = yield* Effect.promise(() => import("../features/plot/index.ts"));
  if (isSweep(folder)) {
    const study = yield* attempt(() => loadStudy(folder));
    return yield* printConclusion(yield* analyseStudy(folder, study), { isFull: true });
  }
  const { result } = yield* attempt(async () => (await import("../run/store/open-results.ts")).openResults(folder));
  const { renderTable } = yield* Effect.promise(() => import("../features/answer/index.ts"));
  yield* print(renderTable(result, yield* terminalStyle));
});
