/** Questions of one's own: a table of texts, each with its topic and maybe its answer. */
import { SettingError } from "../../../sim/base/setting-error.ts";
import { type ColumnAliases, readNamedTable } from "../../../src/files/site/named-columns.ts";
import type { QuestionIntent } from "./question-phrases.ts";

/** Accepted column names. Our choice. */
const COLUMN_ALIASES: ColumnAliases<"text" | "topic" | "answer"> = {
  text: ["text", "question", "message", "sentence", "subject", "frage", "nachricht"],
  topic: ["topic", "team", "category", "queue", "department", "genre", "thema", "kategorie"],
  answer: ["answer", "intent", "solution", "matter", "antwort"],
};

/**
 * Reads a table of user-supplied questions and groups them by answer (or by topic, without an answer column), in order of appearance. Texts
 * alternate between the training and the test set.
 * @throws SettingError if columns are missing or no test texts remain
 */
export function readIntents(content: string, path: string): readonly QuestionIntent[] {
  const table = readNamedTable(content, path, COLUMN_ALIASES);
  if (table === undefined || !table.columns.has("text") || !table.columns.has("topic"))
    throw new SettingError({
      path: "questions.file",
      found: `no columns for texts and topics in ${path}`,
      expected: "a table whose first line names text and topic, and maybe answer",
    });
  const rows = table.rows.map(({ cells }) => cells).filter(({ text, topic }) => text !== "" && topic !== "");
  const topics = [...new Set(rows.map(({ topic }) => topic))];
  const textsOf = new Map<string, Set<string>>();
  const taken = new Set<string>();
  for (const { text, topic, answer } of rows) {
    if (taken.has(text)) continue;
    taken.add(text);
    const matter = JSON.stringify([topic, answer]);
    textsOf.set(matter, (textsOf.get(matter) ?? new Set()).add(text));
  }
  const matters = [...textsOf].map(([matter, texts]) => {
    const [topic, answer] = JSON.parse(matter) as readonly [string, string];
    const every = (rest: number) => [...texts].filter((_, i) => i % 2 === rest);
    return { topic: topics.indexOf(topic), name: answer || topic, taught: every(0), asked: every(1) };
  });
  if (topics.length > 1 && matters.some(({ asked }) => asked.length > 0)) return matters;
  throw new SettingError({
    path: "questions.file",
    found: `${matters.length} matters of ${topics.length} topics in ${path}, with one text each`,
    expected: "several texts about each of two topics or more",
  });
}
