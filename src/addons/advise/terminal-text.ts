/** Advice as text for a terminal. */

import { type Answer, createAnswer } from "../../../reports/answer/answer.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import type { TableOptions } from "../../../reports/terminal-text.ts";

/**
 * The whole answer, ending on its conclusion and its file, since a terminal shows the end of the output. An answer's short form would omit
 * tables and commands, and `advise` has no `--full` to show them.
 */
export function adviceText({ headline, reason = [], figures, ...details }: Answer, options: TableOptions = {}): string {
  return [details, { headline, reason, figures }]
    .map((parts) => answerText(createAnswer(parts), { ...options, isFull: true }))
    .filter(Boolean)
    .join("\n");
}
