/** Reads the study and the cells of a sweep folder. */
export { readStoredCell } from "./stored-cell.ts";
export { loadStoredStudy, locateOriginalScenario, openResults, scenarioArgument } from "./stored-study.ts";
