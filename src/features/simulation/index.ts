/** Opens a scenario, result folder or checkpoint, and simulates it with progress reports. */
export {
  ignoredSectionNotes,
  type OpenedRun,
  openPart,
  openRun,
  openToComplete,
  type RunPart,
  runFileTexts,
  runInputFiles,
  scenarioRun,
  scenariosOf,
  storedVersion,
  toOpenedRun,
} from "./opened-run.ts";
export {
  buildingStage,
  buildRun,
  prepareRun,
  reportWarnings,
  runPart,
  type SavedState,
  type SimulationOptions,
  type SimulationOutput,
  simulateWithProgress,
  simulation,
  throwRunError,
  toStage,
  withRunErrors,
} from "./simulation.ts";
export { type CodeSource, findCode } from "./stored-code.ts";
