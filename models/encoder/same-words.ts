/** The differences between texts that encoders may ignore by design. */

import type { TextTable } from "../base/text-table.ts";
import { withoutNumbers } from "./text-kinds.ts";

const wordsOf = (text: string): string =>
  withoutNumbers(text)
    .toLowerCase()
    .replace(/[\p{P}\s]/gu, "") || text;

/** Whether the texts at two indices differ at most in numbers, case, punctuation and spacing. Codes such as E218 are words. */
export function haveSameWords({ texts }: TextTable, a: number, b: number): boolean {
  return a === b || (a in texts && b in texts && wordsOf(texts[a]) === wordsOf(texts[b]));
}
