/** What the analyses of the add-on `studies` contribute to a study's page, answer and JSON output. */
import type { CsvTable } from "../../../reports/csv.ts";
import type { StudyChart } from "../../../reports/page/data-figure.ts";
import type { Html } from "../../../reports/page/html.ts";
import type { Side } from "../../study/conclusion/candidates.ts";
import type { Decision } from "../../study/conclusion/conclusion.ts";
import type { Finding } from "../../study/conclusion/finding.ts";
import type { SilenceMap } from "../../study/conclusion/suppression-map.ts";
import type { FlipRange, Study, SweptValue } from "../../study/study.ts";
import type { SettingNames } from "./setting-names.ts";

/** The side with the lower cost; `equal` within the margin; `none` if neither meets the reliability target. */
export type Winner = Side | "equal" | "none";

/**
 * `turns`: at some value another side wins; `ends`: at some value neither side wins; `may`: one of these is likely but not certain; `open`:
 * no value seems to change the result, but that is not certain; `holds`: certainly none does.
 */
export type RangeEffect = "turns" | "ends" | "may" | "open" | "holds";

export interface SensitivityText {
  /** Whether anything changes the result. */
  readonly headline: string;
  /** One for each setting that changes it or may, the nearest value first. */
  readonly turning: readonly string[];
  /** A sentence or two on the settings that do not change it. */
  readonly others: readonly string[];
  /** A note on the method; "" if there is no result. */
  readonly confidence: string;
}

/** The sensitivity analysis as plain data. */
export interface SensitivityData extends SensitivityText {
  readonly winner: Winner | undefined;
  readonly isCertain: boolean;
  readonly comparisons: number;
  readonly ranges: (Pick<FlipRange, "name" | "source" | "isOrdered" | "own"> & {
    readonly turn: RangeEffect;
    readonly steps: (Pick<Finding, "outcome" | "kind" | "comparison"> & {
      readonly value: SweptValue;
      readonly isOwn: boolean;
      readonly winner: Winner | undefined;
      readonly rivals: (Pick<Finding["rivals"][number], "side" | "state"> & { id: string; protocol: string })[];
    })[];
  })[];
}

export interface SensitivityView {
  readonly data: SensitivityData;
  readonly section: Html;
  /** The name of the table's CSV file. */
  readonly file: string;
  readonly table: CsvTable;
}

export interface SuppressionText {
  readonly headline: string;
  /** Where it gains little or nothing, and whether the seeds agree. */
  readonly sentences: readonly string[];
}

export interface SuppressionView {
  readonly map: SilenceMap;
  readonly words: SuppressionText;
  /** A note on the method. */
  readonly method: string;
  readonly chart: StudyChart;
}

/** Each returns `undefined` for a study without the results that it needs. */
export interface AnalysisViews {
  sensitivityView(decision: Decision): SensitivityView | undefined;
  suppressionView(study: Study, names: SettingNames): SuppressionView | undefined;
}
