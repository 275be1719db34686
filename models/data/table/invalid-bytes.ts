/** Reports a file that is not UTF-8. Decoding has replaced its invalid bytes with U+FFFD. */

import { type Diagnostic, diagnose } from "../../base/diagnostics/diagnostic.ts";
import { SettingError } from "../../base/setting-error.ts";
import { type LogText, lineEndOf, toLogText } from "./sample.ts";

export const REPLACEMENT = "\ufffd";

/** A warning that names the first line with invalid bytes, if there is one. */
export function encodingWarnings(content: LogText | string, file: string): readonly Diagnostic[] {
  const text = typeof content === "string" ? toLogText(content) : content;
  for (const piece of text.pieces()) {
    if (!piece.includes(REPLACEMENT)) continue;
    const line = firstInvalidLine(text);
    const sentences = `Line ${line} of ${file} is the first that is not UTF-8. Save the file as UTF-8. Unknown characters are read as ${REPLACEMENT}, so names or texts that differ only in them count as equal.`;
    return [diagnose("not-utf8", sentences, { values: { file, line } })];
  }
  return [];
}

function firstInvalidLine(text: LogText): number {
  let line = 1;
  let lineEnd: string | undefined;
  for (const piece of text.pieces()) {
    lineEnd ??= lineEndOf(piece);
    const [valid] = piece.split(REPLACEMENT, 1);
    for (let at = valid.indexOf(lineEnd); at >= 0; at = valid.indexOf(lineEnd, at + 1)) line++;
    if (valid.length < piece.length) break;
  }
  return line;
}

/** Runs `read`, and adds such warnings to its error, since a garbled name may be the cause. */
export function withEncodingRemedy<Result>(warnings: readonly Diagnostic[], read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof SettingError) for (const { text } of warnings) error.extendRemedy(text);
    throw error;
  }
}
