/** Drafts a runnable scenario from a sensor log. */

import { relative, resolve, sep } from "node:path";
import { withEncodingRemedy } from "../../../../models/data/table/invalid-bytes.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import { type LogText, toLogText } from "../../../../models/data/table/sample.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import {
  detectLog,
  detectTextLog,
  formatLogSummary,
  type LogHints,
  type PriorityColumn,
  summarizeLog,
} from "../../importers/api.ts";
import { findValueRange, type ValueRange } from "../../recordings/models/api.ts";
import { checkAlarmFits, type ParsedAlarm, withHysteresis } from "./alarm-option.ts";
import { checkLogEncoding } from "./log-encoding.ts";
import { draftTextScenario, renderNumericScenario, shortLogWarnings } from "./scenario-template.ts";
import { suggestSettings } from "./suggest-settings.ts";

export interface DraftOptions {
  /** Whether these columns will each be read as a node afterwards, so that no note need suggest it. */
  readonly readsAll?: (columns: readonly string[]) => boolean;
  readonly hints?: LogHints | undefined;
  /** The unit of the readings. */
  readonly unit: string | undefined;
  /** Default: example limits that the log reaches. */
  readonly alarm?: ParsedAlarm | undefined;
  /** The folder that will hold the scenario. */
  readonly folder: string;
  /** Whether the draft is run as it is. A site for messages must then carry each once, and lose none, so that only the filters differ. */
  readonly comparesFilters?: boolean;
}

/** The range of one node's readings. */
export interface NodeRange extends ValueRange {
  readonly node: string;
}

/** A drafted scenario, with notes on its log. */
export interface ScenarioDraft {
  /** For a log of messages, this is the site alone: `draftTextComparison` adds the rest. */
  readonly text: string;
  /** The log holds texts instead of readings. */
  readonly isTextLog: boolean;
  /** The unit of the readings, if known. */
  readonly unit?: string | undefined;
  /** For readings: adds a hysteresis that suits the log to the user's alarm rule. */
  readonly completeAlarm?: (rule: FreeSettings) => FreeSettings;
  /** A summary of the log, then any warnings. */
  readonly sentences: readonly string[];
  /** One per node named in the log. */
  readonly ranges: readonly NodeRange[];
  /** Over the whole log; `undefined` for text logs. */
  readonly extremes?: ValueRange;
  /** Text logs: a column that may mark events, if no event values were given. */
  readonly priority?: PriorityColumn | undefined;
  /** Text logs: the text of each distinct message, as the file has it. */
  readonly texts?: readonly string[];
  /** Text logs: the seconds that a run with MiniLM needs, if the drafted run may be too short for its encoding. */
  readonly minilmRunS?: number | undefined;
  /** Text logs: a grace that covers the longest wait for MiniLM, if the drafted grace may not. */
  readonly minilmGraceS?: number | undefined;
  /** Columns that may be separate sensors, of which only the first is read. */
  readonly alike: readonly string[];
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
  const texts = detectTextLog(content, fileName, options.hints);
  if (texts !== undefined) {
    checkAlarmFits(options.alarm, { isTextLog: true }, fileName);
    return { ...draftTextScenario(texts, path, options.comparesFilters), isTextLog: true, ranges: [], alike: [] };
  }
  const detected = detectLog(content, fileName, options.hints);
  const { rows } = detected;
  const { nodes } = detected.recordings;
  const isOneColumn = options.readsAll?.(detected.alikeValues) !== true;
  const summary = summarizeLog(isOneColumn ? detected : { ...detected, alikeValues: [] });
  const { alarm } = options;
  const unit = options.unit ?? usableUnit(detected.unit) ?? alarm?.unit;
  checkAlarmFits(alarm, { isTextLog: false, unit }, fileName);
  const suggestion = suggestSettings(nodes.map(({ values }) => values));
  const completeAlarm = (rule: FreeSettings) => withHysteresis(rule, suggestion, unit);
  const text = renderNumericScenario(detected, path, suggestion, { unit, alarm: alarm && completeAlarm(alarm.rule) });
  return {
    text,
    isTextLog: false,
    unit,
    completeAlarm,
    sentences: [
      formatLogSummary(summary),
      ...summary.warnings.map((warning) => `Note: ${warning}`),
      ...(options.comparesFilters ? shortLogWarnings(detected) : []),
    ],
    alike: detected.alikeValues,
    ranges: (rows.nodeNames ?? []).map((node, at) => ({ node, ...findValueRange([nodes[at].values]) })),
    extremes: findValueRange([rows.values]),
  };
}

/** A file's path as a scenario in `folder` names it. */
export function scenarioPath(folder: string, file: string): string {
  return relative(resolve(folder), resolve(file)).split(sep).join("/");
}

/** Normalises a unit; `undefined` if scenarios cannot parse it. */
function usableUnit(unit: string | undefined): string | undefined {
  if (unit === undefined) return undefined;
  const short = unit.replace(/^deg(?:rees?)?\.?\s?([CF])$/i, (_, letter: string) => `°${letter.toUpperCase()}`);
  return parseQuantity("sensor", `1 ${short}`).ok ? short : undefined;
}
