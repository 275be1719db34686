/** Drafts a runnable scenario from a sensor log. */

import { relative, resolve, sep } from "node:path";
import { withEncodingRemedy } from "../../../../models/data/table/invalid-bytes.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import { type LogText, toLogText } from "../../../../models/data/table/sample.ts";
import { summariseRecordings } from "../../../../models/sensor/reading-summary.ts";
import { LogError } from "../../../input/log/log-error.ts";
import {
  type ColumnQuestion,
  diagnoseRows,
  formatLogSummary,
  type LogHints,
  summarizeLog,
} from "../../importers/api.ts";
import { findValueRange } from "../../recordings/models/api.ts";
import { type NodeRange, unreachedAlarmWarning } from "./alarm-coverage.ts";
import { checkAlarmFits, fitAlarmToLog, type ParsedAlarm } from "./alarm-option.ts";
import { checkLogEncoding } from "./log-encoding.ts";
import { draftTextScenario } from "./messages-template.ts";
import { detectColumns, otherSensorLines } from "./other-columns.ts";
import { renderNumericScenario, usableUnit, widenedDeadbandNotes } from "./readings-template.ts";
import { shortLogWarnings } from "./scenario-template.ts";

export interface DraftOptions {
  readonly hints?: LogHints | undefined;
  /** The unit of the readings. */
  readonly unit: string | undefined;
  /** Without it, the scenario has no alarm. */
  readonly alarm?: ParsedAlarm | undefined;
  /** The folder that will hold the scenario. */
  readonly folder: string;
  /** Whether the draft is run as it is. A site for messages must then carry each once, and lose none, so that only the filters differ. */
  readonly comparesFilters?: boolean;
}

/** A drafted scenario, with notes on its log. */
export interface ScenarioDraft {
  /** For a log of messages, this is the site alone: `draftTextComparison` adds the rest. */
  readonly text: string;
  /** The log holds texts instead of readings. */
  readonly isTextLog: boolean;
  /** The unit of the readings, if known. */
  readonly unit?: string | undefined;
  /** A summary of the log, then any warnings. */
  readonly sentences: readonly string[];
  /** One per node named in the log. */
  readonly ranges: readonly NodeRange[];
  /** All readings; `undefined` for text logs. */
  readonly readings?: Float64Array;
  /** Log lines: which of their levels are alarms, if the user has not said so. */
  readonly levelQuestion?: ColumnQuestion | undefined;
  /** Text logs: the text of each distinct message, as the file has it. */
  readonly texts?: readonly string[];
  /** Text logs: the seconds that a run with MiniLM needs, if the drafted run may be too short for its encoding. */
  readonly minilmRunS?: number | undefined;
  /** Text logs: a grace that covers the longest wait for MiniLM, if the drafted grace may not. */
  readonly minilmGraceS?: number | undefined;
}

/**
 * Drafts a scenario for the log at path `file`.
 * @throws {SettingError} if the log cannot be replayed
 */
export function draftScenario(file: string, log: LogText | string, options: DraftOptions): ScenarioDraft {
  const content = typeof log === "string" ? toLogText(log) : log;
  const warnings = checkLogEncoding(content, baseName(file));
  const draft = withEncodingRemedy(warnings, () => draftForContent(file, content, options));
  return { ...draft, sentences: [...draft.sentences, ...warnings.map(({ text }) => `Warning: ${text}`)] };
}

function draftForContent(file: string, content: LogText, options: DraftOptions): ScenarioDraft {
  const fileName = baseName(file);
  const path = scenarioPath(options.folder, file);
  const { first: detected, others } = detectColumns(content, fileName, options.hints ?? {});
  if (others.length > 0 && !options.comparesFilters)
    throw new LogError({
      path: "value",
      cause: `advise reads one column, and --value names ${1 + others.length}`,
      cure: "Name one, or use init with the same --value, which drafts a scenario of nodes that measure them all",
    });
  const { alarm } = options;
  if ("texts" in detected) {
    checkAlarmFits(alarm, { isTextLog: true }, fileName);
    return { ...draftTextScenario(detected, path, options.comparesFilters), isTextLog: true, ranges: [] };
  }
  const { rows } = detected;
  const { nodes } = detected.recordings;
  const summary = summarizeLog(detected, diagnoseRows(detected));
  const unit = options.unit ?? usableUnit(detected.unit) ?? alarm?.unit;
  checkAlarmFits(alarm, { isTextLog: false, unit }, fileName);
  const fitted = alarm && fitAlarmToLog(alarm, rows.values);
  const unreached = unreachedAlarmWarning(fitted?.rule, rows.values);
  const readings = summariseRecordings(nodes.map(({ values }) => values));
  return {
    text: renderNumericScenario(
      detected,
      path,
      readings,
      { unit, alarm: fitted?.rule },
      otherSensorLines(detected, others),
    ),
    isTextLog: false,
    unit,
    sentences: [
      formatLogSummary(summary),
      ...summary.diagnostics.map(({ text }) => `Note: ${text}`),
      ...(options.comparesFilters ? [...widenedDeadbandNotes(detected, readings), ...shortLogWarnings(detected)] : []),
      ...(fitted?.notes ?? []),
      ...(unreached === undefined ? [] : [unreached]),
    ],
    ranges: (rows.nodeNames ?? []).map((node, at) => ({ node, ...findValueRange([nodes[at].values]) })),
    readings: rows.values,
  };
}

/** A file's path as a scenario in `folder` names it. */
export function scenarioPath(folder: string, file: string): string {
  return relative(resolve(folder), resolve(file)).split(sep).join("/");
}
