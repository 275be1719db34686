/** Helpers that build logs and detect their format. */

import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectAnyLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { type LogSummary, summarizeLog } from "../../../../src/addons/importers/log/log-summary.ts";
import { OpenQuestionsError } from "../../../../src/addons/importers/log/open-questions.ts";
import type { DetectedTextLog } from "../../../../src/addons/importers/log/read-messages.ts";
import type { ColumnQuestion } from "../../../../src/input/log/column-question.ts";
import type { LogHints } from "../../../../src/input/log/log-hints.ts";

export function understood(text: string, hints: LogHints = {}): LogSummary {
  const log = detectAnyLog(toLogText(text), "my.csv", hints);
  if ("texts" in log) throw new Error("The log was read as messages.");
  return summarizeLog(log);
}

/** Reads a log that must be taken for messages. */
export function messagesOf(text: string, hints: LogHints = {}): DetectedTextLog {
  const log = detectAnyLog(toLogText(text), "my.log", hints);
  if (!("texts" in log)) throw new Error("The log was read as readings.");
  return log;
}

/** The open questions of a log; none if it is read. */
export function questionsOf(text: string, hints: LogHints = {}): readonly ColumnQuestion[] {
  try {
    detectAnyLog(toLogText(text), "my.csv", hints);
    return [];
  } catch (error) {
    if (error instanceof OpenQuestionsError) return error.questions;
    throw error;
  }
}

/** The names of each question's choices, by its flag. */
export function choicesOf(text: string, hints: LogHints = {}): Record<string, string[]> {
  const questions = questionsOf(text, hints);
  return Object.fromEntries(questions.map(({ flag, choices }) => [flag, choices.map(({ name }) => name)]));
}

const HOUR = [21.4, 21.6, 21.9, 22.3, 22.8, 23.1, 22.9, 22.4, 21.8, 21.5, 21.2, 21.1];

/** One of twelve readings, ten minutes apart from 2026-03-14 13:00, with the strings used to build rows. */
export interface Reading {
  readonly i: number;
  readonly value: number;
  /** With a decimal comma. */
  readonly comma: string;
  readonly other: number;
  readonly date: Date;
  /** "2026-03-14T13:00:00" */
  readonly iso: string;
  /** "13:00:00" */
  readonly clock: string;
  /** "1:00:00 PM" */
  readonly pm: string;
}

export const READINGS: readonly Reading[] = HOUR.map((value, i) => {
  const date = new Date(Date.UTC(2026, 2, 14, 13, 10 * i));
  const iso = date.toISOString().slice(0, 19);
  const clock = iso.slice(11);
  return {
    ...{ i, value, comma: String(value).replace(".", ","), other: 40 + (i % 5), date, iso, clock },
    pm: `${date.getUTCHours() - 12}:${clock.slice(3)} PM`,
  };
});

/** Builds one line per reading. */
export function lines(row: (reading: Reading) => string): string {
  return `${READINGS.map(row).join("\n")}\n`;
}
