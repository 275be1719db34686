/** Drafts a runnable scenario from a sensor log. */
import { relative, resolve, sep } from "node:path";
import type { Priority } from "../../files/log/event-choice.ts";
import { settle } from "../../files/log/settle.ts";
import { settleTexts } from "../../files/log/settle-texts.ts";
import type { Wishes } from "../../files/log/wishes.ts";
import { baseName } from "../../files/recording/windows-file.ts";
import { type LogText, textOf } from "../../files/table/sample.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { alarmOfTexts, otherUnit, type SaidAlarm } from "./alarm.ts";
import { summaryOf, summarySentence } from "./log-summary.ts";
import { type LogFacts, scenarioText } from "./scenario-text.ts";
import { type Extremes, extremesOf, suggest } from "./suggest.ts";
import { draftOfTexts, SHARED_BY } from "./texts-draft.ts";

const US_PER_S = 1e6;

export interface DraftOptions {
  /** Whether these columns will each be read as a node afterwards, so that no note need suggest it. */
  readonly readsAll?: (alike: readonly string[]) => boolean;
  readonly wishes?: Wishes | undefined;
  /** The unit of the readings. */
  readonly unit: string | undefined;
  /** Default: example limits that the log reaches. */
  readonly alarm?: SaidAlarm | undefined;
  /** The folder that will hold the scenario. */
  readonly folder: string;
}

/** The range of one node's readings. */
export interface NodeRange extends Extremes {
  readonly node: string;
}

/** A drafted scenario, with notes on its log. */
export interface Draft {
  readonly text: string;
  /** A summary of the log, then any warnings. */
  readonly sentences: readonly string[];
  /** One per node named in the log. */
  readonly ranges: readonly NodeRange[];
  /** Over the whole log; `undefined` for text logs. */
  readonly extremes?: Extremes;
  /** Text logs: a column that may mark events, if no event values were given. */
  readonly priority?: Priority | undefined;
  /** Columns that may be separate sensors, of which only the first is read. */
  readonly alike: readonly string[];
}

/**
 * Drafts a scenario for the log at path `file`.
 * @throws {SettingError} if the log cannot be replayed
 */
export function draftScenario(file: string, log: LogText | string, options: DraftOptions): Draft {
  const fileName = baseName(file);
  const content = typeof log === "string" ? textOf(log) : log;
  const path = relative(options.folder, resolve(file)).split(sep).join("/");
  const texts = settleTexts(content, fileName, options.wishes);
  if (texts !== undefined) {
    if (options.alarm !== undefined) throw alarmOfTexts(fileName);
    return { ...draftOfTexts(texts, path), ranges: [], alike: [] };
  }
  const settled = settle(content, fileName, options.wishes);
  const { columns, format, rows, otherValues } = settled;
  const { nodes, periodUs } = settled.recordings;
  // A single-sensor log is shared by all nodes, even if it names the sensor.
  const node = nodes.length > 1 ? columns.node : undefined;
  const lastUs = nodes.reduce((latest, { timesUs }) => Math.max(latest, timesUs.at(-1)!), 0);
  const isOneColumn = options.readsAll?.(settled.alikeValues) !== true;
  const summary = summaryOf(isOneColumn ? settled : { ...settled, alikeValues: [] });
  const facts: LogFacts = {
    fileName,
    path,
    columns: { ...columns, node },
    format,
    otherValues,
    nodeNames: rows.nodeNames ?? [],
    isShared: nodes.length === 1,
    nodes: nodes.length === 1 ? SHARED_BY : nodes.length,
    rows: rows.values.length,
    spanS: lastUs / US_PER_S,
    periodS: periodUs / US_PER_S,
  };
  const { alarm } = options;
  const unit = options.unit ?? usableUnit(settled.unit) ?? alarm?.unit;
  if (alarm?.unit !== undefined && alarm.unit !== unit) throw otherUnit(alarm.unit, unit!);
  const suggestion = suggest(nodes.map(({ values }) => values));
  const text = scenarioText(facts, suggestion, { unit, alarm: alarm?.rule });
  return {
    text,
    sentences: [summarySentence(summary), ...summary.warnings.map((warning) => `Note: ${warning}`)],
    alike: settled.alikeValues,
    ranges: (rows.nodeNames ?? []).map((node, at) => ({ node, ...extremesOf([nodes[at]!.values]) })),
    extremes: extremesOf([rows.values]),
  };
}

/** Normalises a unit; `undefined` if scenarios cannot parse it. */
function usableUnit(unit: string | undefined): string | undefined {
  if (unit === undefined) return undefined;
  const short = unit.replace(/^deg(?:rees?)?\.?\s?([CF])$/i, (_, letter: string) => `°${letter.toUpperCase()}`);
  return parseQuantity("sensor", `1 ${short}`).ok ? short : undefined;
}
