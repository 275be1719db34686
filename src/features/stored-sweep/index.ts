/** Reads the study and the cells of a sweep folder. */
export { readStoredCell } from "./stored-cell.ts";
export { loadCopies, loadStoredStudy, locateOriginalScenario, openResults, scenarioArgument } from "./stored-study.ts";
