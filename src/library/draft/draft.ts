/** From a log of readings to the text of a scenario that can be run. */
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

/** What is known beside the file. */
export interface DraftOptions {
  /** Whether these columns will each be read as a node afterwards, so that no note need suggest it. */
  readonly readsAll?: (alike: readonly string[]) => boolean;
  readonly wishes?: Wishes | undefined;
  /** The unit of the readings. */
  readonly unit: string | undefined;
  /** The rule of alarm and its unit; left out: examples that the log reaches. */
  readonly alarm?: SaidAlarm | undefined;
  /** The folder in which the scenario will lie. */
  readonly folder: string;
}

/** Those of a node. */
export interface NodeRange extends Extremes {
  readonly node: string;
}

/** A scenario, and what its author must know of the log. */
export interface Draft {
  readonly text: string;
  /** How the log was understood, in a sentence, and what is peculiar about it. */
  readonly sentences: readonly string[];
  /** Of the nodes that the log names. */
  readonly ranges: readonly NodeRange[];
  /** Of the whole log; `undefined` for texts. */
  readonly extremes?: Extremes;
  /** Of texts: a column that may mark events, where nobody has said which of its values do. */
  readonly priority?: Priority | undefined;
  /** Columns that may each be a sensor of its own, where only the first of them is read. */
  readonly alike: readonly string[];
}

/**
 * Writes a scenario for a log.
 * @param file its path @param log its content
 * @throws {SettingError} where the file is no log that can be played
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
  // A log of one sensor that names it is one for all nodes, as if it did not.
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

/** A unit as scenarios can write it behind a number. */
function usableUnit(unit: string | undefined): string | undefined {
  if (unit === undefined) return undefined;
  const short = unit.replace(/^deg(?:rees?)?\.?\s?([CF])$/i, (_, letter: string) => `°${letter.toUpperCase()}`);
  return parseQuantity("sensor", `1 ${short}`).ok ? short : undefined;
}
