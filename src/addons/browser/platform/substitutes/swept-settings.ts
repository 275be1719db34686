/** Stubs for report pages: their scenario has neither `sweep` nor `find`, and they neither search, select protocols nor test conditions. */
import type { SweepDefinition } from "../../../../scenario/sweep/read-sweep.ts";

export const readSweep = (): SweepDefinition => ({
  ok: true,
  axes: [],
  except: [],
  fixed: {},
  locations: {},
  notes: [],
});
export const readTune = (): undefined => undefined;
export const findOpenLadders = (): { readonly untried: readonly string[] } => ({ untried: [] });
export const isMeanWithin = (): boolean => false;
export const factorHeadline = (): readonly string[] => [];
export const settingHeadline = factorHeadline;
export const buildSuppressionMap = (): undefined => undefined;
export const singleValueOverrides = (set: readonly string[]): readonly string[] => set;
export const faultLabels = (): undefined => undefined;
export const chooseMatchTarget = (): undefined => undefined;
export const writtenConditions = (): readonly never[] => [];
export const checkConditions = writtenConditions;
export const droppedSettingWarnings = writtenConditions;
export const compileExclusions = () => (): boolean => false;
export const assignAxes = () => ({ shared: [], byProtocol: [] });
export const axisGroups = (): readonly never[][] => [[]];
export const axesOf = writtenConditions;
export const restrictToAxes = (parameters: object): object => parameters;
export const withAddedValues = <Grid>(grid: Grid): Grid => grid;
export const selectInSweep = withAddedValues;
export const [FIND_INTERVALS_MIN, FIND_SEEDS, FIND_SERIES_MAX, FIND_VALUES_MAX] = [0, 0, 0, 0];

function needsSweep(): never {
  throw new Error("A report page cannot sweep a setting.");
}

export {
  needsSweep as ascending,
  needsSweep as classifyAxis,
  needsSweep as countSeedsWithin,
  needsSweep as findSamplingMultiple,
  needsSweep as firstValues,
  needsSweep as judgeBySeeds,
  needsSweep as listOtherFactors,
  needsSweep as pathsIn,
  needsSweep as roundMiddle,
  needsSweep as keyWords,
  needsSweep as matchCurves,
  needsSweep as matchedEntrants,
  needsSweep as selectionOverrides,
  needsSweep as toChanges,
  needsSweep as valueLabels,
};
