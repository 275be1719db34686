/** A log's open questions as text, and as a refusal. */

import { count } from "../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../models/base/shell-command.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import { type ColumnQuestion, toAnswer } from "../../../input/log/column-question.ts";
import { LogError } from "../../../input/log/log-error.ts";
import { joinBetweenRowsQuestions } from "./between-rows-question.ts";

/** Our choices: a list then fits a screen, and one long name does not push all samples aside. */
const MAX_LISTED = 40;
const MAX_FLAG_WIDTH = 36;

/** A list of questions, in which each is asked once. */
export function formatQuestions(questions: readonly ColumnQuestion[]): readonly string[] {
  return joinBetweenRowsQuestions(questions).map(formatQuestion);
}

/** A question, and a line for each choice with the flag to copy. */
function formatQuestion({ flag, text, choices }: ColumnQuestion): string {
  // The last choice may be a word that stands for no column.
  const listed = choices.filter((_, at) => at < MAX_LISTED - 1 || at === choices.length - 1);
  const flags = listed.map((choice) =>
    shellCommand(
      `--${flag}`,
      toAnswer(flag, choice, choice.values ? [flag === "event" ? "VALUE,VALUE" : "VALUE"] : []),
    ),
  );
  const width = Math.min(MAX_FLAG_WIDTH, Math.max(...flags.map(({ length }) => length)));
  const lines = listed.map(({ name, about, values }, at) => {
    const column = flag === "metric" && values ? `${name}: ` : "";
    return `${flags[at].padEnd(width)}  ${column}${about}`;
  });
  const more = choices.length - listed.length;
  const rest = more > 0 ? [`and ${count(more)} more columns, which resonance inspect --json lists`] : [];
  return [printable(text), ...[...lines, ...rest].map((line) => `  ${printable(line)}`)].join("\n");
}

/** All that a readable log leaves open. */
export class OpenQuestionsError extends LogError {
  readonly questions: readonly ColumnQuestion[];

  constructor(questions: readonly ColumnQuestion[], fileName: string) {
    const cause = `${fileName} can be read in several ways`;
    super({ path: questions[0].flag, cause, cure: "Answer its questions" });
    this.questions = questions;
    this.sentences = [`${cause}.`, formatQuestions(questions).join("\n")];
    this.message = this.sentences.join("\n");
  }
}
