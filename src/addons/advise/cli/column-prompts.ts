/** Settles a log's open questions: in a terminal by asking, and otherwise by a refusal with the command to repeat. */

import * as Prompt from "effect/cli/Prompt";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import { printable } from "../../../../reports/terminal-text.ts";
import { wrongInput } from "../../../cli/failure.ts";
import { attemptRead } from "../../../cli/interruption.ts";
import { printToStderr } from "../../../cli/terminal.ts";
import { type ColumnQuestion, OpenQuestionsError, toAnswer } from "../../importers/api.ts";

const keyOf = ({ flag }: ColumnQuestion): string => flag.replace(/-(.)/, (_, letter: string) => letter.toUpperCase());

/** What stands for each answer in the command to repeat. */
const PLACEHOLDERS: { readonly [flag in ColumnQuestion["flag"]]: string } = {
  timestamp: "COLUMN",
  "date-order": "ORDER",
  value: "COLUMN",
  node: "COLUMN",
  metric: "VALUE",
  event: "COLUMN=VALUE",
  decimal: "SEPARATOR",
  "far-readings": "KIND",
  "between-rows": "KIND",
};

/**
 * Reads a log, and returns the result with the flags that gave it. An answer can make later questions needless, so each is followed by
 * another attempt.
 * @param commandOf the command line that has these flags
 */
export const readAsking = Effect.fnUntraced(function* <Flags extends object, Result>(
  typed: Flags,
  read: (flags: Flags) => Result,
  commandOf: (flags: Flags) => string,
) {
  for (let flags = typed; ;) {
    const result = yield* attemptRead(() => {
      try {
        return read(flags);
      } catch (error) {
        if (error instanceof OpenQuestionsError) return error;
        throw error;
      }
    });
    if (!(result instanceof OpenQuestionsError)) {
      if (flags !== typed) yield* printToStderr(`To skip these questions: ${commandOf(flags)}`);
      return { flags, result };
    }
    const { questions, sentences } = result;
    if (!(yield* TerminalCapabilities).canPrompt) {
      const needed = questions.filter(({ onlyWith }) => onlyWith === undefined);
      const open = Object.fromEntries(needed.map((question) => [keyOf(question), PLACEHOLDERS[question.flag]]));
      return yield* wrongInput(...sentences, `Repeat with your answers: ${commandOf({ ...flags, ...open })}`);
    }
    flags = { ...flags, [keyOf(questions[0])]: yield* askColumn(questions[0]) };
  }
});

/** Asks a question in the terminal, and returns the value of its flag. */
export const askColumn = Effect.fnUntraced(function* (question: ColumnQuestion) {
  const choice = yield* Prompt.Select({
    message: printable(question.text),
    choices: question.choices.map((value) => ({ title: printable(`${value.name}: ${value.about}`), value })),
  });
  if (choice.values === undefined) return choice.name;
  const choices = choice.values.map((value) => ({ title: printable(value), value }));
  const picked =
    question.flag === "metric"
      ? [yield* Prompt.Select({ message: "Which quantity?", choices })]
      : yield* Prompt.MultiSelect({ message: "Which values are alarms? (Space selects one)", choices, min: 1 });
  return toAnswer(question.flag, choice, picked);
});
