/** Tables and figures of one metric: loads a result folder, and writes figures into it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { runAsStudy } from "../../study/single-run-study.ts";
import { RESULTS_FILE } from "../../study/store/store-file.ts";
import type { Study } from "../../study/study.ts";
import { loadStoredStudy } from "../stored-sweep/index.ts";

export { answerFigure } from "./answer-figure.ts";
export { type FigureFormat, pickPicture, writeFigure } from "./figure-file.ts";
export { chooseLayout, PlotError, parseTarget } from "./layout.ts";
export type { NodeSource } from "./node-plot.ts";
export {
  buildNodeOutput,
  buildOutput,
  checkOutputRequest,
  nodeGrouping,
  OTHER_RUN_REMEDY,
  type OutputRequest,
  requestedMetrics,
  type StudyOutput,
} from "./output.ts";
export { axisPaths, buildPlot, figureNote, figurePositions, LINES_MAX, lineColours, pickParameters } from "./plot.ts";
export { findIneligibleIds, INELIGIBLE, marksKey, remarksNote } from "./point-marks.ts";
export { errorFigures, ratioFigures } from "./ratio-figures.ts";
export { compareWithCurves } from "./reference-comparison.ts";
export { runSurvivalPicture } from "./run-survival.ts";
export { searchFigure } from "./search-figure.ts";
export { buildSurvivalPlot, survivalPageFigure } from "./survival-plot.ts";
export { curvesFigure } from "./sweep-curves.ts";

/** Whether a folder holds a sweep rather than one run. */
export const isSweep = (folder: string): boolean => existsSync(join(folder, RESULTS_FILE));

/**
 * Loads the study from a sweep's or run's folder.
 * @param metrics paths of metrics that the study must include
 * @throws {SweepStoreError | StoreError} if results are missing or damaged
 */
export async function loadStudy(folder: string, metrics: readonly string[] = []): Promise<Study> {
  if (isSweep(folder)) return await loadStoredStudy(folder, metrics);
  const { openResults } = await import("../../run/store/open-results.ts");
  return runAsStudy((await openResults(folder)).result);
}
export { BY_COLUMNS, ESTIMATE_COLUMNS, qualifierCells, unitOf } from "../../views/estimate-cells.ts";
