/** Stubs for report pages: their scenario has neither `sweep` nor `find`, and they do not search. */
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
