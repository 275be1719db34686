/** Summary of a parsed text log, as a JSON object and as text. */
import { count } from "../../../reports/number.ts";
import { quotedText } from "../../../sim/base/texts.ts";
import type { Priority } from "../../files/log/event-choice.ts";
import type { SettledTexts } from "../../files/log/settle-texts.ts";
import { isGrade } from "../../files/recording/event-column.ts";

export interface MessageFacts {
  readonly file: string;
  readonly rows: number;
  readonly nodes: number;
  /** Number of distinct texts; `null` for numeric logs. */
  readonly texts: number | null;
  /** Rows marked as events; `null` without an event column. */
  readonly aboutEvents: number | null;
  /** The first row as text. */
  readonly first: string;
}

/** The summary plus the columns used, for `resonance inspect`. */
export interface InspectedTexts extends MessageFacts {
  readonly columns: SettledTexts["columns"];
  /** Values of the event column that count as events; `null` if not given. */
  readonly eventValues: readonly string[] | null;
  /** A column that may mark events, if no event values were given. */
  readonly priority: Priority | null;
}

export function inspectedTexts(settled: SettledTexts): InspectedTexts {
  const { fileName, columns, rows, recordings, different, first, aboutEvents, eventValues, priority } = settled;
  return {
    ...{ file: fileName, rows: rows.values.length, nodes: recordings.nodes.length, texts: different },
    ...{ aboutEvents: columns.event === undefined ? null : aboutEvents, first, columns },
    ...{ eventValues: eventValues ?? null, priority: priority ?? null },
  };
}

/** Formats the summary line, followed by the columns it is based on. */
export function textsText(facts: InspectedTexts): string {
  const { timestamp, text, node, event } = facts.columns;
  const { eventValues, priority } = facts;
  const values = eventValues === null ? "" : ` = ${eventValues.join(", ")}`;
  const lines = [
    ["time", timestamp],
    ["text", text],
    ["nodes", node ?? "not told apart; --node COLUMN names the column that does"],
    ["events", event === undefined ? withoutEvents(priority) : `${event}${values}`],
  ];
  return `${messageSentence(facts)}\n${lines.map(([name, column]) => `  ${name!.padEnd(8)} ${column}\n`).join("")}`;
}

function withoutEvents(priority: InspectedTexts["priority"]): string {
  if (priority !== null) return askedOf(priority);
  return "no column, such as event, holds the topic of a text, so missed events are not known";
}

/** Asks which values of a priority column are events, with an example. */
export function askedOf({ column, values }: Priority): string {
  const named = values.map((value) => quotedText(value));
  const listed = `${named.slice(0, -1).join(", ")} or ${named.at(-1)}`;
  const example = JSON.stringify(`${column}=${values.find(isGrade) ?? values[0]}`);
  return `${quotedText(column)} says ${listed}: which of these must not be missed? Specify it with --event ${example}; until then missed events are not known`;
}

/** Formats the summary as one sentence. */
export function messageSentence({ file, rows, nodes, texts, aboutEvents, first }: MessageFacts): string {
  const who = nodes === 1 ? "" : ` of ${count(nodes)} nodes`;
  const what = texts === null ? `rows${who}` : `messages${who} in ${count(texts)} different texts`;
  const about = aboutEvents === null ? "" : `, ${count(aboutEvents)} of them about events`;
  return `${file}: ${count(rows)} ${what}${about}; the first is ${quotedText(first)}.`;
}
