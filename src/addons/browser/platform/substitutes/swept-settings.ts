/** Stubs for report pages: their scenario has neither `sweep` nor `find`, and they neither search nor test conditions. */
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
export const factorHeadline = (): readonly string[] => [];
export const settingHeadline = factorHeadline;
export const buildSuppressionMap = (): undefined => undefined;
export const singleValueOverrides = (set: readonly string[]): readonly string[] => set;
export const faultLabels = (): undefined => undefined;
export const chooseMatchTarget = (): undefined => undefined;
export const writtenConditions = (): readonly never[] => [];
export const checkConditions = writtenConditions;
export const droppedSettingWarnings = writtenConditions;

function needsSweep(): never {
  throw new Error("A report page cannot sweep a setting.");
}

export {
  needsSweep as keyWords,
  needsSweep as matchCurves,
  needsSweep as matchedEntrants,
  needsSweep as toChanges,
  needsSweep as valueLabels,
};
