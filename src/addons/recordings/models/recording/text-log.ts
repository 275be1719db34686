/**
 * Defines the messages of a log. A message is a row's text and state, and its source is the node whose recording holds it. Only a column
 * with `eventValues` gives a state, which the sender knows. Any other event column holds labels, which only the ground truth reads.
 * The whole file decides how alarms are told apart, and which rows are their all-clears.
 */

import { numbersOf, wordsOf } from "../../../../../models/base/same-words.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { maskDigits, TextTable } from "../../../../../models/base/text-table.ts";
import type { Subjects } from "../../../../../models/sensor/sensor.ts";
import { LineTally } from "../table/line-tally.ts";
import { type AlarmRule, EventColumn } from "./event-column.ts";
import type { Recording } from "./recording.ts";
import type { CellReader } from "./rows.ts";

/** With headers, a text of this length fits the IPv6 minimum MTU of 1280 bytes (RFC 8200 §5). */
export const MAX_TEXT_BYTES = 1000;
/** Limit on a log's distinct texts. Our choice: a run holds each of them in memory, with its vector. */
export const MAX_TEXTS = 250_000;

const utf8 = new TextEncoder();
const packet = new Uint8Array(MAX_TEXT_BYTES);

interface Message {
  /** The state, as it precedes the text, such as "cleared: ". It is empty in a log without states. */
  readonly prefix: string;
  readonly text: string;
  readonly isAlarm: boolean;
}

/** The prefix of a row whose state is an empty cell. */
const BLANK_PREFIX = ": ";

/** Collects the messages of a file while its rows are read. */
export class TextCollector {
  readonly events: EventColumn;
  /** Rows whose text was cut to `MAX_TEXT_BYTES`, as syslog does (RFC 5424, 6.1). */
  readonly cut = new LineTally();
  readonly #fileName: string;
  readonly #hasStates: boolean;
  readonly #writtenRule: AlarmRule | undefined;
  readonly #messages: Message[] = [];
  #deviceWordings: ReadonlySet<string> | undefined;
  /** By message, as far as they have been asked for. */
  readonly #alarmKeys: string[] = [];
  /** By prefix and text. */
  readonly #indices = new Map<string, number>();
  /** (message, subject) pairs, each packed into one number. */
  readonly #textSubjectPairs = new Set<number>();

  /** See {@link EventColumn} for the last two parameters. */
  constructor(fileName: string, eventValues?: readonly string[], rule?: AlarmRule) {
    this.#fileName = fileName;
    this.#writtenRule = rule;
    this.events = new EventColumn(eventValues, (message) => this.#alarmKeyOf(message), rule);
    this.#hasStates = eventValues !== undefined;
  }

  /**
   * Records a row, and returns the index of its message.
   * @throws SettingError if it exceeds `MAX_TEXTS`
   */
  readonly read: CellReader = (cell, event, line) => {
    if (cell === "") return Number.NaN;
    const subject = this.events.addCell(event, line, cell);
    const prefix = this.#hasStates ? `${event.toLowerCase().toWellFormed()}: ` : "";
    const keptLength = utf8.encodeInto(prefix + cell, packet).read - prefix.length;
    if (keptLength < cell.length) this.cut.add(line);
    const text = cell.slice(0, Math.max(1, keptLength)).toWellFormed();
    const index = this.#intern({ prefix, text, isAlarm: subject > 0 }, line);
    this.#textSubjectPairs.add(subject * MAX_TEXTS + index);
    return index;
  };

  /**
   * The messages as nodes encode and send them. A message begins with its state, unless its text implies that state, even with the
   * numbers masked. Call it once all rows are read.
   */
  texts(): TextTable {
    const messages = this.#messages;
    if (!this.#hasStates) return new TextTable(messages.map(({ text }) => text));
    const templates = messages.map(({ text }) => maskDigits(text));
    const lastPrefixes = new Map(templates.map((template, index) => [template, messages[index].prefix]));
    const ambiguous = new Set(
      templates.filter((template, index) => lastPrefixes.get(template) !== messages[index].prefix),
    );
    const prefixes = messages.map(({ prefix, text, isAlarm }, index) => {
      // Where the texts mark their own alarms, a routine one has no state, which would keep its numbers from the mask.
      const hasState = prefix !== BLANK_PREFIX && (isAlarm || prefix !== `${text.toLowerCase()}: `);
      const needsState = ambiguous.has(templates[index]) && hasState;
      // A text such as "error: no flow" must not be taken for another message with its state.
      return needsState || this.#indices.has(text) ? prefix : "";
    });
    return new TextTable(
      messages.map(({ text }, index) => prefixes[index] + text),
      new Set([...messages.keys()].filter((index) => messages[index].isAlarm)),
      undefined,
      prefixes,
    );
  }

  /** The rule that was written, or else the one that the file shows. Read it once all rows are read. */
  get rule(): AlarmRule {
    if (this.#writtenRule !== undefined) return this.#writtenRule;
    if (!this.events.hasSeverities) return "topic";
    return this.#findDeviceWordings().size > 0 ? "devices" : "words";
  }

  /**
   * Marks a node's all-clears with 1. An all-clear repeats an earlier alarm in a state that is no alarm. Each such state counts once
   * until the alarm is raised again, since an acknowledgement may precede the end.
   */
  findAllClears({ values }: Recording): Uint32Array {
    const marks = new Uint32Array(values.length);
    if (!this.#hasStates || this.rule === "topic" || this.rule === "legacy") return marks;
    const statesSinceAlarm = new Map<string, Set<string>>();
    for (const [row, message] of values.entries()) {
      const { isAlarm, prefix } = this.#messages[message];
      const key = this.#alarmKeyOf(message);
      const states = statesSinceAlarm.get(key);
      if (isAlarm) statesSinceAlarm.set(key, new Set());
      else if (states?.has(prefix) === false) {
        states.add(prefix);
        marks[row] = 1;
      }
    }
    return marks;
  }

  /** What the log's messages mean. Call it once all rows are read. */
  meanings(): Pick<Subjects, "isAbout" | "nameOf" | "isByWording" | "hasDeviceNumbers"> & {
    stateOf(message: number): string;
  } {
    // Texts on one topic are paraphrases, but unrelated faults have the same severity.
    const isByWording = this.events.hasSeverities;
    return {
      isAbout: (text, subject, written = text) =>
        this.#textSubjectPairs.has(this.events.originalOf(subject) * MAX_TEXTS + text) &&
        (!isByWording || subject === 0 || text === written || this.#alarmKeyOf(text) === this.#alarmKeyOf(written)),
      nameOf: this.events.nameOf,
      isByWording,
      hasDeviceNumbers: this.rule === "devices" || this.rule === "text",
      stateOf: (message) => this.#messages[message].prefix.slice(0, -BLANK_PREFIX.length),
    };
  }

  /** A key that the messages of one alarm share: their words, and their numbers where these name devices. */
  #alarmKeyOf(message: number): string {
    const text = this.#messages[message]?.text;
    if (text === undefined) return "";
    if (this.#alarmKeys[message] === undefined) {
      const { rule } = this;
      const words = wordsOf(text);
      const namesDevice = rule === "text" || (rule === "devices" && this.#findDeviceWordings().has(words));
      this.#alarmKeys[message] = namesDevice ? `${words} ${numbersOf(text)}` : words;
    }
    return this.#alarmKeys[message];
  }

  /** The wordings of alarms that have several sets of numbers, most of which also occur in a state that is no alarm. */
  #findDeviceWordings(): ReadonlySet<string> {
    if (this.#deviceWordings !== undefined) return this.#deviceWordings;
    const byWords = Map.groupBy(this.#hasStates ? this.#messages : [], ({ text }) => wordsOf(text));
    const clearsSeparately = (messages: readonly Message[]): boolean => {
      const [raised, cleared] = [true, false].map(
        (wanted) => new Set(messages.flatMap(({ isAlarm, text }) => (isAlarm === wanted ? numbersOf(text) : []))),
      );
      return raised.size > 1 && 2 * [...raised].filter((numbers) => cleared.has(numbers)).length >= raised.size;
    };
    this.#deviceWordings = new Set([...byWords].flatMap(([words, some]) => (clearsSeparately(some) ? words : [])));
    return this.#deviceWordings;
  }

  #intern(message: Message, line: number): number {
    const key = message.prefix + message.text;
    const existing = this.#indices.get(key);
    if (existing !== undefined) return existing;
    if (this.#indices.size === MAX_TEXTS) throw tooManyError(line, this.#fileName);
    this.#indices.set(key, this.#messages.length);
    return this.#messages.push(message) - 1;
  }
}

function tooManyError(line: number, fileName: string): SettingError {
  return new SettingError({
    path: "text",
    found: `more than ${MAX_TEXTS} distinct texts in ${fileName}, up to line ${line}`,
    expected: `at most ${MAX_TEXTS}`,
    hint: "Keep only part of the log, or remove the numbers and names that make every message unique.",
  });
}
