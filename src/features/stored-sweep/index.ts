/** Reads the study and the cells of a sweep folder. */
export { restoreAdvice, resumeAdvice } from "./resume-advice.ts";
export { readStoredCell } from "./stored-cell.ts";
export { loadStoredSettings } from "./stored-settings.ts";
export {
  hasNodeColumn,
  loadCopies,
  loadCurrentRuns,
  loadSensorLogs,
  loadStoredStudy,
  locateOriginalScenario,
  openResults,
} from "./stored-study.ts";
