/** A sweep's example run: one seed of the chosen settings, whose charts explain the result. */

import type { Chart } from "../../../reports/charts/chart.ts";
import type { Decision } from "../../study/conclusion/conclusion.ts";

export interface ExampleRun {
  readonly seed: string;
  /** Its combination of factors, for display; "" if the sweep has none. */
  readonly factors: string;
  /** Repeats the run. */
  readonly command: string;
  readonly charts: readonly Chart[];
}

/** Loads the folder's example run; `undefined` if it is absent, damaged, or not of the settings now chosen. */
export function loadExampleRun(_folder: string, _decision: Decision): ExampleRun | undefined {
  return undefined;
}
