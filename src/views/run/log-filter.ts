/**
 * Removes what comes from a log's rows from the results behind a page, since pages are passed on. Figures over the whole log stay, as does
 * whatever the scenario itself states.
 */

import { type Diagnostic, type DiagnosticCode, summaryOf } from "../../../models/base/diagnostics/diagnostic.ts";
import { INPUT_CODES } from "../../../models/base/diagnostics/input-codes.ts";
import { escapeRegExp } from "../../../models/base/text-format.ts";
import type { Answer } from "../../../reports/answer/answer.ts";
import type { AlarmOutcome } from "../../run/result/result.ts";
import type { TabulatedRun } from "../../run/run.ts";
import type { TableName } from "../../run/tables/table-schemas.ts";
import type { Arm } from "../../study/study.ts";
import type { StudyAdvice } from "../study/advice.ts";

/** The tables with readings, texts, states and the times of alarms. */
const ROW_TABLES: ReadonlySet<string> = new Set([
  "truth",
  "beliefs",
  "events",
  "heard",
  "signal",
  "states",
  "sends",
] satisfies TableName[]);

/** The diagnostics that may quote cells. Nothing is known of an uncoded one. */
const QUOTING_CODES: ReadonlySet<string> = new Set([
  ...Object.keys(INPUT_CODES),
  ...([
    "alarms-by-wording",
    "events-below-alarm",
    "foreign-texts",
    "misread-texts",
    "outside-encoder-range",
    "uncoded",
  ] satisfies DiagnosticCode[]),
]);

/** The fields whose values are words of the program, whatever a node is called. */
const KEYWORD_FIELDS = new Set(["code", "level", "kind", "status"]);

/** Assumptions and advice are stored as sentences, so those that quote rows are known only by their form. */
const HELD_OUT_NAMES = /(?<=held-out groups? out of \d+) \(.*\)(?=, one recording)/u;
const ALARM_LINE = /^(?:Alarm |… and )/u;

/** Such a name tells nothing, and could not be told from the figures and words of a sentence. */
const SHORT_NAME = /^(?:\d{1,3}|.{1,2})$/u;

/** Matches any of some names as a whole word, and not as the decimals of a number. */
function wordPattern(names: readonly string[]): RegExp {
  const longestFirst = names.toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  return new RegExp(`(?<![\\p{L}\\p{N}]|\\d\\.)(?:${longestFirst.join("|")})(?![\\p{L}\\p{N}])`, "gu");
}

export class LogFilter {
  readonly #aliases: ReadonlyMap<string, string>;
  readonly #pattern: RegExp;
  /** By an alarm's time and node in the log. */
  readonly #alarmNumbers = new Map<string, number>();

  /**
   * @param nodeNames the names that come from the log
   * @param scenario the text of the scenario and its overrides. The page holds them, so the nodes that they name keep their names
   */
  constructor(nodeNames: readonly string[], scenario: string) {
    const names = [...new Set(nodeNames)].filter((name) => name !== "" && !SHORT_NAME.test(name));
    const stated = new Set(scenario.match(wordPattern(names)));
    const hidden = names.filter((name) => !stated.has(name));
    this.#aliases = new Map(hidden.map((name, i) => [name, `anonymous-${i + 1}`]));
    this.#pattern = wordPattern(hidden);
  }

  /** Copies plain data of any result, with other names for the nodes, and without single alarms, misread texts and the quotes in diagnostics. */
  apply<Data>(data: Data): Data {
    if (typeof data === "string") return this.#rename(data.replace(HELD_OUT_NAMES, "")) as Data;
    if (Array.isArray(data)) return data.map((item) => this.apply(item)) as Data;
    if (typeof data !== "object" || data === null || ArrayBuffer.isView(data)) return data;
    const entries = Object.entries(isQuoting(data) ? withoutQuotes(data) : data)
      .filter(([key]) => key !== "misreadTexts")
      .map(([key, value]) => [key, this.#applyToField(key, value)]);
    return Object.fromEntries(entries);
  }

  #applyToField(key: string, value: unknown): unknown {
    if (KEYWORD_FIELDS.has(key)) return value;
    // Emptied and not removed, since the list says that a log was replayed, which widens a lifetime's interval.
    if (key === "alarms" && Array.isArray(value)) return [];
    if (key !== "fates") return this.apply(value);
    return (value as Arm["fates"])?.map((outcomes) => outcomes?.map((outcome) => this.#numberAlarm(outcome)));
  }

  /** Keeps only which alarm it is and whether it was missed, so that it still counts once, however many nodes and seeds replay it. */
  #numberAlarm({ source, startMs, delayS }: AlarmOutcome): AlarmOutcome {
    const number = this.#alarmNumbers.getOrInsert(`${startMs} ${source}`, this.#alarmNumbers.size);
    return { node: "", source: "", startMs: number, lastsS: 0, delayS: delayS === null ? null : 0, staleS: null };
  }

  applyToRun({ result, tables }: TabulatedRun): TabulatedRun {
    const empty = Object.fromEntries(
      Object.entries(tables).flatMap(([name, table]) => (ROW_TABLES.has(name) ? [[name, withoutRows(table)]] : [])),
    );
    const protocols = Object.entries(result.protocols).map(([name, { texts: _, ...own }]) => [
      name,
      { ...this.apply(own), ...(own.alarms && { alarms: own.alarms.map((outcome) => this.#numberAlarm(outcome)) }) },
    ]);
    return {
      result: { ...this.apply({ ...result, protocols: {} }), protocols: Object.fromEntries(protocols) },
      tables: this.apply({ ...tables, ...empty }),
    };
  }

  applyToAdvice(advice: StudyAdvice): StudyAdvice {
    return this.apply({ ...advice, sentences: advice.sentences.filter((sentence) => !ALARM_LINE.test(sentence)) });
  }

  #rename(text: string): string {
    return this.#aliases.size === 0 ? text : text.replace(this.#pattern, (name) => this.#aliases.get(name)!);
  }
}

/** The answer of filtered results, without its list of alarms, whose times are only their numbers. */
export function withoutAlarmList(answer: Answer): Answer {
  return { ...answer, sections: answer.sections.filter(({ id }) => id !== "alarms") };
}

function withoutRows(table: object): object {
  return Object.fromEntries(Object.entries(table).map(([name, column]) => [name, column.slice(0, 0)]));
}

function isQuoting(data: object): data is Diagnostic {
  return "level" in data && "code" in data && QUOTING_CODES.has(String(data.code));
}

function withoutQuotes(diagnostic: Diagnostic): Diagnostic {
  // A run's list of misread texts is made from these values.
  const values = { ...diagnostic.values, ...(diagnostic.code === "misread-texts" && { sent: [] }) };
  return { ...diagnostic, values, text: summaryOf(diagnostic.code) };
}
