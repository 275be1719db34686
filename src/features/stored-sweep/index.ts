/** Reads the study, cells and input files of a sweep folder, and describes a plan for storing. */
export { copyFileHashes, differingFiles, InputFiles } from "./input-files.ts";
export { readStoredCell } from "./stored-cell.ts";
export { loadStoredStudy, locateOriginalScenario, openResults } from "./stored-study.ts";
export { buildStudyHeader, loadStudyHeader, saveStudyHeader } from "./study-header.ts";
